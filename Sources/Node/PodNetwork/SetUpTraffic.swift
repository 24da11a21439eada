import Encoding

/// Marks the current task's connections as coming from a scenario's set-up script.
///
/// A learner or a checker may try a name such as `shop.example.com` before it exists in the cluster. A set-up script,
/// however, needs every address that it uses, so each unreachable outside address is noted as a gap.
package enum SetUpTraffic {
    /// Whether the current task works for a set-up script.
    @TaskLocal package static var isCurrent = false

    /// The private, loopback and link-local blocks, in which a cluster has its own addresses.
    private static let localBlocks = [
        "10.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16",
    ].compactMap { IPv4Block($0) }

    /// Whether a set-up script is looking up `name`, and `name` is not a host or a Service of the cluster.
    package static func needsInternet(forName name: String) -> Bool {
        let labels = name.split(separator: ".")
        return isCurrent && labels.count > 1
            && !["local", "localhost", "svc", "arpa"].contains(labels.last)
    }

    /// Whether a set-up script is connecting to `address`, and `address` is not local.
    static func needsInternet(for address: IPv4Address) -> Bool {
        isCurrent && !localBlocks.contains { $0.contains(address) }
    }
}
