/// Runs all benchmarks of `make bench`.
package enum BenchmarkSuite {
    /// The benchmarks that need no labs. The first benchmark runs while the process is still fresh,
    /// so that it reports the memory of a single cluster.
    package static let benchmarks: [Benchmark] =
        [
            ClusterBenchmarks.start, ClusterBenchmarks.thousandPods, ClusterBenchmarks.history,
            ClusterBenchmarks.get, ClusterBenchmarks.post, ClusterBenchmarks.deployment,
            ClusterBenchmarks.event,
        ] + HTTPSBenchmarks.all + MicroBenchmarks.all + EtcdBenchmarks.all
        + Workload.all.map(\.benchmark) + [
            ClusterBenchmarks.thousandNodes
        ]

    /// Runs the benchmarks whose name contains `part`, and passes each line of the Markdown results
    /// table to `show` as soon as the line is ready.
    ///
    /// - Throws: Any error that a benchmark throws.
    package static func run(
        _ benchmarks: [Benchmark], containing part: String = "", show: (String) -> Void
    ) throws {
        show("| what | median | aim | note |\n| --- | --- | --- | --- |")
        for benchmark in benchmarks where part.isEmpty || benchmark.name.contains(part) {
            let result = try benchmark.measure()
            show(
                "| \(benchmark.name) | \(result.median.readable) | \(benchmark.aim) | "
                    + "\(result.note) |")
        }
    }
}
