/// A regular expression over UTF-8 bytes.
///
/// A backtracking matcher finds the leftmost match, or the leftmost longest match for POSIX syntax. The number of steps
/// is limited, so a pattern that backtracks excessively fails with `.tooHard`.
/// Differs: regular expressions do not follow POSIX's rule for the longest of several sub-matches.
package struct RegularExpression: Sendable {
    package enum Syntax: Sendable {
        case basic, extended
        /// The syntax of PCRE and Oniguruma.
        case perl
    }

    /// Why a text is not a regular expression, or cannot be matched.
    package enum Failure: Error, Hashable, Sendable {
        case unmatchedBracket, unmatchedParenthesis, unopenedParenthesis, unmatchedBrace,
            badRepetition
        case badBackreference, badRange, badClass, trailingBackslash, tooHard
        /// A feature that only the real libraries support.
        case unsupported(String)

        /// The error message of the C library.
        package var text: String {
            switch self {
            case .unmatchedBracket: "Unmatched [, [^, [:, [., or [="
            case .unmatchedParenthesis: "Unmatched ( or \\("
            case .unopenedParenthesis: "Unmatched ) or \\)"
            case .unmatchedBrace: "Unmatched \\{"
            case .badRepetition: "Invalid preceding regular expression"
            case .badBackreference: "Invalid back reference"
            case .badRange: "Invalid range end"
            case .badClass: "Invalid character class name"
            case .trailingBackslash: "Trailing backslash"
            case .tooHard: "Regular expression too big"
            case .unsupported(let what):
                "\(what) in a regular expression is not supported by Kubarium"
            }
        }
    }

    /// What changes the meaning of a pattern.
    package struct Flags: Sendable {
        package var ignoresCase: Bool
        /// `^` and `$` also match beside a newline.
        package var isMultiline = false
        /// In Perl's notation: `.` also matches a newline.
        package var dotMatchesNewline = false
        /// In Perl's notation: blanks and comments are ignored.
        package var isSpaced = false

        package init(ignoresCase: Bool = false) { self.ignoresCase = ignoresCase }
    }

    /// One match: the range of each group, group 0 being the whole.
    package struct Match: Sendable {
        package var groups: [Range<Int>?]
        package var range: Range<Int> { groups[0] ?? 0..<0 }
    }

    enum Place: Sendable {
        case start, end, endOrLastNewline, lineStart, lineEnd, wordStart, wordEnd, wordEdge,
            notWordEdge
    }

    indirect enum Node: Sendable {
        case set(ScalarSet)
        case place(Place)
        case group(Int, Node)
        case sequence([Node])
        case choice([Node])
        case repetition(Node, ClosedRange<Int>, isLazy: Bool)
        case backreference(Int, ignoresCase: Bool)
        case look(Node, isBehind: Bool, isNegated: Bool)
        case atomic(Node)
        /// `\K`: the match begins here.
        case keep
    }

    /// The name of each group, starting with group 1. An unnamed group has nil.
    package let groupNames: [String?]
    let program: [Instruction]
    private let wantsLongest: Bool
    private let start: RegularExpressionStart

    package init(_ pattern: String, syntax: Syntax, flags: Flags = Flags()) throws(Failure) {
        var parser = RegularExpressionParser(pattern, syntax, flags)
        let root = try parser.parse()
        groupNames = parser.groupNames
        wantsLongest = syntax != .perl && parser.hasChoice
        program = try Instruction.program(root, groups: groupNames.count)
        start = RegularExpressionStart(root)
    }

    /// `text` with a backslash before each character that is special in the extended notation.
    package static func escaped(_ text: String) -> String {
        text.unicodeScalars.map {
            ("\\.[]{}()*+?^$|".unicodeScalars.contains($0) ? "\\" : "") + String($0)
        }.joined()
    }

    /// The leftmost match that starts at `first` or after.
    package func firstMatch(in text: [UInt8], from first: Int = 0) throws(Failure) -> Match? {
        guard first <= text.count else { return nil }
        var matcher = RegularExpressionMatcher(program, text: text, groups: groupNames.count)
        for position in first...text.count where start.allows(text, position) {
            if let match = try matcher.match(at: position, wantsLongest: wantsLongest) {
                return match
            }
        }
        return nil
    }

    /// All non-overlapping matches. POSIX tools skip an empty match that directly follows another match.
    package func matches(in text: [UInt8], skipsAdjacent: Bool = true) throws(Failure) -> [Match] {
        var found = [Match]()
        var position = 0
        while let match = try firstMatch(in: text, from: position) {
            let isAdjacent =
                match.range.isEmpty && match.range.lowerBound == found.last?.range.upperBound
            if !isAdjacent || !skipsAdjacent { found.append(match) }
            position = max(match.range.upperBound + (match.range.isEmpty ? 1 : 0), position + 1)
        }
        return found
    }
}
