/// A YAML syntax error, with the message of the parser that kubectl uses.
package struct YAMLError: Error, Hashable, CustomStringConvertible {
    /// The message, such as `line 4: could not find expected ':'`. Errors in line 1 have no line number.
    package var message: String

    package init(_ message: String) { self.message = message }

    package var description: String { "yaml: " + message }

    /// A scanner error. Line numbers in `mark` start at 0.
    ///
    /// As upstream, the message has no line number if the error is in the first line.
    static func scanner(_ problem: String, at mark: YAMLMark) -> YAMLError {
        YAMLError(mark.line > 0 ? "line \(mark.line + 1): \(problem)" : problem)
    }

    /// An error for an unexpected token. As upstream, the message gives the number of the preceding line.
    static func parser(_ problem: String, at mark: YAMLMark, context: YAMLMark? = nil) -> YAMLError
    {
        let line = mark.line > 0 ? mark.line : context?.line ?? 0
        return YAMLError(line > 0 ? "line \(line): \(problem)" : problem)
    }
}
