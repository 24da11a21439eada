import API
import Encoding
import Foundation
import Grading
import Labs
import Phrases
import Session
import TestSupport
import Testing
@testable import SavedWork
@testable import Tutor

@testable import Classroom
@testable import LabPrompt
@testable import PageData

@Suite("Hand-ins that are late, unsaved, or made at home", .contained)
struct CollectingTests {
    private let lesson: Lesson
    private var collector: HandInCollector

    init() throws {
        lesson = try Lesson()
        collector = HandInCollector(
            classFolder: lesson.path, learners: [], library: lesson.settings.library)
    }

    /// Saves a proof of lab 7 as Ann's session would. The file contains only the step number.
    private func finish(step: Int) throws {
        let name = "1-\(step)-steps-\(step)-points-\(step * 2).proof"
        try lesson.write("\(step)", to: "learners/Ann/attempts/07-ambassador/" + name)
    }

    private mutating func collect(closed: [ClosedLab] = []) {
        collector.collect(
            from: lesson.settings.seatFolder(of: "Ann"), of: "Ann",
            menu: LabMenu(lesson.settings.library), closed: closed)
    }

    @Test("a hand-in that cannot be saved is reported with its learner, and saved later")
    mutating func retry() throws {
        try lesson.write("in the way", to: "attempts")
        for (text, points) in [("better", 15), ("worse", 3)] {
            let notice = collector.receive(
                Lesson.proof(text, points: points, steps: 1), from: "Ann")
            #expect(notice?.text(in: .english).hasPrefix("Lab 7 is not handed in yet") == true)
        }
        let failed = collector.retry()
        let news = collector.takeNews().map { $0.text(in: .english) }
        #expect(failed.isEmpty && news.count == 1 && news[0].contains("Ann for lab 7"))
        #expect(collector.points(of: "Ann") == [] && collector.unsavedLabs(of: "Ann") == [7])

        try FileManager.default.removeItem(atPath: lesson.path + "/attempts")
        let saved = collector.retry().map { $0.notice.text(in: .english) }
        #expect(saved == ["Lab 7 is handed in: 15 of 15 points."])
        #expect(lesson.text("hand-ins/Ann/07.txt") == "better" && collector.unsavedWarning == nil)
    }

    @Test(
        "if the best attempt cannot be saved in `hand-ins` at startup, the collector reports that once and retries"
    )
    mutating func postponed() throws {
        try lesson.write("proof", to: "attempts/Ann/07/0001_3-of-15-points_1-steps.txt")
        try lesson.write("in the way", to: "hand-ins")
        collector = HandInCollector(classFolder: lesson.path, learners: ["Ann"])
        _ = collector.retry()
        let news = collector.takeNews().map { $0.text(in: .english) }
        #expect(news.count == 1 && news[0].contains("not a directory"), "\(news)")

        try FileManager.default.removeItem(atPath: lesson.path + "/hand-ins")
        _ = collector.retry()
        #expect(lesson.text("hand-ins/Ann/07.txt") == "proof")
    }

    @Test("the best proof in a seat's folder is collected once, and drills are ignored")
    mutating func collecting() throws {
        try finish(step: 1)
        _ = collector.receive(Lesson.proof("1", points: 2, steps: 1), from: "Ann")
        try finish(step: 2)
        try lesson.write(
            "d", to: "learners/Ann/attempts/drill-7-1-a9f3c1/1-1-steps-1-points-10.proof")
        collect()
        collect()
        #expect(collector.points(of: "Ann") == [["lab": 7, "points": 4, "of": 15]])
        #expect(lesson.text("hand-ins/Ann/07.txt") == "2")
        #expect(lesson.names("attempts/Ann/07").count == 2)
    }

    @Test("work on a learner's unfinished step is collected while hand-ins are open")
    mutating func openStep() throws {
        try finish(step: 1)
        let seal = [
            ["lab", "07-ambassador", "1", "3"], ["step", "a", "2", "done", "0"], ["open", "b"],
        ]
        let session = RecordingText(SessionRecording(seed: 3), seal: seal).rendered
        let summary =
            #"{"commands":2,"hasLearnersSeed":false,"isFinished":false,"isLook":false,"kubarium":1,"steps":1}"#
        try lesson.write(
            "\(summary)\nnull\n\(session)", to: "learners/Ann/attempts/07-ambassador/1.session")
        collect(closed: [ClosedLab(lab: 7, proofCounts: ["Ann": 1])])
        #expect(lesson.text("hand-ins/Ann/07.txt") == "1")
        collect()
        #expect(lesson.text("hand-ins/Ann/07.txt") == session + "learner Ann\n")
    }

