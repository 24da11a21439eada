import Digests
import Encoding
package import PodNetwork
import Simulation

/// A CNI plugin: sets up and tears down the network of sandboxes.
package protocol NetworkPlugin: Sendable {
    /// The reason why the plugin cannot set up pod networks yet; nil if the plugin works.
    var failure: String? { get }
    /// Gives the sandbox's empty namespace an interface, an address and routes (ADD).
    func attach(_ sandbox: PodAttachment) async throws(CRI.Failure)
    /// Undoes `attach`, even if `attach` failed (DEL).
    func detach(_ sandbox: PodAttachment) async
}

/// Identifies the sandbox and pod whose network the plugin sets up.
package struct PodAttachment: Sendable {
    package var sandboxID: String
    package var podName: String
    package var podNamespace: String
    package var network: NetworkNamespace
    package var portMappings: [HostPortMapping] = []

    /// `network` is the sandbox's network namespace, and `podName` identifies the sandbox's pod.
    package init(
        sandboxID: String, podName: String, podNamespace: String, network: NetworkNamespace
    ) {
        self.sandboxID = sandboxID
        self.podName = podName
        self.podNamespace = podNamespace
        self.network = network
    }
}

/// A Calico-like plugin: assigns an address from the node's block and annotates the pod with it.
///
/// Upstream: projectcalico cni-plugin `cmdAdd`, which patches the pod's annotations
/// `cni.projectcalico.org/containerID`, `podIP` and `podIPs` with the address and `/32`.
package struct CalicoPlugin: NetworkPlugin {
    package let failure: String? = nil
    private let ipam: IPAM
    private let isAuthorized: @Sendable () -> Bool
    private let annotate: @Sendable (PodAttachment) async -> String?

    /// `isAuthorized` says whether the API server still accepts the plugin's credentials. `annotate` writes the
    /// annotations through the API, under the plugin's own identity, and returns the error if no API server answers.
    package init(
        ipam: IPAM, isAuthorized: @escaping @Sendable () -> Bool = { true },
        annotate: @escaping @Sendable (PodAttachment) async -> String? = { _ in nil }
    ) {
        self.ipam = ipam
        self.isAuthorized = isAuthorized
        self.annotate = annotate
    }

    package func attach(_ sandbox: PodAttachment) async throws(CRI.Failure) {
        guard isAuthorized() else {
            throw CRI.Failure(
                .unknown,
                "error getting ClusterInformation: connection is unauthorized: Unauthorized")
        }
        guard let host = sandbox.network.host,
            let address = ipam.allocate(on: host.name, for: sandbox.sandboxID)
        else {
            throw CRI.Failure(.unknown, "no IPs available in pools: [\(ipam.pool)]")
        }
        let device = "cali" + Digest.sha1.hex(Array(sandbox.sandboxID.utf8)).prefix(11)
        host.network.addRouted(sandbox.network, address: address, device: device)
        for block in ipam.blocks(of: host.name) {
            host.network.announce(block, at: host.addresses[0])
        }
        if let error = await annotate(sandbox) {
            throw CRI.Failure(.unknown, "error getting ClusterInformation: " + error)
        }
    }

    package func detach(_ sandbox: PodAttachment) async { ipam.release(of: sandbox.sandboxID) }
}
