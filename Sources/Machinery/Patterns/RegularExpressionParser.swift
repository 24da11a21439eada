/// Reads the text of a regular expression.
struct RegularExpressionParser {
    typealias Failure = RegularExpression.Failure
    typealias Node = RegularExpression.Node

    private var rest: ArraySlice<Unicode.Scalar>
    private let syntax: RegularExpression.Syntax
    private var flags: RegularExpression.Flags
    private var depth = 0
    private(set) var groupNames: [String?] = []
    private(set) var hasChoice = false

    init(_ pattern: String, _ syntax: RegularExpression.Syntax, _ flags: RegularExpression.Flags) {
        rest = Array(pattern.unicodeScalars)[...]
        self.syntax = syntax
        self.flags = flags
    }

    mutating func parse() throws(Failure) -> Node {
        let node = try choice()
        guard rest.isEmpty else { throw .unopenedParenthesis }
        return node
    }

    private mutating func take(_ text: String) -> Bool {
        guard rest.starts(with: text.unicodeScalars) else { return false }
        rest.removeFirst(text.unicodeScalars.count)
        return true
    }

    private mutating func take(while isPart: (Unicode.Scalar) -> Bool) -> String {
        let part = rest.prefix(while: isPart)
        rest.removeFirst(part.count)
        return String(String.UnicodeScalarView(part))
    }

    /// The way that the current syntax writes the special character `sign`.
    private func special(_ sign: String) -> String { syntax == .basic ? "\\" + sign : sign }

    private func sees(_ sign: String) -> Bool { rest.starts(with: special(sign).unicodeScalars) }

    private mutating func choice() throws(Failure) -> Node {
        guard depth < 100 else { throw .tooHard }
        var options = [try sequence()]
        while take(special("|")) { options.append(try sequence()) }
        if options.count > 1 { hasChoice = true }
        return options.count == 1 ? options[0] : .choice(options)
    }

    private mutating func sequence() throws(Failure) -> Node {
        var nodes: [Node] = []
        while true {
            skipSpace()
            // In an extended expression, an unmatched `)` is a literal character.
            if rest.isEmpty || sees("|") || sees(")") && (depth > 0 || syntax != .extended) {
                break
            }
            let atom = try atom(isFirst: nodes.isEmpty)
            if case .place = atom, syntax == .basic {
                nodes.append(atom)
            } else {
                nodes.append(try repeated(atom))
            }
        }
        return nodes.count == 1 ? nodes[0] : .sequence(nodes)
    }

    private mutating func skipSpace() {
        while flags.isSpaced, let next = rest.first, next == "#" || next.properties.isWhitespace {
            _ = next == "#" ? take { $0 != "\n" } : take(while: \.properties.isWhitespace)
        }
    }

    private func node(_ set: ScalarSet) -> Node {
        .set(set.settled(ignoresCase: flags.ignoresCase))
    }

    private mutating func atom(isFirst: Bool) throws(Failure) -> Node {
        if take(special("(")) { return try group() }
        let scalar = rest.removeFirst()
        switch scalar {
        case ".":
            return node(
                ScalarSet(
                    syntax == .perl && !flags.dotMatchesNewline ? [10...10] : [], isNegated: true))
        case "[": return node(try brackets())
        case "^" where syntax != .basic || isFirst:
            return .place(flags.isMultiline ? .lineStart : .start)
        case "$" where syntax != .basic || rest.isEmpty || sees(")") || sees("|"):
            return .place(flags.isMultiline ? .lineEnd : syntax == .perl ? .endOrLastNewline : .end)
        case "\\": return try escaped()
        default:
            if syntax != .basic, "*+?".unicodeScalars.contains(scalar) { throw .badRepetition }
            return node(ScalarSet([scalar.value...scalar.value]))
        }
    }

    /// Reads a group, starting after its `(`.
    private mutating func group() throws(Failure) -> Node {
        let outer = flags
        var wrap: (Node) -> Node = { $0 }
        var name: String?
        if syntax != .perl || !take("?") {
            name = ""
        } else if let kind = ["=", "!", "<=", "<!"].first(where: { take($0) }) {
            wrap = { .look($0, isBehind: kind.hasPrefix("<"), isNegated: kind.hasSuffix("!")) }
        } else if take(">") {
            wrap = Node.atomic
        } else if take("<") || take("P<") || take("'") {
            name = take { $0 != ">" && $0 != "'" }
            _ = rest.popFirst()
        } else {
            try readFlags()
            if take(")") { return .sequence([]) }
            guard take(":") else {
                throw .unsupported("(?" + String(String.UnicodeScalarView(rest.prefix(1))))
            }
        }
        if let name {
            groupNames.append(name.isEmpty ? nil : name)
            wrap = { [number = groupNames.count] in .group(number, $0) }
        }
        depth += 1
        let inner = try choice()
        depth -= 1
        flags = outer
        guard take(special(")")) else { throw .unmatchedParenthesis }
        return wrap(inner)
    }

    private mutating func readFlags() throws(Failure) {
        var isOn = true
        for letter in take(while: "imsx-".unicodeScalars.contains) {
            switch letter {
            case "i": flags.ignoresCase = isOn
            case "m": flags.isMultiline = isOn
            case "s": flags.dotMatchesNewline = isOn
            case "x": flags.isSpaced = isOn
            default: isOn = false
            }
        }
    }

