import Foundation
import LabTestSupport
import Phrases
import Session
import Simulation
import TestSupport
import Testing

@testable import Drills
@testable import Grading
@testable import LabPrompt
@testable import Labs
@testable import Practice
@testable import SavedWork
@testable import Tutor

@Suite("Exams", .contained)
struct ExamTests {
    @Test(
        "all learners in an exam get the same faults from distinct topics, but with different details"
    )
    func paper() throws {
        let library = LabLibrary(root: BuiltProgram.root, language: .english)
        let catalog = try library.faultCatalog()
        for level in DrillName.levels {
            let paper = try ExamPaper(word: "spring", tasks: 8, minutes: nil, level: level)
            let ann = try paper.items(in: catalog, seed: 1).map(\.name)
            let bob = try paper.items(in: catalog, seed: 2).map(\.name)
            let faults = [ann, bob].map { $0.map { catalog.faults(of: $0)?.map(\.name) } }
            #expect(faults[0] == faults[1] && !faults[0].contains(nil))
            let labs = try [ann[0], bob[0]].map { try library.lab(of: $0, in: catalog) }
            #expect(labs[0].prose(before: 0) != labs[1].prose(before: 0))
            #expect(
                labs[0].steps[0].hints.isEmpty && labs[0].steps[0].solution.isEmpty
                    && labs[0].prose(before: 1).isEmpty)
            let all = faults[0].compactMap(\.self).joined()
            #expect(Set(all).count == all.count)
            if level < 3 { #expect(Set(ann.map { catalog.faults(of: $0)?[0].topic }).count == 8) }
        }
    }

    @Test("a mock exam has no two repairs with the same symptom", arguments: ["1", "2", "3"])
    func symptoms(word: String) throws {
        let catalog = try LabLibrary(root: BuiltProgram.root, language: .english).faultCatalog()
        let symptoms = try ExamPaper(
            word: word, tasks: nil, minutes: nil, level: nil, curriculum: "cka", isMock: true
        ).items(in: catalog, seed: 1).flatMap { catalog.faults(of: $0.name) ?? [] }.map(
            \.symptomName)
        #expect(!symptoms.isEmpty && Set(symptoms).count == symptoms.count)
    }

