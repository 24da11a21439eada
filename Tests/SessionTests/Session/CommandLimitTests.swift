import Session
import Simulation
import TestSupport
import Testing

@Suite("Endless commands", .contained)
struct CommandLimitTests {
    @Test("an endless command is interrupted, and the next command works normally")
    func endless() throws {
        let session = try LearnerSession(
            LearnerSession.Configuration(simulation: Simulation(seed: 5)))
        let console = SessionConsole(
            session, commandLimit: .seconds(30), commandSteps: 50_000, commandOutputBytes: 1 << 12)
        let commands: [(String, CommandLimit?)] = [
            ("while true; do :; done", .work), ("while true; do echo y; done", .output),
            ("sleep 60", .time), ("sleep 20", nil), ("clock advance 2m", nil),
        ]
        for (line, limit) in commands {
            #expect(console.run(ConsoleCommand(input: [line])).limit == limit, "\(line)")
            #expect(console.run(ConsoleCommand(input: ["echo on"])).output == ["on"])
        }
    }
}
