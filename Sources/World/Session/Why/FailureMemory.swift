import Cluster
import Diagnosis
import Simulation

/// Saves the verdict on the last failed request or connection as soon as the command that sent it ends.
///
/// A learner often repairs the cause first, and asks `why` afterwards.
final class FailureMemory: Sendable {
    private struct State {
        var last: (run: Int, conclusion: Conclusion, gaps: [GapLog.Entry])?
        /// The marks of the `GapLog` before and after the command that has ended last.
        var gapMarks = (before: 0, after: 0)
        /// The ID of the newest program run with network traffic, as of the last call to `look`.
        var newestRun: Int?
        /// How many entries of the trail have been examined.
        var examined = 0
    }
    private let state: Confined<State>

    private let gapLog: GapLog

    init(_ simulation: Simulation) {
        state = Confined(simulation, State())
        gapLog = simulation.gaps
    }

    /// Called after each command. It takes none of the cluster's time.
    func look(at reader: ClusterReader) {
        let simulation = reader.cluster.simulation
        state.value.gapMarks = (state.value.gapMarks.after, gapLog.mark)
        let newest = simulation.trail.entries.last?.run
        guard exchange(&state.value.newestRun, with: newest) != newest,
            hasNews(in: simulation.trail),
            let failed = Exchange.lastFailed(in: simulation), failed.run != state.value.last?.run
        else { return }
        let gaps = latestGaps
        state.value.last = Examiner(reader).conclusion(about: failed).map { (failed.run, $0, gaps) }
    }

    /// The unsupported features that were used since the start of the last finished command.
    var latestGaps: [GapLog.Entry] { gapLog.entries(since: state.value.gapMarks.before) }

    /// The unsupported features that the command of `exchange` has used.
    func gaps(about exchange: Exchange) -> [GapLog.Entry] {
        state.value.last.flatMap { $0.run == exchange.run ? $0.gaps : nil } ?? []
    }

    /// Whether the trail entries added since the last call may change which exchange failed most recently.
    private func hasNews(in trail: Trail) -> Bool {
        let examined = exchange(&state.value.examined, with: trail.addedCount)
        return Exchange.all(of: trail.entries(ofRunsSince: examined)).contains {
            $0.failure != nil || $0.run == state.value.last?.run
        }
    }

    /// The saved verdict on `exchange`; nil if its command has not ended yet.
    func conclusion(about exchange: Exchange) -> Conclusion? {
        state.value.last.flatMap { $0.run == exchange.run ? $0.conclusion : nil }
    }
}
