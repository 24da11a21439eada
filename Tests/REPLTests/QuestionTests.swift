import TestSupport
import Testing

@testable import REPL

@Suite("Question", .contained)
struct QuestionTests {
    @Test("only a clear no is a no; other answers are asked for again")
    func answers() {
        for text in ["", "y", "Yes", " 是"] { #expect(Question.answer(text) == true) }
        for text in ["n", "NO ", "否"] { #expect(Question.answer(text) == false) }
        for text in ["what", "3", "ye"] { #expect(Question.answer(text) == nil) }
    }
}
