import TestSupport
import Testing

@testable import Session

@Suite("What a screen shows", .contained)
struct ScreenTextTests {
    @Test("text after a carriage return overwrites the start of the line")
    func carriageReturn() {
        #expect("head\n\r  0\r 50\r100\nend".withoutTerminalCodes == "head\n100\nend")
        #expect("a\r\nb\r\n".withoutTerminalCodes == "a\nb\n")
        #expect("kept\r".withoutTerminalCodes == "kept")
        #expect("\u{1b}[31mred\u{1b}[0m\r\n".withoutTerminalCodes == "red\n")
    }
}
