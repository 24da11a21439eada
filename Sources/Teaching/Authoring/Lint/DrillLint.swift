import Cluster
package import Drills
import Foundation
import Grading
package import Labs
import Phrases
import Session
import Tutor

/// Plays drills, to prove that each is fair.
///
/// 1. Before the fault the application passes, and neither symptom nor clue shows.
/// 2. After it both show. They still do some minutes later, and `check` fails.
/// 3. Lazy repairs fail: replacing the pods, and the fault's own.
/// 4. The repair passes. At level 3 the first one does not: it brings the second symptom out.
/// 5. The repair fails if one of the application's protections is removed besides.
///
/// **Order**: as for `ForkPool`.
package struct DrillLint {
    private let library: LabLibrary
    private let catalog: FaultCatalog
    private let texts: Texts
    private let limits = ForkPool.Limits(seconds: 600)

    /// **Throws** a sentence if the faults cannot be read.
    package init(_ library: LabLibrary) throws(LabError) {
        (self.library, catalog, texts) = (
            library, try library.faultCatalog(), Texts(library.language)
        )
    }

    /// What is wrong with the files that cannot be read.
    package var problems: [String] { catalog.problems.map { $0.reason.text(in: texts.language) } }

    /// `count` drills of the faults or topics that `words` name, or of all; without a count, each fault once.
    ///
    /// Faults and levels take turns; fewer drills than faults are spread over all topics. The seeds count up
    /// from `first`.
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
            let place = index * max(1, faults.count / (count ?? faults.count)) % faults.count
            let (fault, turn) = (
                faults[place], count == nil ? 0 : (index % faults.count + index / faults.count) % 3
            )
            let level = min(1 + turn, catalog.partners(of: fault).isEmpty ? 2 : 3)
            let wish = DrillWish(fault: fault.name, seed: first &+ UInt64(index), level: level)
            return try library.explaining { () throws(DrillError) in
                try catalog.choose(wish, after: Practice())
            }
        }
    }

    /// Plays `names` on all processors. `finished` gets, in any order, a drill's faults and what is wrong.
    package func play(
        _ names: [DrillName], finished: (_ drill: String, _ findings: [String]) -> Void
    ) {
        let pool = ForkPool(limits: limits, width: ProcessInfo.processInfo.activeProcessorCount)
        pool.run(names.count) { index in
            // The protections are the same in all drills, so a few of them try each.
            Self.bytes(findings(of: names[index], triesProtections: index % 100 == 0))
        } finished: { index, answer in
            let faults = (catalog.faults(of: names[index]) ?? []).map(\.name).joined(
                separator: " + ")
            finished("\(faults) (\(names[index]))", Self.lines(answer))
        }
    }

    private func findings(of name: DrillName, triesProtections: Bool) -> [String] {
        do {
            var lab = try library.lab(of: name, in: catalog)
            var chinese = library
            chinese.language = .chinese
            _ = try chinese.lab(of: name, in: catalog)
            guard let drill = lab.drill, let step = lab.step(at: 0) else { return [] }
            lab.blocks = []
            let console = try LabWorkbench(library: nil, texts: texts).console(for: lab)
            var sound = step
            sound.checks.removeLast(drill.plantedProtections)
            let play = Play(
                drill: drill, trial: Trial(step, texts), soundness: Trial(sound, texts),
                console: console, limits: limits)
            return drill.faults.flatMap(textFindings)
                + play.findings(triesProtections: triesProtections)
        } catch { return ["\(error)"] }
    }

    private func textFindings(of fault: Fault) -> [String] {
        // Beside a teacher's own labs, the installed faults still name the installed labs.
        let names = library.names + LabLibrary(root: library.home, language: .english).names
        let numbers = names.compactMap { Int($0.prefix { $0.isNumber }) }
        let isAlone = fault.isMeantForPairs && catalog.partners(of: fault).isEmpty
        return fault.labs.filter { !numbers.contains($0) }.map { "lab: there is no lab \($0)" }
            + (isAlone ? ["no other fault fits its stops: or shows-in:"] : [])
    }

    fileprivate static func bytes(_ lines: [String]) -> [UInt8] {
        Array(lines.joined(separator: "\0").utf8)
    }

    fileprivate static func lines(_ answer: ForkPool.Answer) -> [String] {
        switch answer {
        case .bytes(let bytes):
            bytes.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
        case .late: ["it takes too long"]
        case .crashed(let signal): ["it crashes with signal \(signal)"]
        }
    }
}

