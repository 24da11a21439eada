import Interaction
import TestSupport
import Testing

@testable import REPL

@Suite("ReadlineCompletion", .contained)
struct ReadlineCompletionTests {
    @Test("only the end of a word is replaced if readline's word begins later than the shell's")
    func fits() {
        let found = Completion(start: 4, candidates: ["a b/one", "a b/two", "other"])
        let fitting = ReadlineCompletion.fit(found, to: 6, of: "cat a b/")
        #expect(fitting == Completion(start: 6, candidates: ["b/one", "b/two"]))
    }
}
