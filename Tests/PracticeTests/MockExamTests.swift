import Drills
import Foundation
import LabTestSupport
import Phrases
import SavedWork
import Session
import Simulation
import TestSupport
import Testing

@testable import LabPrompt
@testable import Labs
@testable import Practice
@testable import Tutor

@Suite("Mock exams and their review", .contained)
struct MockExamTests {
    private struct Replayed: Error {}

    private let now = Locked(1000)

    private func window(at learner: TestLearner) throws -> TestLearner.Window {
        try learner.window(hasWorkspace: false, wallClock: { [now] in now.withLock { $0 } })
    }

    /// Stores a running exam of ten minutes, whose tasks are a building task and a repair.
    private func begin(
        at learner: TestLearner, isMock: Bool = true, task: String = "blue-green-switch"
    )
        throws -> (
            window: TestLearner.Window, solution: [String]
        )
    {
        try learner.storeExam(isMock: isMock, task: task)
        let window = try window(at: learner)
        window.labSession.exam(.task(1))
        return (window, try #require(window.labSession.progress.lab?.drill?.solution))
    }

    private func type(_ commands: some Sequence<String>, in window: TestLearner.Window) {
        for line in commands.flatMap({ $0.split(separator: "\n") }) { window.type(String(line)) }
    }

    @Test(
        "a task that was graded early needs no replay at the exam's end, and gets the same proof",
        arguments: [true, false])
    func judgedAhead(isMock: Bool) throws {
        func proofs(judgesAhead: Bool) throws -> [String?] {
            let learner = try TestLearner(root: BuiltProgram.root)
            let (window, solution) = try begin(at: learner, isMock: isMock)
            type(solution.dropLast(), in: window)
            let task = try #require(window.labSession.progress.lab)
            let attempts = learner.store.attempts(at: task)
            var closer = ExamCloser(learner.library, learner.store, now: 2000)
            if judgesAhead {
                closer.judgeAhead(task)
                #expect(attempts.proofs.isEmpty && learner.store.book.points(of: task) == 0)
                closer = ExamCloser(learner.library, learner.store, now: 2000) { _, _, _ in
                    throw Replayed()
                }
            }
            #expect(closer.judgeEndedExams().lines.isEmpty)
            #expect(learner.store.book.points(ofDrill: task.name) == 6)
            return attempts.proofs.map { attempts.text(of: $0) }
        }
        #expect(try proofs(judgesAhead: true) == proofs(judgesAhead: false))
    }

    @Test("a mock exam shows no verdict, and refuses undo")
    func blind() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, solution) = try begin(at: learner)
        #expect(!window.type("task", "task --all", "help").contains(/\bcheck\b|leads only/))
        type(solution, in: window)
        for word in ["check", "check --all", "true; check"] {
            #expect(window.type(word).contains("no verdict"), "\(word)")
        }
        #expect(window.type("check after the end").contains("one word at most"))
        for word in ["undo", "reset", "reset lab"] {
            #expect(window.type(word).contains("has no `undo`"), "\(word)")
        }
        #expect(!window.type("kubctl get pods").contains("##"))
        #expect(!window.labSession.canRewind && window.labSession.progress.points == 0)
        #expect(throws: LabError.self) { try window.labSession.examRunner?.provedTasks(of: nil) }
        let list = window.type("exam flag 2", "exam")
        #expect(
            list.contains(/> 1 +50 % +opened +switch a Service.*\n## +2 +50 % +flagged/), "\(list)")
        #expect(window.type("exam end").contains("In all: 10 of 20 points"))
    }

    @Test(
        "the review shows what was wrong, and finishing the task there does not change the score",
        arguments: [true, false])
    func review(isMock: Bool) throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (first, solution) = try begin(at: learner, isMock: isMock)
        type(solution.dropLast(), in: first)
        now.withLock { $0 += 125 }
        first.type("next", "kubectl get nodes")
        now.withLock { $0 += 3600 }

