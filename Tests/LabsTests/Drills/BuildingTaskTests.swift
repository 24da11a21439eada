import Evidence
import Drills
import Foundation
import LabPrompt
import LabTestSupport
import Phrases
import SavedWork
import Session
import TestSupport
import Testing

@testable import Labs
@testable import Tutor

@Suite("Building tasks", .contained)
struct BuildingTaskTests {
    private let library = LabLibrary(root: BuiltProgram.root, language: .english)

    /// Meets two of the three goals of `only-the-front` at seed 1: the frontend can still reach the console.
    private static let halfPolicy = """
        echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: mine}, spec: \
        {podSelector: {matchLabels: {app: ledger}}, ingress: [{from: [{podSelector: {matchLabels: {app: portal}}}]}]}}' \
        | kubectl -n theatre apply -f -
        """

    @Test("a sample of twenty building tasks passes lint")
    func sample() throws {
        let (output, code) = try BuiltProgram.run(["lint", "--tasks", "--drills", "20"])
        #expect(output == "20 drills: good\n" && code == 0, "\(output)")
    }

    @Test(
        "the catalog covers each competency twice, and each task has translations and test solutions"
    )
    func catalog() throws {
        let catalog = try library.faultCatalog()
        #expect(catalog.problems.isEmpty && catalog.tasks.count >= 80)
        for competency in catalog.competencies {
            #expect(catalog.entries(for: competency).count >= 2, "\(competency.name)")
        }
        let chinese = LabLibrary(root: BuiltProgram.root, language: .chinese)
        for task in catalog.tasks {
            let names = (1...3).map { DrillName(faults: [task.entry.key], seed: $0, level: 1) }
            let labs = try names.map { try library.lab(of: $0, in: catalog) }
            let other = try chinese.lab(of: names[0], in: catalog)
            #expect(labs[0].steps[0].checks == other.steps[0].checks, "\(task.entry.name)")
            let step = other.steps[0]
            let texts =
                step.hints.map(\.text) + step.goals.compactMap(\.name)
                + step.goals.compactMap(\.advice) + [other.title]
            #expect(texts.allSatisfy { !$0.allSatisfy(\.isASCII) }, "\(task.entry.name)")
            #expect(
                Set(labs.map { $0.steps[0].setUp }).count > 1,
                "\(task.entry.name)")
            #expect(Set(task.alternatives.map(\.isCorrect)).count == 2, "\(task.entry.name)")
        }
    }

    @Test(
        "partial credit in a building task is saved and graded, and is replaced when the task is finished"
    )
    func partialCredit() throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let window = try learner.window()
        #expect(
            window.type("drill --task only-the-front --seed 1").contains(
                "Do: Let only the pods of `portal`"))
        #expect(window.type("task --all").contains("portal cannot reach the console"))
        window.type("kubectl -n theatre scale deployment ledger --replicas=0")
        #expect(window.type("check").contains(/(?s)is broken: portal can query.*earned 0 of 10/))
        window.type("reset", Self.halfPolicy)
        #expect(
            window.type("check").contains(/(?s)Not yet reached: portal cannot.*earned 6 of 10/))
        #expect(
            window.type("check --all").contains(
                /(?s)\[x\] Other pods.*\[ \] portal cannot.*earned 6 of 10/))
        let lab = try #require(window.labSession.progress.lab)
        #expect(learner.store.attempts(at: lab).proofs.map(\.points) == [6])
        try learner.write(window.labSession.proof.rendered, "in/ann.proof")
        #expect(
            window.type("progress --for cka").contains(
                /Network policies +0\/3 +lab 30; drill --build network-policy/))

        let later = try learner.window()
        later.type("drill --continue")
        #expect(later.labSession.progress.points == 6)
        later.type(Self.halfPolicy.replacing("}}}]}]", with: "}}}], ports: [{port: 6100}]}]"))
        #expect(later.type("check").contains("10/10"))
        #expect(later.labSession.progress.receipts(of: lab).map(\.points) == [10])
        #expect(later.type("progress --for cka").contains(/Network policies +1\/3/))
        try learner.write(later.labSession.proof.rendered, "in/bob.proof")
        #expect(later.type("undo", "progress --for cka").contains(/Network policies +1\/3/))
        let (table, _) = try BuiltProgram.run(["grade", learner.folder + "/in"])
        #expect(
            table.contains(/ann .* 6\/10 .*The goal "portal cannot/)
                && table.contains(/bob .* 10\/10/),
            "\(table)")
    }

    @Test(
        "the Chinese description of a goal translates ordinary words, but not object or file names")
    func phrases() throws {
        let lab = try library.lab(
            of: DrillName(faults: ["task only-the-front"], seed: 1, level: 1),
            in: library.faultCatalog())
        let book = try #require(lab.steps[0].phrasebook)
        #expect(book.chinese("unchanged, no answer").allSatisfy { !$0.isASCII || !$0.isLetter })
        for name in ["pod/unchanged", "unchanged-2", "unchanged.txt", "a.unchanged"] {
            #expect(book.chinese(name) == name)
        }
    }

    @Test("work that is done after viewing the solution earns no partial credit")
    func afterSolution() throws {
        let window = try TestLearner(root: BuiltProgram.root).window()
        window.type("drill --task only-the-front --seed 1", "solution", Self.halfPolicy, "check")
        #expect(window.labSession.progress.points == 0)
    }

    @Test(
        "the manual's example of a teacher's task works, and lint reports faulty variants of the task"
    )
    func ownTasks() throws {
        let learner = try TestLearner()
        let page = try String(
            contentsOfFile: BuiltProgram.root + "/docs/write/drills.md", encoding: .utf8)
        let good = String(try #require(page.firstMatch(of: /(?s)```text labs\S+\n(.+?)```/)).1)
        let cases = [
            ("own", good, ""),
            (
                "free", good + "goal: deployment/app in {{ns}} is there\nname: It is there\n",
                "a goal holds already"
            ),
            ("lenient", good + "wrong: solve\n  true\n", "gets all points"),
            ("strict", good + "also: true\n", "does not pass"),
            ("once", good + "also: test -e mark || { touch mark; false; }\n", "` fails"),
            ("stale", good + "wrong: nowhere => here\n", "does not have the text"),
        ]
        for (name, text, _) in cases {
            try learner.write(text, "home/labs/drills/tasks/configmaps/\(name).txt")
        }
        try learner.write("", "home/transcripts/.keep")
        let (output, code) = try BuiltProgram.run(
            ["lint", "--tasks", "own", "free", "lenient", "strict", "once", "--thorough"],
            environment: ["KUBARIUM_HOME": learner.folder + "/home"])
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
