import Patterns

/// One command of a script.
struct SedCommand: Sendable {
    enum Address: Sendable {
        case line(Int)
        case last
        /// Nil for `//`, the expression that was used last.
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
        /// `a`, `i`, `c` with their text; `r`, `w` with their file; `b`, `t`, `T`, `:` with their label.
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
