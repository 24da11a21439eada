import Patterns

/// One command of a script.
struct SedCommand: Sendable {
    enum Address: Sendable {
        case line(Int)
        case last
        /// A regular expression; nil for `//`, which repeats the last expression that was used.
        case pattern(RegularExpression?)
        /// `first~step`
        case step(Int, Int)
        /// `+N` and `~N`, only as the second address.
        case offset(Int)
        case multiple(Int)
    }

    struct Substitution: Sendable {
        var expression: RegularExpression?
        var replacement: [Piece]
        var isGlobal = false
        var number = 1
        var prints = false
        var file: String?
    }

    enum Action: Sendable {
        case substitute(Substitution)
        case translate([Character: Character])
        /// A command with an argument: text for `a`, `i`, `c`; a file for `r`, `w`; a label for `b`, `t`, `T`, `:`.
        case text(Character, String)
        case quit(Int32, prints: Bool)
        case simple(Character)
        /// `{`: execution continues after the matching `}` if the address does not match.
        case group(end: Int)
    }

    /// A piece of a replacement.
    enum Piece: Sendable {
        case text([UInt8])
        case group(Int)
        case changeCase(Character)
    }

    var first: Address?
    var second: Address?
    var isNegated = false
    var action: Action
}
