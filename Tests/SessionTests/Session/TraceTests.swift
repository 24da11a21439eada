import Session
import Simulation
import TestSupport
import Testing

@Suite("trace", .contained)
struct TraceTests {
    @Test("`trace` does not show the requests that a lab's checks send")
    func checks() throws {
        let session = try LearnerSession(
            LearnerSession.Configuration(simulation: Simulation(seed: 5)))
        let console = SessionConsole(session)
        func type(_ line: String) -> [String] {
            console.run(ConsoleCommand(terminal: "", input: [line])).output
        }
        _ = type("kubectl create cm shop --from-literal=price=12")
        let own = type("trace")
        #expect(own.first == "POST /api/v1/namespaces/default/configmaps  ->  201")
        for check in [
            "configmap/shop has {.data.price} = 12",
            "`kubectl auth can-i list pods --as=bob` shows no",
        ] {
            let condition = try #require(StateCondition(parsing: check))
            #expect(console.holds(condition) == .holds)
        }
        #expect(type("trace") == own)
    }
}
