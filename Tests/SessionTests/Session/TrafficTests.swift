import Cluster
import Phrases
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("traffic", .contained)
struct TrafficTests {
    private static let preStop = "lifecycle: {preStop: {sleep: {seconds: 5}}}"
    private static let slowStart = #"command: [sh, -c, "sleep 5; exec nginx -g \"daemon off;\""]"#
    private static let probe = "readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}"

    /// A Deployment of nginx behind a Service, with traffic that has run for ten seconds.
    private func site(replicas: Int = 3, container fields: String...) throws -> SessionConsole {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 3))))
        let container = (["name: web", #"image: "nginx:1.25""#] + fields).joined(separator: ", ")
        console.type(
            "echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: \(replicas), "
                + "selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, "
                + "spec: {containers: [{\(container)}]}}}}' | kubectl create -f -")
        console.type(
            "kubectl expose deploy web --port 80; kubectl rollout status deploy/web; sleep 10")
        console.type("traffic svc/web; sleep 10")
        return console
    }

    private func rollOut(_ console: SessionConsole) {
        console.type(
            "kubectl set image deploy/web web=nginx:1.26; kubectl rollout status deploy/web; sleep 15"
        )
    }

    private func expect(
        _ console: SessionConsole, _ fields: KeyValuePairs<String, String>,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        for (field, value) in fields {
            let state = try #require(
                StateCondition(parsing: "traffic/web has {.\(field)} = \(value)"))
            #expect(console.holds(state) == .holds, sourceLocation: sourceLocation)
        }
    }

    @Test("a request to a known pod does not read the EndpointSlices of other Services")
    func otherServices() throws {
        func examined(beside count: Int) throws -> Int {
            let console = try site()
            console.type(
                "for i in $(seq \(count)); do kubectl create service clusterip s$i --tcp 80; done; sleep 10"
            )
            // After a network change, `traffic` really sends every request for five seconds.
            let simulation = console.session.simulation
            let before = simulation.examined
            console.type("heal; sleep 6")
            return simulation.examined - before
        }
        #expect(try examined(beside: 20) - examined(beside: 1) < 100)
    }

    @Test("requests fail if a Service has no ready pod, but not if one of two pods is deleted")
    func noReadyPod() throws {
        let console = try site(replicas: 1, container: Self.preStop, Self.slowStart, Self.probe)
        let deleteOne = "kubectl delete $(kubectl get pods -o name | head -1); sleep 15"
        console.type("kubectl scale deploy web --replicas 0; sleep 15")
        try expect(console, ["cause.noReadyPod": "true", "latest": "failed"])
        console.type("kubectl scale deploy web --replicas 2; sleep 20; traffic reset")
        console.type(deleteOne)
        try expect(console, ["failed": "0", "latest": "answered"])
    }

    @Test(
        "a pod gets requests before it listens, unless it has a readiness probe",
        arguments: [false, true])
    func notListening(hasProbe: Bool) throws {
        let console =
            try hasProbe
            ? site(container: Self.preStop, Self.slowStart, Self.probe)
            : site(container: Self.preStop, Self.slowStart)
        rollOut(console)
        try expect(console, ["causes": hasProbe ? "none" : "notListening", "versionCount": "2"])
    }

    @Test(
        "requests still go to a terminated pod, unless the pod has a preStop wait",
        arguments: [false, true])
    func podEnded(waits: Bool) throws {
        let console = try waits ? site(container: Self.preStop) : site()
        rollOut(console)
        try expect(
            console,
            [
                "causes": waits ? "none" : "podEnded", "versions": "nginx:1.25,nginx:1.26",
                "pods": "6",
            ])
    }

    @Test(
        "a curl loop also loses requests during a rollout, unless the pods have a preStop wait",
        arguments: [false, true])
    func curlLoop(waits: Bool) throws {
        let console = try waits ? site(container: Self.preStop) : site()
        console.type("traffic stop; IP=$(kubectl get svc web -o jsonpath={.spec.clusterIP})")
        let loop = "for i in $(seq 150); do curl -so /dev/null $IP || echo lost; sleep 0.1; done"
        let lines = console.type("kubectl set image deploy/web web=nginx:1.26; \(loop)")
        #expect(lines.contains("lost") == !waits)
    }

    @Test("a request that comes before the rule of a new Service is refused, and does not hang")
    func newService() throws {
        let console = try site()
        let request = "curl -so /dev/null -m 5 10.96.7.7; echo $?"
        let lines = console.type(
            "kubectl expose deploy web --name new --port 80 --cluster-ip 10.96.7.7; \(request); sleep 1; \(request)"
        )
        #expect(lines.suffix(2) == ["7", "0"])
    }

    @Test(
        "a node that dies loses requests until it is noticed, unless it was drained",
        arguments: [false, true])
    func nodeDown(isDrained: Bool) throws {
        let console = try site(container: Self.preStop)
        if isDrained { console.type("kubectl drain server5-node1 --ignore-daemonsets") }
        console.type("power off server5-node1; sleep 90")
        try expect(console, ["causes": isDrained ? "none" : "nodeDown", "latest": "answered"])
    }

    @Test(
        "traffic in a long period without changes is counted but not sent, and its chart fits 80 columns"
    )
    func quietStretch() throws {
        let console = try site()
        rollOut(console)
        console.type("clock advance 19h")
        let record = try #require(console.session.control.traffic.generators.first).record
        #expect(TrafficSummary(record).answered > 19 * 36_000)
        let logged = console.type("kubectl logs -l app=web --tail=-1 | grep -c kubarium-traffic")
        #expect(try #require(logged.first.flatMap { Int($0) }) < 500)
        let lines = console.type("traffic")
        #expect(lines.allSatisfy { $0.count < 80 })
        #expect(lines.contains("# answered   x failed   a column is 1s   ~ the same for a while"))
        #expect(lines.contains { $0.hasPrefix("failed") && $0.contains("x") })
    }

    @Test("`traffic stop` keeps the counts, and invalid arguments are refused")
    func words() throws {
        let console = try site()
        console.type("traffic stop")
        let strip = console.type("traffic")
        #expect(console.type("sleep 20; traffic") == strip)
        try expect(console, ["running": "false", "anyAnswered": "true"])
        #expect(console.type("traffic reset").first?.contains("none is running") == true)
        #expect(console.type("traffic svc/shop").first?.contains("no service/shop") == true)
        #expect(console.type("traffic svc/web:81").first?.contains("no TCP port 81") == true)
    }

    @Test("traffic in a period without changes is counted by repeating one pattern of outcomes")
    func pattern() {
        var record = TrafficRecord(start: SimulatedInstant(secondsSinceEpoch: 0))
        let answer = TrafficOutcome.answered(by: .init(pod: "a", version: "v1"))
        record.begin([answer, .failed(.nodeDown), answer], at: 0)
        record.begin([answer], at: 100)
        let summary = TrafficSummary(record)
        #expect(summary.answered == 68)
        #expect(summary.failed == 33)
        #expect(record.outages == [1...97])
    }
}
