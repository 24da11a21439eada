import API
import AddOnSupport
import Client
import Encoding
import PodNetwork
import Simulation

/// The nodes whose speakers are reachable from this speaker. Membership does not depend on the Node objects in the API.
///
/// Differs: a speaker notices after exactly five seconds that another one is gone; MetalLB's speakers gossip.
struct Membership: ChangeSource {
    /// The port on which the speakers communicate. Upstream: `METALLB_ML_BIND_PORT`.
    static let port = 7946
    private static let detectionTime = Duration.seconds(5)

    private let host: NetworkNamespace
    private let nodes: Informer<Node>
    private let members: Confined<Set<String>>
    private let handlers: Confined<[@Sendable () -> Void]>

    init(on host: NetworkNamespace, among nodes: Informer<Node>) {
        self.host = host
        self.nodes = nodes
        members = Confined(host.network.simulation, [])
        handlers = Confined(host.network.simulation, [])
    }

    func contains(_ node: String) -> Bool { members.value.contains(node) }

    func onAnyChange(_ handler: @escaping @Sendable () -> Void) { handlers.value.append(handler) }

    /// Tracks which speakers are reachable until the task is cancelled.
    func run() async throws {
        while true {
            if !reachableNodes.isSuperset(of: members.value) {
                try await host.network.simulation.sleep(for: Self.detectionTime)
            }
            let reachable = reachableNodes
            if reachable != members.value {
                members.value = reachable
                for handler in handlers.value { handler() }
            }
            try await host.network.changes.wait()
        }
    }

    private var reachableNodes: Set<String> {
        Set(ReconcileCost.ignoring { nodes.list() }.filter(isReachable).map(\.metadata.name))
    }

    private func isReachable(_ node: Node) -> Bool {
        let addresses = node.value["status"]["addresses"].array ?? []
        return addresses.compactMap { IPv4Address($0["address"].string ?? "") }.contains {
            host.network.passage(from: host, to: PodNetwork.Endpoint($0, Self.port)) != nil
        }
    }
}
