import API
import TestSupport
import Testing

@testable import APIServer

/// The expected messages are those of a real 1.36 API server for values that violate a custom resource's schema.
@Suite("Values of custom resources", .contained)
struct SchemaValidatorTests {
    private func problems(_ value: Value, _ schema: Value) -> [String] {
        SchemaValidator.problems(value, StructuralSchema(schema), at: "spec.x")
            .map(\.description).sorted()
    }

    @Test(
        "a type error is reported with the other errors, and names the format if there is one",
        arguments: [
            (
                ["type": "string", "enum": ["a"]], 5,
                [
                    "Invalid value: \"integer\": spec.x in body must be of type string: \"integer\"",
                    "Unsupported value: 5: supported values: \"a\"",
                ]
            ),
            (
                ["type": "integer", "multipleOf": 2], 1.5,
                [
                    "Invalid value: \"number\": spec.x in body must be of type integer: \"number\"",
                    "Invalid value: 1.5: spec.x in body should be a multiple of 2",
                    "Checked value must be of type integer (default format) in spec.x",
                ]
            ),
            (
                ["type": "integer", "format": "int32"], 2_147_483_648,
                [
                    "Checked value must be of type integer with format int32 in spec.x"
                ]
            ),
            (
                ["type": "integer", "format": "int64"], true,
                [
                    "Invalid value: \"\": spec.x in body must be of type int64: \"\""
                ]
            ),
            (
                ["type": "integer", "format": "int32"], "a",
                [
                    "Invalid value: \"string\": spec.x in body must be of type integer: \"string\""
                ]
            ),
            (
                ["type": "string", "format": "date"], 1,
                [
                    "Invalid value: \"int64\": spec.x in body must be of type date: \"int64\""
                ]
            ),
            (["type": "string", "format": "date"], [], []),
            (["type": "string", "format": "no-format"], "anything", []),
            (
                ["type": "string", "format": "byte"], "",
                [
                    "Invalid value: \"\": spec.x in body must be of type byte: \"\""
                ]
            ),
        ] as [(Value, Value, [String])])
    func types(_ schema: Value, _ value: Value, _ expected: [String]) {
        let found = problems(value, schema)
        #expect(found.count == expected.count, "\(found)")
        for text in expected { #expect(found.contains { $0.hasSuffix(text) }, "\(found)") }
    }

    @Test(
        "the hostname format accepts web and a.example, but not a.b or an IP address",
        arguments: [("web", true), ("a.example", true), ("a.b", false), ("1.2.3.4", false)])
    func hosts(_ name: String, _ isHost: Bool) {
        #expect(
            problems(.string(name), ["type": "string", "format": "hostname"]).isEmpty == isHost)
    }

    @Test("allOf, anyOf, oneOf and not are checked for values of any type")
    func junctors() {
        let one: Value = ["type": "object", "oneOf": [["required": ["a"]], ["required": ["b"]]]]
        #expect(problems("text", one).first?.hasSuffix("Found 2 valid alternatives") == true)
        let all: Value = ["type": "string", "allOf": [["minLength": 2], ["pattern": "^x"]]]
        #expect(problems("z", all).first?.hasSuffix("(allOf). None validated") == true)
        #expect(problems("zz", all).first?.hasSuffix("(allOf)") == true)
    }

    @Test("items of a map list must be objects, and embedded objects must have valid labels")
    func shapes() {
        let map: Value = [
            "type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["k"],
            "items": ["type": "object"],
        ]
        #expect(
            problems(["a", "a"], map).contains(
                "spec.x[0]: Invalid value: \"a\": must be an object for an array of list-type map"))
        let pod: Value = [
            "apiVersion": "v1", "kind": "Pod", "metadata": ["labels": ["a b": "c"]],
        ]
        let embedded: Value = [
            "type": "object", "x-kubernetes-embedded-resource": true,
            "x-kubernetes-preserve-unknown-fields": true,
        ]
        #expect(problems(pod, embedded).first?.hasPrefix("spec.x.metadata.labels: ") == true)
    }
}
