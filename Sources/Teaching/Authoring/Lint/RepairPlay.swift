import Drills
import Labs
import Session

/// Plays one drill in which the learner must repair a fault, and checks these rules. The symptom is
/// what the learner is told about, and the clue is the output that reveals the cause.
///
/// 1. Before the fault is planted, the application works, and neither symptom nor clue shows.
/// 2. With the fault, symptom and clue both appear, even some minutes later, and `check` fails.
/// 3. Replacing the pods does not pass, and neither do the shortcuts listed in the fault's file.
/// 4. The correct repair passes. With two faults, the first repair only reveals the second symptom.
/// 5. Even the correct repair fails if the learner also removes a protection from the application or the cluster.
struct RepairPlay {
    let drill: RepairDrill
    let outcomeCheck: OutcomeCheck
    /// Checks that the application works before the fault is planted.
    let soundness: OutcomeCheck
    let stage: DrillStage

    private var console: SessionConsole { stage.console }

    /// Plays the drill, and returns a message for each broken rule.
    ///
    /// - Parameter variant: Some shortcuts apply to every fault, and this value selects one to try.
    ///   If nil, all are tried.
    func findings(variant: Int?) -> [String] {
        if let failure = console.runHidden(drill.preparation) {
            return ["prepare: fails: \(failure)"]
        }
        // Inspect a forked copy of the healthy cluster, because commands add to logs and advance
        // the clock.
        var findings = stage.aside(beforeFault)
        if let failure = console.runHidden(drill.planting) {
            return findings + ["plant: fails: \(failure)"]
        }
        // Wait two seconds, as a learner would, so that kube-proxy can apply a changed Service.
        _ = console.runHidden("sleep 2")
        for index in drill.faults.indices where findings.isEmpty {
            findings += signs(of: index, "at first") + repair(index)
        }
        guard findings.isEmpty else { return findings }
        if let failure = outcomeCheck.failure(in: console) {
            return ["the repair does not pass: \(failure)"]
        }
        let common = drill.commonLazyRepairs
        return common.indices.filter { (variant ?? $0) % common.count == $0 }
            .flatMap { tryLazy(common[$0]) }
    }

    private func beforeFault() -> [String] {
        let early = drill.faults.indices.flatMap { index in
            (showsSymptom(index) ? ["the symptom shows before the fault"] : [])
                + (showsClue(index).isShown ? ["the clue shows before the fault"] : [])
        }
        return early + (soundness.unmetState(in: console).map { ["before the fault: \($0)"] } ?? [])
    }

    /// Checks that the fault at `index` does not heal by itself or through a shortcut, and then
    /// types its correct repair. Returns a message for each problem.
    private func repair(_ index: Int) -> [String] {
        let fault = drill.faults[index]
        let isLast = index + 1 == drill.faults.count
        guard outcomeCheck.failure(in: console) != nil else {
            return ["\(fault.name) passes without a repair"]
        }
        var findings = signs(of: index, "some minutes later")
        // The first shortcut replaces the pods. Ignore its exit code, because the fault may break
        // kubectl.
        for lazy in isLast ? [drill.restart + " || true"] + fault.lazyRepairs : [] {
            findings += tryLazy(lazy)
        }
        findings += fault.repair.compactMap(stage.failure(of:))
        guard !isLast else { return findings }
        guard outcomeCheck.failure(in: console) != nil else {
            return ["the second fault needs no repair"]
        }
        let isStale = holds(fault.clueState)
        return findings + (isStale ? ["the clue of \(fault.name) stays after its repair"] : [])
    }

    private func tryLazy(_ command: String) -> [String] {
        stage.aside {
            if let failure = stage.failure(of: command) { return [failure] }
            return outcomeCheck.failure(in: console) == nil
                ? ["the lazy repair passes: \(command)"] : []
        }
    }

    private func signs(of index: Int, _ time: String) -> [String] {
        let name = drill.faults[index].name
        let symptom = showsSymptom(index) ? [] : ["\(time), the symptom of \(name) does not show"]
        let clue = showsClue(index)
        return symptom
            + (clue.isShown ? [] : ["\(time), the clue of \(name) is not in:\n" + clue.output])
    }

    private func showsSymptom(_ index: Int) -> Bool { holds(drill.symptoms[index].proof) }

    private func holds(_ text: String) -> Bool {
        guard var state = StateCondition(parsing: text) else { return false }
        state.isIndependent = true
        state.functions = drill.functions
        return console.holds(state) == .holds
    }

    /// Types the commands in the fault's `look:` lines, and returns whether the last output
    /// contains the text that points to the fault's cause.
    private func showsClue(_ index: Int) -> (isShown: Bool, output: String) {
        let fault = drill.faults[index]
        let last = fault.looks.map(stage.type).last?.output ?? []
        return (
            last.contains { $0.contains(fault.clues[0]) },
            last.suffix(12).map { "    " + $0 }.joined(separator: "\n")
        )
    }
}
