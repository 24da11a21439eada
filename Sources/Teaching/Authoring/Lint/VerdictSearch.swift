package import Cluster
import Encoding
import LabPrompt
package import Labs
import Phrases
import Session
import Simulation
import Transcript
import Tutor

/// Finds steps that accept a wrong solution or reject a right one. It types slightly changed
/// solutions (`SolutionVariant`), each in a forked process.
package struct VerdictSearch {
    private let library: LabLibrary
    private let texts: Texts

    /// The simulated time between two checks of a step's goals after a changed solution was typed.
    /// The pause is long because each check is slow, and most changed solutions never pass.
    private static let pause = Duration.seconds(10)

    package init(library: LabLibrary, texts: Texts) {
        self.library = library
        self.texts = texts
    }

    /// Reports each changed solution that the lab judges wrongly. `word` is the lab's name or
    /// number. A finding is only a warning if the lab is small (`isSmall`), or if a tool has
    /// derived or guessed the goals.
    ///
    /// - Precondition: The process has a single thread, and the lab's solution passes.
    package func findings(for word: String) throws(ClusterError) -> [LintFinding] {
        var library = library
        library.language = .english
        guard let lab = try? library.lab(word), lab.course?.kind != .scenario,
            lab.prelude == nil
        else { return [] }
        let labSession = try LabSession(
            LabWorkbench(library: library, texts: Texts(.english)), recording: lab.start)
        defer { labSession.shutDown() }
        _ = labSession.open(lab)
        let file = String(lab.file.trimmingPrefix(library.root + "/"))
        var findings: [LintFinding] = []
        let mistakes = try mistakes(in: lab)
        while let step = labSession.progress.step {
            let index = labSession.progress.stepIndex
            findings += messages(ofStep: index, in: lab, labSession).map {
                LintFinding(
                    !lab.hasDerivedGoals && !lab.isSmall && !step.goals.contains(where: \.isGuessed)
                        ? .verdicts : .remark, file,
                    step.line, $0)
            }
            findings += passing(mistakes[index], in: step, of: lab, labSession).map {
                LintFinding(.remark, file, step.line, texts.passes(step, with: $0.text))
            }
            guard passes(Solution(lab).commands(of: step), step, labSession) else { break }
        }
        return findings
    }

    /// Types the lab's solution. For each step, returns the mistakes that a learner could make in the step's objects.
    private func mistakes(in lab: Lab) throws(ClusterError) -> [[Mistake]] {
        let console = try LabWorkbench(library: nil, texts: texts).console(for: lab)
        defer { console.session.shutDown() }
        return lab.steps.map { step in
            let commands = Solution(lab).commands(of: step)
            let recorded = commands.map { command in
                let written = command.isEditor ? command.output : []
                let result = ConsoleTypist(console).type(command).result
                return RecordedCommand(command, result, written: written, in: console.session)
            }
            _ = LabRunner(lab, on: console, texts: texts).settle(step)
            let sent = Wording(recorded.flatMap(\.requests).map(\.body))
            let typed = Wording(recorded.flatMap(\.typed))
            return recorded.flatMap(\.writes).byObject.filter { typed.has($0[0].subject.name) }
                .flatMap {
                    FieldMistakes(
                        $0, sent: sent, typed: typed, task: Wording([step.task]), written: [],
                        in: console.session.cluster, texts)?.all ?? []
                }
        }
    }

    /// Returns the `mistakes` that go undetected: the solution finishes `step` despite the mistake.
    private func passing(
        _ mistakes: [Mistake], in step: Lab.Step, of lab: Lab, _ labSession: LabSession
    )
        -> [Mistake]
    {
        var passed: Set<Int> = []
        CheckResult.forEach(mistakes.count) { job in
            let console = SessionConsole(labSession.session)
            guard let edit = mistakes[job].edit, console.runHidden(edit.script) == nil,
                passes(Solution(lab).commands(of: step), step, labSession, pause: Self.pause),
                edit.hasEffect(in: console)
            else { return CheckResult() }
            return CheckResult(problems: [""])
        } finished: { job, result in
            if result.problems == [""] { passed.insert(job) }
        }
        return passed.sorted().map { mistakes[$0] }
    }

    private func messages(ofStep index: Int, in lab: Lab, _ labSession: LabSession) -> [String] {
        let step = lab.steps[index]
        let variants = SolutionVariant.all(
            ofStep: index, in: lab, view: SessionConsole(labSession.session))
        var misjudged: Set<String> = []
        CheckResult.forEach(variants.count) { job in
            CheckResult(problems: isMisjudged(variants[job], step, labSession) ? ["misjudged"] : [])
        } finished: { job, result in
            if !result.problems.isEmpty { misjudged.insert(variants[job].name) }
        }
        var listed: Set<String> = []
        let reported = variants.filter { variant in
            misjudged.contains(variant.name) && !misjudged.contains(variant.basis ?? "")
                && !step.harmless.contains(where: variant.name.hasPrefix)
                && listed.insert(variant.name).inserted
        }
        return reported.map {
            texts.misjudged($0, in: step, isWarning: lab.isSmall || lab.hasDerivedGoals)
        }
            + step.harmless.filter { line in !misjudged.contains { $0.hasPrefix(line) } }.map(
                texts.needless)
    }

    private func isMisjudged(_ variant: SolutionVariant, _ step: Lab.Step, _ labSession: LabSession)
        -> Bool
    {
        let isPassed = passes(variant.commands, step, labSession, pause: Self.pause)
        switch variant.kind {
        case .wrong: return isPassed
        case .right: return !isPassed
        case .early:
            return !isPassed
                && !labSession.progress.knowsCause(in: SessionConsole(labSession.session))
        }
    }

    /// Types `commands`, gives the cluster time to meet the goals of `step`, and returns whether
    /// the step is done.
    private func passes(
        _ commands: [Transcript.Command], _ step: Lab.Step, _ labSession: LabSession,
        pause: Duration? = nil
    ) -> Bool {
        let check =
            step.isJudgedOnRequest ? [ConsoleCommand(input: ["check"]).asTyped(in: step)] : []
        for command in commands + check { labSession.play(command) }
        if step.hasStatesToReach { labSession.wait(for: step, pause: pause) }
        return labSession.progress.step?.name != step.name
    }
}

