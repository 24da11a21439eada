/// A YAML syntax error, with the message of the parser that kubectl uses.
package struct YAMLError: Error, Hashable, CustomStringConvertible {
    /// The message, such as `line 4: could not find expected ':'`. Line 1 is not named.
    package var message: String

    package init(_ message: String) { self.message = message }

    package var description: String { "yaml: " + message }

    /// An error of the scanner. `mark` counts lines from 0.
    ///
    /// Upstream names no line when the error is in the first one.
    static func scanner(_ problem: String, at mark: YAMLMark) -> YAMLError {
        YAMLError(mark.line > 0 ? "line \(mark.line + 1): \(problem)" : problem)
    }

    /// An error in the order of tokens. Like upstream, it names the preceding line.
    static func parser(_ problem: String, at mark: YAMLMark, context: YAMLMark? = nil) -> YAMLError
    {
        let line = mark.line > 0 ? mark.line : context?.line ?? 0
        return YAMLError(line > 0 ? "line \(line): \(problem)" : problem)
    }
}
