import Patterns

/// A POSIX extended regular expression, for use by other modules.
package struct TextPattern: Sendable {
    private let expression: RegularExpression

    /// Nil if `pattern` is not a valid regular expression.
    package init?(_ pattern: String) {
        guard let expression = try? RegularExpression(pattern, syntax: .extended) else {
            return nil
        }
        self.expression = expression
    }

    /// Whether it matches anywhere in `text`; also false if matching exceeds its limits.
    package func isFound(in text: String) -> Bool {
        ((try? expression.firstMatch(in: text.bytes)) ?? nil) != nil
    }
}
