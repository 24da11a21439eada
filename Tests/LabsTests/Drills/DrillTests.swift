import Drills
import Foundation
import LabPrompt
import LabTestSupport
import Phrases
import Session
import TestSupport
import Testing

@testable import Authoring
@testable import Grading
@testable import Labs
@testable import SavedWork
@testable import Tutor

@Suite("Drills", .contained)
struct DrillTests {
    private let library = LabLibrary(root: BuiltProgram.root, language: .english)

    @Test("a sample of fifteen drills of all levels passes lint")
    func sample() throws {
        let (output, code) = try BuiltProgram.run(["lint", "--faults", "--drills", "15"])
        #expect(output == "15 drills: good\n" && code == 0, "\(output)")
    }

    @Test(
        "each fault yields a drill at each level and in both languages; each lab without puzzles has a matching drill"
    )
    func catalog() throws {
        let catalog = try library.faultCatalog()
        #expect(catalog.problems.isEmpty && catalog.faults.count >= 60)
        let chinese = LabLibrary(root: BuiltProgram.root, language: .chinese)
        for (index, fault) in catalog.faults.enumerated() {
            let level = catalog.partners(of: fault).isEmpty ? 2 : 1 + index % 3
            let name = try catalog.choose(
                DrillCriteria(fault: fault.name, seed: UInt64(index), level: level),
                after: DrillHistory())
            #expect(DrillName(name.description) == name)
            #expect(catalog.faults(of: name)?.contains { $0.name == fault.name } == true)
            let own = try library.lab(of: name, in: catalog)
            let other = try chinese.lab(of: name, in: catalog)
            #expect(own.steps[0].checks == other.steps[0].checks && own.steps[0].hints.count >= 3)
            let texts =
                other.steps[0].hints.map(\.text) + other.steps[0].goals.compactMap(\.advice)
                + other.prose(before: 1).split(separator: "\n").filter { !$0.hasPrefix("- `") }.map(
                    String.init)
            #expect(texts.allSatisfy { !$0.allSatisfy(\.isASCII) }, "\(fault.name)")
            #expect(
                !(own.prose(before: 0) + own.name).contains(fault.entry.title.text(in: .english)))
        }
        for lab in try library.labs() where lab.puzzles.isEmpty {
            let entries = catalog.faults.map(\.entry) + catalog.tasks.map(\.entry)
            #expect(entries.contains { $0.labs.contains(lab.number) }, "\(lab.name)")
        }
    }

    @Test(
        "a stored drill name still gives the same drill, and different seeds give different drills")
    func names() throws {
        let lab = try library.lab("drill-1-1-74b3fb")
        #expect(
            lab.steps[0].solution.map(\.input) == [
                ["kubectl -n grocer set selector service front app=front"]
            ])
        let catalog = try library.faultCatalog()
        let texts = try (1...20).map { seed in
            try library.lab(of: DrillName(faults: ["selector"], seed: seed, level: 1), in: catalog)
                .prose(before: 0)
        }
        #expect(Set(texts).count == 20)
        for text in [
            "drill-1-1-74b3f", "drill-01-1-74b3fb", "drill-1-3-74b3fb", "drill-1-1-74b3fb/..",
            "drill",
        ] {
            #expect(DrillName(text) == nil)
        }
        #expect { try library.lab("drill-1-1-000000") } throws: {
            "\($0)".contains("KUBARIUM_FAULTS")
        }
    }

    @Test(
        "`drill` without arguments practises finished labs, and prefers faults that the learner did not solve"
    )
    func practice() throws {
        let catalog = try library.faultCatalog()
        func outcome(_ fault: String, _ seed: UInt64, isSolved: Bool) -> DrillHistory.Outcome {
            DrillHistory.Outcome(
                name: DrillName(faults: [fault], seed: seed, level: 1).description,
                isSolved: isSolved)
        }
        var counts: [String: Int] = [:]
        for round in 3..<UInt64(40) {
            let outcomes =
                [outcome("class", 1, isSolved: false)]
                + (2...round).map { outcome("rewrite", $0, isSolved: true) }
            let name = try catalog.choose(
                DrillCriteria(), after: DrillHistory(outcomes: outcomes, finishedLabs: [32]))
            #expect(name.seed == round + 1)
            counts[try #require(catalog.faults(of: name)?.first?.name), default: 0] += 1
        }
        #expect(Set(counts.keys).isSubset(of: ["class", "rewrite", "path-type", "backend-port"]))
        #expect(counts["class", default: 0] > 22 && counts["rewrite", default: 0] < 3, "\(counts)")
    }

    @Test(
        "`drill` without arguments avoids recent faults and topics, and varies the sample application"
    )
    func variety() throws {
        let catalog = try library.faultCatalog()
        var outcomes: [DrillHistory.Outcome] = []
        var faults: [Fault] = []
        for _ in 0..<40 {
            let name = try catalog.choose(DrillCriteria(), after: DrillHistory(outcomes: outcomes))
            let fault = try #require(catalog.faults(of: name)?.first)
            #expect(!faults.suffix(6).contains { $0.name == fault.name })
            #expect(fault.topic != faults.last?.topic)
            #expect(faults.suffix(2).count { $0.application == fault.application } < 2)
            outcomes.append(DrillHistory.Outcome(name: name.description, isSolved: true))
            faults.append(fault)
        }
        #expect(Set(faults.map(\.application)).count >= 3)
    }

    @Test(
        "a drill keeps its state through undo and a change of lab, and can be graded"
    )
    func atThePrompt() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let window = try learner.window()
        #expect(
            window.type("drill --level 9", "drill nothing", "drill --seed x").contains(
                /--level is.*\n.*no topic.*\n.*usage/))
        #expect(window.type("drill --fault selector --seed 1").contains("does not answer at all"))
        window.type("kubectl -n grocer get pods", "kubectl -n grocer describe service front")
        window.type("kubectl delete namespace grocer", "undo", "lab 3")
        #expect(window.type("drill --continue").contains("going on after 3 commands"))
        #expect(!window.labSession.proof.rendered.contains("selector"))
        window.type("reset")
        window.type("kubectl -n grocer label pods -l app=front run=front")
        #expect(window.type("check").contains("but not after Kubarium changed the price"))
        window.type(
            "kubectl -n grocer patch deployment front -p 'spec: {template: {metadata: {labels: {run: front}}}}'"
        )
        let end = window.type("check")
        #expect(
            end.contains(
                "Your command 2 of 4 was the first to show the clue:\n##   $ kubectl -n grocer describe"
            ), "\(end)")
        #expect(
            try learner.store.practice().drills == [
                DrillHistory.Outcome(name: "drill-1-1-74b3fb", isSolved: true)
            ])
        #expect(Set(learner.files.keys) == Set(try library.lab("3").files.keys))
        try learner.write(window.labSession.proof.rendered, "in/03-ann.proof")
        let (table, _) = try BuiltProgram.run(["grade", learner.folder + "/in"])
        #expect(table.contains(/ann +drill-1-1-74b3fb +10\/10/), "\(table)")
    }

    @Test(
        "the manual's example of a teacher's fault works, and lint reports faulty variants of the fault"
    )
    func ownFaults() throws {
        let learner = try TestLearner()
        let readme = try String(
            contentsOfFile: BuiltProgram.root + "/docs/write/drills.md", encoding: .utf8)
        let good = String(try #require(readme.firstMatch(of: /```text my-\S+\n([^`]+)```/)).1)
        let cases = [
            ("own", good.replacing("\n", with: "\r\n"), ""),
            (
                "no-repair", good.replacing("value: {{servicePort}}", with: "value: 1"),
                "the repair does not pass"
            ),
            ("no-clue", good.replacing("}}/TCP", with: "}}/UDP"), "the clue of no-clue is not in"),
            (
                "no-symptom", good.replacing("symptom: error", with: "symptom: gone"),
                "does not show"
            ),
            (
                "lazy", good + "lazy: " + good.components(separatedBy: "repair: ")[1],
                "the lazy repair passes"
            ),
            ("typo", good.replacing("chain:", with: "chian:"), "typo.txt:12: unknown key chian"),
            ("variable", good.replacing("{{web}}", with: "{{wbe}}"), "there is no variable wbe"),
        ]
        for (name, text, _) in cases { try learner.write(text, "faults/mine/\(name).txt") }
        let (output, code) = try BuiltProgram.run(
            ["lint", "--faults", "mine"],
            environment: ["KUBARIUM_FAULTS": learner.folder + "/faults"])
        for (name, _, finding) in cases {
            let lines = output.split(separator: "\n").filter {
                $0.hasPrefix(name + " (") || $0.contains("/\(name).txt")
            }
            #expect(
                finding.isEmpty ? lines.isEmpty : lines.contains { $0.contains(finding) },
                "\(name): \(output)")
        }
        #expect(code == 1)
    }
}
