/// Splits shell text into operators and words.
///
/// The lexer also parses each word and its substitutions. `$(...)` holds a whole program, so the lexer calls a `Parser`
/// for the program and resumes after the `)`. The lexer works on bytes, because all shell syntax is ASCII.
struct Lexer: Sendable {
    enum Token: Sendable {
        case word(Word)
        case `operator`(String)
        /// A number right before a redirection: the `2` of `2>`.
        case ioNumber(Int)
        case newline
        case end
    }

    private(set) var input: [UInt8]
    var position = 0
    var line = 1
    var depth = 0
    var aliases: [String: String] = [:]
    let dialect: ShellDialect
    /// Whether an extended pattern such as `@(a|b)` is read as part of a word.
    var hasExtendedGlobs = false
    /// Whether a substitution becomes literal text, exactly as it was typed. See `ShellTokens`.
    var keepsSubstitutionsAsText = false
    /// The start of the commands in an unfinished `$(...)` or in unfinished backquotes.
    var openCommandStart: Int?
    /// Whether the input is complete, so that no later text can finish an open construct.
    let isFinal: Bool
    /// How many here-document lines followed the current line and have been removed from the input.
    private var takenLines = 0
    /// Whether the text has ended right after a backslash and a newline.
    private var endsContinued = false

    init(_ input: [UInt8], dialect: ShellDialect, isFinal: Bool) {
        self.input = input
        self.dialect = dialect
        self.isFinal = isFinal
    }

    func peek(_ offset: Int = 0) -> UInt8? {
        let index = position + offset
        return index < input.count ? input[index] : nil
    }

    /// The ranges of the alias names in the input. Each name is followed by its expansion.
    private(set) var aliasNames: [Range<Int>] = []

    /// At the current position, inserts the expansion of the alias that was just read.
    mutating func insert(_ text: [UInt8], for name: String) {
        aliasNames.append(max(0, position - name.utf8.count)..<position)
        input.insert(contentsOf: text, at: position)
    }

    private static let operators = [
        "<<-", "<<<", "&>>", ";;&", ";&", "&&", "||", ";;", "<<", ">>", "<&", ">&", "<>", ">|",
        "&>", "|&",
        "<", ">", "|", "&", ";", "(", ")",
    ].map { Array($0.utf8) }

    mutating func next() throws(SyntaxError) -> Token {
        skipBlanks()
        guard let byte = peek() else {
            if endsContinued, !isFinal { throw .incomplete(expecting: nil) }
            return .end
        }
        if byte == .newline {
            position += 1
            line = line + 1 + takenLines
            takenLines = 0
            return .newline
        }
        if let number = ioNumber() { return .ioNumber(number) }
        guard byte.isShellOperator, !startsProcessOutput,
            let found = Self.operators.first(where: { $0[0] == byte && starts(with: $0) })
        else { return .word(try word()) }
        position += found.count
        return .operator(text(found))
    }

    /// Skips blanks, comments and continued lines.
    mutating func skipBlanks() {
        while let byte = peek() {
            if byte.isBlank {
                position += 1
            } else if byte == .backslash, peek(1) == .newline {
                position += 2
                continueLine()
            } else if byte == UInt8(ascii: "#") {
                while let next = peek(), next != .newline { position += 1 }
            } else {
                return
            }
        }
    }

    /// Continues on the next line, after a backslash and a newline.
    private mutating func continueLine() {
        line += 1
        endsContinued = position == input.count
    }

    func starts(with text: [UInt8]) -> Bool {
        guard position + text.count <= input.count else { return false }
        var same = 0
        while same < text.count, input[position + same] == text[same] { same += 1 }
        return same == text.count
    }

    private mutating func ioNumber() -> Int? {
        var end = position
        while end < input.count, input[end].isDigit, end - position < 3 { end += 1 }
        guard end > position, end < input.count,
            input[end] == UInt8(ascii: "<") || input[end] == UInt8(ascii: ">"),
            let number = Int(text(input[position..<end]))
        else { return nil }
        position = end
        return number
    }

    // MARK: - Words

    /// Reads a word; the caller knows that one starts here.
    ///
    /// In a regular expression after `=~`, parentheses and bars belong to the word.
    mutating func word(isRegularExpression: Bool = false) throws(SyntaxError) -> Word {
        var parts = PartList()
        let start = position
        var open = 0
        while let byte = peek(), byte != .newline {
            if open == 0, !isRegularExpression, byte.isShellOperator,
                let output = try processOutput()
            {
                parts.append(output)
                continue
            }
            if byte == UInt8(ascii: "("),
                isRegularExpression || open > 0
                    || hasExtendedGlobs && position > start
                        && "?*+@!".utf8.contains(input[position - 1])
            {
                open += 1
            } else if open > 0 {
                if byte == UInt8(ascii: ")") { open -= 1 }
            } else if byte.isBlank
                || byte.isShellOperator && !(isRegularExpression && byte == UInt8(ascii: "|"))
            {
                break
            }
            try part(into: &parts, byte)
        }
        return Word(parts: parts.finish())
    }

    /// Reads one part of an unquoted word.
    private mutating func part(into parts: inout PartList, _ byte: UInt8) throws(SyntaxError) {
        switch byte {
        case .backslash:
            guard let next = peek(1) else {
                if !isFinal { throw .incomplete(expecting: nil) }
                position += 1
                return parts.quoted([.backslash])
            }
            position += 2
            if next == .newline { continueLine() } else { parts.quoted([next]) }
        case .singleQuote:
            position += 1
            parts.quoted(try upTo(.singleQuote))
        case .doubleQuote:
            position += 1
            parts.append(.doubleQuoted(try doubleQuoted(until: .doubleQuote)))
        case .dollar where peek(1) == .singleQuote:
            position += 2
            parts.quoted(try ansiQuoted())
        case .dollar where peek(1) == .doubleQuote: position += 1
        case .dollar, .backquote:
            if let substitution = try substitution() {
                parts.append(substitution)
            } else {
                parts.literal(byte)
                position += 1
            }
        default:
            parts.literal(byte)
            position += 1
        }
    }

