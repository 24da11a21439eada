import ContainerRuntime
import Machine
import Userland

/// `ctr`: containerd's own client. Kubernetes' containers are in containerd's namespace `k8s.io`.
struct CtrProgram: Applet {
    static let usage = """
        -n k8s.io COMMAND
          namespaces ls | containers ls [-q] | images ls [-q] | tasks ls [-q]
          tasks kill [-s SIGNAL] ID | tasks exec --exec-id NAME ID COMMAND
        """

    let runtime: NodeRuntime

    func main(_ call: Call) async throws -> Int32 {
        let global = try Options(
            call.arguments, "n:", long: ["namespace": "n"], stopsAtOperand: true)
        guard let word = global.operands.first else { throw AppletFailure("", showsUsage: true) }
        guard runtime.isServing else {
            throw AppletFailure(
                "cannot access socket \(NodeRuntime.socket): no such file or directory")
        }
        let object =
            word == "ns"
            ? "namespaces"
            : ["containers", "images", "tasks", "namespaces"].first { $0.hasPrefix(word) }
        let verb = global.operands.dropFirst().first ?? ""
        let options = try Options(
            Array(global.operands.dropFirst(2)), "qts:e:",
            long: ["quiet": "q", "signal": "s", "exec-id": "e"], stopsAtOperand: true)
        let isVisible = global["n"] == "k8s.io" || object == "namespaces"
        switch (object, verb) {
        case (let object?, "ls"), (let object?, "list"):
            guard options.operands.isEmpty else { throw AppletFailure.unsupported("a filter") }
            let rows = rows(of: object).prefix(isVisible ? .max : 1)
            try await call.printTable(
                options.has("q")
                    ? rows.dropFirst().map { $0[0] } : rows.map { $0.joined(separator: "\t") },
                padding: 4)
            return 0
        case ("tasks", "kill"), ("tasks", "exec"):
            let id = options.operands.first ?? ""
            guard isVisible, let main = runtime.mainProcess(of: id) else {
                throw AppletFailure(
                    "container \"\(id)\" in namespace \"\(global["n"] ?? "default")\": not found")
            }
            if verb == "exec" {
                do {
                    return try await runtime.run(
                        Array(options.operands.dropFirst()), in: id, for: call)
                } catch let failure as CRI.Failure {
                    throw AppletFailure(failure.message)
                }
            }
            guard
                let signal = SignalName.canonical(options["s"] ?? "TERM").flatMap(SignalName.signal)
            else { throw AppletFailure("invalid signal") }
            main.signal(signal)
            return 0
        default: throw AppletFailure.unsupported("\(word) \(verb)")
        }
    }

    /// The rows of the table, beginning with the header.
    private func rows(of object: String) -> [[String]] {
        let containers = runtime.containers(ofPod: nil).sorted { $0.id < $1.id }
        switch object {
        case "containers":
            return [["CONTAINER", "IMAGE", "RUNTIME"]]
                + containers.map { [$0.id, $0.image, "io.containerd.runc.v2"] }
        case "tasks":
            return [["TASK", "PID", "STATUS"]]
                + containers.compactMap { container in
                    runtime.mainProcess(of: container.id).map {
                        [container.id, String($0.hostID), "RUNNING"]
                    }
                }
        case "images":
            return [["REF", "DIGEST", "SIZE", "PLATFORMS"]]
                + runtime.images().map {
                    [
                        $0.image, "sha256:" + CrictlTables.hash(in: $0.imageID),
                        "\(Double($0.sizeBytes * 10 / 1_048_576) / 10) MiB", "linux/amd64",
                    ]
                }
        default: return [["NAME", "LABELS"], ["k8s.io"]]
        }
    }
}
