import Encoding
import Patterns

/// Reads a sed script.
struct SedParser {
    private let source: [Unicode.Scalar]
    private var rest: ArraySlice<Unicode.Scalar>
    private let isExtended: Bool
    private let call: Call

    init(_ source: String, isExtended: Bool, _ call: Call) {
        self.source = Array(source.unicodeScalars)
        self.isExtended = isExtended
        self.call = call
        rest = self.source[...]
    }

    private func failure(_ gnu: String, busyBox: String? = nil) -> AppletFailure {
        AppletFailure(
            call.says(
                gnu: "-e expression #1, char \(rest.startIndex): \(gnu)", busyBox: busyBox ?? gnu))
    }

    @discardableResult
    private mutating func take(while isPart: (Unicode.Scalar) -> Bool) -> String {
        let part = rest.prefix(while: isPart)
        rest.removeFirst(part.count)
        return String(String.UnicodeScalarView(part))
    }

    private mutating func take(_ sign: Unicode.Scalar) -> Bool {
        rest.first == sign && rest.popFirst() != nil
    }

    private mutating func skipBlanks() { take { $0 == " " || $0 == "\t" } }

    private mutating func number() -> Int? { Int(take { $0 >= "0" && $0 <= "9" }.prefix(12)) }

    mutating func parse() throws -> [SedCommand] {
        var commands = [SedCommand]()
        var open = [Int]()
        while true {
            take { $0.properties.isWhitespace || $0 == ";" }
            if rest.isEmpty { break }
            if rest.first == "#" {
                take { $0 != "\n" }
                continue
            }
            var command = SedCommand(first: try address(), action: .simple("}"))
            skipBlanks()
            if command.first != nil, take(",") {
                skipBlanks()
                command.second =
                    try take("+")
                    ? .offset(number() ?? 0) : take("~") ? .multiple(number() ?? 0) : address()
                guard command.second != nil else { throw failure("unexpected `,'") }
            }
            if case .line(0) = command.first {
                guard case .pattern = command.second else {
                    throw failure("invalid usage of line address 0")
                }
            }
            command.isNegated = take(while: " \t!".unicodeScalars.contains).contains("!")
            guard let letter = rest.popFirst().map(Character.init) else {
                throw failure("missing command")
            }
            if letter == "{" { open.append(commands.count) }
            if letter == "}" {
                guard let start = open.popLast() else { throw failure("unexpected `}'") }
                commands[start].action = .group(end: commands.count)
            }
            command.action = try action(letter)
            skipBlanks()
            guard
                letter == "{" || letter == ":" || "\n;}#".unicodeScalars.contains(rest.first ?? ";")
            else { throw failure("extra characters after command") }
            commands.append(command)
        }
        guard open.isEmpty else { throw failure("unmatched `{'", busyBox: "unterminated {") }
        return commands
    }

    private mutating func address() throws -> SedCommand.Address? {
        if let first = number() { return take("~") ? .step(first, number() ?? 0) : .line(first) }
        if take("$") { return .last }
        guard take("\\") || rest.first == "/", let delimiter = rest.popFirst() else { return nil }
        let pattern = try delimited(delimiter, in: "address regex", isPattern: true)
        return .pattern(try expression(pattern, flags: take(while: "IM".unicodeScalars.contains)))
    }