        let second = try window(at: learner)
        let report = second.type("exam")
        #expect(report.contains(/◐ 1 +6\/10 +2:05 min.*\n## ✗ 2 +0\/10 +7:55 min/), "\(report)")
        let review = second.type("exam 1")
        #expect(
            review.contains(
                /✗ The Service \S+-previous .*\n## +expected: .*\n## +found: +no ready pod/),
            "\(review)")
        #expect(review.contains("$ " + solution[0]) && review.contains("blue/green release"))
        #expect(review.contains("\n" + solution.joined(separator: "\n") + "\n"))
        #expect(second.type("undo").contains(Texts(.english).nothingToUndo))
        #expect(!second.type("kubectl get pods -A").contains(/ContainerCreating|Terminating/))
        #expect(!second.type("draw").contains("In an exam"))
        type(solution.suffix(1), in: second)
        #expect(second.type("check").contains("solved now"))
        let repair = second.type("next")
        #expect(
            repair.contains(/(?s)\$ kubectl get nodes.*Not yet: .*The fault was selector/),
            "\(repair)")
        #expect(second.type("exam") == report)
        #expect(second.type("exam 1") == review)

        let environment = ["KUBARIUM_STATE": learner.state]
        _ = try BuiltProgram.run(
            ["submit", "exam", learner.folder + "/in/ann"], environment: environment)
        let table = try BuiltProgram.run(["grade", learner.folder + "/in"]).0
        #expect(table.contains(/ann +exam-0000-1of2\S+ +6\/10/), "\(table)")
    }

    @Test(
        "work in the first terminal still counts after a second terminal was used, and the review shows it",
        arguments: [true, false])
    func secondTerminal(isMock: Bool) throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (first, solution) = try begin(at: learner, isMock: isMock)
        let second = try window(at: learner)
        second.type("exam")
        type(solution.dropLast(), in: first)
        second.type("touch second")
        let report = second.type("exam end")
        #expect(report.contains("In all: 6 of 20 points"), "\(report)")
        let review = second.type("exam 1")
        #expect(review.contains("$ " + solution[0]) && !review.contains("touch"), "\(review)")
        #expect(first.type("ls").contains("the exam has ended in another terminal"))
    }

    @Test("a task that the learner has solved, left, and then broken is judged as broken")
    func brokenLater() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, solution) = try begin(at: learner)
        type(solution, in: window)
        window.type("exam 2", "exam 1", solution[0])
        let report = window.type("exam end")
        #expect(report.contains(/In all: \d of 20 points/), "\(report)")
    }

    @Test("an exam does not resume if the clock is set back after the report")
    func clockGoesBack() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, _) = try begin(at: learner)
        now.withLock { $0 += 100 }
        window.type("exam end")
        let report = window.type("exam")
        now.withLock { $0 -= 600 }
        #expect(window.type("exam") == report)
        #expect(window.labSession.progress.lab == nil && window.labSession.examRunner?.busy == nil)
    }

    @Test(
        "if saving fails before the deadline, the work still counts when the disk becomes writable again"
    )
    func unsavedAtTheEnd() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, solution) = try begin(at: learner)
        try learner.withFailingDisk {
            type(solution, in: window)
            #expect(window.type("exam end").contains("is not saved"))
            now.withLock { $0 += 3600 }
            #expect(window.type("ls").contains(/(?s)time is up.*is not saved/))
        }
        #expect(window.type("exam").contains("In all: 10 of 20 points"))
    }

    @Test(
        "`submit exam` says why a task cannot be graded, and a later report includes the task's points"
    )
    func submitWithoutDisk() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, solution) = try begin(at: learner)
        let task = try #require(window.labSession.progress.lab)
        type(solution, in: window)
        func submit() throws -> (output: String, code: Int32) {
            try BuiltProgram.run(
                ["submit", "exam", learner.folder + "/out"],
                environment: ["KUBARIUM_STATE": learner.state])
        }
        let session = "state/attempts/\(task.name)/1.session"
        let saved = try String(contentsOfFile: learner.folder + "/" + session, encoding: .utf8)
        try learner.write("damaged", session)
        let unjudged = try submit()
        #expect(unjudged.code == 1 && unjudged.output.contains("task 1 could not be judged"))
        #expect(!unjudged.output.contains("no task"), "\(unjudged)")

        try learner.write(saved, session)
        try? FileManager.default.removeItem(atPath: learner.state + "/progress.json")
        try learner.write("", "state/progress.json/in-the-way")
        let unsaved = try submit().output
        #expect(unsaved.contains(/(?s)cannot be saved.*will see: 10\/10/), "\(unsaved)")
        try FileManager.default.removeItem(atPath: learner.state + "/progress.json")
        now.withLock { $0 += 3600 }
        #expect(window.type("exam").contains("In all: 10 of 20 points"))
    }

    @Test("after the report, `next` reviews the first task that was missed")
    func nextAfterReport() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, solution) = try begin(at: learner)
        type(solution, in: window)
        window.type("exam end")
        #expect(window.type("next").contains("Review of task 2: 0 of 10"))
    }

    @Test(
        "if a goal stops holding after a test such as a reboot, the review and `check` name that test"
    )
    func lapse() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, solution) = try begin(at: learner, task: "prepare-a-worker")
        let machine = solution[0].split(separator: " ")[1]
        let forgetful = solution.map { $0.replacing("/etc/modules-load.d/", with: "/tmp/") }
        let sentence = "This held at first, but not after Kubarium rebooted \(machine)."
        type(forgetful, in: window)
        let report = window.type("exam end")
        #expect(report.contains("which ends these reviews"), "\(report)")
        let review = window.type("exam 1")
        #expect(review.contains("not loaded\n##   " + sentence), "\(review)")
        #expect(window.type("next").contains("Review of task 2: 0 of 10"))

        let advice = window.type("progress --for ckad")
        #expect(advice.contains("The CKAD asks for this") && !advice.contains("✗ "), "\(advice)")
        #expect(window.type("progress --for cka").contains(/## ✗ .* 0\/\d/))

        window.type(
            "lab "
                + (try #require(
                    window.labSession.examRunner?.last?.tasks.first.flatMap(DrillName.init)
                ).asPractice.description))
        type(forgetful, in: window)
        let check = window.type("check")
        #expect(check.contains(sentence), "\(check)")
    }

    @Test(
        "each test that Kubarium runs on a task has a description in both languages",
        arguments: Language.allCases)
    func actions(language: Language) throws {
        let library = LabLibrary(root: BuiltProgram.root, language: language)
        let catalog = try library.faultCatalog()
        for task in catalog.tasks {
            let name = DrillName(faults: ["task " + task.entry.name], seed: 1, level: 1)
            let actions = try library.lab(of: name, in: catalog).steps[0].trialActions
            let isEnglish = actions.map { $0.allSatisfy(\.isASCII) }
            #expect(Set(isEnglish) == [language == .english], "\(task.entry.name)")
        }
    }

    @Test(
        "`exam` and `drill` work after `ssh`, and the note about a missing kubectl says machine, not container"
    )
    func onMachine() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let (window, _) = try begin(at: learner, task: "prepare-a-worker")
        window.type("ssh cp3")
        #expect(window.type("kubectl get nodes").contains("this machine has no kubectl"))
        #expect(window.type("exam flag", "exam").contains(/> 1 +50 % +opened +flagged/))
        #expect(window.type("drill").contains(Texts(.english).examIsRunning))
        #expect(window.type("exam 2").contains("task 2 of 2"))
        #expect(!window.type("exam 1", "exam 2").contains("0 commands"))
    }

    @Test(
        "a learner's next exam repeats no task, and prefers competencies that the learner has not tried",
        arguments: ["cka", "ckad"], [true, false])
    func nextPaper(name: String, isSolved: Bool) throws {
        let catalog = try LabLibrary(root: BuiltProgram.root, language: .english).faultCatalog()
        func names(_ word: String, after outcomes: [DrillHistory.Outcome]) throws -> [DrillName] {
            try ExamPaper(
                word: word, tasks: nil, minutes: nil, level: nil, curriculum: name, isMock: true
            )
            .items(in: catalog, seed: 1, after: DrillHistory(outcomes: outcomes)).map(\.name)
        }
        let first = try names("1", after: [])
        let second = try names(
            "2",
            after: first.map {
                DrillHistory.Outcome(name: $0.asPractice.description, isSolved: isSolved)
            })
        let seen = Set(first.flatMap(catalog.entries(of:)))
        let next = Set(second.flatMap(catalog.entries(of:)))
        for domain in try catalog.curriculum(name).domains {
            let all = Set(domain.competencies.flatMap(catalog.entries(for:)))
            #expect(
                all.intersection(seen).isDisjoint(with: next) || all.isSubset(of: seen.union(next)),
                "\(domain.name)")
            let untried = domain.competencies.filter {
                seen.union(next).isDisjoint(with: catalog.entries(for: $0))
            }
            let places: Int = (first.count + second.count) * domain.percent / 100
            let surplus: Int = max(0, domain.competencies.count - places)
            #expect(untried.count <= surplus, "\(domain.name)")
        }
    }

    @Test("`progress` does not recommend a prerequisite of a lab that is already finished")
    func skipsPrerequisite() throws {
        let library = try TestLearner(root: BuiltProgram.root).library
        let labs = try ["0", "1", "42"].map { try library.lab($0) }
        var book = ProgressBook()
        for step in labs[2].steps { book.note(.done, step.name, of: labs[2].name) }
        let chooser = DrillChooser(library, book: book, record: PracticeRecord())
        #expect(chooser.advice(among: labs).first?.hasPrefix("Do this next: lab 1,") == true)
    }

    @Test("`progress` recommends a lab at first, and a drill after a failed task")
    func advice() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        #expect(try window(at: learner).type("progress").hasPrefix("## Do this next: lab 0"))
        let (window, _) = try begin(at: learner)
        window.type("exam end")
        let advice = window.type("progress")
        window.type("drill")
        let entry = try #require(window.labSession.progress.lab?.drill?.entries.first)
        #expect(entry.topic == "canary" && entry.name != "blue-green-switch")
        #expect(
            advice.hasPrefix(
                "## Do this next: \(entry.title.text(in: .english)) (type: drill)\n## You missed"),
            "\(advice)")
    }
}
