import API
import Labs
import Migration
import Phrases
import TestSupport
import Testing

@testable import Classroom

@Suite("A poll", .contained)
struct PollTests {
    /// Returns a poll for a question of lab 23. The answers to its questions are yes or no, a colour, and a number.
    private func poll(_ index: Int, right: [String], wrong: [[String]] = []) throws -> Poll {
        let lab = try LabLibrary(root: BuiltProgram.root, language: .english, formats: Migrator())
            .lab("23")
        let card: Value = [
            "text": "?", "answer": .string(right[0]), "right": Value(texts: right),
            "wrong": .array(wrong.map { Value(texts: $0) }),
        ]
        return Poll(lab.questions[index], card: card)
    }

    private func rows(_ poll: inout Poll, after answers: [String]) throws -> [String] {
        for (name, answer) in answers.enumerated() { try poll.take(answer, from: "\(name)") }
        poll.phase = .closed
        return poll.tally(of: 0).list("rows").map {
            "\($0.text("choice"))=\($0["count"].int ?? -1)"
        }
    }

    @Test("equivalent answers share a row of the tally, and choices without votes are listed too")
    func spellings() throws {
        var yesOrNo = try poll(0, right: ["no"], wrong: [["yes"]])
        #expect(try rows(&yesOrNo, after: ["No.", "n", "不会"]) == ["yes=0", "no=3"])
        var number = try poll(4, right: ["0"])
        #expect(try rows(&number, after: ["10", "2", "0", "2"]) == ["0=1", "2=2", "10=1"])
    }

    @Test("a poll's tally does not show free text that a learner has typed")
    func ownWords() throws {
        var colour = try poll(1, right: ["blue", "蓝色"], wrong: [["red"], ["green"]])
        #expect(
            try rows(&colour, after: ["red", "蓝色", "Bob", "still blue"]) == [
                "blue=2", "red=1", "=1",
            ])
    }

    @Test("a poll hides its tally until it closes, and the right answer until it is revealed")
    func secrets() throws {
        var poll = try poll(0, right: ["no"], wrong: [["yes"]])
        try poll.take("yes", from: "Ann")
        try poll.take("no", from: "Ann")
        #expect(throws: Refusal.self) { try poll.take("perhaps so", from: "Bob") }
        #expect(poll.tally(of: 3)["answered"] == 1 && poll.tally(of: 3).list("rows") == [])
        poll.phase = .closed
        #expect(throws: Refusal.self) { try poll.take("yes", from: "Ann") }
        #expect(poll.value(for: "Ann")["answer"] == nil && poll.value(for: "Ann")["isRight"] == nil)
        #expect(poll.tally(of: 3).list("rows").map { $0["isRight"] } == [false, false])
        poll.phase = .revealed
        #expect(poll.value(for: "Ann")["isRight"] == true)
        #expect(poll.tally(of: 3).list("rows").map { $0["isRight"] } == [false, true])
    }
}
