import Evidence
import LabPrompt
import LabTestSupport
import SavedWork
import TestSupport
import Tutor
import Encoding
import Foundation
import Interaction
import Session
import Simulation
import Testing
import UserFiles

@testable import Labs
@testable import TerminalEditors
import Phrases
import Userland

/// Plays random sequences of the actions that affect stored work. After each move, compares the workspace folder and
/// the score with a simple model. `STORED_WORK_SEEDS=100` plays more seeds.
@Suite("Stored work under random use", .contained)
struct StoredWorkModelTests {
    private static func seeds(usually count: UInt64) -> ClosedRange<UInt64> {
        1...(ProcessInfo.processInfo.environment["STORED_WORK_SEEDS"].flatMap(UInt64.init) ?? count)
    }

    @Test(
        "random actions never lose a file, lower the best score, or make `submit` differ from the shown points",
        arguments: seeds(usually: 3))
    func play(seed: UInt64) throws {
        let game = try Game(seed: seed)
        for _ in 0..<70 { try game.move() }
        try game.finishLab()
        for lab in game.labs { try game.submit(lab) }
    }

    @Test(
        "random actions in several terminals never lose exam work or restart a finished exam",
        arguments: seeds(usually: 2))
    func exam(seed: UInt64) throws {
        let game = try ExamGame(seed: seed)
        for _ in 0..<10 { try game.move() }
        try game.end()
    }

    @Test(
        "random hand-ins of two learners never lower a file's points, drop added words, or mix up the names",
        arguments: seeds(usually: 3))
    func handIns(seed: UInt64) throws {
        let game = try HandInGame(seed: seed)
        for _ in 0..<12 { try game.move() }
    }
}

/// Two windows that share a workspace and a state folder, together with the files that are expected there.
private final class Game {
    private typealias Files = [String: String]

    private static let names = ["a", "b", "d/x", "d/y", "task.yaml"]
    /// No command reads this file, so no proof may hold it.
    private static let secret = (name: "private.txt", text: "nobody may read this line\n")

    private let learner: TestLearner
    let labs: [Lab]
    private var random: SeededGenerator
    private var windows: [TestLearner.Window] = []
    private var files: Files = [Game.secret.name: Game.secret.text]
    /// For each command's text: the folder's files before the command ran, and the names of the files that it changed.
    private var history: [String: (before: Files, names: Set<String>, move: Int)] = [:]
    /// Maps each file name to the move that last changed the file.
    private var changed: [String: Int] = [:]
    /// The last move after which a window may hold a session that it has replayed.
    private var lastReplay = 0
    private var best: [String: Int] = [:]
    private let course: ShelvedCourse
    private var log: [String]

    init(seed: UInt64) throws {
        learner = try TestLearner(stateInWorkspace: seed.isMultiple(of: 2), hasSpare: true)
        course = try ShelvedCourse(learner)
        labs = try learner.library.labs()
        random = SeededGenerator(seed: seed)
        log = ["seed \(seed)"]
        try learner.put(Self.secret.text, Self.secret.name)
        windows = [try window()]
    }

    private func window(lab: Lab? = nil, attempt: Int? = nil) throws -> TestLearner.Window {
        try learner.window(lab: lab, attempt: attempt, judges: true)
    }

    private func pick<Element>(_ elements: [Element]) -> Element {
        elements[Int(random.next() % UInt64(elements.count))]
    }

    private var story: Comment { "\(log.joined(separator: "\n"))" }

