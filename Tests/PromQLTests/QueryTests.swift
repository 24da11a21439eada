import API
import Foundation
import TestSupport
import Testing

@testable import PromQL

/// `samples.txt` has one value every 15 seconds, or `_` for a missing value. `answers.txt` has the
/// answers of Prometheus 2.42 to `queries.txt`; `make compare WITH=prometheus` records them.
@Suite("PromQL", .contained)
struct QueryTests {
    private static let start = 1_700_000_000_000

    private static func lines(_ name: String) throws -> [String] {
        let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        return try String(
            contentsOf: folder.appendingPathComponent("testdata/" + name), encoding: .utf8
        ).split(separator: "\n").map(String.init)
    }

    private func store() throws -> SeriesStore {
        var store = SeriesStore()
        for words in try Self.lines("samples.txt").map({ $0.split(separator: " ") }) {
            for (index, value) in words.dropFirst().enumerated() where value != "_" {
                store.write(
                    try PromText.samples(Array("\(words[0]) \(value)".utf8)),
                    from: String(words[0]), at: Self.start + 15_000 * index)
            }
        }
        return store
    }

    /// Normalizes a result: rounds numbers to twelve digits, and sorts the series unless the query
    /// orders them.
    private func normal(_ value: Value, isOrdered: Bool) -> String {
        if let number = value.string.flatMap(Double.init), number.isFinite {
            return String(format: "%.11e", number + 0)
        }
        if let members = value.object {
            return "\(members.map { "\($0)=\(normal($1, isOrdered: isOrdered))" })"
        }
        guard let items = value.array?.map({ normal($0, isOrdered: isOrdered) }) else {
            return JSONWriter.text(value)
        }
        return (isOrdered ? items : items.sorted()).joined(separator: " ")
    }

    @Test("answers and errors equal those of a real Prometheus")
    func recorded() throws {
        let store = try store()
        let time = Self.start + 607_000
        let queries = try Self.lines("queries.txt")
        let answers = try Self.lines("answers.txt")
        #expect(queries.count == answers.count)
        for (query, answer) in zip(queries, try answers.map { try JSONParser.parse($0) }) {
            let isOrdered = query.hasPrefix("sort") || query.hasPrefix("topk(2")
            do throws(QueryError) {
                let ours = try Query(query).evaluate(in: store, at: time).json(at: time)
                #expect(
                    normal(ours, isOrdered: isOrdered)
                        == normal(answer["data"] ?? answer, isOrdered: isOrdered), "\(query)")
            } catch {
                #expect(
                    answer["error"].string?.hasSuffix(error.description) == true,
                    "\(query): \(error)")
            }
        }
    }

    @Test(
        "the case of a keyword does not matter",
        arguments: [
            "SUM BY (code) (requests_total)", "Max(up) Without (pod)", "up AND ON (pod) up",
            "up == BOOL 1", "up OFFSET 1m",
        ])
    func keywords(query: String) throws {
        let store = try store()
        let time = Self.start + 607_000
        let answers = try [query, query.lowercased()].map {
            try Query($0).evaluate(in: store, at: time).json(at: time)
        }
        #expect(answers[0] == answers[1] && answers[0]["result"].array?.isEmpty == false)
    }

    @Test(
        "an unsupported feature fails with an error that names it",
        arguments: [
            "up[5m:1m]", "rate(up[1m])[5m:]", "up @ 1", "up * on (a) group_left up",
            "deriv(up[1m])", "stddev(up)", String(repeating: "(", count: 9999),
        ])
    func refusals(query: String) {
        let error = #expect(throws: QueryError.self) { try Query(query) }
        #expect(error?.description.hasSuffix("is not supported by Kubarium") == true)
    }

    @Test("a timestamp, an exemplar or spaces in a label do not change a scraped sample")
    func scrapedLines() throws {
        let ends = [" 2", "  2", "\t2", " 2 ", " 2 1678918200000", #" 2 # {trace="7"} 3"#, " 2\r"]
        for end in ends + ends {
            let samples = try PromText.samples(Array((#"a{b="c 4} 5"}"# + end).utf8))
            #expect(samples.map(\.labels) == [Labels([Labels.name: "a", "b": "c 4} 5"])], "\(end)")
            #expect(samples.map(\.value) == [2], "\(end)")
        }
        for line in [#"a{b="c 4"#, "a # 4", "a b 4", "a{b} 4", "4 4"] {
            #expect(throws: QueryError.self, "\(line)") { try PromText.samples(Array(line.utf8)) }
        }
    }

    @Test("a series becomes stale as soon as its target stops reporting it")
    func staleness() throws {
        var store = SeriesStore()
        store.write(
            try PromText.samples(Array("# A page\r\na 1\r\n\r\nb{c=\"\\\"\"} 2".utf8)),
            from: "target", at: 0)
        store.write(try PromText.samples(Array("a 3\n".utf8)), from: "target", at: 10)
        let values = try [5, 15].map {
            try Query("a or b").evaluate(in: store, at: $0).samples.map(\.value)
        }
        #expect(values == [[1, 2], [3]])
    }
}
