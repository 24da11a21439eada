import Drills
import Foundation
import Phrases
import Session
import TestSupport
import Testing

@testable import Grading
@testable import Labs
@testable import Tutor

@Suite("Exams", .contained)
struct ExamTests {
    @Test("a paper gives all learners the same faults of different topics, in different instances")
    func paper() throws {
        let library = LabLibrary(root: BuiltProgram.root, language: .english)
        let catalog = try library.faultCatalog()
        for level in DrillName.levels {
            let paper = try ExamPaper(word: "spring", tasks: 8, minutes: nil, level: level)
            let (ann, bob) = (
                try paper.items(in: catalog, seed: 1).map(\.name),
                try paper.items(in: catalog, seed: 2).map(\.name)
            )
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

    @Test(
        "an exam gives no help, survives a closed window, takes nothing after its time, and reports by topic"
    )
    func sitting() throws {
        let desk = try Desk(root: BuiltProgram.root)
        let now = Locked(1000)
        func open() throws -> Desk.Window {
            let window = try desk.window()
            window.labSession.wallClock = { now.withLock { $0 } }
            return window
        }
        func repair(in window: Desk.Window) throws {
            let name = try #require(window.labSession.progress.lab?.drill?.name)
            for command in try desk.library.lab(name.asPractice.description).steps[0].solution {
                window.type(command.input[0])
            }
        }
        let first = try open()
        #expect(first.type("exam --tasks 2 --minutes 10 --level 1").contains("task 1 of 2"))
        for word in ["hint", "check hint", "solution", "why", "why pod/a", "draw nodes"] {
            #expect(
                first.type(word).lowercased().contains("in an exam there are no hints"), "\(word)")
        }
        #expect(first.type("drill", "lab 3").matches(of: /an exam is running/).count == 2)
        try repair(in: first)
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
        try repair(in: second)
        let task = try #require(second.labSession.progress.lab)
        now.withLock { $0 += 360 }
        let report = second.type("check")
        #expect(
            report.contains("time is up\n## The exam is over: 1 of 2 tasks solved."), "\(report)")
        #expect(
            report.contains(try Regex("## \(task.drill?.topic ?? "") +0/1\n##   task 2: ")),
            "\(report)")
        #expect(second.labSession.progress.lab == nil)
        #expect(second.type("lab " + task.name).contains("exam is not running"))
        #expect(
            second.type("exam --tasks 2 --minutes 10 --level 1 --seed 1").contains(
                "sat this exam already"))

        try desk.write(proof, "in/ann/a.proof")
        let (table, _) = try BuiltProgram.run(["grade", desk.folder + "/in"])
        #expect(table.contains(/EXAM \w{4} +SOLVED +\S+\nann +1\/2 +1\/1\n/), "\(table)")
    }
}
