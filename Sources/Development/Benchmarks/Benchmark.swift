/// A benchmark: one row of the results table, and the closure that measures it.
package struct Benchmark: Sendable {
    package var name: String
    /// The target value, or an empty string if there is none.
    package var aim: String
    package var measure: @Sendable () throws -> Measurement

    package init(
        _ name: String, aim: String = "", measure: @escaping @Sendable () throws -> Measurement
    ) {
        self.name = name
        self.aim = aim
        self.measure = measure
    }

    /// Measures the median duration of `runs` runs of `body`.
    package init(
        _ name: String, aim: String = "", runs: Int, note: String = "",
        _ body: @escaping @Sendable () throws -> Void
    ) {
        self.init(name, aim: aim) {
            Measurement(median: try Stopwatch.median(of: runs, body), note: note)
        }
    }
}

/// The result of a benchmark.
package struct Measurement: Sendable {
    package var median: Duration
    package var note: String

    package init(median: Duration, note: String = "") {
        self.median = median
        self.note = note
    }
}
