import PodNetwork

/// Network partitions between the cluster's machines.
///
/// Differs: a cut or a packet rule ends a watch at its next event, an interactive shell of `ssh` or `kubectl exec` at
/// its next prompt, and `kubectl attach` at once; real ones hang first. The exit status of a remote command still arrives.
extension Cluster {
    /// The machines that a partition can separate. External etcd machines come first.
    package var hostNames: [String] {
        topology.etcdHosts.map(\.name) + topology.machines.map(\.name)
    }

    /// Drops all packets from `source` to `target`. The opposite direction is not affected.
    package func cut(from source: String, to target: String) {
        network.setCut(from: source, to: target, true)
        etcdGroup?.wires.note(.networkChange)
    }

    /// Lets all packets between the machines pass again.
    package func heal() {
        network.removeCuts(among: hostNames)
        etcdGroup?.wires.note(.networkChange)
    }
}
