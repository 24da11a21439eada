import API
import TestSupport
import Testing

@Suite("Sharing memory between values", .contained)
struct SharingTests {
    private static let texts = [
        #"{"a":{"x":1,"y":[1,2]},"b":"é"}"#, #"{"a":{"y":[1,2],"x":1},"b":"é"}"#,
        #"{"a":{"x":1,"y":[1,2,3]},"b":"e\u0301"}"#, #"{"c":{"x":1,"y":[1,2]}}"#,
        #"{"é":[0.0]}"#, #"{"e\u0301":[0.0]}"#, #"{"é":[-0.0]}"#, #"{"é":1}"#, #"{"e\u0301":1}"#,
        "[]", "{}", "null",
    ]

    @Test("sharing memory does not change a value's JSON", arguments: texts, texts)
    func sameBytes(_ text: String, _ model: String) throws {
        let value = try JSONParser.parse(text)
        let shared = value.sharing(try JSONParser.parse(model))
        #expect(JSONWriter.compact(shared) == JSONWriter.compact(value))
    }

    @Test("a value shares memory with the model only where the two are equal")
    func parts() throws {
        let model = try JSONParser.parse(#"{"name":"a","items":[{"x":1},{"x":2}]}"#)
        let value = try JSONParser.parse(#"{"name":"b","items":[{"x":1},{"x":3}]}"#)
        let pairs = zip(value.sharing(model)["items"].array ?? [], model["items"].array ?? [])
        #expect(pairs.map { $0.isIdentical(to: $1) } == [true, false])
    }
}
