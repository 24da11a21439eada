import API
import Diagnosis
import Forking
import Foundation
import Phrases
package import Session
import Simulation

/// One run of `kubarium what-if`. It simulates events such as a rollout on the user's application,
/// and measures the outages. It then patches the manifests, and measures again.
///
/// ```
///   objects ──▶ one Trial for each event ──▶ impacts ──▶ remedies ──▶ patched objects
///                      ▲                                                    │
///                      └────────── until no remedy is added ────────────────┘
/// ```
///
/// - Invariant: The patched objects differ from the user's by exactly the patches that the report shows.
package struct Study {
    private let setup: Setup
    private let application: Application
    private let input: InputReader.Notes

    /// Reads the manifests.
    package init(_ setup: Setup) throws(InputError) {
        let reader = try InputReader(setup)
        input = reader.notes
        application = try Application(reader.objects, setup)
        var sized = setup
        sized.defaultNodeCount = min(
            max(setup.defaultNodeCount, application.workersForRollouts + 1),
            Setup.nodeCounts.upperBound)
        self.setup = sized
        try application.checkPodCount(workers: sized.workers.count)
        guard application.items.contains(where: { $0.kind == .service }) else {
            let folders = reader.notes.nestedFolders
            throw InputError(
                "there is no Service to send traffic to"
                    + (folders.isEmpty ? "" : "; name a chart or a kustomization itself: ")
                    + folders.joined(separator: ", "))
        }
    }

    package func report() throws(InputError) -> Report {
        let trial = try Trial(application, setup)
        var report = Report(setup, application, trial, input)
        let impacts = try impacts(of: setup.events, in: trial)
        report.rows = impacts.map { Report.Row(impact: $0) }
        do { try findRemedies(for: impacts, in: &report) } catch {
            report.dropPatches(because: error)
        }
        return report
    }

    /// Adds fixes for the problems in `first` to `report`, and simulates the patched application.
    /// Repeats this until no further fix is found, at most `Defaults.rounds` times.
    private func findRemedies(for first: [Impact], in report: inout Report) throws(InputError) {
        var latest = first
        for _ in 0..<Defaults.rounds {
            guard report.addRemedies(for: latest) else { return }
            var trial = try patchedTrial(report)
            if report.withdrawRemedies(failingIn: trial) {
                trial.stage.session.shutDown()
                trial = try patchedTrial(report)
            }
            latest = try impacts(of: setup.events, in: trial)
            report.take(patched: latest)
        }
    }

    private func patchedTrial(_ report: Report) throws(InputError) -> Trial {
        try Trial(application.applying(report.patches.flatMap(\.changes)), setup)
    }

    /// Returns a recorded session that stops just as `target` starts to fail, so that the user can
    /// inspect the cluster at that moment.
    ///
    /// - Parameter event: The event during which the target fails, or nil if it fails without any
    ///   event.
    package func session(showing target: String, in event: TrialEvent?) throws(InputError)
        -> SessionRecording
    {
        var trial = try Trial(application, setup)
        var seen = trial.broken
        if let event {
            let node = try impacts(of: [event], in: trial).first { $0.target == target }?.node
            trial = try Trial(application, setup)
            seen = trial.play(event, node: node)
        }
        guard let moment = seen.first(where: { $0.target == target })?.moment else {
            throw InputError("nothing goes wrong there; take the value of --open from the report")
        }
        var recording = trial.stage.recording
        recording.entries.removeAll { $0.instant > moment }
        // A replay ends at its last entry, so append an entry without effect at `moment`.
        recording.entries.append(InputLogEntry(instant: moment, input: .language(setup.language)))
        return recording
    }

    /// Simulates `events`, and returns one result for each combination of target and event. If the
    /// loss of several nodes was tried, the worst result counts.
    ///
    /// Each event runs on a forked copy of the cluster `first`. If this process cannot fork, the
    /// cluster is rebuilt for each event.
    private func impacts(of events: [TrialEvent], in first: Trial) throws(InputError) -> [Impact] {
        defer { first.stage.session.shutDown() }
        let jobs: [(event: TrialEvent, node: String?)] = events.flatMap { event in
            event == .nodeLoss ? first.nodesToLose.map { (event, $0) } : [(event, nil)]
        }
        var results = [[Impact]?](repeating: nil, count: jobs.count)
        if ForkPool.canFork {
            let pool = ForkPool(
                limits: .init(seconds: Defaults.trialSeconds),
                width: ProcessInfo.processInfo.activeProcessorCount)
            pool.run(jobs.count) { index in
                let impacts = first.play(jobs[index].event, node: jobs[index].node)
                return Array((try? JSONEncoder().encode(impacts)) ?? Data())
            } finished: { index, answer in
                guard case .bytes(let bytes) = answer else { return }
                results[index] = try? JSONDecoder().decode([Impact].self, from: Data(bytes))
            }
        } else {
            for (index, job) in jobs.enumerated() {
                results[index] = try Trial(first.application, setup).play(job.event, node: job.node)
            }
        }
        if let index = results.firstIndex(where: { $0 == nil }) {
            throw InputError(
                "the event \(jobs[index].event.rawValue) needs more than \(Defaults.trialSeconds) s of processor time, or too much memory; name fewer manifests"
            )
        }
        let all = first.broken + results.flatMap { $0 ?? [] }
        return application.services.targets.flatMap { target in
            ([nil] + events).compactMap { event in
                all.filter { $0.target == target.name && $0.event == event }.max {
                    ($0.isFinding ? 1 : 0, $0.outage) < ($1.isFinding ? 1 : 0, $1.outage)
                }
            }
        }
    }
}
