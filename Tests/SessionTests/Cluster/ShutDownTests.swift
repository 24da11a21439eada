import Cluster
import Machine
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("A cluster that is shut down", .contained)
struct ShutDownTests {
    private struct Watched {
        let name: String
        weak var object: AnyObject?
    }

    /// Runs a busy cluster, shuts it down, and returns weak references to its parts.
    private func parts(of topology: Topology) throws -> [Watched] {
        let session = try LearnerSession(.init(simulation: Simulation(seed: 3), topology: topology))
        let cluster = session.cluster
        let console = SessionConsole(session)
        console.type("kubectl create deployment web --image=nginx --replicas=2; sleep 30")
        console.type("kubectl get pods -w & kubectl logs -f deployment/web & sleep 9999 &")
        console.type("docker run -d -p 8080:80 nginx; trap 'echo bye' EXIT")
        session.feed(.line("kubectl exec -it deployment/web -- sh"), to: "second")
        session.feed(.line("while true; do sleep 1; date; done; echo over"), to: "")
        session.advance(until: { false }, limit: .seconds(5))
        var parts: [(String, AnyObject?)] = [
            ("cluster", cluster), ("simulation", cluster.simulation),
            ("API server", cluster.apiServer), ("etcd", cluster.store),
            ("etcd group", cluster.etcdGroup), ("network", cluster.network),
            ("registry", cluster.images), ("terminal", session.terminal("")),
        ]
        parts += cluster.machines.map { ("files of \($0.plan.name)", $0.files) }
        let shown = Confined(Simulation(seed: 1), 0)
        for terminal in session.openTerminals { terminal.onShown { _ in shown.value += 1 } }
        cluster.shutDown()
        #expect(cluster.simulation.taskCount == 0)
        #expect(shown.value == 0)
        return parts.map { Watched(name: $0, object: $1) }
    }

    @Test("a shut-down cluster is silent, has no tasks, and is freed", arguments: [1, 3])
    func freed(etcdMembers: Int) throws {
        var topology = Topology(nodeCount: 2, etcdMembers: etcdMembers)
        if etcdMembers == 1 {
            topology.addOns = [
                "ingress-nginx", "default-storageclass", "metrics-server", "prometheus", "logging",
            ]
        }
        #expect(try parts(of: topology).filter { $0.object != nil }.map(\.name) == [])
    }
}
