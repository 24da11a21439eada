import API
import Simulation
import TestSupport
import Testing

@Suite("Objects with many members", .contained)
struct LargeObjectTests {
    @Test("sorted or not, an object behaves like a dictionary", arguments: [true, false])
    func likeDictionary(startsSorted: Bool) {
        var model = Dictionary(uniqueKeysWithValues: (100..<200).map { ("k\($0)", "old") })
        let pairs = model.sorted(by: <).map { ($0, Value.string($1)) }
        var value = Value.object(Object(startsSorted ? pairs : pairs.reversed()))
        var random = SeededGenerator(seed: 1)
        for step in 0..<400 {
            let name = "k\(Int.random(in: 100..<201 + step, using: &random))"
            let new = step % 3 == 0 ? nil : "\(step)"
            #expect(value[name].string == model[name])
            value[name] = new.map(Value.string)
            model[name] = new
        }
        #expect(value == Value(stringMap: model))
    }

    @Test(
        "ObjectEditor and the subscript produce the same members in the same order",
        arguments: [1, 1000])
    func editor(changes: Int) {
        var object = Object((0..<50).map { ("k\($0)", .null) })
        var editor = ObjectEditor(object, changes: changes)
        var random = SeededGenerator(seed: 1)
        for step in 0..<1000 {
            let name = "k\(Int.random(in: 0..<100, using: &random))"
            #expect(editor[name] == object[name] && object.searchable[name] == object[name])
            let value: Value? = step % 3 == 0 ? nil : .int(Int64(step))
            editor[name] = value
            object[name] = value
        }
        #expect(editor.object == object && editor.object.names == object.names)
    }

    private static let composed = "caf\u{E9}"
    private static let decomposed = "cafe\u{301}"

    @Test("names that differ only in normalization are two members", arguments: [0, 20, 100])
    func normalizedNames(others: Int) throws {
        var members = (100..<100 + others).map { ("a\($0)", Value.null) }
        members += [(Self.decomposed, 1), ("caff", 2), (Self.composed, 3)]
        let built = Value.object(Object(members))
        for value in [built, try JSONParser.parse(JSONWriter.compact(built))] {
            #expect(value.object?.count == others + 3)
            #expect([value[Self.decomposed], value[Self.composed]] == [1, 3])
            #expect(value.object?.sorted.suffix(3).map(\.value) == [1, 2, 3])
        }
    }

    @Test("strings that differ only in normalization are two values")
    func normalizedValues() {
        let first: Value = [.string(Self.composed)]
        let second: Value = [.string(Self.decomposed)]
        #expect(first != second)
        #expect(Set([first, second, first]).count == 2)
    }
}
