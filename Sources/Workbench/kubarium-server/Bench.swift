import Benchmarks
import Commands
import Foundation
import Platform

extension BenchCommand {
    func perform() throws {
        LargeHeap.prepare()
        do {
            let benchmarks =
                BenchmarkSuite.benchmarks + CommandBenchmarks(language: language.language).all
            try BenchmarkSuite.run(benchmarks, containing: part) { line in
                print(line)
                fflush(nil)
            }
        } catch { throw Failure("a benchmark failed: \(error)", code: 1) }
    }
}