/// One drill on its cluster.
private struct Play {
    let drill: Drill
    let trial: Trial
    /// What must hold before the fault.
    let soundness: Trial
    let console: SessionConsole
    let limits: ForkPool.Limits

    func findings(triesProtections: Bool) -> [String] {
        if let failure = console.runHidden(drill.preparation) {
            return ["prepare: fails: \(failure)"]
        }
        // A look changes logs and the clock, so only a copy is looked at before the learner comes.
        var findings = aside(beforeFault)
        if let failure = console.runHidden(drill.planting) {
            return findings + ["plant: fails: \(failure)"]
        }
        for index in drill.faults.indices where findings.isEmpty {
            findings += signs(of: index, "at first") + repair(index)
        }
        guard findings.isEmpty else { return findings }
        if let failure = trial.failure(in: console) {
            return ["the repair does not pass: \(failure)"]
        }
        return triesProtections ? drill.commonLazyRepairs.flatMap(tryLazy) : []
    }

    private func beforeFault() -> [String] {
        let early = drill.faults.indices.flatMap { index in
            (showsSymptom(index) ? ["the symptom shows before the fault"] : [])
                + (showsClue(index).isShown ? ["the clue shows before the fault"] : [])
        }
        return early + (soundness.unmetState(in: console).map { ["before the fault: \($0)"] } ?? [])
    }

    /// Waits, tries the lazy repairs, and then types the true one.
    private func repair(_ index: Int) -> [String] {
        let (fault, isLast) = (drill.faults[index], index + 1 == drill.faults.count)
        guard trial.failure(in: console) != nil else {
            return ["\(fault.name) passes without a repair"]
        }
        var findings = signs(of: index, "some minutes later")
        // Without kubectl the pods cannot be replaced, which is no mistake of the fault's.
        for lazy in isLast ? [drill.restart + " || true"] + fault.lazyRepairs : [] {
            findings += tryLazy(lazy)
        }
        findings += fault.repair.compactMap(failure(of:))
        guard !isLast else { return findings }
        guard trial.failure(in: console) != nil else { return ["the second fault needs no repair"] }
        let isStale = holds(fault.clueState)
        return findings + (isStale ? ["the clue of \(fault.name) stays after its repair"] : [])
    }

    private func tryLazy(_ command: String) -> [String] {
        aside {
            if let failure = failure(of: command) { return [failure] }
            return trial.failure(in: console) == nil ? ["the lazy repair passes: \(command)"] : []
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
        return console.holds(state) == .holds
    }

    /// Types the fault's looks as a learner would.
    private func showsClue(_ index: Int) -> (isShown: Bool, output: String) {
        let fault = drill.faults[index]
        let last = fault.looks.map(type).last?.output ?? []
        return (
            last.contains { $0.contains(fault.clues[0]) },
            last.suffix(12).map { "    " + $0 }.joined(separator: "\n")
        )
    }

    private func failure(of command: String) -> String? {
        let result = type(command)
        return result.exitCode == 0 ? nil : "`\(command)` fails: \(result.output.last ?? "")"
    }

    private func type(_ command: String) -> ConsoleResult {
        console.run(ConsoleCommand(input: command.split(separator: "\n").map(String.init)))
    }

    /// Runs `body` in a copy of the cluster.
    private func aside(_ body: () -> [String]) -> [String] {
        var findings: [String] = []
        ForkPool(limits: limits, width: 1).run(1) { _ in
            DrillLint.bytes(body())
        } finished: {
            findings = DrillLint.lines($1)
        }
        return findings
    }
}
