import Evidence
import LabTestSupport
import Labs
import Phrases
import Session
import TestSupport
import Testing

@testable import LabPrompt
@testable import SavedWork
@testable import Tutor

@Suite("The three phases of a step", .contained)
struct StepPresenterTests {
    private static let tea = "kubectl create configmap tea --from-literal=price=10"
    private static let milk = "kubectl create configmap milk"

    /// `SampleLesson`, open in a window.
    private struct Learner {
        let testLearner: TestLearner
        let lab: Lab
        let window: TestLearner.Window
        let opening: String

        init(atTerminal isTerminal: Bool = true, besidePage: Bool = false) throws {
            testLearner = try TestLearner()
            try testLearner.write(SampleLesson.text, "labs/03-tea/lab.md")
            try testLearner.write("", "transcripts/03-tea.txt")
            lab = try testLearner.library.lab("3")
            var texts = Texts(.english)
            texts.isBesideLesson = besidePage
            window = try TestLearner.Window(
                LabWorkbench(library: testLearner.library, texts: texts), recording: lab.start,
                environment: SessionEnvironment(store: testLearner.store))
            window.host.isTerminal = isTerminal
            opening = window.labSession.open(lab)
        }

        /// Types `lines`, and returns Kubarium's messages without the prefix `## ` and without
        /// empty lines.
        func said(_ lines: String...) -> [String] {
            lines.map { window.type($0) }.joined().split(separator: "\n")
                .filter { $0.hasPrefix("## ") }
                .map { String($0.dropFirst(3)) }.filter { !$0.isEmpty }
        }
    }

