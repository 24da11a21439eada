import API
import Client
import Cluster
import Encoding
import Machine
import Phrases
import Simulation
import Userland

/// `minikube`, with the verbs that tutorials use.
///
/// Differs: `minikube` runs on its own node, which is a kubeadm node with Calico and containerd. It cannot stop,
/// delete or change the cluster, and opens no browser.
struct MinikubeProgram: Applet {
    static let usage =
        "start | status | ip | service NAME|list | tunnel | ssh | image load NAME | addons list|enable|disable"

    let cluster: Cluster
    let control: SessionControl

    /// Alternatives to suggest for the minikube verbs that Kubarium does not support.
    private static let advice: [String: Phrase] = [
        "dashboard": Phrase(
            "it has no browser. To see what the dashboard lists, use: kubectl get all",
            "这里没有浏览器。要查看 dashboard 列出的内容，请用：kubectl get all"),
        "stop": Phrase("to end the cluster, type: exit", "要结束集群，请输入：exit"),
        "delete": Phrase("for a fresh cluster, type: reset cluster", "要得到全新的集群，请输入：reset cluster"),
        "docker-env": Phrase(
            "after docker build, use: minikube image load NAME",
            "请在 docker build 之后使用：minikube image load NAME"),
        "kubectl": Phrase("type kubectl alone", "请直接输入 kubectl"),
        "version": Phrase(
            "for the cluster's version, use: kubectl version", "要查看集群的版本，请用：kubectl version"),
    ]

    var node: ClusterNode { cluster.controlPlane }

    func main(_ call: Call) async throws -> Int32 {
        let words = call.arguments.dropFirst()
        do {
            switch call.arguments.first {
            case nil, "help", "--help", "-h":
                return try await call.succeed("Usage: minikube " + Self.usage)
            case "start": return try await start(words, call)
            case "status": return try await status(words, call)
            case "ip":
                _ = try Options(words, table: "")
                return try await call.succeed("\(node.plan.address)")
            case "service": return try await service(words, call)
            case "tunnel": return try await tunnel(words, call)
            case "ssh":
                let options = try Options(words, table: "n,node=", stopsAtOperand: true)
                return try await run(
                    ["ssh", options["node"] ?? node.plan.name] + options.operands, call)
            case "image" where words.first == "load": return try await load(words.dropFirst(), call)
            case "addons": return try await addOns(words, call)
            case let verb?:
                throw refusal(
                    verb == "image" ? call.arguments.prefix(2).joined(separator: " ") : verb,
                    Self.advice[verb] ?? Phrase("it has: \(Self.usage)", "可用的有：\(Self.usage)"))
            }
        } catch let status as Status {
            throw AppletFailure(status.message)
        }
    }

    func refusal(_ what: String, _ advice: Phrase) -> AppletFailure {
        AppletFailure("\(what): not supported by Kubarium; \(advice.text(in: control.language))")
    }

    /// Prints an error as minikube does, and returns its exit code.
    func exit(_ reason: String, _ message: String, status: Int32, _ call: Call) async throws
        -> Int32
    {
        try await call.fail("\n❌  Exiting due to \(reason): \(message)\n", status: status)
    }

    /// Runs another program of the machine on the streams of `call`.
    func run(_ words: [String], _ call: Call) async throws -> Int32 {
        try await call.flush()
        guard let running = try? call.process.launch(words) else {
            throw AppletFailure("\(words[0]): command not found", status: 127)
        }
        defer { running.signal(.hangUp) }
        return try await running.wait()
    }

    /// Runs a shell script with `arguments`, and shows only its errors.
    func runQuietly(_ script: String, _ arguments: [String], _ call: Call) async throws -> Int32 {
        try await run(["bash", "-c", "{ \(script); } > /dev/null", "minikube"] + arguments, call)
    }