    @Test("work done after hand-ins close is not accepted or collected until they reopen")
    mutating func closed() throws {
        try finish(step: 1)
        let count = lesson.settings.seatFolder(of: "Ann").proofCount(of: "07-ambassador")
        let closed = [ClosedLab(lab: 7, proofCounts: ["Ann": count])]
        try finish(step: 2)
        let message = Lesson.proof("2", points: 4, steps: 2, isAsked: false)
        let notice = collector.receive(message, from: "Ann", closed: closed)
        #expect(notice?.text(in: .english).hasPrefix("This work is not handed in") == true)
        collect(closed: closed)
        #expect(lesson.text("hand-ins/Ann/07.txt") == "1")
        collect()
        #expect(lesson.text("hand-ins/Ann/07.txt") == "2")
    }

    /// Returns a proof of the first step of lab 0. A nil `seed` selects the lab's default seed.
    private func firstStep(seed: UInt64?) throws -> String {
        let library = lesson.settings.library
        let lab = try library.lab("0")
        var start = lab.start
        start.seed = seed ?? lab.seed
        let home = try LabSession(
            LabWorkbench(library: library, texts: Texts(.english)), recording: start)
        defer { home.shutDown() }
        _ = home.open(lab)
        for line in ["kubectl run hello --image=nginx", "sleep 30"] { home.enter(line, at: "") }
        return home.proof.rendered
    }

    private func upload(_ text: String) throws(Refusal) -> HomeProof {
        try HomeProof(
            base64: Array(Base64.encode(Array(text.utf8)).utf8), of: "Ann",
            menu: LabMenu(lesson.settings.library))
    }

    @Test(
        "an uploaded proof earns points only for the learner for whom the teacher added it",
        arguments: [true, false])
    mutating func homeProof(hasSeedWord: Bool) throws {
        // The proof has the wrong seed. If the class has personal seeds, it has the default seed; otherwise, 4711.
        let proof = try upload(try firstStep(seed: hasSeedWord ? nil : 4711))
        if hasSeedWord { try lesson.write("word\n", to: "hand-ins/" + HandInFile.seedWord) }
        let settings = lesson.settings
        func add(_ proof: HomeProof, to collector: inout HandInCollector) throws -> String {
            let reply = try settings.askJudge(
                .handIn(
                    Array(proof.text.utf8), lab: proof.lab.description, learner: "Ann",
                    seedWord: hasSeedWord ? "word" : nil))
            return collector.accept(proof, of: "Ann", reply: reply).text(in: .english)
        }
        let refused = try add(
            upload(proof.text.replacing("sleep 30", with: "sleep 31")), to: &collector)
        #expect(refused.contains("earns no points") && lesson.names("attempts").isEmpty)
        let added = try add(proof, to: &collector)
        #expect(added.hasPrefix("Added for Ann: lab 0, 1 of 15 points."), "\(added)")

        try lesson.write(proof.text, to: "hand-ins/Bob/00.txt")
        try lesson.write(
            AcceptedProofs.line(for: proof.text, at: "Bob/00.txt"),
            to: "hand-ins/Bob/" + HandInFile.acceptedProofs)
        try lesson.write("{}", to: "class.json")
        let book = try GradeProgram(settings: settings).gradebook()
        #expect(book.contains("Ann,1,1,15") && book.contains("Bob,,,15"), "\(book)")
    }

    @Test("the grades have a row for a learner without a hand-in, and name steps by their titles")
    func everyLearner() throws {
        try lesson.write(try firstStep(seed: nil), to: "hand-ins/Ann/00.txt")
        try FileManager.default.createDirectory(
            atPath: lesson.path + "/hand-ins/Bob", withIntermediateDirectories: true)
        let rows = try GradeProgram(settings: lesson.settings).report().list("submissions")
        try #require(rows.map { $0["learner"].string } == ["Ann", "Bob"])
        #expect(rows.map { $0["points"].int } == [1, nil])
        #expect(
            rows[0].list("feedback").first?.string?.hasPrefix("Step 2 \"") == true, "\(rows[0])")
        #expect(
            rows[0].list("feedback").last
                == "Steps 3 to 10 (-13): This work is judged only after step 2, which is not finished."
        )
        #expect(rows[1].list("notes") == ["nothing handed in"])
    }

    @Test("an uploaded file is refused unless it is a proof of one of the class's labs")
    func notAProof() {
        for text in ["", "hello", "kubarium-session 4\n@1 . lab drill-7-1-a9f3c1\nend\n"] {
            #expect(throws: Refusal.self) { try upload(text) }
        }
    }
}