extension Texts {
    fileprivate func misjudged(_ variant: SolutionVariant, in step: Lab.Step, isWarning: Bool)
        -> String
    {
        let verdict =
            switch variant.kind {
            case .wrong:
                Phrase("passes with a wrong variant of its solution", "接受了解法的一个错误变体")[language]
            case .right: Phrase("refuses a right variant of its solution", "拒绝了解法的一个正确变体")[language]
            case .early:
                Phrase(
                    "can become impossible, and `check` names no cause", "可能变得无法完成，而 `check` 说不出原因"
                )[language]
            }
        guard !isWarning else {
            return Phrase(
                "warning: step \(step.name) \(verdict): ", "警告：步骤 \(step.name) \(verdict)："
            )[language]
                + variant.name
        }
        return Phrase(
            "step \(step.name) \(verdict); change its goals, or add the line `harmless: \(variant.name)`",
            "步骤 \(step.name) \(verdict)；请修改目标，或加上一行 `harmless: \(variant.name)`")[language]
    }
    fileprivate func passes(_ step: Lab.Step, with mistake: String) -> String {
        Phrase(
            "note: step \(step.name) also passes if \(mistake)",
            "注意：即使 \(mistake)，步骤 \(step.name) 也会通过")[
                language]
    }
    fileprivate func needless(_ line: String) -> String {
        Phrase(
            "no variant needs `harmless: \(line)`; remove that line",
            "没有变体需要 `harmless: \(line)`；请删除这一行")[language]
    }
}
