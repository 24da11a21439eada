import Etcd
import PodNetwork
import Simulation

/// The etcd instances that run in ordinary pods, separate from the cluster's etcd.
///
/// Their data is lost when the container ends. A client of port 2379 in the same pod calls the etcd
/// directly, without gRPC, as the cluster's API server does.
final class PodEtcds: Sendable {
    private let members: Confined<[ObjectIdentifier: EtcdMember]>

    init(_ simulation: Simulation) { members = Confined(simulation, [:]) }

    /// The one that answers in the network of a pod; nil if there is none now.
    func member(in network: NetworkNamespace) -> EtcdMember? {
        members.value[ObjectIdentifier(network)]
    }

    /// Serves a fresh etcd in `network` until `life` ends.
    func serve(
        in network: NetworkNamespace, _ simulation: Simulation, quotaBytes: Int64?,
        until life: () async -> Void
    ) async throws(EtcdError) {
        let member = try EtcdMember(simulation: simulation, dataDirectory: nil)
        try member.start(quotaBytes: quotaBytes)
        members.value[ObjectIdentifier(network)] = member
        await life()
        members.value[ObjectIdentifier(network)] = nil
        member.stop()
    }
}
