import Userland

/// The command that contains the cursor, split into words.
///
/// ```
/// X=1 kubectl get po | grep "my po│ -A
///                      ──── ~~~~~~ ──
///                    before partial after
/// ```
struct TypedWords: Equatable {
    /// The complete words before the cursor, starting with the command's name.
    private(set) var before: [String] = []
    /// The part of the word at the cursor that has been typed so far, without quotes and backslashes.
    private(set) var partial = ""
    /// The byte offset in the line at which the word at the cursor begins.
    private(set) var start = 0
    /// The quote that is still open at the cursor.
    private(set) var quote: Character?
    /// Whether the word at the cursor is the file name of a redirection.
    private(set) var isRedirection = false
    /// The words after the cursor, up to the command's end.
    private(set) var after: [String] = []

    /// Words that can come before a command's name.
    private static let openers: Set<String> = [
        "!", "command", "do", "elif", "else", "env", "exec", "if", "nohup", "sudo", "then", "time",
        "until", "while", "xargs", "{",
    ]

    /// - Parameter cursor: The place of the cursor, in bytes of `line`.
    init(_ line: String, cursor: Int) {
        let bytes = Array(line.utf8)
        let cursor = min(max(0, cursor), bytes.count)
        // Inside an unfinished `$(`, consider only the inner command.
        var offset = 0
        var head = ShellTokens(String(decoding: bytes[..<cursor], as: UTF8.self))
        while let innerStart = head.openCommandStart, offset + innerStart <= cursor {
            offset += innerStart
            head = ShellTokens(String(decoding: bytes[offset..<cursor], as: UTF8.self))
        }
        var tokens = head.tokens[...]
        start = cursor
        if case .word(let word, let range)? = tokens.last, offset + range.upperBound == cursor {
            partial = word
            start = offset + range.lowerBound
            tokens.removeLast()
        }
        quote = head.openQuote
        isRedirection = tokens.last?.isRedirection == true
        let command = tokens.split(
            omittingEmptySubsequences: false, whereSeparator: Self.isSeparator)
        before = Array(
            Self.words(in: command.last ?? []).drop {
                Self.openers.contains($0) || ShellTokens.isAssignment($0)
            })
        let tail = ShellTokens(String(decoding: bytes[start...], as: UTF8.self)).tokens
        var following = tail.prefix { !Self.isSeparator($0) }
        if case .word(_, let range)? = following.first, range.lowerBound == 0 {
            following.removeFirst()
        }
        after = Self.words(in: following)
    }

    private static func isSeparator(_ token: ShellTokens.Token) -> Bool {
        if case .separator = token { true } else { false }
    }

    /// The words of one command, without the targets of its redirections.
    private static func words(in tokens: ArraySlice<ShellTokens.Token>) -> [String] {
        var words: [String] = []
        var isTarget = false
        for token in tokens {
            if case .word(let word, _) = token, !isTarget { words.append(word) }
            isTarget = token.isRedirection
        }
        return words
    }
}
