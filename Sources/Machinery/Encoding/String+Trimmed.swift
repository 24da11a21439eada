extension StringProtocol {
    /// Without white space at either end.
    package var trimmed: String { String(self).withoutOuterWhiteSpace }
}

extension String {
    /// Not generic, because generic code reads characters several times more slowly.
    fileprivate var withoutOuterWhiteSpace: String {
        var body = self[...].drop(while: \.isWhitespace)
        while body.last?.isWhitespace == true { body = body.dropLast() }
        return String(body)
    }
}
