import Foundation
import JQ
import Simulation
import TestSupport
import Testing

@Suite("jq", .contained)
struct JQTests {
    private func run(_ source: String, _ input: String) throws -> JQValue {
        var outputs: [JQValue] = []
        let context = JQContext(now: CivilTime(secondsSinceEpoch: 0)) { time, _ in time.rfc3339 }
        try JQFilter(source).run(JSONReader.value(of: input), in: context) { value, _ in
            outputs.append(value)
        }
        return JQValue(outputs)
    }

    @Test("outputs and failures are those of the real jq")
    func recorded() throws {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("testdata/filters.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map(
            String.init)
        for index in stride(from: 2, to: lines.count, by: 2) {
            let output = (try? run(lines[index], lines[1])) ?? .string("error")
            #expect(
                try output == JSONReader.value(of: lines[index + 1]),
                "\(lines[index]) gave \(output.json)")
        }
    }

    @Test(
        "a jq program that needs too much time, memory or nesting is stopped",
        arguments: [
            "def f: f; f", "reduce range(999) as $i (0; [.])", "reduce range(99) as $i (0; [., .])",
            ".[999999999] = 1", "[range(30000)] | contains(.)", ".[range(999)][999999] = 1",
            String(repeating: "(", count: 9999),
            String(repeating: "1+", count: 9999) + "1",
        ])
    func bounded(source: String) { #expect(throws: (any Error).self) { try run(source, "null") } }
}
