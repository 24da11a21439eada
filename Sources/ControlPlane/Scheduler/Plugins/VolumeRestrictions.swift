import API

/// Rejects all nodes if one of the pod's `ReadWriteOncePod` claims is in use by another pod.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/volumerestrictions.
struct VolumeRestrictions: PreFilterPlugin, FilterPlugin {
    let name = "VolumeRestrictions"

    func preFilter(_ pod: PodInfo, _ cluster: Snapshot) -> (any FilterPlugin)? {
        if pod.claims.exclusive.isEmpty { return nil }
        let isTaken = cluster.nodes.contains { node in
            node.pods.contains { name, other in
                name.namespace == pod.pod.metadata.namespace
                    && other.pod.spec.volumes.contains { volume in
                        volume.claimName(inPod: name.name).map(pod.claims.exclusive.contains)
                            ?? false
                    }
            }
        }
        return isTaken ? self : nil
    }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        Rejection(
            [
                "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode "
                    + "already in-use by another pod"
            ], isResolvable: true)
    }
}
