import TestSupport
import Testing

@testable import Encoding

@Suite("Search for bytes", .contained)
struct ByteSearchTests {
    @Test(
        "a byte search finds the first match, even at either end or inside CR LF",
        arguments: [
            ("a=b=c", "=", ["a", "b=c"]), ("aab", "ab", ["a", ""]), ("ab", "ab", ["", ""]),
            ("a\r\nb", "\n", ["a\r", "b"]), ("名：值", "：", ["名", "值"]), ("a", "ab", []),
            ("", "a", []),
        ])
    func split(text: String, part: String, halves: [String]) {
        #expect(text.splitOnce(part).map { [$0, $1] } ?? [] == halves)
        #expect(text.hasPart(part) == !halves.isEmpty)
        #expect(Array(text.utf8).hasPart(part) == !halves.isEmpty)
    }
}
