import Foundation
import TestSupport
import Testing

@testable import Encoding

@Suite("TextFile", .contained)
struct TextFileTests {
    @Test("a byte-order mark makes no difference")
    func byteOrderMark() throws {
        let text = "name: 名\r\nage: 3\r\n"
        for bytes in [Array(text.utf8), [0xEF, 0xBB, 0xBF] + Array(text.utf8)] {
            #expect(try TextFile.text(bytes, named: "a.txt") == text)
            #expect(TextFile.lossyText(bytes) == text)
        }
        #expect(try TextFile.text([], named: "a.txt") == "")
    }

    @Test(
        "the error for a file that is not UTF-8 names the cause and the remedy",
        arguments: [
            ([0x61, 0x0A, 0xD6, 0xD0, 0xCE, 0xC4], "line 2 is not UTF-8 text"),
            ([0xFF, 0xFE, 0x61, 0x00], "it is UTF-16 text, not UTF-8"),
        ] as [([UInt8], String)])
    func notUTF8(bytes: [UInt8], cause: String) {
        let error = #expect(throws: UnreadableText.self) {
            try TextFile.text(bytes, named: "a.txt")
        }
        #expect(error?.description.hasPrefix("a.txt: \(cause); save the file as UTF-8") == true)
    }

    @Test("a file is read in the encoding that the caller names")
    func namedEncoding() {
        #expect(TextFile.decode([0xFF, 0xFE, 0x0D, 0x54], encoding: .utf16) == "名")
        #expect(TextFile.decode([0xFE, 0xFF, 0x54, 0x0D], encoding: .utf16) == "名")
        #expect(TextFile.decode([0x4D, 0xFC], encoding: .isoLatin1) == "Mü")
    }

    @Test(
        "lines may end with LF, CR LF or CR",
        arguments: ["a\n\nb", "a\n\nb\n", "a\r\n\r\nb\r\n", "a\r\n\nb", "a\r\rb\r"])
    func lines(text: String) {
        #expect(TextFile.lines(text) == ["a", "", "b"])
    }

    @Test("a carriage return inside a line stays where it is")
    func carriageReturns() {
        #expect(TextFile.lines("10%\r20%\ndone") == ["10%\r20%", "done"])
        #expect(TextFile.lines("") == [])
        #expect(TextFile.lines("\n") == [""])
    }
}
