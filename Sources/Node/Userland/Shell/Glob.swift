import Patterns
import Machine

/// A shell pattern: `*`, `?`, `[a-z]`, `[!a-z]`, `\x` for a plain x, and bash's extended patterns such as `@(a|b)`.
struct Glob: Sendable {
    private enum Element: Sendable {
        case literal(Unicode.Scalar)
        case any
        case run
        case set([ClosedRange<UInt32>], isNegated: Bool)
        /// An extended pattern with its operator: `?`, `*`, `+`, `@` or `!`.
        case group(Unicode.Scalar, [Glob])

        func matches(_ scalar: Unicode.Scalar) -> Bool {
            switch self {
            case .literal(let wanted): return scalar == wanted
            case .any: return true
            case .run, .group: return false
            case .set(let ranges, let isNegated):
                return ranges.contains { $0.contains(scalar.value) } != isNegated
            }
        }
    }
    private var elements: [Element] = []
    /// Whether the pattern contains a wildcard.
    private(set) var hasWildcards = false
    /// The text that the pattern matches if the pattern has no wildcards.
    private(set) var plainText = ""

    private var hasGroups = false
    private let ignoresCase: Bool

    init(_ pattern: String, ignoresCase: Bool = false) {
        self.ignoresCase = ignoresCase
        let scalars = Array((ignoresCase ? pattern.lowercased() : pattern).unicodeScalars)
        var index = 0
        while index < scalars.count {
            let scalar = scalars[index]
            index += 1
            if "?*+@!".unicodeScalars.contains(scalar),
                let (choices, next) = Self.choices(scalars, from: index)
            {
                add(.group(scalar, choices))
                index = next
                hasGroups = true
                continue
            }
            switch scalar {
            case "\\" where index < scalars.count:
                add(.literal(scalars[index]))
                plainText.unicodeScalars.append(scalars[index])
                index += 1
            case "*": add(.run)
            case "?": add(.any)
            case "[":
                if let (set, next) = Self.set(scalars, from: index) {
                    add(set)
                    index = next
                } else {
                    add(.literal(scalar))
                    plainText.unicodeScalars.append(scalar)
                }
            default:
                add(.literal(scalar))
                plainText.unicodeScalars.append(scalar)
            }
        }
    }

    private mutating func add(_ element: Element) {
        if case .literal = element {} else { hasWildcards = true }
        if case .run = element, case .run? = elements.last { return }
        elements.append(element)
    }

    /// Parses `(a|b)` at `start`; nil if no such group begins there.
    private static func choices(_ scalars: [Unicode.Scalar], from start: Int) -> (
        [Glob], next: Int
    )? {
        var index = start
        var depth = 0
        var parts = [""]
        while index < scalars.count, depth < 8, depth > 0 || scalars[index] == "(" {
            let piece = String(
                String.UnicodeScalarView(scalars[index...].prefix(scalars[index] == "\\" ? 2 : 1)))
            index += piece.unicodeScalars.count
            depth = depth + (piece == "(" ? 1 : piece == ")" ? -1 : 0)
            if depth == 0 { return (parts.map { Glob($0) }, index) }
            if depth == 1, piece == "|" {
                parts.append("")
            } else if index > start + 1 {
                parts[parts.count - 1] += piece
            }
        }
        return nil
    }

    /// Parses a bracket expression, starting after the `[`; nil if the closing bracket is missing.
    private static func set(
        _ scalars: [Unicode.Scalar], from start: Int
    ) -> (Element, next: Int)? {
        var index = start
        var isNegated = false
        if index < scalars.count, scalars[index] == "!" || scalars[index] == "^" {
            isNegated = true
            index += 1
        }
        var ranges: [ClosedRange<UInt32>] = []
        var isFirst = true
        while index < scalars.count {
            if scalars[index] == "]", !isFirst {
                return (.set(ranges, isNegated: isNegated), index + 1)
            }
            isFirst = false
            if let (members, next) = CharacterClass.named(scalars, at: index) {
                ranges += members
                index = next
                continue
            }
            if scalars[index] == "\\", index + 1 < scalars.count { index += 1 }
            let low = scalars[index].value
            index += 1
            if index + 1 < scalars.count, scalars[index] == "-", scalars[index + 1] != "]" {
                let high = scalars[index + 1].value
                if low <= high { ranges.append(low...high) }
                index += 2
            } else {
                ranges.append(low...low)
            }
        }
        return nil
    }

    /// Whether the whole of `text` matches. Only the most recent `*` causes backtracking.
    func matches(_ text: String) -> Bool {
        matches(Array((ignoresCase ? text.lowercased() : text).unicodeScalars)[...])
    }

