import Encoding
import TestSupport
import Testing

@Suite("Metrics", .contained)
struct MetricFamilyTests {
    @Test("a histogram's buckets are cumulative")
    func histogram() {
        var family = MetricFamily(
            "wait_seconds", .histogram(bounds: [0.5, 2]), labels: ["who"], help: "How long.")
        #expect(family.text.isEmpty)
        for value in [0.25, 0.5, 1, 3] { family.observe(value, ["a\"b"]) }
        #expect(
            family.text == #"""
                # HELP wait_seconds How long.
                # TYPE wait_seconds histogram
                wait_seconds_bucket{who="a\"b",le="0.5"} 2
                wait_seconds_bucket{who="a\"b",le="2"} 3
                wait_seconds_bucket{who="a\"b",le="+Inf"} 4
                wait_seconds_sum{who="a\"b"} 4.75
                wait_seconds_count{who="a\"b"} 4

                """#)
    }

    @Test("a metric line separates its labels with commas, and has no braces without labels")
    func labels() {
        var plain = MetricFamily("up", .gauge, help: "Up.")
        plain.set(1)
        #expect(plain.text.hasSuffix("\nup 1\n"))
        var labelled = MetricFamily("hits", .counter, labels: ["code", "path"], help: "Hits.")
        labelled.add(2, ["200", "a\\b\n"])
        #expect(labelled.text.hasSuffix(#"hits{code="200",path="a\\b\n"} 2"# + "\n"))
    }
}
