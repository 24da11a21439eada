import API
package import Client
package import ContainerRuntime
import PodNetwork

/// Annotates a pod with the address that its network plugin assigned, as Calico's plugin does.
///
/// The client carries the plugin's own identity (`calico-node`), not the kubelet's.
package struct CalicoAnnotator: Sendable {
    private let client: KubeClient

    package init(_ client: KubeClient) { self.client = client }

    /// Returns the error if no API server answers. Ignores other errors, since a new static pod has no mirror pod yet.
    package func annotate(_ attachment: PodAttachment) async -> String? {
        guard let address = attachment.network.addresses.first else { return nil }
        let block = "\(address)/32"
        let annotations: Value = [
            "cni.projectcalico.org/containerID": .string(attachment.sandboxID),
            "cni.projectcalico.org/podIP": .string(block),
            "cni.projectcalico.org/podIPs": .string(block),
        ]
        do throws(Status) {
            _ = try await client.patch(
                Pod.self, namespace: attachment.podNamespace, name: attachment.podName,
                type: MediaType.mergePatch, ["metadata": ["annotations": annotations]])
        } catch {
            if error.reason == .serviceUnavailable { return error.message }
        }
        return nil
    }
}
