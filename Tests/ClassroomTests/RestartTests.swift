import Cluster
import Drills
import Foundation
import Labs
import Migration
import Session
import TestSupport
import Testing

@testable import Classroom
@testable import PageData

@Suite("Restarting a class", .contained)
struct RestartTests {
    private func refusal(_ body: () throws -> Any) -> String {
        do { return "accepted: \(try body())" } catch { return "\(error)" }
    }

    @Test("keys, certificate, seats, lab and message survive a restart in owner-only files")
    func restart() throws {
        let lesson = try Lesson()
        var record = try ClassFolder(lesson.path).load(Migrator())
        let certificate = try record.certificate(for: "127.0.0.1", now: Date())
        let token = try #require(try record.claim("Ff").token)
        record.openForAll(3)
        record.announcement = "Hello"
        try ClassFolder(lesson.path).save(record)

        var again = try ClassFolder(lesson.path).load(Migrator())
        #expect(again == record)
        #expect(try again.certificate(for: "127.0.0.1", now: Date()) == certificate)
        #expect(again.seat(for: ["of another class", token])?.name == "Ff")
        #expect(again.seat(for: [""]) == nil)
        #expect(refusal { try again.claim("ff") }.contains("taken"))
        #expect(try again.claim("ff", tokens: [token]).name == "Ff")
        let file = try FileManager.default.attributesOfItem(atPath: lesson.path + "/class.json")
        #expect(file[.posixPermissions] as? Int == 0o600)
    }

    @Test("a new certificate is issued if the address changes or the old one expires soon")
    func certificates() throws {
        var record = ClassRecord()
        let now = Date()
        let day = 86400.0
        let first = try record.certificate(for: "127.0.0.1", now: now)
        #expect(try record.certificate(for: "127.0.0.2", now: now) != first)
        #expect(try record.certificate(for: "127.0.0.1", now: now + 300 * day) == first)
        #expect(try record.certificate(for: "127.0.0.1", now: now + 360 * day) != first)
    }

    @Test(
        "a name finds its seat with or without its accents",
        arguments: ["jose", "JOSÉ", "Jose\u{301}"])
    func accents(spelling: String) throws {
        var record = ClassRecord()
        let token = try #require(try record.claim("José").token)
        #expect(throws: Refusal.self) { try record.claim(spelling) }
        #expect(try record.claim(spelling, tokens: [token]).name == "José")
        #expect(record.seats.count == 1)
    }

    @Test(
        "a learner whose name differs only in accents is told of the existing seat, and can get a new one",
        arguments: [false, true])
    func namesakes(isFreed: Bool) throws {
        var record = ClassRecord()
        _ = try record.claim("Lê Thị Thúy")
        if isFreed { record.change("Lê Thị Thúy") { $0.owner = .firstClaimant } }
        let first = record.seats[0]
        #expect(refusal { try record.claim("Lê Thị Thủy") }.contains("is called “Lê Thị Thúy”"))
        #expect(try record.claim("Lê Thị Thủy", isNew: true).name == "Lê Thị Thủy")
        #expect(record.seats[0] == first)
        #expect(record.seat(called: "lê thị thủy")?.name == "Lê Thị Thủy")
    }

    @Test("extra time counts from the later of the deadline and now; a finished exam refuses it")
    func moreTime() throws {
        let lesson = try Lesson()
        var record = try ClassFolder(lesson.path).load(Migrator())
        let paper = try ExamPaper(word: "w", tasks: 1, minutes: 10, level: 1)
        var exam = ClassExam(paper: paper, now: 0)
        try exam.give(5, to: "Ann", now: 100)
        try exam.give(10, to: "Bob", now: 700)
        #expect(refusal { try exam.give(0, to: "Bob", now: 700) }.contains("from 1 to"))
        record.exam = exam
        try ClassFolder(lesson.path).save(record)
        exam = try #require(try ClassFolder(lesson.path).load(Migrator()).exam)
        #expect(["Ann", "Bob", "Cem"].map(exam.end(of:)) == [900, 1300, 600])
        #expect(exam.reportTime == 1480)
        exam.finish(now: 1000)
        #expect(["Ann", "Bob", "Cem"].map(exam.end(of:)) == [900, 1000, 600])
        #expect(refusal { try exam.give(5, to: "Ann", now: 1000) }.contains("exam is over"))
    }

    @Test("an exam that release 4 saved releases its report when the exam ends")
    func earlierExam() throws {
        let text =
            #"{"exam": {"end": 600, "paper": {"level": 1, "minutes": 10, "tasks": 1, "word": "w"}}}"#
        let json = Data(Migrator().examRecord(Array(text.utf8)))
        let exam = try #require(
            try JSONDecoder().decode([String: ClassExam].self, from: json)["exam"])
        #expect(exam.reportTime == 600 && exam.end(of: "Ann") == 600)
    }

    @Test("a removed learner's name stays taken until the teacher frees it")
    func removal() throws {
        var record = ClassRecord()
        let token = try #require(try record.claim("Ann").token)
        record.change("Ann") { $0.owner = .removed }
        record.adopt(["Ann"])
        #expect(record.seat(for: [token]) == nil)
        #expect(refusal { try record.claim("ann", tokens: [token]) }.contains("taken"))
        record.change("Ann") { $0.owner = .firstClaimant }
        #expect(try record.claim("ann").name == "Ann")
        #expect(record.seat(for: [token]) == nil)
    }

    @Test("a lab that the teacher assigns stays pending for a seat until that seat opens it")
    func dueLab() throws {
        var record = ClassRecord()
        _ = try record.claim("Ann")
        record.openForAll(3)
        _ = try record.claim("Bob")
        record.note(.init(lab: .number(3), step: 0, steps: 5), of: "Ann")
        record.note(.init(lab: .number(7), step: 0, steps: 6), of: "Ann")
        record.note(nil, of: "Bob")
        #expect(record.seats.map(\.dueLab) == [nil, 3])
    }

    @Test("a second class on the same folder is refused")
    func twoClasses() throws {
        let lesson = try Lesson()
        let first = try ClassFolder(lesson.path)
        #expect(refusal { try ClassFolder(lesson.path) }.contains("is using \(lesson.path)"))
        withExtendedLifetime(first) {}
    }

    @Test(
        "an unusable class record is refused, and its file is kept",
        arguments: [("{\"version\": 2, \"ke", "is damaged"), ("{\"version\": 3}", "has version 3")])
    func damage(text: String, reason: String) throws {
        let lesson = try Lesson()
        try lesson.write(text, to: "class.json")
        #expect(refusal { try ClassFolder(lesson.path).load(Migrator()) }.contains(reason))
        #expect(lesson.text("class.json") == text)
    }

    @Test("a seat from release 2 goes to its first claimant, even if names differ only in case")
    func release2() throws {
        let lesson = try Lesson(release2: true)
        for name in ["Ff", "ff"] { try lesson.write("ls", to: "learners/\(name)/history") }
        var record = try ClassFolder(lesson.path).load(Migrator())
        #expect(record.seats.map(\.name) == ["Ff", "Learner B", "ff"])
        #expect(try record.claim("learner b").name == "Learner B")
        #expect(refusal { try record.claim("Learner B") }.contains("taken"))
        #expect(try ["ff", "Ff"].map { try record.claim($0).name } == ["ff", "Ff"])
    }
}
