import TestSupport
import Testing

@testable import Encoding

@Suite("SavedText", .contained)
struct SavedTextTests {
    @Test("the same text is read from every form in which programs save it")
    func forms() {
        let text = "name: 名\r\nage: 3\r\n"
        let units = Array(text.utf16)
        let little = units.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
        let big = units.flatMap { [UInt8($0 >> 8), UInt8($0 & 255)] }
        let forms = [
            Array(text.utf8), [0xEF, 0xBB, 0xBF] + Array(text.utf8), [0xFF, 0xFE] + little,
            [0xFE, 0xFF] + big, little, big,
        ]
        for form in forms { #expect(SavedText.decode(form) == text) }
        #expect(SavedText.decode([]) == "")
        #expect(SavedText.decode([0xFF, 0xFE]) == "")
    }

    @Test("bytes in another encoding are no text, and half a unit neither")
    func otherBytes() {
        #expect(SavedText.decode([0xD6, 0xD0, 0xCE, 0xC4]) == nil)
        #expect(SavedText.decode([0xFF, 0xFE, 0x61]) == nil)
        #expect(SavedText.decode([0xFF, 0xFE, 0x00, 0xD8]) == nil)
    }

    @Test(
        "lines end as Unix, Windows and old spreadsheets end them",
        arguments: ["a\n\nb", "a\n\nb\n", "a\r\n\r\nb\r\n", "a\r\n\nb", "a\r\rb\r"])
    func lines(text: String) {
        #expect(SavedText.lines(text) == ["a", "", "b"])
    }

    @Test("a carriage return inside a line stays where it is")
    func carriageReturns() {
        #expect(SavedText.lines("10%\r20%\ndone") == ["10%\r20%", "done"])
        #expect(SavedText.lines("") == [])
        #expect(SavedText.lines("\n") == [""])
    }
}
