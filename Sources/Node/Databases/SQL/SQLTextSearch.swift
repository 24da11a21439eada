import API
import CSQLite
import Encoding

/// Replacements for SQLite's functions that search one text for another.
///
/// SQLite counts such a call as one step, although the call may compare every byte of one text with every byte of the
/// other. The replacements check that worst case against a budget before they start.
final class SQLTextSearch {
    /// The current statement's remaining budget, as a number of byte comparisons.
    private var left = 200_000_000

    /// The replacement functions, each with its name and its number of arguments.
    ///
    /// PostgreSQL's `LIKE` is case-sensitive. Its `ILIKE` is translated to `MATCH`.
    func functions(_ dialect: SQLDialect) -> [(
        name: String, count: Int32, function: SQLSandbox.Function
    )] {
        let like = counted { try Self.like($0, ignoringCase: dialect == .mySQL) }
        let match = counted { try Self.like($0, ignoringCase: true) }
        return [
            ("like", 2, like), ("like", 3, like), ("match", 2, match), ("match", 3, match),
            ("instr", 2, counted(Self.position)), ("replace", 3, counted(Self.replace)),
            ("ltrim", 2, counted { Self.trim($0, start: true, end: false) }),
            ("rtrim", 2, counted { Self.trim($0, start: false, end: true) }),
            ("trim", 2, counted { Self.trim($0, start: true, end: true) }),
        ]
    }

    private func counted(_ body: @escaping ([String]) throws -> Value) -> SQLSandbox.Function {
        { [self] arguments in
            let texts = arguments.compactMap(\.self)
            guard texts.count == arguments.count else { return .null }
            left -= (texts[0].utf8.count + 1) * (texts[1].utf8.count + 1)
            guard left >= 0 else { throw SQLSandbox.Failure.tooLarge }
            return try body(texts)
        }
    }

    /// Implements `LIKE`. `texts` has the pattern, the text and an optional escape character.
    private static func like(_ texts: [String], ignoringCase: Bool) throws -> Value {
        // Limit the pattern's length, because SQLite's matcher recurses once for each `%`.
        guard texts[0].utf8.count <= 1000 else { throw SQLSandbox.Failure.tooLarge }
        let escape = texts.dropFirst(2).first?.unicodeScalars.first ?? "\\"
        let difference =
            ignoringCase
            ? sqlite3_strlike(texts[0], texts[1], escape.value)
            : sqlite3_strglob(glob(texts[0], escape: escape), texts[1])
        return difference == 0 ? 1 : 0
    }

    /// Translates a pattern of `LIKE` for SQLite's `GLOB`: `a_*%` becomes `a?[*]*`.
    private static func glob(_ pattern: String, escape: Unicode.Scalar) -> String {
        func literal(_ scalar: Unicode.Scalar) -> String {
            "*?[".unicodeScalars.contains(scalar) ? "[\(scalar)]" : String(scalar)
        }
        var rest = pattern.unicodeScalars[...]
        var glob = ""
        while let scalar = rest.popFirst() {
            switch scalar {
            case escape: glob += rest.popFirst().map(literal) ?? ""
            case "%": glob += "*"
            case "_": glob += "?"
            default: glob += literal(scalar)
            }
        }
        return glob
    }

    private static func position(_ texts: [String]) -> Value {
        let whole = Array(texts[0].unicodeScalars)
        let part = Array(texts[1].unicodeScalars)
        return Value(count: part.isEmpty ? 1 : (whole.firstRange(of: part)?.lowerBound ?? -1) + 1)
    }

    private static func replace(_ texts: [String]) throws -> Value {
        guard !texts[1].isEmpty else { return .string(texts[0]) }
        let parts = texts[0].parts(between: texts[1])
        guard parts.count * texts[2].utf8.count <= DataServer.limit else {
            throw SQLSandbox.Failure.tooLarge
        }
        return .string(parts.joined(separator: texts[2]))
    }

    private static func trim(_ texts: [String], start: Bool, end: Bool) -> Value {
        let cut = Set(texts[1].unicodeScalars)
        var rest = Array(texts[0].unicodeScalars)[...]
        while start, let first = rest.first, cut.contains(first) { rest.removeFirst() }
        while end, let last = rest.last, cut.contains(last) { rest.removeLast() }
        return .string(String(String.UnicodeScalarView(rest)))
    }
}
