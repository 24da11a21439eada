extension StringProtocol {
    /// Without white space at either end.
    package var trimmed: String { String(self).withoutOuterWhiteSpace }
}

extension String {
    /// Not generic, which makes reading characters several times faster.
    fileprivate var withoutOuterWhiteSpace: String {
        var body = self[...].drop(while: \.isWhitespace)
        while body.last?.isWhitespace == true { body = body.dropLast() }
        return String(body)
    }
}
