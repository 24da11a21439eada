import API
import TestSupport
import Testing

@testable import Classroom

@Suite("The classroom's rules", .contained)
struct ClassroomTests {
    @Test("after ten wrong codes, even the right code fails for a minute, from that address only")
    func guessing() throws {
        var login = ClassLogin()
        let code = ClassLogin.newCode()
        let start = ContinuousClock.now
        for _ in 0..<10 {
            #expect(throws: Refusal.self) {
                try login.check("", is: .code(code), from: "a", now: start)
            }
        }
        #expect(throws: Refusal.self) {
            try login.check(code, is: .code(code), from: "a", now: start)
        }
        try login.check(
            code.lowercased().replacing("-", with: " "), is: .code(code), from: "b", now: start)
        try login.check(code, is: .code(code), from: "a", now: start + .seconds(61))
    }

    @Test(
        "a learner name that is unsafe as a folder name is refused",
        arguments: ["", " ", "..", ".\u{301}", "a/b", "a/\u{301}b", "a\0", "\u{1B}[2J"])
    func names(name: String) { #expect(throws: Refusal.self) { try ClassLogin.name(name) } }

    @Test("steady light work is allowed; a busy process is interrupted once, and then ended")
    func processor() {
        func verdicts(share: Double) -> [Allowance.Action] {
            var allowance = Allowance(.init(learners: 1, megabytes: 100, seconds: 10))
            return (1...10_000).compactMap {
                allowance.judge(seconds: Double($0) / 4 * share, megabytes: 100)
            }
        }
        #expect(verdicts(share: 0.09) == [])
        #expect(verdicts(share: 1).prefix(2).map { "\($0)".prefix(3) } == ["int", "end"])
    }

    @Test("a seat keeps its newest output messages, up to a limit")
    func keptOutput() {
        var memory = ScreenMemory()
        let lines = (0..<10).map { String(repeating: "\($0)", count: Defaults.screenBytes / 4) }
        for line in lines { memory.add(line) }
        #expect(memory.lines == lines.suffix(4))
    }

    @Test("a long session drops old scenes, but keeps the latest scene of each type")
    func thinning() {
        var memory = SeatMemory()
        memory.add(["type": "raft", "at": 0], line: "raft")
        for at in 1...200 {
            memory.add(
                ["type": "nodes", "at": Value(count: at)],
                line: String(repeating: "x", count: 100_000) + "\(at)")
        }
        #expect(memory.lines.count < 45)
        #expect(memory.lines.last?.suffix(3) == "200")
        memory.add(["type": "forget", "at": 0], line: "")
        #expect(memory.lines == ["raft"])
    }
}
