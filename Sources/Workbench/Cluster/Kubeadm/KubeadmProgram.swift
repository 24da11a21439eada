import API
import Client
import Kubectl
import Machine
import Userland

/// `kubeadm`: adds a machine to the cluster, removes it, and shows tokens and certificates.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd.
struct KubeadmProgram: Applet {
    static let usage = """
        COMMAND
          token create [TOKEN] [--ttl DURATION] [--description TEXT] [--print-join-command]
          token list | token delete TOKEN | token generate
          join HOST:PORT --token TOKEN --discovery-token-ca-cert-hash sha256:HASH
          reset [-f] | certs check-expiration | config images list | version
        """

    let cluster: Cluster
    let node: ClusterNode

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
        switch call.arguments.first {
        case "token": try await token(rest, call)
        case "join": try await join(rest, call)
        case "reset": try await reset(rest, call)
        case "certs" where rest == ["check-expiration"]: try await checkExpiration(call)
        case "config" where rest == ["images", "list"]:
            try await call.print(
                SystemImages.names(cluster.topology).filter { $0.hasPrefix("registry.k8s.io") })
        case "version":
            let version = cluster.topology.kubernetesVersion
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
