import Cluster
import Encoding
import PodNetwork
import Simulation

/// Measures the time during which a request to a Service would fail, because kube-proxy's rules on
/// the client's node lead to a closed port or to no pod.
///
/// ```
///   pod's port    open ──────────┐ closed
///   rule to pod   there ─────────┼──────┐ removed
///                                 ◀────▶ outage: 50 ms, which requests at 100 ms may miss
/// ```
/// The watch inspects every network change but modifies nothing, so a replay without the watch gives the same result.
final class OutageWatch: Sendable {
    /// The outages of one Service.
    struct Record: Sendable {
        /// How long each problem has lasted. Several problems can exist at once.
        private(set) var durations: [Problem: Duration] = [:]
        private(set) var total = Duration.zero
        private(set) var longest = Duration.zero
        /// When the first outage began.
        private(set) var start: SimulatedInstant?
        /// The latest time at which an outage was still under way.
        private(set) var end: SimulatedInstant?
        private var problems: Set<Problem> = []
        private var current = Duration.zero

        /// Records that `problems` exist starting at `now`.
        fileprivate mutating func note(_ problems: Set<Problem>, at now: SimulatedInstant) {
            extend(to: now)
            self.problems = problems
            if problems.isEmpty {
                current = .zero
            } else {
                start = start ?? now
                end = now
            }
        }

        /// If an outage is under way, adds the time up to `now` to its duration.
        fileprivate mutating func extend(to now: SimulatedInstant) {
            guard !problems.isEmpty, let end, end < now else { return }
            let elapsed = end.duration(to: now)
            for problem in problems { durations[problem, default: .zero] += elapsed }
            total += elapsed
            current += elapsed
            longest = max(longest, current)
            self.end = now
        }
    }

    private struct Watched {
        var record = Record()
        /// The node of each backend pod whose port has been seen open. If that port closes later,
        /// the node's state tells whether the pod has ended or the node is down.
        var nodes: [Endpoint: NetworkNamespace] = [:]
    }

    private let simulation: Simulation
    private let network: SimulatedNetwork
    private let client: NetworkNamespace
    /// What is known about each watched Service, by its cluster IP and port.
    private let watched: Confined<[Endpoint: Watched]>

    /// Starts to watch kube-proxy's rules for `services` on the control-plane node, from which the
    /// test requests are sent.
    init(_ services: [Endpoint], in cluster: Cluster) {
        simulation = cluster.simulation
        network = cluster.network
        client = cluster.controlPlane.network
        watched = Confined(
            simulation, Dictionary(services.map { ($0, Watched()) }) { first, _ in first })
        simulation.spawn("outage watch") { [self] in
            repeat { look() } while (try? await network.changes.wait()) != nil
        }
    }

    /// The outages of the Service at `address` up to now.
    func record(of address: Endpoint) -> Record {
        var record = watched.value[address]?.record ?? Record()
        record.extend(to: simulation.now)
        return record
    }

    private func look() {
        let backends = Self.backends(in: network.rules(of: client).tables.nat)
        for (address, var service) in watched.value {
            let pods = backends[address] ?? []
            service.nodes = service.nodes.filter { pods.contains($0.key) }
            var problems: Set<Problem> = pods.isEmpty ? [.noReadyPod] : []
            for pod in pods {
                if let owner = network.owner(of: pod.address), Self.listens(owner, on: pod.port) {
                    service.nodes[pod] = owner.host ?? owner
                } else if let node = service.nodes[pod] {
                    problems.insert(node.isUp ? .podEnded : .nodeDown)
                } else {
                    problems.insert(.notListening)
                }
            }
            service.record.note(problems, at: simulation.now)
            watched.value[address] = service
        }
    }

    private static func listens(_ pod: NetworkNamespace, on port: Int) -> Bool {
        (pod.host ?? pod).isUp && pod.listening(.tcp).contains { $0.port == port }
    }

    /// Returns the pod addresses to which kube-proxy's rules forward, for each cluster IP and TCP
    /// port.
    private static func backends(in nat: RuleTable) -> [Endpoint: [Endpoint]] {
        func destinations(of rule: Rule) -> [Endpoint] {
            switch rule.action {
            case .dnat(let pod): [pod]
            case .jump(let chain): nat[chain].flatMap(destinations)
            default: []
            }
        }
        var backends: [Endpoint: [Endpoint]] = [:]
        for rule in nat["KUBE-SERVICES"] {
            var address: IPv4Address?
            var port: Int?
            for match in rule.matches {
                if case .destination(let block) = match { address = block.base }
                if case .port(.tcp, let number) = match { port = number }
            }
            if let address, let port { backends[Endpoint(address, port)] = destinations(of: rule) }
        }
        return backends
    }
}
