import Evidence
import LabTestSupport
import Phrases
@testable import Judging
@testable import LabPrompt
@testable import Tutor
@testable import Grading
import Foundation
import SavedWork
import Session
import Simulation
import TestSupport
import Testing

@testable import Labs

@Suite("Judge", .contained)
struct JudgeTests {
    @Test("the verdict on a proof says what is missing from the open step")
    func openGoalOfProof() throws {
        let lab = try RealLab.lab("03-downward-env")
        let library = LabLibrary(root: RealLab.root, language: .english)
        let workbench = LabWorkbench(library: library, texts: Texts(.english))
        let labSession = try LabSession(workbench, recording: SessionRecording(seed: lab.seed))
        _ = labSession.open(lab)
        let verdict = Judge(lab, workbench).verdict(of: labSession.proof.rendered)
        #expect(verdict.reason?.hasPrefix("the step \(lab.steps[0].name) is missing: ") == true)
        #expect(verdict.steps.map(\.title) == lab.steps.map(\.title))
        #expect(
            verdict.steps.prefix(2).map {
                $0.reason?.hasPrefix("This work is judged only after step 1")
            } == [false, true])
    }

    @Test(
        "a proof gets the same verdict on a cluster that was booted in advance",
        arguments: Pace.allCases)
    func proofInFreshSession(pace: Pace) throws {
        let lab = try RealLab.lab("03-downward-env")
        let library = LabLibrary(root: RealLab.root, language: .english)
        let workbench = LabWorkbench(library: library, texts: Texts(.english))
        let spent = ["\(lab.name)/\(lab.steps[0].name)"]
        let labSession = try LabSession(
            workbench, recording: SessionRecording(seed: lab.seed, pace: pace, spent: spent))
        _ = labSession.open(lab)
        let terminal = labSession.session.terminal("")
        labSession.type(
            .line("kubectl create deploy a --image=nginx; sleep 9; kubectl get po; clock"), at: "")
        labSession.session.advance(until: { terminal.isWaiting }, limit: .seconds(60))
        labSession.finished(at: "")
        let judge = Judge(lab, workbench)
        let proof = labSession.proof.rendered
        let alone = judge.verdict(of: proof)
        #expect(alone.reason?.hasPrefix("the step") == true)
        #expect(try judge.verdict(of: proof, in: workbench.session(for: lab)) == alone)
    }

    @Test(
        "a verdict says whether its proof is sealed and replays exactly, and survives a round trip through JSON"
    )
    func facts() throws {
        let learner = try TestLearner()
        let lab = try learner.library.lab("1")
        let window = try learner.window(lab: lab)
        window.type("kubectl create configmap one", "solution", "kubectl create configmap two")
        let proof = window.labSession.proof.rendered
        let judge = Judge(lab, learner.workbench)
        let verdict = judge.verdict(of: proof)
        #expect(verdict.kind == .proof && verdict.isSealed && !verdict.replayDiffers)
        #expect(verdict.points == 2 && verdict.steps[1].reason == "The solution was used.")
        #expect(
            try JSONDecoder().decode(Verdict.self, from: JSONEncoder().encode(verdict)) == verdict)
        let edited = judge.verdict(of: proof.replacing("line solution", with: "line true"))
        #expect(edited.replayDiffers && !edited.isSealed && edited.points == 0)
    }

    @Test(
        "an edited line in the terminal text above a proof is reported, and the proof keeps its points"
    )
    func textAboveProof() throws {
        let learner = try TestLearner()
        let lab = try learner.library.lab("1")
        try learner.window(lab: lab).type(
            "kubectl create configmap one", "kubectl create configmap two", "hint",
            "kubectl create configmap three")
        let file = try #require(learner.best(of: lab))
            .contents(ofFile: "a.txt", learner: nil, learner.workbench)
        func judged(_ text: String) -> Verdict {
            Judge(lab, learner.workbench).verdict(ofFile: text) { text, judge, fresh in
                judge.verdict(of: text, in: fresh)
            }
        }
        #expect(judged(file.replacing("\n", with: "\r\n")).outcome == .passed)
        let changed = file.replacing("configmap/two created", with: "configmap/too created")
        let lines = changed.split(separator: "\n", omittingEmptySubsequences: false)
        let verdict = judged(changed)
        #expect(verdict.outcome == .failed && verdict.points == 6)
        #expect(verdict.differences.map { lines[$0.line - 1] } == ["configmap/too created"])
        #expect(verdict.differences.map(\.step) == [1])
    }

    @Test(
        "capturing the screen keeps the verdict, and gives the same screen as a separate replay"
    )
    func keptScreen() throws {
        let learner = try TestLearner()
        let lab = try learner.library.lab("1")
        let window = try learner.window(lab: lab)
        window.type("kubectl create configmap one", "hint", "kubectl get configmaps")
        let proof = window.labSession.proof.rendered
        var judge = Judge(lab, learner.workbench)
        var expected = judge.verdict(of: proof)
        #expect(expected.screen == nil)
        expected.screen = ConsoleTextFile.screen(of: proof, in: lab, learner.workbench)
        judge.screenReplay = ConsoleTextFile.replay
        #expect(expected.screen != nil && judge.verdict(of: proof) == expected)
    }

    @Test("the prompt caches a verdict, unless judging was interrupted")
    func rememberedVerdict() throws {
        let lab = try SampleLab.lab()
        var asked: [String] = []
        let judge = VerdictMemory().consulting { text, _ in
            asked.append(text)
            return Verdict(text == "interrupted" ? .broken : .failed)
        }
        for text in ["a", "b", "a", "interrupted", "interrupted"] { _ = judge(text, lab) }
        #expect(asked == ["a", "b", "interrupted", "interrupted"])
    }

    /// Judges a console text in a lab whose three steps each ask for a ConfigMap. A line `+NAME` creates a ConfigMap.
    private func verdict(typing lines: String...) throws -> Verdict {
        let learner = try TestLearner()
        let text = lines.map { line in
            guard line.hasPrefix("+") else { return hostPrompt + line + "\n" }
            let name = line.dropFirst()
            return hostPrompt + "kubectl create configmap \(name)\nconfigmap/\(name) created\n"
        }
        return Judge(try learner.library.lab("1"), learner.workbench).verdict(of: text.joined())
    }

    @Test(
        "an edited output costs the points of the step that was open, even if no goal needs that command"
    )
    func changedOutput() throws {
        let verdict = try verdict(typing: "+one", "echo a\nb", "+two", "+three")
        #expect(verdict.outcome == .failed && verdict.steps.map(\.isDone) == [true, false, true])
        #expect(verdict.line == 4 && verdict.steps[1].line == 4)
    }

    @Test(
        "an unfinished text earns the points of its finished steps, and echoing a result finishes no step"
    )
    func unfinished() throws {
        let verdict = try verdict(
            typing: "+one", "echo configmap/two created\nconfigmap/two created")
        #expect(verdict.points == 2 && verdict.differences.isEmpty)
        #expect(verdict.reason?.hasPrefix("the step two is missing") == true)
    }

    @Test(
        "in a console text, `solution` and `skip` forfeit the step's points, even if their output was removed",
        arguments: ["solution", "skip"])
    func solution(_ word: String) throws {
        let verdict = try verdict(typing: "+one", word, "+two", "+three")
        #expect(verdict.steps.map(\.reason) == [nil, "The solution was used.", nil])
    }

    @Test("in a console text, `undo` and `reset` revert commands, even if their output was removed")
    func takenBack() throws {
        let verdict = try verdict(
            typing: "+other", "undo", "+other", "+one", "+spare", "hint\n## x", "reset", "+spare",
            "+two", "+three")
        #expect(verdict.outcome == .passed, "\(verdict.differences)")
    }

    @Test("a handed-in text keeps the points that were earned before a `reset`")
    func resetAfterwards() throws {
        #expect(try verdict(typing: "+one", "+two", "reset lab", "+one").points == 4)
        #expect(try verdict(typing: "+one", "+two", "+three", "reset", "echo a\nb").points == 6)
    }

    @Test("an attempt can continue in a second window, and commands for other labs are ignored")
    func visits() throws {
        let verdict = try verdict(
            typing: "+one", "lab 2", "+one", "lab 1", "+two", "exit\nlogout\nme$ kubarium run 1",
            "+three", "next", "+one")
        #expect(verdict.outcome == .passed, "\(verdict.differences)")
    }

    @Test(
        "grading replays an editor session if the text shows the saved file, but reports `kubectl edit` as a difference"
    )
    func editors() throws {
        let verdict = try verdict(
            typing: "nano a\nhello", "cat a\nhello",
            "kubectl edit sa default\nEdit cancelled, no changes made.",
            "kubectl edit sa default\nserviceaccount/default edited")
        #expect(verdict.differences.map(\.line) == [8])
    }

    @Test(
        "replies to a program, lines typed ahead and Kubarium's messages cause no difference in a console text",
        arguments: [
            ["printf 'Go on? [y/N]: '; head -n 1\nGo on? [y/N]: y\ny"],
            ["printf 'Go on? [y/N]: '; head -n 1\nGo on? [y/N]:\ny\ny"],
            ["cat > a\nfirst\nsecond", "cat a\nfirst\nsecond"],
            ["timeout 1 cat; echo 42\n42"],
            ["sleep 4\necho a", "echo a\na"],
            ["yes\n## To answer a question, type `answer yes`."],
            ["mkdir a\nhint", "mkdir a", "hint"],
            ["echo a\n## a notice that is long enough for a window to break\nit\na"],
        ])
    func input(_ lines: [String]) throws {
        let learner = try TestLearner()
        let text = lines.map { hostPrompt + $0 + "\n" }.joined()
        let verdict = Judge(try learner.library.lab("1"), learner.workbench).verdict(of: text)
        #expect(verdict.differences == [] && verdict.reason?.hasPrefix("the step one") == true)
    }

    @Test(
        "if a console text fails and omits what an editor saved, the verdict advises handing in a proof"
    )
    func unseenEdit() throws {
        let unfinished = try verdict(typing: "nano a\n## a: 1 line added, 0 removed", "+one")
        #expect(unfinished.unchecked?.contains("kubarium submit 1") == true)
        #expect(try verdict(typing: "nano a", "+one", "+two", "+three").reason == nil)
    }

    @Test(
        "a text without commands earns nothing, and the verdict says why",
        arguments: ["", "hello\n", "\0\u{1b}[31m\n", "=== x y\n", hostPrompt + "\n"])
    func nonsense(_ text: String) throws {
        let learner = try TestLearner()
        let verdict = Judge(try learner.library.lab("1"), learner.workbench).verdict(of: text)
        #expect(verdict.outcome == .failed && verdict.points == 0)
        #expect(verdict.reason?.isEmpty == false)
    }
}
