import Encoding

/// The numbers of a version such as `v1.36.4`; a pre-release or build suffix is ignored.
package struct SemanticVersion: Sendable {
    /// As many as were written: `1.2.x` has two.
    private let numbers: [Int]

    /// Reads the leading numbers of `text`.
    package init(_ text: String) {
        numbers = text.trimmingPrefix("v").prefix { $0.isNumber || $0 == "." }.split(separator: ".")
            .compactMap { Int($0) }
    }

    /// Whether it meets a constraint such as `>=1.19-0`, `^2.1` or `1.x || >= 3, < 4`.
    package func satisfies(_ constraint: String) -> Bool {
        constraint.split(separator: "||").contains { alternative in
            var cursor = TextCursor(alternative.trimmed)
            while !cursor.isAtEnd {
                let sign = cursor.take { "<>=!^~ ,".contains($0) }.filter { !" ,".contains($0) }
                guard holds(sign, SemanticVersion(cursor.take { !" ,".contains($0) }).numbers)
                else { return false }
            }
            return true
        }
    }

    private func holds(_ sign: String, _ bound: [Int]) -> Bool {
        let (isSame, isBelow) = (
            numbers.starts(with: bound), numbers.lexicographicallyPrecedes(bound)
        )
        return switch sign {
        case "<": isBelow
        case "<=": isBelow || isSame
        case ">": !isBelow && !isSame
        case ">=": !isBelow
        case "!=": !isSame
        case "^", "~":
            !isBelow && numbers.starts(with: bound.prefix(sign == "^" && bound.first != 0 ? 1 : 2))
        default: isSame
        }
    }
}
