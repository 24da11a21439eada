extension StringProtocol {
    /// Without white space at either end.
    package var trimmed: String {
        var body = self[...].drop(while: \.isWhitespace)
        while body.last?.isWhitespace == true { body = body.dropLast() }
        return String(body)
    }
}
