import API
import Simulation
import Testing

@Suite("Objects with many members")
struct LargeObjectTests {
    @Test("sorted or not, an object behaves like a dictionary", arguments: [true, false])
    func likeDictionary(startsSorted: Bool) {
        var model = Dictionary(uniqueKeysWithValues: (100..<200).map { ("k\($0)", "old") })
        let pairs = model.sorted(by: <).map { ($0, Value.string($1)) }
        var (value, random) = (
            Value.object(Object(startsSorted ? pairs : pairs.reversed())), SeededGenerator(seed: 1)
        )
        for step in 0..<400 {
            let (name, new) = (
                "k\(Int.random(in: 100..<201 + step, using: &random))",
                step % 3 == 0 ? nil : "\(step)"
            )
            #expect(value[name].string == model[name])
            (value[name], model[name]) = (new.map(Value.string), new)
        }
        #expect(value == Value(stringMap: model))
    }
}