    func move() throws {
        let index = pick(Array(windows.indices))
        let window = windows[index]
        let before = files
        let name = pick(Self.names)
        let other = pick(Self.names)
        let text = "text \(log.count)\n"
        log.append("window \(index):")
        var isOutside = false
        switch pick(Array(0..<32)) {
        case 0, 1, 2:
            run("mkdir -p d; printf '\(text.dropLast())\\n' > \(name)", in: window) {
                $0[name] = text
            }
        case 3:
            run("mkdir -p d; echo more >> \(name)", in: window) {
                $0[name, default: ""] += "more\n"
            }
        case 4: run("rm -f \(name)", in: window) { $0[name] = nil }
        case 5: run("rm -rf */", in: window) { $0 = $0.filter { !$0.key.contains("/") } }
        case 6 where name != other:
            run("mkdir -p d; mv \(name) \(other)", in: window) {
                if let moved = $0.removeValue(forKey: name) { $0[other] = moved }
            }
        case 7, 8:
            files[name] = pick([text, text, nil])
            isOutside = true
            log[log.count - 1] += " outside \(name) = \(files[name] ?? "nothing")"
            try learner.put(files[name], name)
        case 9, 10, 11:
            let step = window.labSession.progress.step?.name ?? "none"
            run("kubectl create configmap \(step)", in: window) { _ in }
        case 12: _ = type(pick(["skip", "solution", "ls -lR"]), in: window)
        case 13, 14: try undo(in: window)
        case 15: try reset(pick(["reset", "reset lab", "reset cluster"]), in: window)
        case 16, 17, 18:
            window.host.answer = pick([true, false])
            try switchLab(pick(["lab 1", "lab 2", "next", "exit"]), at: index)
        case 19, 20: try reopen(at: index)
        case 21 where windows.count == 1: windows.append(try self.window())
        case 22: try submit(pick(labs))
        case 23: try handIn(pick(["submit", "submit 1", "submit 2"]), in: window)
        case 24, 25: try edit(pick(["a", "b"]), in: window)
        case 26, 27: log[log.count - 1] += try course.change(pick(ShelvedCourse.Move.allCases))
        case 30, 31:
            let step = window.labSession.progress.step?.name ?? "none"
            log[log.count - 1] += " on a failing disk"
            try learner.withFailingDisk {
                run("kubectl create configmap \(step)", in: window) { _ in }
            }
        default:
            let shown = type("cat \(name)", in: window)
            #expect(shown.contains(files[name] ?? "No such file"), story)
        }
        try compare(since: before, isOutside: isOutside)
    }

    private func type(_ line: String, in window: TestLearner.Window) -> String {
        log[log.count - 1] += " " + line
        let shown = window.type(line)
        if let points = shown.matches(of: /your teacher will see: (\d+)/).last.flatMap({ Int($0.1) }
        ) {
            let lab = labs.first { line == "submit \($0.number)" } ?? window.labSession.progress.lab
            #expect(lab.flatMap(learner.best)?.points ?? 0 == points, story)
        }
        // Check that the end of a lab also shows the points that the teacher will see.
        if let end = shown.firstRange(of: /## lab \S+ is done/) {
            #expect(shown[end.upperBound...].contains("your teacher will see"), story)
        }
        return shown
    }

    /// Edits a file outside the home with a real editor that exits with a random code. Saves the text to `name`.
    private func edit(_ name: String, in window: TestLearner.Window) throws {
        let text = "edited \(log.count)"
        let code = pick([0, 1])
        var editor = LearnerEditor(workspace: nil, texts: Texts(.english))
        editor.environment = ["EDITOR": "sh -c 'echo \(text) > \"$0\"; exit \(code)'"]
        editor.trash = learner.trash
        window.host.editor = { [editor] in
            if case .saved(let contents) = editor.edit($0) { contents } else { nil }
        }
        run("vi /tmp/draft; cp /tmp/draft \(name)", in: window) { $0[name] = text + "\n" }
    }

    /// Finishes a lab, so that every game checks the points that are shown at the end of a lab.
    func finishLab() throws {
        windows = [try window(lab: labs[0])]
        layOut(labs[0], isNew: true)
        let shown = ["one", "two", "three"].map {
            type("kubectl create configmap \($0)", in: windows[0])
        }
        #expect(shown[2].contains("your teacher will see"), story)
        try compare(since: files, isOutside: false)
    }

    private func run(
        _ command: String, in window: TestLearner.Window, _ effect: (inout Files) -> Void
    ) {
        let line = command + " # \(log.count)"
        let before = files
        effect(&files)
        let names = Set(Self.names.filter { before[$0] != files[$0] })
        history[line] = (before, names, log.count)
        _ = type(line, in: window)
    }

