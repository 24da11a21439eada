import Cluster
package import Drills
import Forking
import Foundation
package import Labs
import Phrases
import Session
import Tutor

/// Plays drills, and checks that each can be solved and cannot be passed with a shortcut.
/// `RepairPlay` and `TaskPlay` list the checks.
///
/// - Precondition: The process has a single thread.
package struct DrillLint {
    private let library: LabLibrary
    private let catalog: FaultCatalog
    private let texts: Texts

    /// - Throws: If the library's catalog of faults, from which drills are made, cannot be read.
    package init(_ library: LabLibrary) throws(LabError) {
        self.library = library
        catalog = try library.faultCatalog()
        texts = Texts(library.language)
    }

    /// One error message for each drill file that cannot be read.
    package var problems: [String] { catalog.problems.map { $0.reason.text(in: texts.language) } }

    /// Chooses the repair drills to check. The drills cycle through the faults and the difficulty
    /// levels.
    ///
    /// - Parameter words: The names of the faults or topics to use. If empty, all faults are used.
    /// - Parameter count: The number of drills, or nil for one drill per fault.
    /// - Parameter first: The seed of the first drill. Each further drill gets the next number.
    package func drills(of words: [String], count: Int?, from first: UInt64) throws(LabError)
        -> [DrillName]
    {
        let faults = catalog.faults.filter {
            words.isEmpty || words.contains($0.name) || words.contains($0.topic)
        }
        if let unknown = words.first(where: { word in
            !faults.contains { [$0.name, $0.topic].contains(word) }
        }) {
            throw LabError(
                problems.first
                    ?? "there is no fault or topic \(unknown); see: kubarium drill --list")
        }
        guard !faults.isEmpty else { return [] }
        return try (0..<(count ?? faults.count)).map { index throws(LabError) in
            let place = Self.catalogIndex(ofDrill: index, of: count, among: faults.count)
            let fault = faults[place]
            let variant = count == nil ? 0 : (index % faults.count + index / faults.count) % 3
            let level = min(1 + variant, catalog.partners(of: fault).isEmpty ? 2 : 3)
            let criteria = DrillCriteria(
                fault: fault.name, seed: first &+ UInt64(index), level: level)
            return try library.explaining { () throws(DrillError) in
                try catalog.choose(criteria, after: DrillHistory())
            }
        }
    }

    /// Chooses which building drills to check. In such a drill, the learner builds something. `words` are
    /// names of tasks or competencies; the other parameters are as in `drills(of:count:from:)`.
    package func tasks(of words: [String], count: Int?, from first: UInt64) throws(LabError)
        -> [DrillName]
    {
        func names(of task: BuildingTask) -> [String] { [task.entry.name] + task.competencies }
        if let unknown = words.first(where: { !catalog.tasks.flatMap(names).contains($0) }) {
            throw LabError(
                problems.first
                    ?? "there is no task or competency \(unknown); see: kubarium drill --build --list"
            )
        }
        let tasks = catalog.tasks.filter {
            words.isEmpty || names(of: $0).contains(where: words.contains)
        }
        guard !tasks.isEmpty else { return [] }
        return (0..<(count ?? tasks.count)).map { index in
            let place = Self.catalogIndex(ofDrill: index, of: count, among: tasks.count)
            return DrillName(
                faults: [tasks[place].entry.key], seed: first &+ UInt64(index), level: 1)
        }
    }

    /// Returns the index of the fault or task to use for the drill at `index`, out of `total`. If `count` is small, the
    /// drills are spread evenly. For example, 3 drills among 30 faults use the faults 0, 10 and 20.
    private static func catalogIndex(ofDrill index: Int, of count: Int?, among total: Int) -> Int {
        index * max(1, total / (count ?? total)) % total
    }

    /// Plays the drills `names` on all processors, and calls `finished` with each drill's label and
    /// findings, in any order.
    ///
    /// - Parameter isThorough: Whether to try all of a drill's wrong repairs and alternative
    ///   solutions. If false, each drill tries only one, to save time.
    package func play(
        _ names: [DrillName], isThorough: Bool,
        finished: (_ drill: String, _ findings: [String]) -> Void
    ) {
        let entries = names.map(catalog.entries(of:))
        let pool = ForkPool(
            limits: DrillStage.limits, width: ProcessInfo.processInfo.activeProcessorCount)
        pool.run(names.count) { index in
            // If several drills use the same fault or task, let each try a different alternative
            // solution.
            let first = entries.firstIndex(of: entries[index]) ?? 0
            let repeats = entries[..<index].count { $0 == entries[index] }
            let variant = Int(names[first].seed % 1_000_000) + repeats
            return DrillStage.bytes(findings(of: names[index], variant: isThorough ? nil : variant))
        } finished: { index, answer in
            let label = entries[index].map(\.name).joined(separator: " + ")
            finished("\(label) (\(names[index]))", DrillStage.lines(answer))
        }
    }

    private func findings(of name: DrillName, variant: Int?) -> [String] {
        do {
            var lab = try library.lab(of: name, in: catalog)
            var chinese = library
            chinese.language = .chinese
            _ = try chinese.lab(of: name, in: catalog)
            guard let drill = lab.drill, let step = lab.step(at: 0) else { return [] }
            lab.blocks = []
            let stage = DrillStage(
                console: try LabWorkbench(library: nil, texts: texts).console(for: lab))
            let outcomeCheck = OutcomeCheck(step, texts)
            let unknown = drill.entries.flatMap(unknownLabs)
            switch drill.work {
            case .build(let drill):
                let play = TaskPlay(
                    drill: drill, step: step, outcomeCheck: outcomeCheck, stage: stage, texts: texts
                )
                return unknown + play.findings(variant: variant)
            case .repair(let drill):
                let planted = drill.plantedProtections.compactMap(StateCondition.init(parsing:))
                    .map(\.description)
                var sound = step
                sound.goals.removeAll { planted.contains($0.rule.text) }
                let play = RepairPlay(
                    drill: drill, outcomeCheck: outcomeCheck, soundness: OutcomeCheck(sound, texts),
                    stage: stage)
                let isAlone = drill.faults.contains {
                    $0.isMeantForPairs && catalog.partners(of: $0).isEmpty
                }
                return unknown + (isAlone ? ["no other fault fits its stops: or shows-in:"] : [])
                    + play.findings(variant: variant)
            }
        } catch { return ["\(error)"] }
    }

    private func unknownLabs(of entry: CatalogEntry) -> [String] {
        // A built-in fault may refer to a built-in lab that is not in the teacher's library, so
        // search both libraries.
        let installed = LabLibrary(
            root: library.home, language: .english, formats: library.formats)
        let names = library.names + installed.names
        let numbers = names.compactMap { Int($0.prefix { $0.isNumber }) }
        return entry.labs.filter { !numbers.contains($0) }.map { "lab: there is no lab \($0)" }
    }
}
