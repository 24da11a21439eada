import TestSupport
import Testing

@testable import Etcd

@Suite("KeyIndex", .contained)
struct KeyIndexTests {
    @Test("a key's generation starts with a put, ends with a tombstone, and shrinks on compaction")
    func generations() throws {
        var index = KeyIndex(key: Key("a"))
        try DataFile("key_index.txt").check { line in
            let words = line.split(separator: " ")
            let main = try #require(Int64(words[1]))
            switch words[0] {
            case "put": index.put(at: Revision(main: main))
            case "delete": index.tombstone(at: Revision(main: main))
            case "at": return index.revision(at: main).map(\.description) ?? "nothing"
            default:
                let before = index.generations.flatMap(\.revisions)
                var dropped: [Revision] = []
                index.compact(to: main, dropped: &dropped)
                let kept = before.filter { $0.main <= main && !dropped.contains($0) }
                let names = kept.map(\.description).joined(separator: " ")
                return "\(index)\nkept \(names.isEmpty ? "nothing" : names)"
            }
            return index.description
        }
    }
}
