import API
import Client
import Kubectl
import Machine
import Simulation
import Userland

/// `kubeadm`: adds and removes machines, keeps tokens and certificates, and upgrades.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd.
struct KubeadmProgram: Applet {
    static let usage = """
        COMMAND
          token create [TOKEN] [--ttl DURATION] [--description TEXT] [--print-join-command]
          token list | token delete TOKEN | token generate
          join HOST:PORT --token TOKEN --discovery-token-ca-cert-hash sha256:HASH
          certs check-expiration | certs renew all|NAME
          upgrade plan [VERSION] | upgrade node
          upgrade apply VERSION [-y] [-f] [--etcd-upgrade=false] [--certificate-renewal=false]
          reset [-f] | config images list | version
        """

    let cluster: Cluster
    let node: ClusterNode
    /// That of the installed package.
    let version: String

    func main(_ call: Call) async throws -> Int32 {
        do {
            try await run(call)
            return 0
        } catch {
            let text =
                (error as? ClusterError)?.description ?? (error as? KubectlError)?.text
                ?? (error as? Status)?.message ?? (error as? FileError)?.text
            guard let text else { throw error }
            return try await call.fail(
                "error: \(text)\nTo see the stack trace of this error execute with --v=5 or higher")
        }
    }

    private func run(_ call: Call) async throws {
        let rest = Array(call.arguments.dropFirst())
        let asksForHelp = rest.contains { ["-h", "--help"].contains($0) }
        if !asksForHelp {
            let hasCommands = ["token", "certs", "upgrade", "config"].contains(call.arguments.first)
            TypedWork.noteSubcommand(call.arguments.prefix(hasCommands ? 2 : 1))
        }
        switch asksForHelp ? "help" : call.arguments.first {
        case "token": try await token(rest, call)
        case "join": try await join(rest, call)
        case "reset": try await reset(rest, call)
        case "certs" where rest.first == "check-expiration": try await checkExpiration(rest, call)
        case "certs" where rest.first == "renew": try await renew(Array(rest.dropFirst()), call)
        case "upgrade": try await upgrade(rest, call)
        case "config" where rest.starts(with: ["images", "list"]):
            let options = try Options(rest, "k:", long: ["kubernetes-version": "k"])
            try await call.print(SystemImages.ofKubeadm(options["k"] ?? version))
        case "version":
            try await call.print(
                rest.last?.hasSuffix("short") == true
                    ? version : "kubeadm version: &version.Info{GitVersion:\"\(version)\"}")
        case nil, "help", "-h", "--help": throw AppletFailure("", status: 0, showsUsage: true)
        default:
            throw AppletFailure.unsupported(
                "the command "
                    + call.arguments.prefix { !$0.hasPrefix("-") }.prefix(2).joined(separator: " "))
        }
    }
}