    @Test("a lab opens with its number of steps and its first task, and lists no goal")
    func opening() throws {
        let opening = try Learner().opening
        #expect(
            opening.hasPrefix(
                "## Lab 3: Tea\n## 2 steps, about 5 minutes. It builds on labs 0 and 10.\n"))
        #expect(opening.contains("\n\n## Step 1 of 2: A price\n"))
        #expect(opening.hasSuffix("and the ConfigMap `milk`.\n"))
    }

    @Test(
        "the lesson pauses after the question and after the result, and ends after the last question"
    )
    func oneAtATime() throws {
        let learner = try Learner()
        #expect(learner.said(Self.tea) == ["✓ Tea costs 10"])
        let result = learner.said(Self.milk)
        #expect(
            result.first == "✓ There is milk"
                && result.suffix(2) == ["Both are stored.", "[Enter: next step]"])
        #expect(result.dropFirst().dropLast(2).joined().contains("tea"), "the drawing")
        let question = learner.said("")
        #expect(question.first == "Step 2 of 2: A second writer")
        #expect(question.last == "[Enter: skip the question]" && !question.joined().contains("Do:"))
        #expect(
            learner.said("answer a").suffix(2) == [
                "Use the same command.", "Do: Create `tea` again.",
            ])
        let verdict = learner.said(Self.tea).drop { !$0.hasPrefix("✓") }
        #expect(verdict.first == "✓ The request was refused")
        #expect(
            verdict.joined().contains(
                /Create never changes.*A name exists once.*answered 409.*still there\?/))
        #expect(!verdict.joined().contains("points"))
        let end = learner.said("answer yes")
        #expect(
            end.dropFirst().prefix(2) == [
                "Lab 3 is done: 6 of 6 points. You got 1 of 2 questions right.",
                "- Names are unique.",
            ])
    }

    @Test(
        "with the web page open, the terminal shows one line per step, and pauses after the last result too"
    )
    func besidePage() throws {
        let learner = try Learner(besidePage: true)
        let labSession = learner.window.labSession
        #expect(learner.said("hint", Self.tea, Self.milk) == ["✓ step 1"])
        #expect(learner.said("", "answer a") == [])
        #expect(learner.said(Self.tea).filter { $0.hasPrefix("✓") } == ["✓ step 2"])
        #expect(labSession.progress.shown == (1, .see))
        #expect(learner.said("", "") == ["Lab 3 is done: 6 of 6 points."])
    }

    @Test("a command typed during a pause counts for the next step, and no lesson text is skipped")
    func commandAtPause() throws {
        let learner = try Learner()
        _ = learner.said(Self.tea, Self.milk)
        let said = learner.said(Self.tea).drop { !$0.hasPrefix("Step") }
        #expect(
            said.prefix(7) == [
                "Step 2 of 2: A second writer", "Somebody else creates `tea`, too.",
                "Use the same command.",
                "Do: Create `tea` again.", "✓ The request was refused", "A name exists once.",
                "The server answered 409.",
            ])
        #expect(learner.said("exit").contains("Lab 3 is done: 6 of 6 points."))
    }

    @Test(
        "Enter repeats the task, a reached goal is reported once, and a guard is reported at each change"
    )
    func onlyChanges() throws {
        let learner = try Learner()
        #expect(learner.said("").map { $0.prefix(10) } == ["Do: Create"])
        #expect(
            learner.said(Self.milk, "kubectl delete configmap milk", Self.milk) == [
                "✓ There is milk"
            ])
        _ = learner.said(Self.tea, "", "")
        #expect(
            learner.said("kubectl delete configmap milk").first
                == "✗ A rule of this step is broken: The milk stays")
        #expect(learner.said(Self.milk) == ["✓ The milk stays"])
        #expect(learner.said("task --all").suffix(2) == ["These must stay:", "- The milk stays"])
    }

    @Test("during a pause, `hint` first shows the task, and `help` does not end the pause")
    func wordsAtPause() throws {
        let learner = try Learner()
        _ = learner.said(Self.tea, Self.milk, "help")
        #expect(learner.window.labSession.progress.shown.phase == .see)
        let said = learner.said("hint")
        #expect(
            said.first == "Step 2 of 2: A second writer"
                && said.dropLast().last == "Do: Create `tea` again.")
    }

    @Test("a wrong answer to a yes-or-no question shows the right answer at once")
    func twoChoices() throws {
        let learner = try Learner()
        _ = learner.said(Self.tea, Self.milk, Self.tea)
        let said = learner.said("answer no")
        #expect(said.prefix(2).joined().contains("The answer: yes. Nobody deleted it."))
        #expect(said.contains("Lab 3 is done: 6 of 6 points."))
    }

    @Test("a prediction that comes after a change is refused as too late")
    func latePrediction() throws {
        let learner = try Learner()
        _ = learner.said(Self.tea, Self.milk, "kubectl create configmap other")
        #expect(learner.said("answer b").joined().contains("too late for a prediction"))
    }

    @Test("a goal that is already met when its step opens is reported only when the step is done")
    func heldState() throws {
        let open = try OpenLab(
            "goal: configmap/tea is there",
            "goal: configmap/milk is there\nname: Milk\ngoal: configmap/tea is there\nname: Still tea"
        )
        open.window.host.isTerminal = true
        #expect(!open.window.type(Self.tea, "").contains("Still tea"))
        #expect(open.window.type(Self.milk).contains("## ✓ Milk\n## ✓ Still tea\n"))
    }

    @Test("`undo` returns the lesson to the phase that it showed before the command")
    func undo() throws {
        let learner = try Learner()
        _ = learner.said(Self.tea, Self.milk, "kubectl create configmap other", "undo")
        #expect(learner.said("").first == "Step 2 of 2: A second writer")
    }

    @Test("a bare `no` is an answer; `progress` shows titles; --missed lists only missed questions")
    func bareAnswer() throws {
        let learner = try Learner(atTerminal: false)
        _ = learner.said(Self.tea, Self.milk, Self.tea)
        #expect(learner.said("no").contains { $0.contains("Nobody deleted it.") })
        #expect(learner.said("progress").contains { $0.hasSuffix(" A second writer") })
        let review = learner.said("progress --missed").joined()
        #expect(review.contains("Is tea still there?") && !review.contains("What happens?"))
    }

    @Test("output to a pipe has the terminal's lines without pauses, plus status lines for scripts")
    func oneLayout() throws {
        let terminal = try Learner()
        let pipe = try Learner(atTerminal: false)
        #expect(pipe.opening == terminal.opening)
        let shown = terminal.said("check", Self.tea, Self.milk, "", "", "labs", "progress")
        let piped = pipe.said("check", Self.tea, Self.milk, "labs", "progress")
        let scriptLines = ["step a-price is not done yet", "step a-price done (1 of 2)"]
        #expect(piped.filter(scriptLines.contains) == scriptLines)
        #expect(
            piped.filter { !scriptLines.contains($0) } == shown.filter { !$0.hasPrefix("[Enter") })
    }

    @Test(
        "in a pipe, the lesson never pauses and an empty input line prints nothing"
    )
    func pipe() throws {
        let learner = try Learner(atTerminal: false)
        #expect(learner.said("", Self.tea) == ["✓ Tea costs 10"])
        let next = learner.said(Self.milk)
        #expect(
            next.first == "step a-price done (1 of 2)" && next.last == "Do: Create `tea` again.")
        #expect(learner.said(Self.tea).contains("lab 03-tea is done: 6/6 points"))
    }

    @Test("pauses in the lesson do not change the points of the proof")
    func proof() throws {
        let learner = try Learner()
        _ = learner.said(Self.tea, Self.milk, "", "answer b", "", Self.tea, "")
        let proof = learner.window.labSession.proof.rendered
        #expect(verdict(ofProof: proof, in: learner.lab, learner.testLearner.workbench).points == 6)
    }

    @Test(
        "the end of a lab recommends the learning path on which the learner has skipped the fewest labs",
        arguments: [
            ([0], 10), ([0, 10], 11), (Array(0...10), 11), ([0, 1], 2), ([0, 10, 11, 14], 40),
            ([0, 10, 13], 14), ([0, 10, 13, 14], 20),
        ])
    func paths(done: [Int], next: Int) throws {
        let library = LabLibrary(root: RealLab.root, language: .english)
        let labs = try done.map { try library.lab(String($0)) }
        var book = ProgressBook()
        for lab in labs {
            book.labs[lab.name] = Dictionary(
                uniqueKeysWithValues: lab.steps.map { ($0.name, .done) })
        }
        let last = try #require(labs.last)
        #expect(LearningPaths(library, book: book).lab(after: last)?.lab.number == next)
    }
}
