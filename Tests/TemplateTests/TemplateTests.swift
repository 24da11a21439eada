import API
import Foundation
import Simulation
import Template
import TestSupport
import Testing

@Suite("Go templates", .contained)
struct TemplateTests {
    private func run(_ source: String, _ input: Value) throws -> Value {
        var set = TemplateSet(functions: Sprig(Simulation(seed: 1)).all, isStrict: true)
        try set.add(source, as: "t")
        return .string(try TemplateRun(set).render("t", Datum(input, hasFloatsOnly: true)))
    }

    @Test("outputs and failures are those of the real Helm")
    func recorded() throws {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("testdata/templates.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map(
            String.init)
        for index in stride(from: 2, to: lines.count, by: 2) {
            let output = (try? run(lines[index], JSONParser.parse(lines[1]))) ?? "error"
            #expect(
                try output == JSONParser.parse(lines[index + 1]),
                "\(lines[index]) gave \(JSONWriter.text(output))")
        }
    }

    @Test(
        "a template that needs too much time, memory or nesting is stopped",
        arguments: [
            #"{{ include "t" . }}"#, #"{{ repeat 99999999999 "x" }}"#, "{{ until 99999999999 }}",
            "{{ $x := 1 }}{{ range 99 }}{{ $x = list $x $x }}{{ end }}",
            "{{" + String(repeating: "(", count: 9999),
        ])
    func bounded(source: String) { #expect(throws: (any Error).self) { try run(source, .null) } }
}
