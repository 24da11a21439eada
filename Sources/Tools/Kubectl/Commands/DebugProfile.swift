import API

/// What a debugging container may do, and how much of the node a debugging pod sees.
///
/// Upstream: kubectl pkg/cmd/debug/profiles.go.
struct DebugProfile: Sendable {
    /// The security context of a debugging container in a pod.
    var securityContext: Value?
    /// The security context on a node. There, the profile `general` does not add `SYS_PTRACE`.
    var securityContextOnNode: Value?
    /// Whether a debugging pod on a node shares the node's network, processes and IPC.
    var usesHost = true
    /// Whether a pod on a node has the node's files at `/host`.
    var mountsHost = true

    private static let restricted: Value = [
        "allowPrivilegeEscalation": false, "capabilities": ["drop": ["ALL"]],
        "runAsNonRoot": true, "seccompProfile": ["type": "RuntimeDefault"],
    ]

    /// - Throws: If there is no profile with this name.
    static func named(_ name: String) throws(KubectlError) -> DebugProfile {
        switch name {
        case "general":
            return DebugProfile(securityContext: ["capabilities": ["add": ["SYS_PTRACE"]]])
        case "baseline": return DebugProfile(usesHost: false, mountsHost: false)
        case "restricted":
            return DebugProfile(
                securityContext: restricted, securityContextOnNode: restricted, usesHost: false,
                mountsHost: false)
        case "netadmin":
            let network: Value = ["capabilities": ["add": ["NET_ADMIN", "NET_RAW"]]]
            return DebugProfile(
                securityContext: network, securityContextOnNode: network, mountsHost: false)
        case "sysadmin":
            return DebugProfile(
                securityContext: ["privileged": true], securityContextOnNode: ["privileged": true])
        default: throw .message("unknown profile: \(name)")
        }
    }
}
