import API
import Cluster
import ContainerRuntime
package import Simulation

/// A pod whose container still runs, although the API server no longer has the pod.
///
/// This happens after a forced deletion, until the kubelet learns of the deletion. The API of a
/// real cluster cannot show such a pod.
package struct ForgottenPod: Sendable {
    package let subject: History.Subject
    package let uid: String
    package let node: String
}

extension ClusterReader {
    /// The forgotten pods outside `kube-system`, node by node. Empty while no API server runs.
    package var forgottenPods: [ForgottenPod] {
        guard cluster.apiServer != nil else { return [] }
        // A mirror pod's UID differs from that of the static pod that the kubelet runs.
        let known = Set(
            items(.pod).map {
                $0.metadata.annotation("kubernetes.io/config.mirror") ?? $0.metadata.uid
            })
        return cluster.machines.filter(\.isOn).flatMap { machine in
            machine.runtime.podSandboxes(ofPod: nil).filter(\.isReady).map(\.config).filter { pod in
                pod.namespace != "kube-system" && !known.contains(pod.uid)
                    && machine.runtime.containers(ofPod: pod.uid).contains { $0.state == .running }
            }.map { pod in
                ForgottenPod(
                    subject: History.Subject(
                        kind: Pod.kind, namespace: pod.namespace, name: pod.name),
                    uid: pod.uid, node: machine.plan.name)
            }
        }
    }
}