    /// Reads the text up to `quote`, and consumes the quote.
    private mutating func upTo(_ quote: UInt8) throws(SyntaxError) -> [UInt8] {
        let start = position
        while let byte = peek() {
            position += 1
            if byte == quote { return Array(input[start..<position - 1]) }
            if byte == .newline { line += 1 }
        }
        throw .unterminatedQuote(Character(Unicode.Scalar(quote)))
    }

    /// The inside of `$'...'` with its escapes.
    mutating func ansiQuoted() throws(SyntaxError) -> [UInt8] {
        var raw: [UInt8] = []
        while let byte = peek() {
            position += 1
            if byte == .singleQuote { return Escapes.decode(raw, style: .ansi).bytes }
            if byte == .newline { line += 1 }
            raw.append(byte)
            if byte == .backslash, let next = peek() {
                raw.append(next)
                position += 1
            }
        }
        throw .unterminatedQuote("'")
    }

    /// Reads parts as in double quotes, up to `end`. If `end` is nil, reads to the end of the text.
    mutating func doubleQuoted(until end: UInt8?) throws(SyntaxError) -> [WordPart] {
        try deeper()
        defer { depth -= 1 }
        var parts = PartList()
        while let byte = peek() {
            if byte == end {
                position += 1
                return parts.finish()
            }
            switch byte {
            case .backslash:
                try escapeInDoubleQuotes(into: &parts, end)
            case .dollar, .backquote:
                if let substitution = try substitution(isQuoted: true) {
                    parts.append(substitution)
                } else {
                    parts.literal(byte)
                    position += 1
                }
            default:
                if byte == .newline { line += 1 }
                parts.literal(byte)
                position += 1
            }
        }
        if let end { throw .unterminatedQuote(Character(Unicode.Scalar(end))) }
        return parts.finish()
    }

    /// In double quotes, a backslash escapes only the characters that are special there.
    private mutating func escapeInDoubleQuotes(
        into parts: inout PartList, _ end: UInt8?
    ) throws(SyntaxError) {
        guard let next = peek(1) else {
            if end != nil { throw .unterminatedQuote("\"") }
            parts.literal(.backslash)
            position += 1
            return
        }
        position += 2
        switch next {
        case .newline: line += 1
        case .dollar, .backquote, .backslash: parts.literal(next)
        case .doubleQuote where end != nil: parts.literal(next)
        default:
            parts.literal(.backslash)
            parts.literal(next)
        }
    }

    mutating func deeper() throws(SyntaxError) {
        depth += 1
        if depth > ShellLimits.parserDepth { throw .tooDeep }
    }

    /// Removes and returns the here-document that starts after the current line and ends at `delimiter`.
    mutating func hereDocument(_ delimiter: Word, stripsTabs: Bool) throws(SyntaxError) -> Word {
        let end = Array(delimiter.parts.map(Self.plainText).joined().utf8)
        guard let lineEnd = input[position...].firstIndex(of: .newline) else {
            if isFinal { return Word() }
            throw .incomplete(expecting: nil)
        }
        var body: [UInt8] = []
        var start = lineEnd + 1
        var isFinished = false
        while start < input.count, !isFinished {
            let stop = input[start...].firstIndex(of: .newline) ?? input.count
            var row = input[start..<stop]
            if stripsTabs { row = row.drop { $0 == .tab } }
            start = min(stop + 1, input.count)
            takenLines += 1
            if row.elementsEqual(end) { isFinished = true } else { body += row + [.newline] }
        }
        if !isFinished, !isFinal { throw .openHereDocument(delimiter: text(end)) }
        input.removeSubrange(lineEnd + 1..<max(start, lineEnd + 1))
        if delimiter.hasQuotes { return Word(parts: [.quoted(text(body))]) }
        var inner = Lexer(body, dialect: dialect, isFinal: true)
        inner.depth = depth
        inner.aliases = aliases
        return Word(parts: [.doubleQuoted(try inner.doubleQuoted(until: nil))])
    }

    /// The text of `part` without its quotes; empty for a substitution.
    static func plainText(_ part: WordPart) -> String {
        switch part {
        case .literal(let text), .quoted(let text): text
        case .doubleQuoted(let parts): parts.map(plainText).joined()
        default: ""
        }
    }
}

/// Collects the parts of a word, and joins adjacent parts of the same kind.
struct PartList {
    private var parts: [WordPart] = []
    private var pendingLiteral: [UInt8] = []
    private var pendingQuoted: [UInt8]?

    mutating func literal(_ byte: UInt8) {
        flushQuoted()
        pendingLiteral.append(byte)
    }

    mutating func quoted(_ bytes: [UInt8]) {
        flushLiteral()
        pendingQuoted = (pendingQuoted ?? []) + bytes
    }

    mutating func append(_ part: WordPart) {
        flushLiteral()
        flushQuoted()
        parts.append(part)
    }

    mutating func finish() -> [WordPart] {
        flushLiteral()
        flushQuoted()
        return parts
    }

    private mutating func flushLiteral() {
        guard !pendingLiteral.isEmpty else { return }
        parts.append(.literal(text(pendingLiteral)))
        pendingLiteral = []
    }

    private mutating func flushQuoted() {
        guard let bytes = pendingQuoted else { return }
        parts.append(.quoted(text(bytes)))
        pendingQuoted = nil
    }
}
