import Foundation
import Interaction
import TestSupport
import Testing

@testable import HostTerminal

@Suite("Question", .contained)
struct QuestionTests {
    @Test("only an explicit no counts as no, and an unclear answer repeats the question")
    func answers() {
        for text in ["", "y", "Yes", " 是"] { #expect(Bool(answer: text) == true) }
        for text in ["n", "NO ", "否"] { #expect(Bool(answer: text) == false) }
        for text in ["what", "3", "ye"] { #expect(Bool(answer: text) == nil) }
    }

    @Test(
        "lines that were typed after an answer are left for the prompt",
        arguments: ["\n", "\r"])
    func typedAhead(_ lineEnd: String) throws {
        let keyboard = Pipe()
        try keyboard.fileHandleForWriting.write(contentsOf: Data("是\(lineEnd)task\n".utf8))
        try keyboard.fileHandleForWriting.close()
        #expect(Question.line(from: keyboard.fileHandleForReading.fileDescriptor) == "是")
        #expect(try keyboard.fileHandleForReading.readToEnd() == Data("task\n".utf8))
        #expect(Question.line(from: keyboard.fileHandleForReading.fileDescriptor) == nil)
    }
}