    /// `undo` may restore only the files that the undone command changed. It must restore each of those files that has
    /// not changed since.
    private func undo(in window: TestLearner.Window) throws {
        let shown = type("undo", in: window)
        defer { lastReplay = log.count }
        guard let line = shown.firstMatch(of: /taken back \(\d+\): (.*)/)?.1,
            let command = history[String(line)]
        else { return }
        let found = learner.files
        for name in command.names {
            let isUntouched = changed[name] == command.move && lastReplay < command.move
            if isUntouched || found[name] == command.before[name] {
                files[name] = command.before[name]
            }
        }
    }

    /// `reset` may restore a missing file, but must not change an existing file.
    private func reset(_ word: String, in window: TestLearner.Window) throws {
        _ = type(word, in: window)
        lastReplay = log.count
        let found = learner.files
        for name in Self.names where files[name] == nil { files[name] = found[name] }
        if let lab = window.labSession.progress.lab, found["task.yaml"] == TestLearner.task(of: lab)
        {
            layOut(lab, isNew: false)
        }
    }

    private func switchLab(_ word: String, at index: Int) throws {
        let window = windows[index]
        let generation = window.labSession.generation
        let shown = type(word, in: window)
        if window.hasEnded { return try reopen(at: index) }
        guard word != "exit", generation != window.labSession.generation,
            let lab = window.labSession.progress.lab
        else { return }
        lastReplay = log.count
        layOut(lab, isNew: !shown.contains("going on after"))
    }

    /// Kills a window, perhaps in the middle of a command, and starts another in its place.
    private func reopen(at index: Int) throws {
        windows[index].kill(typing: pick([nil, "sleep 100; rm -f a"]))
        let lab = pick([nil] + labs)
        let attempts = lab.map { learner.store.attempts(at: $0) }
        let number = pick([attempts?.unfinished, attempts?.numbers.first, nil])
        log[log.count - 1] += " killed; then \(lab?.name ?? "no lab"), attempt \(number ?? 0)"
        windows[index] = try window(lab: lab, attempt: number)
        lastReplay = log.count
        if let lab { layOut(lab, isNew: number == nil) }
    }

    /// Models opening a lab. The lab's file is written if it is missing and `isNew` is true, or if an unedited file of
    /// any lab is in its place.
    private func layOut(_ lab: Lab, isNew: Bool) {
        let present = files["task.yaml"]
        if present == nil ? isNew : labs.map(TestLearner.task).contains(present) {
            files["task.yaml"] = TestLearner.task(of: lab)
        }
    }

    /// `submit` at the prompt changes only hand-in files, and names each file that it replaces.
    private func handIn(_ line: String, in window: TestLearner.Window) throws {
        let shown = type(line, in: window)
        for (name, text) in learner.files where name.hasSuffix(".proof") {
            if let old = files.updateValue(text, forKey: name), old != text {
                #expect(try learner.restoredText(namedIn: shown) == old, story)
            }
        }
    }

    func submit(_ lab: Lab) throws {
        log[log.count - 1] += " submit \(lab.number)"
        let handIn = learner.best(of: lab)
        try #require(handIn?.points ?? 0 == best[lab.name] ?? 0, story)
        #expect(handIn?.text.contains(Base64.encode(Array(Self.secret.text.utf8))) != true, story)
    }

    private func compare(since before: Files, isOutside: Bool) throws {
        try #require(learner.files == files, story)
        let trashed = try learner.trash.entries.map { try learner.trash.contents(of: $0) }
        for name in Self.names where before[name] != files[name] {
            changed[name] = log.count
            guard let old = before[name], !isOutside else { continue }
            #expect(trashed.contains(Array(old.utf8)), story)
        }
        for progress in windows.map(\.labSession.progress) {
            guard let lab = progress.lab else { continue }
            best[lab.name] = max(best[lab.name] ?? 0, progress.book.points(of: lab))
        }
        for lab in labs {
            let kept = learner.store.attempts(at: lab).proofs.compactMap(\.points).max() ?? 0
            try #require(kept == best[lab.name] ?? 0, story)
        }
    }
}
