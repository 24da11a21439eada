import Encoding
package import Session
import Simulation
import Transcript

/// The result of a `JumpScript`. It omits details that may differ when the simulation skips passes of periodic loops.
package struct JumpOutcome: Codable {
    /// The objects, the alerts, and what programs have printed.
    private let lines: [String]
    /// Whether any loop pass was skipped, which means that the cluster was steady during the jump.
    package let hasSkipped: Bool

    private static let kinds =
        "pods,nodes,events,leases,deployments,replicasets,statefulsets,daemonsets,jobs,cronjobs,hpa,endpointslices,pvc,pv,quota,csr"
    private static let looks = [
        "date", "kubectl get \(kinds) -A -o yaml",
        "for pod in $(kubectl get pods -o name); do kubectl logs --timestamps $pod; done",
        "cat /tmp/jump.log", "kubectl top pods", "curl -sm1 localhost:30090/api/v1/alerts",
    ]
    /// Lines with these markers are ignored, because such lines contain a revision or log a probe request.
    private static let ignoredMarkers = [
        "resourceVersion:", "kube-probe/", "Received request from",
    ]

    /// Types `script` at a new terminal of `session`. If `skips` is false, no loop pass is skipped.
    package init(of script: JumpScript, in session: LearnerSession, skips: Bool) {
        let console = SessionConsole(session)
        func type(_ line: String) -> [String] {
            console.run(ConsoleCommand(terminal: "jump", input: [line])).output
        }
        session.simulation.skipsPeriodicWork = skips
        let skippedBefore = session.simulation.skippedPasses
        lines = (script.lines + Self.looks).flatMap(type).filter { line in
            !Self.ignoredMarkers.contains { line.contains($0) }
        }
        hasSkipped = session.simulation.skippedPasses > skippedBefore
    }

    /// Whether the API server answered the queries after the script. Some faults prevent the server from answering.
    package var hasObjects: Bool { lines.contains("  kind: Lease") }

    /// The first line that differs from `slow`, with the lines before it; nil if there is none.
    package func difference(from slow: JumpOutcome) -> String? {
        guard lines != slow.lines else { return nil }
        let index = zip(lines, slow.lines).prefix { $0 == $1 }.count { _ in true }
        func excerpt(_ lines: [String], _ mark: String) -> [String] {
            lines.dropFirst(index).prefix(3).map { mark + $0 }
        }
        return
            (lines[..<index].suffix(6).map { "      " + $0 } + excerpt(lines, "jump: ")
            + excerpt(slow.lines, "slow: ")).joined(separator: "\n")
    }
}
