import API
import Simulation
import TestSupport
import Testing

@Suite("kubectl top", .contained)
struct TopTests {
    private static func pod(_ name: String, _ containers: [(name: String, memory: Int)]) -> Value {
        let usage = containers.map { container -> Value in
            let memory = Value.string("\(container.memory)Mi")
            return ["name": .string(container.name), "usage": ["cpu": "1m", "memory": memory]]
        }
        return ["metadata": ["name": .string(name)], "containers": .array(usage)]
    }

    @Test(
        "kubectl top sorts pods by their total usage, and then each pod's containers",
        arguments: [
            ("--sort-by=memory", ["pair b", "pair a", "one c"]),
            ("", ["one c", "pair a", "pair b"]),
        ])
    func containers(_ flag: String, _ rows: [String]) throws {
        let simulation = Simulation(seed: 1)
        let server = FakeServer(simulation)
        let group = "GET /apis/metrics.k8s.io/v1beta1"
        let pods = [Self.pod("pair", [("b", 90), ("a", 20)]), Self.pod("one", [("c", 100)])]
        server.answer(group, [:])
        server.answer(group + "/namespaces/default/pods", ["items": .array(pods)])
        let words = shellWords("top pod --containers --no-headers " + flag)
        let lines = try kubectl(words, simulation, server).output.split(separator: "\n")
        #expect(lines.map { $0.split(separator: " ").prefix(2).joined(separator: " ") } == rows)
    }
}
