import Encoding
import TestSupport
import Testing

@Suite("Strings by their bytes", .contained)
struct StringBytesTests {
    /// Strings of lengths below and above the 15-byte inline limit, with and without non-ASCII bytes.
    private static let texts = ["", "é", "e\u{301}", "\0"].flatMap { start in
        (0...33).map { start + String("abcdefghijklmnopqrstuvwxyz0123456789".prefix($0)) }
    }

    /// Returns a copy of `text` that is stored on the heap, even if it would fit inline.
    private static func stored(_ text: String) -> String {
        var copy = ""
        copy.reserveCapacity(100)
        for scalar in text.unicodeScalars { copy.unicodeScalars.append(scalar) }
        return copy
    }

    @Test("strings with equal bytes match and have one hash, whether inline or on the heap")
    func comparing() {
        for left in Self.texts {
            let same = Self.texts.filter { $0.utf8.elementsEqual(left.utf8) }
            #expect(Self.texts.filter(left.hasSameBytes(as:)) == same)
            #expect(Self.texts.filter(Self.stored(left).hasSameBytes(as:)) == same)
            for names in [Self.texts, Self.texts.map(Self.stored)] {
                let expected = names.firstIndex { $0.utf8.elementsEqual(left.utf8) }
                for name in [left, Self.stored(left)] {
                    #expect(name.position(in: names.indices) { names[$0] } == expected)
                }
            }
            #expect(left.byteHash == Self.stored(left).byteHash)
        }
    }

    @Test("strings are ordered by their bytes, whether inline or on the heap")
    func ordering() {
        let texts = Self.texts + ["a\0", "abcdefgi", "abcdefghj", "abcdefghijklmnp", "b", "~"]
        for left in texts {
            let later = texts.map { left.utf8.lexicographicallyPrecedes($0.utf8) }
            #expect(texts.map(left.precedesByBytes) == later)
            #expect(texts.map(Self.stored(left).precedesByBytes) == later)
        }
    }

    @Test("String(joining:) joins parts, with an optional byte before each part")
    func joining() {
        #expect(String(joining: Self.texts) == Self.texts.joined())
        #expect(String(joining: ["etc", "", "é"], each: UInt8(ascii: "/")) == "/etc//é")
        #expect(String(joining: []) == "")
    }

    @Test("a NameTable holds what a Dictionary holds after any sequence of changes")
    func table() {
        var table = NameTable<Int>()
        var model = [String: Int]()
        var hash = FNV1a64()
        for step in 0..<20_000 {
            hash.combine([UInt8(truncatingIfNeeded: step)])
            let number = Int(hash.value >> 32) % (1 + step / 100)
            let name = String(repeating: "long-", count: number % 5) + String(number)
            #expect(table[name] == model[name])
            let value = hash.value >> 20 & 3 == 0 ? nil : step
            table[name] = value
            model[name] = value
        }
        #expect(table.count == model.count)
        #expect(Dictionary(uniqueKeysWithValues: zip(table.names, table.values)) == model)
    }
}
