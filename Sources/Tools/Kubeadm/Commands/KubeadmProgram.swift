import API
import Client
import ContainerRuntime
import Encoding
import Kubectl
import Machine
import Simulation
package import Userland

/// `kubeadm`: makes a cluster, adds and removes machines, keeps tokens and certificates, and upgrades.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd.
package struct KubeadmProgram: Applet {
    package static let usage = """
        COMMAND
          init [--config FILE] [--pod-network-cidr RANGE] [--service-cidr RANGE] [--service-dns-domain NAME]
               [--control-plane-endpoint HOST:PORT] [--upload-certs] [--certificate-key KEY]
               [--apiserver-advertise-address ADDRESS] [--apiserver-bind-port PORT] [--apiserver-cert-extra-sans NAMES]
               [--kubernetes-version VERSION] [--token TOKEN] [--token-ttl DURATION]
               [--ignore-preflight-errors CHECKS] [--skip-phases PHASES] [--dry-run]
          init phase [PHASE [PART|all]]
          join HOST:PORT --token TOKEN --discovery-token-ca-cert-hash sha256:HASH
               [--control-plane [--certificate-key KEY]] [--ignore-preflight-errors CHECKS] | join --config FILE
          token create [TOKEN] [--ttl DURATION] [--description TEXT] [--print-join-command [--certificate-key KEY]]
          token list | token delete TOKEN | token generate
          certs check-expiration | certs renew all|NAME | certs certificate-key
          upgrade plan [VERSION] | upgrade node
          upgrade apply VERSION [-y] [-f] [--etcd-upgrade=false] [--certificate-renewal=false]
          config print init-defaults|join-defaults | config images list|pull | config validate --config FILE
          reset [-f] | version [-o short|json|yaml]
        """

    let cluster: any KubeadmCluster
    let node: any KubeadmHost
    /// The version of the installed package.
    let version: KubernetesVersion

    package init(cluster: any KubeadmCluster, node: any KubeadmHost, version: KubernetesVersion) {
        self.cluster = cluster
        self.node = node
        self.version = version
    }

    package func main(_ call: Call) async throws -> Int32 {
        do {
            try await run(try await withoutVerbosity(call), call)
            return 0
        } catch {
            guard let text = Self.text(of: error) else { throw error }
            return try await call.fail(
                "error: \(text)\nTo see the stack trace of this error execute with --v=5 or higher")
        }
    }

    /// kubeadm's message for `error`; nil if the error is handled elsewhere.
    static func text(of error: any Error) -> String? {
        (error as? KubeadmError)?.description ?? (error as? KubectlError)?.text
            ?? (error as? Status)?.message ?? (error as? FileError)?.text
    }

    /// Runs `work`, and names the phase in its error.
    func phase<Result>(_ name: String, _ work: () async throws -> Result) async throws -> Result {
        do { return try await work() } catch {
            throw Self.text(of: error).map { KubeadmError("error execution phase \(name): \($0)") }
                ?? error
        }
    }

    /// The arguments without `--v`, which learners add because every error message recommends it.
    private func withoutVerbosity(_ call: Call) async throws -> [String] {
        var words = call.arguments
        guard let index = words.firstIndex(where: { $0.wholeMatch(of: /--?v(=?\d+)?/) != nil })
        else { return words }
        let hasValue = words.remove(at: index).last?.isNumber == true
        if !hasValue, index < words.count { words.remove(at: index) }
        try await call.warn("the further log lines and stack traces of --v are not simulated")
        return words
    }

    private func run(_ arguments: [String], _ call: Call) async throws {
        let rest = Array(arguments.dropFirst())
        let asksForHelp = rest.contains { ["-h", "--help"].contains($0) }
        if !asksForHelp {
            let hasCommands =
                ["token", "certs", "upgrade", "config"].contains(arguments.first)
                || rest.first == "phase"
            TypedWork.noteSubcommand(arguments.prefix(hasCommands ? 2 : 1))
        }
        switch arguments.first {
        case "init" where asksForHelp:
            try await call.print(["Usage: kubeadm " + Self.usage, ""] + InitPhase.help)
        case _ where asksForHelp || [nil, "help", "-h", "--help"].contains(arguments.first):
            throw AppletFailure("", status: 0, showsUsage: true)
        case "init": try await initialize(rest, call)
        case "token": try await token(rest, call)
        case "join": try await join(rest, call)
        case "reset": try await reset(rest, call)
        case "certs" where rest.first == "check-expiration": try await checkExpiration(rest, call)
        case "certs" where rest.first == "renew": try await renew(Array(rest.dropFirst()), call)
        case "certs" where rest == ["certificate-key"]: try await call.print(newCertificateKey())
        case "upgrade": try await upgrade(rest, call)
        case "config" where ["images", "print", "validate"].contains(rest.first):
            try await config(rest, call)
        case "version": try await printVersion(rest, call)
        default:
            throw AppletFailure.unsupported(
                "the command "
                    + arguments.prefix { !$0.hasPrefix("-") }.prefix(2).joined(separator: " "))
        }
    }

    private func printVersion(_ arguments: [String], _ call: Call) async throws {
        let fields: KeyValuePairs = [
            "major": "1", "minor": "\(version.minor)", "gitVersion": "\(version)",
            "gitCommit": String(repeating: "0", count: 40), "gitTreeState": "clean",
            "buildDate": "1970-01-01T00:00:00Z", "goVersion": "go1.26", "compiler": "gc",
            "platform": "linux/amd64",
        ]
        var own: Value = [:]
        for (name, text) in fields { own[name] = .string(text) }
        switch try Options(arguments, table: "o,output=")["o"] {
        case nil:
            let list = fields.map { "\($0.prefix(1).uppercased())\($0.dropFirst()):\"\($1)\"" }
            try await call.print("kubeadm version: &version.Info{\(list.joined(separator: ", "))}")
        case "short": try await call.print("\(version)")
        case "json":
            try await call.write(JSONWriter.pretty(["clientVersion": own], indent: 2) + [10])
        case "yaml": try await call.print(YAMLWriter.write(["clientVersion": own]))
        case let other?: throw KubeadmError("invalid output format: \(other)")
        }
    }

    /// Returns the `NodeSetup` whose phases write this machine's files.
    func setup(_ configuration: KubeadmConfiguration) -> NodeSetup {
        NodeSetup(
            configuration: configuration, layout: cluster.layout, files: node.files,
            simulation: cluster.simulation)
    }

    /// Calls `isDone` until it is true; returns how long that took, or nil after `limit`.
    func wait(
        _ call: Call, limit: Duration = Defaults.waitLimit,
        until isDone: () async throws -> Bool
    )
        async throws -> Duration?
    {
        let start = call.simulation.now
        while start.duration(to: call.simulation.now) < limit {
            try await call.sleep(Defaults.pollInterval)
            if try await isDone() { return start.duration(to: call.simulation.now) }
        }
        return nil
    }
}