    private mutating func escaped() throws(Failure) -> Node {
        guard let letter = rest.first else { throw .trailingBackslash }
        let places: [Unicode.Scalar: RegularExpression.Place] =
            syntax == .perl
            ? ["b": .wordEdge, "B": .notWordEdge, "A": .start, "z": .end, "Z": .endOrLastNewline]
            : [
                "b": .wordEdge, "B": .notWordEdge, "<": .wordStart, ">": .wordEnd, "`": .start,
                "'": .end,
            ]
        if let place = places[letter], take(String(letter)) { return .place(place) }
        if ("1"..."9").contains(letter), take(String(letter)) {
            guard Int(letter.value) - 48 <= groupNames.count else { throw .badBackreference }
            return .backreference(Int(letter.value) - 48, ignoresCase: flags.ignoresCase)
        }
        if syntax == .perl, take("K") { return .keep }
        if syntax == .perl, take("k<") {
            guard let index = groupNames.firstIndex(of: take { $0 != ">" }), take(">") else {
                throw .badBackreference
            }
            return .backreference(index + 1, ignoresCase: flags.ignoresCase)
        }
        if syntax == .perl, take("Q") {
            var nodes: [Node] = []
            while !take("\\E"), let scalar = rest.popFirst() {
                nodes.append(node(ScalarSet([scalar.value...scalar.value])))
            }
            return .sequence(nodes)
        }
        if let set = try escapedClass() { return node(set) }
        let code = try escapedCharacter()
        return node(ScalarSet([code...code]))
    }

    /// Reads a class such as `\w`, starting after the backslash.
    private mutating func escapedClass() throws(Failure) -> ScalarSet? {
        guard let letter = rest.first, letter.isASCII else { return nil }
        var name =
            (syntax == .perl
            ? ["w": "word", "s": "space", "d": "digit", "h": "blank"]
            : ["w": "word", "s": "space"])[letter.properties.lowercaseMapping]
        if syntax == .perl, take("p{") || take("P{") {
            let property = take { $0 != "}" }
            name =
                ["L": "alpha", "Lu": "upper", "Ll": "lower", "N": "digit", "Nd": "digit"][property]
                ?? property.lowercased()
            if ScalarSet.members(ofClass: name ?? "") == nil {
                throw .unsupported("\\p{\(property)}")
            }
        }
        guard var set = name.flatMap(ScalarSet.init(className:)) else { return nil }
        _ = rest.popFirst()
        set.isNegated = letter.properties.isUppercase
        return set
    }

    /// The character after a backslash. POSIX has no `\n`: sed and awk replace it beforehand.
    private mutating func escapedCharacter() throws(Failure) -> UInt32 {
        guard let letter = rest.popFirst() else { throw .trailingBackslash }
        guard syntax == .perl, letter.isASCII, letter.properties.isAlphabetic || letter == "0"
        else { return letter.value }
        if let code =
            (["n": 10, "t": 9, "r": 13, "f": 12, "v": 11, "e": 27, "a": 7, "b": 8, "0": 0]
            as [Unicode.Scalar: UInt32])[letter]
        {
            return code
        }
        guard letter == "x" || letter == "u" else { throw .unsupported("\\\(letter)") }
        let isBraced = take("{")
        var left = isBraced ? 6 : letter == "x" ? 2 : 4
        let digits = take {
            left -= 1; return left >= 0 && $0.properties.isASCIIHexDigit
        }
        if isBraced, !take("}") { throw .unmatchedBrace }
        return UInt32(digits, radix: 16) ?? 0
    }

    private mutating func repeated(_ atom: Node) throws(Failure) -> Node {
        var node = atom
        for _ in 0..<20 {
            skipSpace()
            guard
                let counts = try take("*")
                    ? 0...Int.max
                    : take(special("+")) ? 1...Int.max : take(special("?")) ? 0...1 : bounds()
            else { return node }
            let isLazy = syntax == .perl && take("?")
            node = .repetition(node, counts, isLazy: isLazy)
            if syntax == .perl, !isLazy, take("+") { node = .atomic(node) }
        }
        throw .badRepetition
    }

    /// Reads `{2}`, `{2,}` or `{2,5}`. For a literal brace, returns nil and consumes nothing.
    private mutating func bounds() throws(Failure) -> ClosedRange<Int>? {
        let start = rest
        guard take(special("{")) else { return nil }
        let digits = "0"..."9" as ClosedRange<Unicode.Scalar>
        let low = Int(take(while: digits.contains))
        guard let high = take(",") ? Int(take(while: digits.contains)) ?? .max : low,
            take(special("}"))
        else {
            if syntax == .basic { throw .unmatchedBrace }
            rest = start
            return nil
        }
        guard low ?? 0 <= high else { throw .badRepetition }
        guard low ?? 0 <= 32_767, high == .max || high <= 32_767 else { throw .tooHard }
        return (low ?? 0)...high
    }

    /// Reads a bracket expression, starting after its `[`.
    private mutating func brackets() throws(Failure) -> ScalarSet {
        var set = ScalarSet(isNegated: take("^"))
        var isFirst = true
        while exchange(&isFirst, with: false) || !take("]") {
            if take("[:") {
                guard let members = ScalarSet(className: take { $0 != ":" && $0 != "]" }),
                    take(":]")
                else { throw .badClass }
                set.add(members)
                continue
            }
            if take("[=") || take("[.") { throw .unsupported("[=x=] or [.x.]") }
            let isEscaped = syntax == .perl && take("\\")
            if isEscaped, let members = try escapedClass() {
                set.add(members)
                continue
            }
            let low = try member(isEscaped: isEscaped)
            let high =
                !rest.starts(with: "-]".unicodeScalars) && take("-")
                ? try member(isEscaped: syntax == .perl && take("\\")) : low
            guard low <= high else { throw .badRange }
            set.add(low...high)
        }
        return set
    }

    private mutating func member(isEscaped: Bool) throws(Failure) -> UInt32 {
        guard !rest.isEmpty else { throw .unmatchedBracket }
        return isEscaped ? try escapedCharacter() : rest.removeFirst().value
    }
}