    /// The cluster is already running, so this only creates kubectl's context.
    private func start(_ words: ArraySlice<String>, _ call: Call) async throws -> Int32 {
        let options = try Options(
            words, table: "driver= vm-driver= cpus= memory= addons= n,nodes= kubernetes-version=")
        guard options["nodes"] ?? "1" == "1" else {
            throw refusal(
                "start --nodes",
                Phrase(
                    "for three nodes, type exit, and start kubarium without --profile",
                    "要使用三个节点，请输入 exit，再不带 --profile 启动 kubarium"))
        }
        let version = Schema.kubernetesVersion
        if let asked = options["kubernetes-version"],
            !["stable", "latest", version].contains(asked), "v" + asked != version
        {
            throw refusal(
                "start --kubernetes-version " + asked,
                Phrase("use \(version), or leave the option out", "请使用 \(version)，或去掉该选项"))
        }
        for name in ["driver", "vm-driver", "cpus", "memory"] where options.has(name) {
            call.simulation.gaps.note(.setting("--" + name, owner: "minikube start"))
        }
        let name = node.plan.name
        try await call.print([
            "👍  Starting \"\(name)\" primary control-plane node in \"minikube\" cluster",
            "🔎  Verifying Kubernetes components...",
        ])
        let code = try await runQuietly(
            "kubectl config set-context minikube --cluster kubernetes --user kubernetes-admin --namespace default"
                + " && kubectl config use-context minikube && kubectl get --raw /readyz", [], call)
        guard code == 0 else { return code }
        for name in options.all("addons").flatMap({ $0.parts(between: ",") }) {
            let code = try await enable(addOn(named: name), call)
            guard code == 0 else { return code }
        }
        try await call.print([
            "🌟  Enabled addons: " + enabledAddOns().map(\.name).joined(separator: ", "),
            "🏄  Done! kubectl is now configured to use \"minikube\" cluster and \"default\" namespace by default",
        ])
        return 0
    }

    private func status(_ words: ArraySlice<String>, _ call: Call) async throws -> Int32 {
        _ = try Options(words, table: "")
        let parts = [("kubelet", node.isKubeletRunning), ("apiserver", cluster.apiServer != nil)]
        try await call.print(
            [node.plan.name, "type: Control Plane", "host: Running"]
                + parts.map { "\($0): \($1 ? "Running" : "Stopped")" } + [
                    "kubeconfig: Configured", "",
                ])
        return parts.allSatisfy(\.1) ? 0 : 2
    }

    /// Loads an image into the node's runtime from an archive, from Docker, or else from a registry.
    private func load(_ words: ArraySlice<String>, _ call: Call) async throws -> Int32 {
        let options = try Options(words, table: "")
        _ = try options.operand(0, "the image's name")
        for name in options.operands {
            let script =
                if call.files.exists(call.process.resolve(name)) {
                    #"nerdctl -n k8s.io load -i "$1""#
                } else if node.hasDockerImage(name) {
                    #"docker save "$1" | nerdctl -n k8s.io load"#
                } else {
                    #"nerdctl -n k8s.io pull "$1""#
                }
            let code = try await runQuietly(script, [name], call)
            guard code == 0 else { return code }
        }
        return 0
    }

    /// Formats `rows` as a table with minikube's borders. The first row is the heading.
    static func table(_ rows: [[String]]) -> [String] {
        let widths = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
        func rule(_ left: String, _ middle: String, _ right: String) -> String {
            left + widths.map { String(repeating: "─", count: $0 + 2) }.joined(separator: middle)
                + right
        }
        func line(_ cells: [String], isCentered: Bool) -> String {
            let padded = zip(cells, widths).map { cell, width in
                let before = isCentered ? (width - cell.count) / 2 : 0
                return String(repeating: " ", count: before) + cell
                    + String(repeating: " ", count: width - cell.count - before)
            }
            return "│ " + padded.joined(separator: " │ ") + " │"
        }
        return [rule("┌", "┬", "┐"), line(rows[0], isCentered: true), rule("├", "┼", "┤")]
            + rows.dropFirst().map { line($0, isCentered: false) } + [rule("└", "┴", "┘")]
    }
}
