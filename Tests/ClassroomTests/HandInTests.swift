import API
import Evidence
import Grading
import Labs
import Phrases
import Session
import Simulation
import TestSupport
import Testing

@testable import Classroom
@testable import PageData

@Suite("Hand-ins", .contained)
struct HandInTests {
    @Test("every hand-in is kept, and the best one is graded, even after a restart")
    func best() throws {
        let lesson = try Lesson()
        var collector = HandInCollector(classFolder: lesson.path, learners: [])
        let silent = collector.receive(
            Lesson.proof("a", points: 3, steps: 1, isAsked: false), from: "Ann")
        #expect(silent == nil)
        _ = collector.receive(Lesson.proof("b", points: 9, steps: 3), from: "Ann")
        _ = collector.receive(Lesson.proof("c", points: 9, steps: 4), from: "Ann")
        _ = collector.receive(Lesson.proof("c", points: 9, steps: 4), from: "Ann")
        collector = HandInCollector(classFolder: lesson.path, learners: ["Ann"])
        let notice = collector.receive(Lesson.proof("d", points: 2, steps: 5), from: "Ann")
        #expect(
            notice?.text(in: .english)
                == "Lab 7 is handed in: 2 of 15 points. Your earlier hand-in with 9 of 15 points counts."
        )
        #expect(lesson.text("hand-ins/Ann/07.txt") == "c")
        let attempts = lesson.names("attempts/Ann/07").map { lesson.text("attempts/Ann/07/" + $0) }
        #expect(attempts == ["a", "b", "c", "d"])
        #expect(collector.points(of: "Ann") == [["lab": 7, "points": 9, "of": 15]])
    }

    @Test(
        "after a lab's points change, a finished attempt is preferred to an unfinished one with a higher old score",
        arguments: [(finished: 1, unfinished: 2), (finished: 10, unfinished: 40)])
    func changedPoints(finished: Int, unfinished: Int) throws {
        let lesson = try Lesson()
        let library = lesson.settings.library
        let lab = try library.lab("7")
        var collector = HandInCollector(classFolder: lesson.path, learners: [], library: library)
        let names = lab.steps.map(\.name)
        for (count, worth) in [(names.count, finished), (names.count - 1, unfinished)] {
            let instant = SimulatedInstant(secondsSinceEpoch: 0)
            var seal = Seal(
                release: 4, lab: lab.name, version: LabVersion(UInt32(worth)),
                receipts: names.prefix(count).map {
                    Receipt(step: $0, points: worth, isShown: false, instant: instant)
                }, openSteps: Array(names.dropFirst(count)), understanding: nil)
            seal.labSeed = lab.seed
            let text = RecordingText(lab.start, outputs: [], seal: seal.lines).rendered
            _ = collector.receive(
                Lesson.proof(text, points: count * worth, steps: count), from: "Ann")
        }
        collector = HandInCollector(classFolder: lesson.path, learners: ["Ann"], library: library)
        #expect(lesson.text("hand-ins/Ann/07.txt").flatMap(Seal.init(in:))?.openSteps == [])
        let points = Value(count: lab.points)
        #expect(collector.points(of: "Ann") == [["lab": 7, "points": points, "of": points]])
    }

    @Test("without a lab or a finished step nothing is handed in")
    func nothing() throws {
        let lesson = try Lesson()
        var collector = HandInCollector(classFolder: lesson.path, learners: [])
        let notices = [
            collector.receive(["lab": .null], from: "Ann"),
            collector.receive(["lab": 7, "value": .null], from: "Ann"),
        ]
        #expect(
            notices.map { $0?.text(in: .english).prefix(13) } == ["Open a lab fi", "Finish a step"])
        #expect(lesson.names("hand-ins") == [])
    }

    @Test("a hand-in of release 2 is judged and kept, and a worse one does not replace it")
    func release2() throws {
        let lesson = try Lesson(release2: true)
        let name = "Learner B"
        let old = try #require(lesson.text("hand-ins/\(name)/07.txt"))
        var collector = HandInCollector(classFolder: lesson.path, learners: [name])
        #expect(collector.points(of: name).array?.map { $0["lab"].int } == [7, 11, 21, 23, 26, 32])
        _ = collector.receive(Lesson.proof("new", points: 2, steps: 1), from: name)
        #expect(lesson.text("hand-ins/\(name)/07.txt") == old)

        let next = collector.nextCase()
        let open = try #require(next)
        let reply = try lesson.settings.askJudge(
            .handIn(open.proof, lab: "7", learner: name, seedWord: nil))
        guard case .score(let score, _) = reply else { throw Refusal("the judge gave no score") }
        #expect(score == Score(points: 15, most: 15, steps: 6))
        collector.close(open, score: score)
        #expect(lesson.text("hand-ins/\(name)/07.txt") == old)
        #expect(lesson.text("attempts/\(name)/07/0002_15-of-15-points_6-steps.txt") == old)
        #expect(collector.points(of: name).array?.first == ["lab": 7, "points": 15, "of": 15])
        #expect(lesson.names("") == ["attempts", "hand-ins", "learners"])
    }

    @Test("a better hand-in replaces an ungraded one only after the old one has been graded")
    func replacing() throws {
        let lesson = try Lesson()
        try lesson.write("old", to: "hand-ins/Ann/07.txt")
        var collector = HandInCollector(classFolder: lesson.path, learners: ["Ann"])
        _ = collector.receive(Lesson.proof("new", points: 15, steps: 6), from: "Ann")
        #expect(lesson.text("hand-ins/Ann/07.txt") == "old")
        let next = collector.nextCase()
        collector.close(try #require(next), score: Score(points: 2, most: 15, steps: 1))
        #expect(lesson.text("hand-ins/Ann/07.txt") == "new")
        #expect(lesson.text("attempts/Ann/07/0002_2-of-15-points_1-steps.txt") == "old")
    }
}