    @Test(
        "an exam follows the weights of its curriculum, and repeats no task",
        arguments: [("cka", [6, 5, 4, 3, 2]), ("ckad", [5, 4, 4, 4, 3])])
    func proportions(name: String, shares: [Int]) throws {
        let catalog = try LabLibrary(root: BuiltProgram.root, language: .english).faultCatalog()
        let domains = try catalog.curriculum(name).domains
        for (word, tasks, level) in [("a", nil, 1), ("b", nil, 3), ("c", 30, 2), ("d", 7, 1)] {
            let paper = try ExamPaper(
                word: word, tasks: tasks, minutes: nil, level: level, curriculum: name)
            let items = try paper.items(in: catalog, seed: 1)
            let entries = items.flatMap { catalog.entries(of: $0.name) }
            #expect(Set(entries).count == entries.count && items.count == tasks ?? 20)
            #expect(paper.minutes == 120)
            for (domain, share) in zip(domains, shares) {
                let own = items.filter { $0.domain == domain.name }
                #expect(abs(own.count * 20 - share * items.count) < 20, "\(domain.name)")
                let fitting = domain.competencies.flatMap(catalog.entries(for:))
                #expect(
                    own.allSatisfy {
                        catalog.entries(of: $0.name).contains(where: fitting.contains)
                    })
            }
        }
    }

    @Test("every building task is chosen by some seed")
    func seedsDrawEveryTask() throws {
        let catalog = try LabLibrary(root: BuiltProgram.root, language: .english).faultCatalog()
        let drawn = try (UInt64(1)...1000).flatMap { seed in
            catalog.entries(
                of: try catalog.choose(
                    DrillCriteria(seed: seed, builds: true), after: DrillHistory()))
        }
        #expect(Set(drawn) == Set(catalog.tasks.map(\.entry)))
    }

    @Test(
        "an exam with a curriculum reports points by subject area, and `progress` then lists competencies"
    )
    func curriculum() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let window = try testLearner.window(wallClock: { 1000 })
        #expect(window.type("exam --for ckb").contains("no exam ckb; there are: cka, ckad"))
        #expect(window.type("exam --for CKAD --tasks 1").contains("not affiliated"))
        let name = try #require(window.labSession.progress.lab?.drill?.name)
        #expect(name.seed > 10_000)
        for command in try testLearner.library.lab(name.asPractice.description).steps[0].solution {
            for line in command.input { window.type(line) }
        }
        window.type("check")
        let report = window.type("exam end")
        #expect(
            report.contains(
                /Environment.* \(25 %\) +10\/10 +█{20}\n## \n## In all: 10 of 10 points \(100 %\). You have reached/
            ),
            "\(report)")
        #expect(window.type("progress").contains("progress --for ckad"))
        #expect(window.type("progress --for ckad").contains(/(?s)CKAD: .* 1\/\d/))
        window.type("exam new --for cka --tasks 2")
        let missed = window.type("exam end")
        #expect(
            missed.contains(
                /(?s)2 +0\/10 +not opened.*Troubleshooting \(30 %\) +0\/10.*14 points below/),
            "\(missed)")
    }

    @Test(
        "a full exam: no hints, resuming after a closed terminal, no late work, and a report by topic"
    )
    func sitting() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let now = Locked(1000)
        func open() throws -> TestLearner.Window {
            try testLearner.window(wallClock: { now.withLock { $0 } })
        }
        let first = try open()
        #expect(first.type("exam --tasks 2 --minutes 10 --level 1").contains("task 1 of 2"))
        for word in ["hint", "check hint", "solution", "why", "why pod/a", "draw nodes"] {
            #expect(
                first.type(word).lowercased().contains("in an exam there are no hints"), "\(word)")
        }
        #expect(first.type("drill", "lab 3").matches(of: /an exam is running/).count == 2)
        try repair(in: first, at: testLearner)
        #expect(first.type("skip").contains("task 2 of 2"))

        now.withLock { $0 += 240 }
        let second = try open()
        #expect(
            second.type("exam").contains(
                /0 of 2 tasks solved, 6 minutes left\n(## .*\n)*## .*task 2 of 2/))
        #expect(second.type("exam 1").contains("going on after"))
        let solved = second.type("check")
        #expect(
            solved.contains("1 task and 6 minutes left") && !solved.contains("The fault was"),
            "\(solved)")
        let proof = second.labSession.proof.rendered
        second.type("next")
        let task = try #require(second.labSession.progress.lab)
        let late = try solution(in: second, at: testLearner).joined(separator: "; ")
        now.withLock { $0 += 360 }
        let report = second.type(late)
        #expect(
            report.contains("time is up\n## The exam is over: 1 of 2 tasks solved."), "\(report)")
        #expect(
            report.contains(try Regex("(?s)✗ 2 +0/10 .*## \(task.drill?.topic ?? "") +0/1 ")),
            "\(report)")
        #expect(second.labSession.progress.lab == nil)
        #expect(second.type("lab " + task.name).contains("exam is not running"))
        #expect(
            second.type("exam --tasks 2 --minutes 10 --level 1 --seed 1").contains(
                "sat this exam already"))

        try testLearner.write(proof, "in/ann/a.proof")
        let (table, _) = try BuiltProgram.run(["grade", testLearner.folder + "/in"])
        #expect(table.contains(/EXAM \w{4} +SOLVED +\S+\nann +1\/2 +1\/1\n/), "\(table)")
    }

    /// The lines that solve the open task.
    private func solution(in window: TestLearner.Window, at testLearner: TestLearner) throws
        -> [String]
    {
        let name = try #require(window.labSession.progress.lab?.drill?.name)
        return try testLearner.library.lab(name.asPractice.description).steps[0].solution.flatMap(
            \.input)
    }

    private func repair(in window: TestLearner.Window, at testLearner: TestLearner) throws {
        for line in try solution(in: window, at: testLearner) { window.type(line) }
    }

    /// Returns a window that is in the first task of the exam that `order` describes. The window's clock reads `now`.
    private func sit(_ order: ExamRunner.Order, at testLearner: TestLearner, now: Locked<Int>)
        throws
        -> TestLearner.Window
    {
        let window = try testLearner.window(hasWorkspace: false, wallClock: { now.withLock { $0 } })
        window.labSession.exam(.begin(order))
        return window
    }

    /// Runs the `kubarium` executable. It reads the real clock, so an exam that began in 1970 is
    /// over.
    private func kubarium(_ words: String..., at testLearner: TestLearner) throws -> String {
        try BuiltProgram.run(words, environment: ["KUBARIUM_STATE": testLearner.state]).0
    }

    enum Ending: CaseIterable { case word, timeLimit, runningCommand, laterReport, laterSubmit }

    @Test(
        "an exam task that was repaired without typing `check` still earns its points",
        arguments: Ending.allCases)
    func unchecked(ending: Ending) throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let now = Locked(1000)
        let window = try sit(order(of: "ann"), at: testLearner, now: now)
        if ending == .runningCommand {
            let lines = try solution(in: window, at: testLearner) + ["kubectl get pods -w"]
            window.kill(typing: lines.joined(separator: "; "))
        } else {
            try repair(in: window, at: testLearner)
        }
        if ending == .timeLimit { now.withLock { $0 += 3600 } }
        let report: String? =
            switch ending {
            case .word: window.type("exam end")
            case .timeLimit: window.type("ls")
            case .runningCommand: try kubarium("exam", at: testLearner)
            case .laterReport: try kubarium("exam", "report", at: testLearner)
            case .laterSubmit: nil
            }
        #expect(report?.contains("1 of 1 task solved") != false, "\(report ?? "")")
        let submitted = try kubarium(
            "submit", "exam", testLearner.folder + "/in/ann", at: testLearner)
        #expect(submitted.contains("your teacher will see: 10/10"), "\(submitted)")
        let table = try kubarium(
            "grade", testLearner.folder + "/in", "--seed-per-learner", "w", at: testLearner)
        #expect(table.contains(/ann +\S+ +10\/10/), "\(table)")
    }

    /// Finds a class word whose CKA exam includes the building task `name`. Returns the word and the task's number.
    private func paper(withTask name: String, seed: UInt64) throws -> (word: String, number: Int) {
        let catalog = try LabLibrary(root: BuiltProgram.root, language: .english).faultCatalog()
        for word in (1...100).map({ String($0) }) {
            let items = try ExamPaper(
                word: word, tasks: nil, minutes: nil, level: nil, curriculum: "cka"
            )
            .items(in: catalog, seed: seed)
            let place = items.firstIndex { catalog.entries(of: $0.name).first?.name == name }
            if let place { return (word, place + 1) }
        }
        throw LabError("no paper has the task \(name)")
    }

    @Test("at the exam's end, a partly done building task earns the points that `check` would give")
    func partialCredit() throws {
        let (word, number) = try paper(withTask: "back-to-a-revision", seed: 10_001)
        let reports = try [["check"], []].map { last -> String in
            let testLearner = try TestLearner(root: BuiltProgram.root)
            var paper = ExamRunner.Order()
            paper.curriculum = "cka"
            paper.word = word
            paper.seed = 10_001
            let window = try sit(paper, at: testLearner, now: Locked(1000))
            let undo = "kubectl -n bakery rollout undo deploy tickets --to-revision=3"
            for line in ["exam \(number)", "echo 3 > /root/revision.txt", undo] + last {
                window.type(line)
            }
            let report = window.type("exam end")
            let points = try #require(report.firstMatch(of: /In all: ([1-9]) of 200/), "\(report)")
                .1
            let submitted = try kubarium(
                "submit", "exam", testLearner.folder + "/out", at: testLearner)
            #expect(submitted.contains("your teacher will see: \(points)/10"), "\(submitted)")
            return report
        }
        #expect(reports[0] == reports[1])
    }

    @Test("a file that an editor saves after the exam's end earns nothing, even if `check` follows")
    func lateEditor() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let now = Locked(1000)
        let window = try sit(order(of: "ann"), at: testLearner, now: now)
        let script = try solution(in: window, at: testLearner).joined(separator: "\n") + "\n"
        window.host.editor = { _ in
            now.withLock { $0 += 3600 }
            return Array(script.utf8)
        }
        window.type("vi fix.sh; sh fix.sh; check")
        #expect(window.labSession.progress.points == 10)
        #expect(window.type("ls").contains("0 of 1 task solved"))
        #expect(
            try kubarium("submit", "exam", testLearner.folder + "/out", at: testLearner).contains(
                "your teacher will see: 0/10"))
    }

    @Test("a class exam's report is withheld until its set time, and an extension reopens the task")
    func moreTime() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let now = Locked(1000)
        var set = order(of: "ann", end: 2000)
        set.reportTime = 2180
        let window = try sit(set, at: testLearner, now: now)
        window.type("touch mine")
        now.withLock { $0 = 2010 }
        let waiting = window.type("ls", "exam report", "exam new", "drill", "lab 0", "exam 1")
        #expect(waiting.matches(of: /the report comes when/).count == 6, "\(waiting)")
        #expect(!waiting.contains("0/10") && window.labSession.progress.lab == nil)

        set.end = 2600
        set.reportTime = 2780
        window.labSession.exam(.begin(set))
        #expect(window.type("ls").contains("mine"))
        try repair(in: window, at: testLearner)
        // The teacher ends the exam, and then the session receives the original, now outdated, order again.
        now.withLock { $0 = 2100 }
        try SeatFolder(testLearner.store).reschedule(examWith: "w", end: 2100, reportTime: 2100)
        window.labSession.exam(.begin(set))
        #expect(window.type().contains("1 of 1 task solved"))
        #expect(!SeatFolder(testLearner.store).awaitsJudge(at: 2100))
    }

    @Test(
        "an exam that release 4 saved is judged, unless its report was already shown",
        arguments: [true, false])
    func earlierRecord(isReported: Bool) throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let paper = #"{"level":1,"minutes":60,"tasks":1,"word":"frost"}"#
        let exam =
            #"{"end":9,"isOfClass":false,"isReported":\#(isReported),"paper":\#(paper),"task":1,"#
            + #""tasks":["exam-b516-1of3-157800178492611-1-90cf0b"]}"#
        try testLearner.write(
            #"{"drills":[],"exams":[\#(exam)],"kubarium":1}"#, "state/practice.json")
        #expect(try testLearner.store.practice().exams.count == 1)
        #expect(SeatFolder(testLearner.store).awaitsJudge(at: 10) == !isReported)
    }

    private func order(of learner: String, end: Int? = nil) -> ExamRunner.Order {
        var order = ExamRunner.Order()
        order.tasks = 1
        order.level = 1
        order.word = "w"
        order.end = end
        order.seed = LearnerSeed(secret: "w").seed(of: learner)
        return order
    }

    @Test(
        "with a class word, an exam task earns points only under the learner's own name, with or without accents"
    )
    func copied() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let window = try testLearner.window(wallClock: { 1000 })
        window.labSession.exam(.begin(order(of: "jose")))
        try repair(in: window, at: testLearner)
        window.type("check")
        for name in ["José", "carl"] {
            try testLearner.write(window.labSession.proof.rendered, "in/\(name)/a.proof")
        }
        func grade(_ options: String...) throws -> String {
            try BuiltProgram.run(["grade", testLearner.folder + "/in"] + options).0
        }
        let table = try grade("--seed-per-learner", "w")
        #expect(table.contains(/José +\S+ +10\/10/), "\(table)")
        #expect(table.contains(/carl\/a.proof: .*another learner's name/), "\(table)")
        // Store a different class word beside the hand-ins, as a class server does. The exam must
        // still count, because the server derives the seeds of exams from another secret.
        try testLearner.write("secret\n", "in/" + HandInFile.seedWord)
        #expect(try grade().contains(/José +\S+ +10\/10/))
    }

    @Test("an exam can still be handed in after the learner has taken a later exam")
    func earlierExam() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let window = try testLearner.window(wallClock: { 1000 })
        window.labSession.exam(.begin(order(of: "ann")))
        let name = try #require(window.labSession.progress.lab?.drill?.name.task?.examName)
        try repair(in: window, at: testLearner)
        window.type("check", "exam end", "exam new --tasks 1", "exam end")
        func submit(_ exam: String) throws -> (output: String, code: Int32) {
            try BuiltProgram.run(
                ["submit", exam, testLearner.folder + "/out"],
                environment: ["KUBARIUM_STATE": testLearner.state])
        }
        let last = try submit("exam")
        #expect(last.code == 1 && last.output.contains("kubarium submit " + name), "\(last)")
        #expect(try submit(name).output.contains("your teacher will see: 10/10"))
        // Imitate an import, which brings the proofs and the class word, but no record of the exam.
        let seed = LearnerSeed(secret: "w").seed(of: "ann")
        try testLearner.store.remember([Enrolment(learner: "ann", word: "w", seed: seed)])
        try FileManager.default.removeItem(atPath: testLearner.state + "/practice.json")
        #expect(try submit("exam").output.contains("kubarium submit " + name))
        #expect(try submit(name).output.contains(#""ann", and hand it in"#))
    }

    @Test(
        "starting an exam warns if --class is missing, or if another exam is already running")
    func wrongExam() throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        try testLearner.store.remember([Enrolment(learner: "ann", word: "w", seed: 7)])
        let exams = ExamRunner(testLearner.library, testLearner.store, now: 1000)
        func said(_ order: ExamRunner.Order) throws -> String {
            try exams.answer(.begin(order)).lines.joined(separator: "\n")
        }
        var plain = ExamRunner.Order()
        plain.tasks = 1
        plain.level = 1
        #expect(try said(plain).contains("kubarium exam --learner ann --class w"))
        #expect(try !said(plain).contains("no effect"))
        #expect(try said(order(of: "ann")).contains("your options have no effect"))
        _ = try exams.answer(.end)
        for _ in 1...2 { #expect(try !said(order(of: "ann")).contains(/no effect|class word/)) }
    }

    @Test(
        "a session in a class hands in the teacher's exam, but not the learner's practice exam",
        arguments: [true, false])
    func handedIn(isOfClass: Bool) throws {
        let testLearner = try TestLearner(root: BuiltProgram.root)
        let window = try testLearner.window(hasWorkspace: false, wallClock: { 1000 })
        var deliveries = 0
        window.labSession.takeSeat(ClassSeat { _ in deliveries += 1 }, opening: nil)
        window.labSession.exam(.begin(order(of: "ann", end: isOfClass ? 2000 : nil)))
        #expect(window.type("lab 0").contains("exam end") == !isOfClass)
        try repair(in: window, at: testLearner)
        let shown = window.type("check", "submit")
        #expect((deliveries > 0) == isOfClass)
        #expect(shown.contains("is practice, and is not handed in") == !isOfClass, "\(shown)")
    }
}