    /// Matches by backtracking over all splits of the text, until `steps` is used up.
    private func matches(
        _ elements: ArraySlice<Element>, _ text: ArraySlice<Unicode.Scalar>, _ steps: inout Int
    ) -> Bool {
        var elements = elements
        var text = text
        while let element = elements.popFirst() {
            steps -= 1
            switch element {
            case _ where steps < 0 || text.count > 500: return false
            case .run:
                return (text.startIndex...text.endIndex).contains {
                    matches(elements, text[$0...], &steps)
                }
            case .group(let sign, let choices):
                if sign == "?" || sign == "*", matches(elements, text, &steps) { return true }
                return (text.startIndex...text.endIndex).contains { end in
                    let isChoice = choices.contains {
                        $0.matches($0.elements[...], text[..<end], &steps)
                    }
                    let again: [Element] =
                        (sign == "*" || sign == "+") && end > text.startIndex
                        ? [.group("*", choices)] : []
                    return isChoice != (sign == "!")
                        && matches((again + elements)[...], text[end...], &steps)
                }
            default:
                guard let scalar = text.popFirst(), element.matches(scalar) else { return false }
            }
        }
        return text.isEmpty
    }

    func matches(_ text: ArraySlice<Unicode.Scalar>) -> Bool {
        var steps = 100_000
        if hasGroups { return matches(elements[...], text, &steps) }
        var position = text.startIndex
        var element = 0
        var retry: (element: Int, position: Int)?
        while position < text.endIndex || element < elements.count {
            if element < elements.count {
                if case .run = elements[element] {
                    retry = (element, position)
                    element += 1
                    continue
                }
                if position < text.endIndex, elements[element].matches(text[position]) {
                    position += 1
                    element += 1
                    continue
                }
            }
            guard let back = retry, back.position < text.endIndex else { return false }
            retry = (back.element, back.position + 1)
            position = back.position + 1
            element = back.element + 1
        }
        return true
    }

    /// Puts a backslash before each special character in `bytes`.
    static func escape(_ bytes: some Sequence<UInt8>) -> [UInt8] {
        var result: [UInt8] = []
        for byte in bytes {
            if isSpecial[Int(byte)] { result.append(.backslash) }
            result.append(byte)
        }
        return result
    }

    private static let isSpecial = (0...UInt8.max).map("*?[]\\!-^()|&+.{}$".utf8.contains)
}

/// The character classes such as `[:alpha:]`, for ASCII.
enum CharacterClass {
    /// Parses a class such as `[:alpha:]` at `index`, and returns its members and its end position.
    static func named(
        _ scalars: [Unicode.Scalar], at index: Int
    ) -> (members: [ClosedRange<UInt32>], next: Int)? {
        guard index + 1 < scalars.count, scalars[index] == "[", scalars[index + 1] == ":" else {
            return nil
        }
        var name = ""
        var end = index + 2
        while end < scalars.count, scalars[end] != ":" {
            name.unicodeScalars.append(scalars[end])
            end += 1
        }
        guard end + 1 < scalars.count, scalars[end + 1] == "]",
            let members = ScalarSet.members(ofClass: name)
        else {
            return nil
        }
        return (members, end + 2)
    }

}

extension Process {
    /// The paths that match a pattern, sorted; empty if none does.
    ///
    /// A component that is followed by a slash matches only directories. This includes the last component, as in `*/`.
    package func paths(matching pattern: String) -> [String] { paths(matching: pattern, []) }

    func paths(matching pattern: String, _ options: Set<ShellOption>) -> [String] {
        let parts = pattern.split(separator: "/").map(String.init)
        var found = parts.isEmpty ? [] : [pattern.hasPrefix("/") ? "/" : ""]
        for (index, part) in parts.enumerated() {
            let glob = Glob(part)
            let isLast = index == parts.count - 1
            let wanted = options.contains(.nocaseglob) ? Glob(part, ignoresCase: true) : glob
            func entries(_ base: String) -> [String] {
                ((try? files.list(resolve(base.isEmpty ? "." : base))) ?? []).filter {
                    (part.hasPrefix(".") || part.hasPrefix("\\.") || options.contains(.dotglob)
                        || !$0.hasPrefix(".")) && wanted.matches($0)
                }.map { base + $0 }
            }
            func tree(_ base: String, depth: Int) -> [String] {
                entries(base).flatMap {
                    [$0]
                        + (depth < 30 && (try? files.linkStat(resolve($0)))?.kind == .directory
                            ? tree($0 + "/", depth: depth + 1) : [])
                }
            }
            let isDeep = part == "**" && options.contains(.globstar)
            let next = found.flatMap { base in
                isDeep
                    ? tree(base, depth: 0)
                    : glob.hasWildcards
                        ? entries(base)
                        : [base + glob.plainText].filter {
                            (try? files.linkStat(resolve($0))) != nil
                        }
            }
            found =
                (isDeep ? found.filter { !isLast || !$0.isEmpty } : [])
                + (!isLast || pattern.hasSuffix("/")
                    ? next.filter { files.isDirectory(resolve($0)) }.map { $0 + "/" } : next)
            if found.count > 10_000 { return [] }
        }
        return found.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }
}