    /// Reads up to `delimiter`. Reads past delimiters that are escaped or are inside a pattern's brackets.
    private mutating func delimited(_ delimiter: Unicode.Scalar, in what: String, isPattern: Bool)
        throws -> String
    {
        var text = ""
        while let scalar = rest.popFirst(), scalar != "\n" {
            if scalar == delimiter { return text }
            if scalar == "\\", let next = rest.popFirst() {
                text += next == delimiter && (isPattern || next != "&") ? String(next) : "\\\(next)"
            } else if scalar == "[", isPattern,
                let members = String(String.UnicodeScalarView(rest.prefix(500))).prefixMatch(
                    of: /\^?\]?(?:\[:\w+:\]|[^\]\n])*\]/)?.output
            {
                text += "[" + members
                rest.removeFirst(members.unicodeScalars.count)
            } else {
                text.unicodeScalars.append(scalar)
            }
        }
        throw failure("unterminated \(what)", busyBox: "unmatched '\(delimiter)'")
    }

    /// Consumes an escape such as `n`, `t` or `x41` from the start of `rest`; nil for any other text.
    static func escape(_ rest: inout Substring) -> UInt8? {
        if let code = ["n": 10, "t": 9, "r": 13, "f": 12, "v": 11, "a": 7][rest.first ?? " "]
            as UInt8?
        {
            rest.removeFirst()
            return code
        }
        guard let found = rest.prefixMatch(of: /x[0-9a-fA-F]{1,2}|o[0-7]{1,3}|d[0-9]{1,3}/)?.output
        else { return nil }
        rest.removeFirst(found.count)
        return UInt8(
            truncatingIfNeeded: Int(
                found.dropFirst(), radix: found.first == "x" ? 16 : found.first == "o" ? 8 : 10)
                ?? 0)
    }

    /// Decodes the escapes that `escape` knows. Other backslashes are kept only if `isPattern`.
    static func unescaped(_ text: String, isPattern: Bool) -> String {
        var rest = text[...]
        var result = [UInt8]()
        while let character = rest.popFirst() {
            guard character == "\\", !rest.isEmpty else {
                result += character.utf8
                continue
            }
            result +=
                escape(&rest).map { [$0] } ?? (isPattern ? [.backslash] : [])
                + rest.removeFirst().utf8
        }
        return Userland.text(result)
    }

    private func expression(_ pattern: String, flags letters: String) throws -> RegularExpression? {
        guard !pattern.isEmpty else { return nil }
        var flags = RegularExpression.Flags(ignoresCase: letters.uppercased().contains("I"))
        flags.isMultiline = letters.uppercased().contains("M")
        do {
            return try RegularExpression(
                Self.unescaped(pattern, isPattern: true), syntax: isExtended ? .extended : .basic,
                flags: flags)
        } catch {
            throw failure(error.text, busyBox: "bad regex '\(pattern)': \(error.text)")
        }
    }

    private mutating func action(_ letter: Character) throws -> SedCommand.Action {
        if letter == "s" || letter == "y" {
            guard let delimiter = rest.popFirst(), delimiter != "\n", delimiter != "\\" else {
                throw failure(
                    "unterminated `\(letter)' command",
                    busyBox: "bad format in substitution expression")
            }
            let parts = try [letter == "s", false].map {
                try delimited(delimiter, in: "`\(letter)' command", isPattern: $0)
            }
            if letter == "s" { return .substitute(try substitution(parts[0], parts[1])) }
            let sides = parts.map { Self.unescaped($0, isPattern: false) }
            guard sides[0].count == sides[1].count else {
                throw failure("strings for `y' command are different lengths")
            }
            return .translate(Dictionary(zip(sides[0], sides[1])) { first, _ in first })
        }
        skipBlanks()
        switch letter {
        case "a", "i", "c": return .text(letter, try textArgument())
        case "r", "w": return .text(letter, take { $0 != "\n" })
        case "b", "t", "T", ":":
            return .text(letter, take { !$0.properties.isWhitespace && $0 != ";" && $0 != "}" })
        case "q", "Q": return .quit(Int32((number() ?? 0) & 255), prints: letter == "q")
        case _ where "{}pPdDnNgGhHx=lzF".contains(letter): return .simple(letter)
        case "e", "R", "W", "v": throw AppletFailure.unsupported("the command \(letter)")
        default:
            throw failure("unknown command: `\(letter)'", busyBox: "unsupported command \(letter)")
        }
    }

    /// The text of `a`, `i`, `c`: the rest of the line, with escaped newlines.
    private mutating func textArgument() throws -> String {
        // Spaces after the backslash belong to the text, unless the text begins on the next line.
        if take("\\"), rest.drop(while: { $0 == " " }).first == "\n" {
            rest = rest.drop { $0 == " " }.dropFirst()
        }
        guard !rest.isEmpty else { throw failure("expected \\ after `a', `c' or `i'") }
        var isEscaped = false
        return Self.unescaped(
            take { exchange(&isEscaped, with: $0 == "\\" && !isEscaped) || $0 != "\n" },
            isPattern: false) + "\n"
    }

    private mutating func substitution(_ pattern: String, _ replacement: String) throws
        -> SedCommand.Substitution
    {
        let flags = take(while: "gpiImMe0123456789".unicodeScalars.contains)
        if flags.contains("e") { throw AppletFailure.unsupported("the flag e of s") }
        var result = SedCommand.Substitution(
            expression: try expression(pattern, flags: flags), replacement: Self.pieces(replacement)
        )
        result.isGlobal = flags.contains("g")
        result.prints = flags.contains("p")
        result.number = Int(flags.filter(\.isNumber)) ?? 1
        if take("w") { result.file = take { $0 != "\n" }.trimmed }
        guard " \t\n;}#".unicodeScalars.contains(rest.first ?? ";") else {
            rest.removeFirst()
            throw failure("unknown option to `s'", busyBox: "unknown option to s command")
        }
        for case .group(let number) in result.replacement
        where number > result.expression?.groupNames.count ?? 9 {
            throw failure("invalid reference \\\(number) on `s' command's RHS")
        }
        return result
    }

    private static func pieces(_ replacement: String) -> [SedCommand.Piece] {
        var rest = replacement[...]
        var pieces = [SedCommand.Piece]()
        while let character = rest.popFirst() {
            if character != "\\" || rest.isEmpty {
                pieces.append(character == "&" ? .group(0) : .text(Array(character.utf8)))
            } else if let byte = escape(&rest) {
                pieces.append(.text([byte]))
            } else {
                let next = rest.removeFirst()
                pieces.append(
                    next.isASCII && next.isNumber
                        ? .group(next.wholeNumberValue ?? 0)
                        : "ULEul".contains(next) ? .changeCase(next) : .text(Array(next.utf8)))
            }
        }
        return pieces
    }
}
