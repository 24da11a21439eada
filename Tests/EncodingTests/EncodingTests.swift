import Digests
import Encoding
import TestSupport
import Testing

@Suite("Encoding", .contained)
struct EncodingTests {
    @Test(
        "base64 agrees with RFC 4648",
        arguments: [
            ("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foobar", "Zm9vYmFy"),
        ])
    func base64(plain: String, encoded: String) {
        #expect(Base64.encode(Array(plain.utf8)) == encoded)
        #expect(Base64.decode(encoded) == Array(plain.utf8))
    }

    @Test("URL-safe base64 has no padding, and rejects the standard alphabet's symbols")
    func urlSafe() {
        let bytes: [UInt8] = [0xfb, 0xff, 0xfe, 0x01]
        #expect(Base64.encodeURL(bytes) == "-__-AQ")
        #expect(Base64.decodeURL("-__-AQ") == bytes)
        #expect(Base64.decodeURL("+//+AQ") == nil)
        #expect(Base64.decodeURL("-__-AQ==") == nil)
        #expect(Base64.decodeURL("A") == nil)
    }

    @Test(
        "the error for invalid base64 gives the position of the mistake",
        arguments: [("not base64!", 3), ("Zg=", 3), ("Zg==x", 4), ("Z", 0)])
    func corruption(text: String, offset: Int) {
        guard case .failure(let corruption) = Base64.decoded(text) else {
            Issue.record("\(text) was decoded")
            return
        }
        #expect(corruption.offset == offset)
    }

    @Test(
        "digests agree with the examples of RFC 1321, RFC 3174 and FIPS 180-4",
        arguments: [
            (Digest.md5, "abc", "900150983cd24fb0d6963f7d28e17f72"),
            (.md5, "", "d41d8cd98f00b204e9800998ecf8427e"),
            (.sha1, "abc", "a9993e364706816aba3e25717850c26c9cd0d89d"),
            (.sha256, "abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
        ])
    func digests(digest: Digest, message: String, expected: String) {
        #expect(digest.hex(Array(message.utf8)) == expected)
    }

    @Test(
        "parts(between:) agrees with the standard library's split for every short text",
        arguments: ["a", "ab", "aa", "aba", "é", "bé"])
    func parts(separator: String) {
        var texts = [""]
        for _ in 0..<6 { texts = [""] + texts.flatMap { [$0 + "a", $0 + "b", $0 + "é"] } }
        for omits in [false, true] {
            let differing = texts.filter { text in
                let expected: [ArraySlice<UInt8>] = Array(text.utf8).split(
                    separator: Array(separator.utf8), omittingEmptySubsequences: omits)
                return text.parts(between: separator, omittingEmpty: omits)
                    != expected.map { String(decoding: $0, as: UTF8.self) }
            }
            #expect(differing == [])
        }
    }

    @Test("FNV-1a agrees with the draft's values for foobar")
    func fnv() {
        var short = FNV1a32()
        short.combine(Array("foobar".utf8))
        #expect(short.value == 0xbf9c_f968)
        var long = FNV1a64()
        long.combine(Array("foobar".utf8))
        #expect(long.value == 0x8594_4171_f739_67e8)
    }
}
