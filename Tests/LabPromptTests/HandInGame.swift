import LabTestSupport
import Labs
import Simulation
import Testing
import UserFiles

/// Ann and Bob take turns at one computer, and hand in at the prompt.
///
/// A learner often forgets `--name`, and then repeats the command with it.
final class HandInGame {
    private let computer: TestLearner
    private var random: SeededGenerator
    /// The highest score that each learner has handed in.
    private var best: [String: Int] = [:]
    /// The lines that a learner has added to each file.
    private var additions: [String: String] = [:]
    private var log: [String]

    init(seed: UInt64) throws {
        computer = try TestLearner()
        random = SeededGenerator(seed: seed)
        log = ["seed \(seed)"]
    }

    private func pick<Element>(_ elements: [Element]) -> Element {
        elements[Int(random.next() % UInt64(elements.count))]
    }

    private var story: Comment { "\(log.joined(separator: "\n"))" }

    private var handIns: [String: String] { computer.files.filter { $0.key != "task.yaml" } }

    func move() throws {
        let learner = pick(["Ann", "Bob"])
        switch pick(Array(0..<6)) {
        case 0: try addWords()
        case 1: try bringFileFromLaptop(of: learner)
        default: try workAndHandIn(as: learner)
        }
    }

    private func addWords() throws {
        guard !handIns.isEmpty else { return }
        let name = pick(handIns.keys.sorted())
        let words = "My explanation \(log.count).\n"
        log.append("words at the end of \(name)")
        additions[name, default: ""] += words
        try computer.put(handIns[name, default: ""] + words, name)
    }

    private func bringFileFromLaptop(of learner: String) throws {
        let name = "01-first-\(learner).proof"
        guard handIns[name] == nil else { return }
        log.append("\(name) from a laptop")
        let laptop = try TestLearner()
        try work(as: learner, steps: 3, at: laptop).type("submit --name \(learner)")
        try computer.put(laptop.files[name], name)
    }

    /// Makes an attempt whose first command names the learner.
    private func work(as learner: String, steps: Int, at computer: TestLearner) throws
        -> TestLearner.Window
    {
        let window = try computer.window(lab: try computer.library.lab("1"), judges: true)
        window.type("echo made by \(learner) \(log.count)")
        for step in ["one", "two", "three"].prefix(steps) {
            window.type("kubectl create configmap \(step)")
        }
        return window
    }

    private func workAndHandIn(as learner: String) throws {
        let steps = pick([1, 1, 2, 3])
        log.append("\(learner) does \(steps) steps")
        let window = try work(as: learner, steps: steps, at: computer)
        let file = pick(["01-first-\(learner).proof", "\(learner).txt"])
        let command = file.hasSuffix(".txt") ? "submit \(file)" : "submit"
        // The first learner always gives a name, because Kubarium remembers none yet.
        if !best.isEmpty, pick([true, false]) { try submit(command, in: window) }
        try submit("\(command) --name \(learner)", in: window)

        best[learner] = max(best[learner] ?? 0, 2 * steps)
        let text = try #require(handIns[file], story)
        #expect(points(of: text) >= best[learner] ?? 0, story)
        #expect(text.contains("\nlearner \(learner)\n"), story)
    }

    private func submit(_ line: String, in window: TestLearner.Window) throws {
        let before = handIns
        let shown = window.type(line)
        log.append("\(line)\n\(shown)")
        for (name, old) in before where handIns[name] != old {
            let new = try #require(handIns[name], story)
            #expect(try computer.restoredText(namedIn: shown) == old, story)
            #expect(points(of: new) >= points(of: old), story)
            #expect(new.hasSuffix(additions[name] ?? ""), story)
        }
        for text in handIns.values {
            let name = try #require(text.firstMatch(of: /\nlearner (\w+)/)?.1, story)
            #expect(text.contains("echo made by \(name)"), story)
        }
    }

    /// Each step's command earns 2 points.
    private func points(of text: String) -> Int {
        2 * text.ranges(of: " line kubectl create configmap ").count
    }
}

extension TestLearner {
    /// Returns the content of the trash entry whose number follows `kubarium restore` in `shown`.
    func restoredText(namedIn shown: String) throws -> String? {
        let number = shown.firstMatch(of: /kubarium restore (\d+)/).flatMap { Int($0.1) }
        return try trash.entries.first { $0.number == number }.map {
            String(decoding: try trash.contents(of: $0), as: UTF8.self)
        }
    }
}
