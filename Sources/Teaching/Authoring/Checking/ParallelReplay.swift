import Forking
package import Labs
package import Tutor
import Cluster
import Foundation
import Session

/// Checks the solutions of many labs, using all processors.
///
/// Starting a cluster takes about as long as playing a lab. So one cluster is started for the last
/// lab in the list, and every lab with the same starting configuration runs in a forked copy of it.
package enum ParallelReplay {
    /// Returns the indices of the labs in which the main solution and all alternative solutions
    /// pass.
    ///
    /// - Parameter progress: Receives the number of labs that have passed.
    /// - Precondition: The process has a single thread.
    package static func passing(
        _ labs: [Lab], on workbench: LabWorkbench, progress: (Int) -> Void
    ) -> Set<Int> {
        guard let model = labs.last else { return [] }
        let shared = try? workbench.session(for: model)
        let ways = labs.enumerated().flatMap { index, lab in lab.ways.map { (index, $0) } }
        var open = labs.map(\.ways.count)
        let pool = ForkPool(
            limits: ForkPool.Limits(seconds: 3600),
            width: ProcessInfo.processInfo.activeProcessorCount)
        pool.run(ways.count) { job in
            let way = ways[job].1
            let isAlike = way.start == model.start
            guard let fresh = (isAlike ? shared : nil) ?? (try? workbench.session(for: way))
            else { return [] }
            let console = LabWorkbench.console(for: way, in: fresh.session)
            return LabRunner(way, on: console, texts: workbench.texts).run() == nil ? [1] : []
        } finished: { job, answer in
            if answer == .bytes([1]) { open[ways[job].0] -= 1 }
            progress(open.count { $0 == 0 })
        }
        return Set(labs.indices.filter { open[$0] == 0 })
    }
}

extension Lab {
    /// One variant of the lab for each of its solutions: the main solution first, then the
    /// alternatives.
    package var ways: [Lab] { [self] + routes.map { on(route: $0) } }
}
