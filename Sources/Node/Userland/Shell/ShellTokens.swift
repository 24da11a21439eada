/// The words and operators of a command line, as the shell's lexer reads them. Nothing is expanded or run.
///
/// The line may be incomplete or invalid, because completion and the tutor also need the words of such lines.
///
/// ```
///   grep "a $X" < in | wc     word(grep) word(a $X) redirection(<) word(in) separator(|) word(wc)
/// ```
package struct ShellTokens {
    package enum Token: Hashable, Sendable {
        /// A word without its quotes, and its byte range in the line. A substitution is kept as it was typed.
        case word(String, Range<Int>)
        /// An operator such as `>` or `<<`. The word after it is its target.
        case redirection(String)
        /// Any other operator, such as `|`, `&&` or `(`, or a line feed.
        case separator(String)

        package var isRedirection: Bool {
            if case .redirection = self { true } else { false }
        }
    }

    /// The tokens, without the text of here-documents.
    package private(set) var tokens: [Token] = []
    /// The quote that the last word has opened and not closed.
    package private(set) var openQuote: Character?
    /// If the last word has an unclosed `$(` or backquote, the byte offset at which the enclosed commands begin.
    package private(set) var openCommandStart: Int?

    package init(_ line: String) {
        var lexer = Self.lexer(for: line.bytes)
        while true {
            lexer.skipBlanks()
            guard lexer.peek() != nil else { return }
            let start = lexer.position
            do { try readToken(from: &lexer) } catch {
                readUnfinishedWord(from: &lexer, at: start, after: error)
            }
        }
    }

    /// Whether `word`, placed before a command's name, would set a variable, as `X=1` does.
    package static func isAssignment(_ word: String) -> Bool {
        let name = word.utf8.prefix { $0.isNamePart }
        return name.first?.isNameStart == true
            && word.utf8.dropFirst(name.count).first == UInt8(ascii: "=")
    }

    private static func lexer(for bytes: [UInt8]) -> Lexer {
        var lexer = Lexer(bytes, dialect: .bash, isFinal: true)
        lexer.keepsSubstitutionsAsText = true
        return lexer
    }

    private mutating func readToken(from lexer: inout Lexer) throws(SyntaxError) {
        let start = lexer.position
        switch try lexer.next() {
        case .word(let word):
            if case .redirection(let sign)? = tokens.last, sign == "<<" || sign == "<<-" {
                _ = try? lexer.hereDocument(word, stripsTabs: sign == "<<-")
            }
            tokens.append(.word(word.parts.map(Lexer.plainText).joined(), start..<lexer.position))
        case .operator(let sign):
            let isRedirection = sign.utf8.contains { "<>".utf8.contains($0) }
            tokens.append(isRedirection ? .redirection(sign) : .separator(sign))
        case .newline: tokens.append(.separator("\n"))
        case .ioNumber, .end: break
        }
    }

    /// Adds the word at `start`, which the lexer has refused with `error`.
    private mutating func readUnfinishedWord(
        from lexer: inout Lexer, at start: Int, after error: SyntaxError
    ) {
        var typed = Array(lexer.input[start...])
        if let commandStart = lexer.openCommandStart {
            openCommandStart = commandStart
        } else if case .unterminatedQuote(let quote) = error {
            openQuote = quote
        } else {
            // A bad substitution such as `${`: the word ends at the next blank.
            typed = Array(typed.prefix { !$0.isBlank && $0 != .newline })
        }
        var word = text(typed)
        if let openQuote {
            var closed = Self.lexer(for: typed + Array(openQuote.utf8))
            word = (try? closed.word())?.parts.map(Lexer.plainText).joined() ?? word
        }
        lexer.position = start + max(1, typed.count)
        tokens.append(.word(word, start..<lexer.position))
    }
}
