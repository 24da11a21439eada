import Encoding
package import Etcd
import Kubeadm
import PodNetwork
import Simulation

/// An etcd cluster of several members that reach consensus with Raft.
///
/// ```
///   API server ──EtcdBalancer──▶ etcd1:2379 ◀──:2380──▶ etcd2 ◀──:2380──▶ etcd3
///                                     └────────────:2380──────────────────┘
/// ```
/// kubeadm calls this an external etcd: each member has a machine of its own, and the manifest of
/// kube-apiserver names their addresses. The members of a stacked etcd are the static pods of the
/// control-plane nodes; `StackedEtcd` adds them to this group as they start.
///
/// Differs: the machines of an external etcd have no files and no login; their disks are in memory, or
/// folders in `--data-dir`.
package final class EtcdGroup: Sendable {
    /// A member and its machine.
    struct Seat: Sendable {
        var host: Topology.EtcdHost
        var member: EtcdMember
        var network: NetworkNamespace
        /// Distinguishes etcd clusters that were created on the same machines.
        var lineage = 0
    }

    /// An event from a member. The member has either reported a change in the group, or its process has exited.
    package enum Event: Sendable {
        case news(MemberNews)
        case death
    }

    private struct State {
        /// The members and their machines, sorted by address.
        var seats: [Seat] = []
        var listeners: [String: [Listener]] = [:]
        var observer: (@Sendable (_ member: String, Event) -> Void)?
    }
    let network: SimulatedNetwork
    /// Whether the group's members run in pods.
    package let isStacked: Bool
    private let state: Confined<State>
    let wires: PeerNetworkTransport

    /// Each member stores its data in a folder of `directory`, or in memory. Returns nil if the
    /// topology has neither etcd machines nor a stacked etcd.
    ///
    /// - Throws: If the directory cannot be used. The message says why.
    init?(
        _ topology: Topology, _ network: SimulatedNetwork, directory: String?
    ) throws(ClusterError) {
        guard !topology.etcdHosts.isEmpty || topology.isStacked else { return nil }
        if let directory, EtcdProcess.holdsSingleMember(directory) {
            throw ClusterError(
                "etcd: \(directory) holds an etcd of one member: leave --etcd-members out")
        }
        let simulation = network.simulation
        let state = Confined(simulation, State())
        let wires = PeerNetworkTransport(network)
        let configurations = topology.etcdConfigurations
        for (host, configuration) in zip(topology.etcdHosts, configurations) {
            let member: EtcdMember
            do {
                member = try EtcdMember(
                    simulation: simulation, configuration: configuration, group: configurations,
                    dataDirectory: directory.map { "\($0)/\(host.name)" }, transport: wires
                ) { state.value.observer?(host.name, .news($0)) }
            } catch { throw ClusterError(error.description) }
            let namespace = network.makeHost(host.name, addresses: [host.address])
            wires.add(member, on: namespace)
            state.value.seats.append(Seat(host: host, member: member, network: namespace))
        }
        isStacked = topology.isStacked
        self.network = network
        self.state = state
        self.wires = wires
    }

    var seats: [Seat] { state.value.seats }

    /// Adds a member to the group. It replaces any other member on the same machine.
    func take(_ seat: Seat) {
        state.value.seats = (seats.filter { $0.host.name != seat.host.name } + [seat]).sorted {
            $0.host.address < $1.host.address
        }
        wires.add(seat.member, on: seat.network, lineage: seat.lineage)
    }

    func vacate(_ name: String) {
        state.value.seats.removeAll { $0.host.name == name }
        wires.remove(from: name)
    }

    /// Reports an event of the member on the machine `name` to the observer.
    func report(_ event: Event, of name: String) {
        if case .death = event { wires.note(.crash(name)) }
        state.value.observer?(name, event)
    }

    /// The seed and the start time of the simulation that created the members' data.
    var origin: DiskOrigin? { seats.first?.member.origin }

    /// Stops all members and unlocks their directories, as when the program exits.
    package func close() { for seat in seats { seat.member.close() } }

    /// The members' names, in the order `etcd1`, `etcd2` and so on.
    package var names: [String] { seats.map(\.host.name) }

    /// The members, in the order of `names`.
    var members: [EtcdMember] { seats.map(\.member) }

    /// Sets `observer` to be called for every later event of a member.
    package func observe(_ observer: @escaping @Sendable (_ member: String, Event) -> Void) {
        state.value.observer = observer
    }

    /// The latest elections, writes and faults.
    package var record: RaftRecord { wires.record.value }

    /// The current state of the members, and the partitions between them.
    package var presentState: RaftRecord.State { wires.state }

    func seat(at address: IPv4Address) -> Seat? { seats.first { $0.host.address == address } }

    package func member(_ name: String) -> EtcdMember? { seat(name)?.member }

    private func seat(_ name: String) -> Seat? { seats.first { $0.host.name == name } }

    /// A client on the machine `host`.
    func balancer(for host: NetworkNamespace) -> EtcdBalancer {
        var addresses: [String: IPv4Address] = [:]
        for seat in seats { addresses[seat.host.name] = seat.host.address }
        let network = self.network
        return EtcdBalancer(network.simulation, seats.map(\.member)) { [addresses] member in
            guard let address = addresses[member.configuration.name] else { return false }
            let endpoint = PodNetwork.Endpoint(address, ComponentPorts.etcd)
            return (try? network.route(from: host, to: endpoint)) != nil
        }
    }

    // MARK: - Life

    func start() throws(ClusterError) { for name in names { try start(name) } }

    /// Starts a member with the data on its disk. Does nothing if the member is running.
    ///
    /// - Throws: If its ports are taken or its data cannot be used.
    package func start(_ name: String) throws(ClusterError) {
        guard let seat = seat(name), !seat.member.isRunning else { return }
        do {
            let listeners = [
                try seat.network.listen(ComponentPorts.etcd),
                try seat.network.listen(ComponentPorts.etcdPeer),
            ]
            state.value.listeners[name] = listeners
            for listener in listeners { greet(listener) }
        } catch { throw ClusterError("\(name) cannot listen: \(error.text)") }
        do { try seat.member.start() } catch { throw ClusterError(error.description) }
        wires.note(.start(name))
    }

    /// Accepts connections and closes them. Requests and messages are passed as values instead.
    private func greet(_ listener: Listener) {
        network.simulation.spawn("etcd port") {
            while let connection = try? await listener.accept() { connection.close() }
        }
    }

    /// Kills the process of a member; its disk stays.
    package func crash(_ name: String) {
        guard let seat = seat(name), seat.member.isRunning else { return }
        for listener in state.value.listeners.removeValue(forKey: name) ?? [] { listener.close() }
        seat.member.stop()
        report(.death, of: name)
    }
}

extension Topology {
    static func etcdConfiguration(of host: EtcdHost) -> EtcdConfiguration {
        EtcdConfiguration(
            name: host.name, peerURL: "https://\(host.address):\(ComponentPorts.etcdPeer)",
            clientURL: "https://\(host.address):\(ComponentPorts.etcd)")
    }

    /// The configuration of each member, on the master or on separate machines. Never empty.
    var etcdConfigurations: [EtcdConfiguration] {
        let stacked = EtcdHost(name: controlPlane.name, address: controlPlane.address)
        return (etcdHosts.isEmpty ? [stacked] : etcdHosts).map { host in
            var configuration = Self.etcdConfiguration(of: host)
            configuration.setQuota(etcdQuotaBytes)
            return configuration
        }
    }
}
