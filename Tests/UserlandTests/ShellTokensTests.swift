import TestSupport
import Testing

@testable import Userland

@Suite("ShellTokens", .contained)
struct ShellTokensTests {
    private func words(_ line: String) -> [String] {
        ShellTokens(line).tokens.compactMap {
            if case .word(let word, _) = $0 { word } else { nil }
        }
    }

    @Test("quotes are removed, and substitutions stay as they were typed")
    func tokens() {
        #expect(
            ShellTokens(#"grep "a $X" 2>e | wc"#).tokens == [
                .word("grep", 0..<4), .word("a $X", 5..<11), .redirection(">"),
                .word("e", 14..<15), .separator("|"), .word("wc", 18..<20),
            ])
        #expect(words("echo $(ls | wc -l)x `pwd` # note") == ["echo", "$(ls | wc -l)x", "`pwd`"])
    }

    @Test("the text of a here-document has no words")
    func hereDocument() {
        #expect(words("cat <<EOF\nit's\nEOF\nls") == ["cat", "EOF", "ls"])
    }

    @Test("the tokenizer still returns an unfinished or invalid word")
    func unfinished() {
        #expect(words("cat 'my fi") == ["cat", "my fi"])
        #expect(ShellTokens("cat 'my fi").openQuote == "'")
        #expect(ShellTokens("echo $(ls -").openCommandStart == 7)
        #expect(ShellTokens("echo $(ls) -").openCommandStart == nil)
        #expect(words("echo ${.a} b") == ["echo", "${.a}", "b"])
    }
}
