import Machine
import PodNetwork
import API
import AddOnSupport
import Client
import Encoding
import Simulation
import Userland

/// Runs on each node. For each address, one speaker answers ARP, so that its node gets the packets;
/// kube-proxy's rules do the rest.
///
/// If several speakers may serve a Service, the speaker whose node name sorts first announces the address.
struct Speaker: Sendable {
    private let process: Process
    private let host: NetworkNamespace
    private let loops: Operator
    private let services: Informer<Service>
    private let slices: Informer<EndpointSlice>
    private let nodes: Informer<Node>
    private let pools: Informer<IPAddressPool>
    private let advertisements: Informer<L2Advertisement>
    private let membership: Membership
    private let announced: Confined<Set<IPv4Address>>

    init(_ container: AddOnContainer) {
        process = container.process
        host = container.process.network
        loops = Operator("metallb-speaker", in: container)
        services = loops.watch(Service.self)
        slices = loops.watch(EndpointSlice.self)
        nodes = loops.watch(Node.self)
        pools = loops.watch(IPAddressPool.self)
        advertisements = loops.watch(L2Advertisement.self)
        membership = Membership(on: host, among: nodes)
        announced = Confined(container.simulation, [])
    }

    func run() async throws {
        guard host.host == nil else { throw StartFailure("the speaker needs hostNetwork: true") }
        _ = try process.listen(Membership.port)
        loops.sync(on: [services, slices, nodes, pools, advertisements, membership]) {
            announce(services.list().filter { announcer(of: $0) == host.name })
        }
        defer { announce([]) }
        try await loops.run(beside: [{ try await membership.run() }])
    }

    private func announcer(of service: Service) -> String? {
        guard let address = service.balancerAddress,
            let pool = pools.list().first(where: { $0.contains(address) })
        else { return nil }
        let covering = advertisements.list().filter { $0.covers(pool) }
        let serving = slices.of(service).flatMap(\.endpoints).filter { $0.conditions.ready ?? true }
            .map(\.nodeName)
        let isLocal = service.value["spec"]["externalTrafficPolicy"] == "Local"
        return nodes.list().filter { node in covering.contains { $0.allows(node) } }.first {
            membership.contains($0.metadata.name)
                && $0.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"]
                    == nil
                && (isLocal ? serving.contains($0.metadata.name) : !serving.isEmpty)
        }?.metadata.name
    }

    private func announce(_ services: [Service]) {
        for service in services where service.balancerAddress.map(announced.value.contains) == false
        {
            loops.events.record(
                service, .normal, reason: "nodeAssigned",
                message: "announcing from node \"\(host.name)\" with protocol \"layer2\"")
        }
        let addresses = Set(services.compactMap(\.balancerAddress))
        for address in addresses.union(announced.value) {
            host.network.setAnswering(addresses.contains(address), for: address, by: host)
        }
        announced.value = addresses
    }
}
