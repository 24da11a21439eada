import Drills
import LabPrompt
import LabTestSupport
import Labs
import Session
import Simulation
import TestSupport
import Testing

@testable import Tutor

/// Plays an exam for the model test. The moves involve two terminals at the first task, a failing disk, and the clock.
///
/// The model of a cluster is the list of the changes that were typed into it.
final class ExamGame {
    private struct Cluster {
        /// The number of parts of the solution that have been typed into this cluster.
        var parts = 0
        /// The text that the last change has written to the file `mark`.
        var mark = ""

        var points: Int { [0, 6, 10][parts] }
    }

    private let learner: TestLearner
    private let now = Locked(1000)
    private var random: SeededGenerator
    private var log: [String]
    private var windows: [TestLearner.Window] = []
    /// The cluster of each window.
    private var clusters: [Cluster] = []
    /// The saved cluster that was changed or opened last.
    private var latest = Cluster()
    private var bestPoints = 0
    private var solution: [[String]] = []

    /// An odd seed plays a mock exam.
    init(seed: UInt64) throws {
        learner = try TestLearner(root: BuiltProgram.root)
        random = SeededGenerator(seed: seed)
        log = ["seed \(seed)"]
        try learner.storeExam(isMock: !seed.isMultiple(of: 2))
        windows = [try window(), try window()]
        clusters = [latest, latest]
        let commands = try #require(windows[0].labSession.progress.lab?.drill?.solution)
        solution = [commands.dropLast(), commands.suffix(1)].map { part in
            part.flatMap { $0.split(separator: "\n").map(String.init) }
        }
    }

    private var story: Comment { "\(log.joined(separator: "\n"))" }

    private func window() throws -> TestLearner.Window {
        let window = try learner.window(
            hasWorkspace: false, wallClock: { [now] in now.withLock { $0 } })
        window.type("exam 1")
        return window
    }

    func move() throws {
        let index = Int(random.next() % 2)
        let window = windows[index]
        switch random.next() % 8 {
        case 0, 1, 2:
            log.append("window \(index) works")
            work(at: index)
            noteSaved(index)
        case 3:
            log.append("window \(index) works on a failing disk, and then looks")
            try learner.withFailingDisk {
                work(at: index)
                #expect(window.type("exam 2").contains("is not saved"), story)
            }
            window.type("kubectl get nodes")
            noteSaved(index)
        case 4:
            log.append("window \(index) is killed, and another opens")
            windows[index] = try self.window()
            clusters[index] = latest
        case 5:
            log.append("window \(index) leaves the task, and comes back")
            window.type("exam 2", "exam 1")
            clusters[index] = latest
        default: log.append("window \(index) looks")
        }
        let shown = windows[index].type("cat mark")
        let mark = clusters[index].mark
        try #require(shown.contains(mark.isEmpty ? "No such file" : mark), story)
    }

    /// Types the next part of the solution, if there is one. Then writes a text that identifies
    /// this move to the file `mark`.
    private func work(at index: Int) {
        if clusters[index].parts < solution.count {
            for line in solution[clusters[index].parts] { windows[index].type(line) }
            clusters[index].parts += 1
        }
        clusters[index].mark = "move-\(log.count)-end"
        windows[index].type("echo \(clusters[index].mark) > mark")
    }

    private func noteSaved(_ index: Int) {
        latest = clusters[index]
        bestPoints = max(bestPoints, latest.points)
    }

    /// Ends the exam with `exam end` or by letting its time run out, and then sets the clock back.
    func end() throws {
        let total = "In all: \(bestPoints) of 20 points"
        let byTime = random.next().isMultiple(of: 2)
        if byTime { now.withLock { $0 += 3600 } }
        #expect(windows[0].type(byTime ? "ls" : "exam end").contains(total), story)
        now.withLock { $0 = 500 }
        #expect(windows[1].type("touch late").contains(total), story)
        let review = windows[1].type("exam 1")
        #expect(review.contains("Review of task 1: \(bestPoints) of 10"), story)
        let shown = Set(windows[1].labSession.commands)
        let typedParts = solution.count { $0.last.map(shown.contains) == true }
        #expect(Cluster(parts: typedParts).points == bestPoints, story)
    }
}
