/// All rows of `make bench`, in one run.
package enum BenchmarkSuite {
    /// The benchmarks that need no labs. The first runs in a fresh process, so that the memory it
    /// reports is that of one cluster.
    package static let benchmarks: [Benchmark] =
        [
            ClusterBenchmarks.start, ClusterBenchmarks.thousandPods, ClusterBenchmarks.history,
            ClusterBenchmarks.get, ClusterBenchmarks.post, ClusterBenchmarks.deployment,
            ClusterBenchmarks.event,
        ] + HTTPSBenchmarks.all + MicroBenchmarks.all + EtcdBenchmarks.all
        + Workload.all.map(\.benchmark) + [
            ClusterBenchmarks.thousandNodes
        ]

    /// Measures those of `benchmarks` whose name contains `part`, and gives each line of a Markdown
    /// table to `show` as soon as it is known.
    ///
    /// - Throws: What a benchmark throws.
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
