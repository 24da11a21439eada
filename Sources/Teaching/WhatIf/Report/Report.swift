import Diagnosis
import Phrases
import Simulation

/// The result of a `Study`: the table, the patches, what was not judged, and what was assumed.
package struct Report {
    /// The result of one event, such as a rollout, for one Service or workload.
    struct Row {
        let impact: Impact
        /// The result of the same event after all suggested patches are applied. Nil if there are
        /// no patches.
        var patched: Impact?
        /// The fixes that were suggested because of this row's result.
        var remedies: [Remedy] = []
    }

    let setup: Setup
    /// Sentences that say what the simulation has assumed, made up or left out.
    let assumptions: [Phrase]
    /// Whether Helm or Kustomize has rendered the objects. If so, the user cannot apply the patches
    /// directly to the source files.
    let isRendered: Bool
    let targets: [Target]
    private(set) var unjudged: [Unjudged]
    /// The results, ordered by Service or workload, and then by event.
    var rows: [Row] = []
    /// One patch for each tested workload. A patch is empty if its workload needs no fix.
    private var workloadPatches: [WorkloadPatch]

    init(_ setup: Setup, _ application: Application, _ trial: Trial, _ input: InputReader.Notes) {
        self.setup = setup
        let targets = application.services.targets
        self.targets = targets
        assumptions = Assumptions(setup: setup, application: application).sentences(trial, input)
        isRendered = input.isRendered
        workloadPatches = application.workloads.filter { workload in
            targets.contains { $0.contains(workload) }
        }.map { WorkloadPatch($0, in: application) }
        unjudged =
            application.services.unjudged + trial.unjudged
            + Unjudged.hooks(behind: trial.targets) + Unjudged.sharedVolumes(behind: trial.targets)
            + Unjudged.refusedVolumes(in: application) + Unjudged.objects(of: application)
            + Unjudged.folders(in: input)
    }

    var patches: [WorkloadPatch] { workloadPatches.filter { !$0.remedies.isEmpty } }

    /// The rows of the table. A workload without a Service is shown only if it has a problem.
    var shownRows: [Row] {
        rows.filter { row in
            row.impact.hasTrouble || row.patched?.hasTrouble == true
                || target(named: row.impact.target)?.port != nil
        }
    }

    package var findingCount: Int { rows.count(where: \.impact.isFinding) }

    /// Whether every Service was judged, and every object of a built-in kind was deployed.
    package var isComplete: Bool { unjudged.isEmpty }

    func target(named name: String) -> Target? { targets.first { $0.name == name } }

    /// Returns the patches, even empty ones, of the workloads behind the Service `name`. `name` may
    /// also be a workload.
    func workloadPatches(behind name: String) -> [WorkloadPatch] {
        patchIndices(behind: name).map { workloadPatches[$0] }
    }

    private func patchIndices(behind name: String) -> [Int] {
        let target = target(named: name)
        return workloadPatches.indices.filter {
            target?.contains(workloadPatches[$0].workload) == true
        }
    }

    // MARK: - Remedies

    /// For each problem in `impacts`, adds the best safe fix that the affected workload does not
    /// have yet.
    ///
    /// - Returns: Whether a remedy was added.
    mutating func addRemedies(for impacts: [Impact]) -> Bool {
        // Choose from the patches as they were before this call. Otherwise a problem that occurs in
        // two events would get two different fixes.
        let before = workloadPatches
        for impact in impacts {
            let row = rows.firstIndex { $0.impact.place == impact.place }
            for index in patchIndices(behind: impact.target) {
                for problem in impact.faults {
                    let choices = Remedy.choices(for: problem, in: impact)
                    guard let remedy = choices.first(where: before[index].canAdd) else { continue }
                    workloadPatches[index].add(remedy)
                    if let row, !rows[row].remedies.contains(remedy) {
                        rows[row].remedies.append(remedy)
                    }
                }
            }
        }
        return before.map(\.remedies) != workloadPatches.map(\.remedies)
    }

    /// For each workload that did not start in `trial`, removes the fixes that add a replica or
    /// spread the pods.
    ///
    /// - Returns: Whether a remedy was withdrawn.
    mutating func withdrawRemedies(failingIn trial: Trial) -> Bool {
        let before = workloadPatches.map(\.remedies)
        for name in trial.broken.map(\.target) + trial.unjudged.map(\.subject) {
            for index in patchIndices(behind: name) {
                workloadPatches[index].withdrawRemediesThatNeedRoom()
            }
        }
        dropUnusedRemediesFromRows()
        return before != workloadPatches.map(\.remedies)
    }

    /// Removes all patches because testing them has failed with `error`. The report never suggests
    /// an untested patch.
    mutating func dropPatches(because error: InputError) {
        workloadPatches = workloadPatches.map { WorkloadPatch($0.workload, in: $0.application) }
        dropUnusedRemediesFromRows()
        take(patched: [])
        let reason = Phrase(
            "They could not be measured, so the report has none: {0}", "无法测量，所以报告中没有补丁：{0}",
            Phrase(error.message))
        unjudged.append(Unjudged(subject: "patches", reason: reason))
    }

    private mutating func dropUnusedRemediesFromRows() {
        for index in rows.indices {
            let used = workloadPatches(behind: rows[index].impact.target).flatMap(\.remedies)
            rows[index].remedies.removeAll { !used.contains($0) }
        }
    }

    /// Stores the results of the patched application in the rows. If a Service did not work even
    /// before any event, all its rows get that result.
    mutating func take(patched impacts: [Impact]) {
        for (index, row) in rows.enumerated() {
            rows[index].patched = impacts.first {
                $0.target == row.impact.target && [row.impact.event, nil].contains($0.event)
            }
        }
    }
}
