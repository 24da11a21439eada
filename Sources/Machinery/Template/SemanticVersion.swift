import Encoding

/// A version such as `v1.36.4-rc.1+x`.
///
/// Source: semver.org 2.0.0; the constraints are those of Masterminds/semver.
package struct SemanticVersion: Sendable {
    /// The numbers that are present in the text. For example, `1.2.x` has two numbers.
    private let numbers: [Int]
    let prerelease: String
    let metadata: String

    /// Nil if `text` is not a version. Only a constraint may have `x` or `*` for a number.
    package init?(_ text: String, allowsWildcards: Bool = false) {
        var cursor = TextCursor(String(text.trimmingPrefix("v")))
        let parts = cursor.take { !"-+".contains($0) }.parts(between: ".")
        let known = parts.prefix { !(allowsWildcards && ["x", "X", "*"].contains($0)) }
        numbers = known.compactMap { Int($0) }
        prerelease = cursor.take("-") ? cursor.take(upTo: "+") : ""
        metadata = cursor.take("+") ? cursor.take { _ in true } : ""
        guard (1...3).contains(parts.count), numbers.count == known.count,
            (prerelease + metadata).allSatisfy({
                $0.isASCII && ($0.isLetter || $0.isNumber) || ".-".contains($0)
            })
        else { return nil }
    }

    /// Major, minor and patch.
    var core: [Int] { Array((numbers + [0, 0, 0]).prefix(3)) }

    var text: String {
        core.map(String.init).joined(separator: ".") + (prerelease.isEmpty ? "" : "-" + prerelease)
            + (metadata.isEmpty ? "" : "+" + metadata)
    }

    /// Compares two versions. The result is negative if this version is older.
    func order(_ other: SemanticVersion) -> Int {
        if core != other.core { return core.lexicographicallyPrecedes(other.core) ? -1 : 1 }
        if prerelease == other.prerelease { return 0 }
        if prerelease.isEmpty || other.prerelease.isEmpty { return prerelease.isEmpty ? 1 : -1 }
        let isOlder = prerelease.parts(between: ".").lexicographicallyPrecedes(
            other.prerelease.parts(between: ".")
        ) { (Int($0) ?? .max, $0) < (Int($1) ?? .max, $1) }
        return isOlder ? -1 : 1
    }

    /// Whether the version meets a constraint such as `>=1.19-0`, `^2.1` or `1.x || >= 3, < 4`; nil for bad syntax.
    package func satisfies(_ constraint: String) -> Bool? {
        var verdicts: [Bool] = []
        for alternative in constraint.parts(between: "||") {
            let range = alternative.parts(between: " - ")
            var cursor = TextCursor(
                (range.count == 2 ? ">=\(range[0]), <=\(range[1])" : alternative).trimmed)
            var bounds: [(String, SemanticVersion)] = []
            repeat {
                let sign = cursor.take(while: "<>=!^~ ,".contains).filter { !" ,".contains($0) }
                guard
                    let bound = SemanticVersion(
                        cursor.take { !" ,".contains($0) }, allowsWildcards: true)
                else { return nil }
                bounds.append((sign, bound))
            } while !cursor.isAtEnd
            // A pre-release matches only a constraint that itself names a pre-release.
            verdicts.append(
                (prerelease.isEmpty || bounds.contains { !$0.1.prerelease.isEmpty })
                    && bounds.allSatisfy(holds))
        }
        return verdicts.contains(true)
    }

    private func holds(_ sign: String, _ bound: SemanticVersion) -> Bool {
        let order = order(bound)
        let isSame = bound.numbers.count == 3 ? order == 0 : core.starts(with: bound.numbers)
        switch sign {
        case "<": return order < 0
        case "<=", "=<": return order < 0 || isSame
        case ">": return order > 0 && !isSame
        case ">=", "=>": return order >= 0
        case "!=": return !isSame
        case "~", "~>": return order >= 0 && core.starts(with: bound.numbers.prefix(2))
        case "^":
            return order >= 0
                && core.starts(
                    with: bound.numbers.prefix(1 + bound.numbers.prefix { $0 == 0 }.count))
        default: return isSame
        }
    }
}
