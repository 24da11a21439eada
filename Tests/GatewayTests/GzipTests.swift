import Encoding
import TestSupport
import Testing

@testable import Gateway

@Suite("Gzip", .contained)
struct GzipTests {
    @Test("compressed data is much shorter, and decompresses to the original")
    func roundTrip() throws {
        let text = [UInt8](repeating: 0x61, count: 200_000) + Array("end".utf8)
        let packed = try #require(Gzip.compress(text, level: 1))
        #expect(packed.count < 2000)
        #expect(try Gzip.expand(packed, limit: 300_000) == text)
    }

    @Test(
        "only the exact word gzip in Accept-Encoding enables compression",
        arguments: [
            ("gzip", true), ("deflate, gzip", true), ("gzip;q=0", false), ("x-gzip", false),
            ("", false),
        ])
    func accepted(header: String, isAccepted: Bool) {
        #expect(Gzip.isAccepted(by: header) == isAccepted)
    }
}
