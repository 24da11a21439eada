import API
import Cluster
import ContainerRuntime
import Diagnosis
import Encoding
import Machine
import PodNetwork
import Simulation

/// A port of a Service.
package struct TrafficTarget: Hashable, Sendable {
    package let namespace: String
    package let service: String
    package let port: Int
    /// Whether requests use HTTP. If false, a request only opens a connection, as for a database.
    package var speaksHTTP = true
}

/// Sends single requests to a Service from one machine, and determines the outcome of each.
///
/// The packet's `Journey` determines the outcome. The API server's cache is used only to find the
/// pod at an address, and to check whether that pod is being deleted.
struct TrafficClient {
    /// How long a server may take for its response.
    private static let responseLimit: Duration = .seconds(1)

    private let target: TrafficTarget
    private let reader: ClusterReader
    private let source: NetworkNamespace
    /// The Service's address when it was last seen.
    private var address: IPv4Address
    /// The last known pod at each address. Used if the pod is gone or the API server is down.
    private var backends: [IPv4Address: TrafficOutcome.Backend] = [:]

    init(
        _ target: TrafficTarget, at address: IPv4Address, from source: NetworkNamespace,
        reader: ClusterReader
    ) {
        self.target = target
        self.address = address
        self.source = source
        self.reader = reader
    }

    /// Sends `GET /` over a new connection.
    mutating func send() async -> TrafficOutcome {
        let service = reader.item(.service, target.service, in: target.namespace)
        address = service.flatMap { IPv4Address($0.spec.text("clusterIP")) } ?? address
        let (journey, connection) = await source.network.attemptConnection(
            from: source, to: PodNetwork.Endpoint(address, target.port))
        if connection == nil, journey.rewrites.isEmpty {
            let isDeleted = service == nil && reader.cluster.apiServer != nil
            return .failed(isDeleted ? .noService : Self.cause(atService: journey.end))
        }
        let backend = backend(at: journey.target, of: service)
        guard let connection else { return .failed(cause(of: journey, to: backend)) }
        defer { connection.close() }
        guard target.speaksHTTP else { return .answered(by: backend) }
        guard let status = await status(over: connection) else { return .failed(.noResponse) }
        return status < 400 ? .answered(by: backend) : .failed(.httpError)
    }

    /// Returns the CPU cost that the last request caused on its server. Works even behind a proxy or after a timeout.
    ///
    /// - Complexity: O(nodes).
    func takeCost() -> RequestCost? {
        reader.cluster.machines.compactMap {
            $0.runtime.processors.takeRequestCost(of: sender)
        }.first
    }

    private var sender: String { "\(target.namespace)/\(target.service):\(target.port)" }

    private func status(over connection: Connection) async -> Int? {
        let simulation = reader.cluster.simulation
        let headers = HTTPHeaders([
            ("Host", target.service), ("User-Agent", "kubarium-traffic"), ("Connection", "close"),
            (RequestCost.senderHeader, sender),
        ])
        let alarm = simulation.spawn("traffic limit") {
            if (try? await simulation.sleep(for: Self.responseLimit)) != nil { connection.close() }
        }
        defer { alarm.cancel() }
        try? await HTTP1.writeRequest(
            HTTPRequest(method: "GET", target: "/", headers: headers), to: connection)
        return try? await HTTP1.readResponseHead(from: HTTP1.Reader(simulation, connection)).status
    }

    // MARK: - Pods

    private mutating func backend(at endpoint: PodNetwork.Endpoint, of service: Item?)
        -> TrafficOutcome.Backend
    {
        let text = endpoint.address.description
        let found = knownPod(at: endpoint.address) ?? service.flatMap { pod(at: text, of: $0) }
        if let pod = found {
            let container = Self.container(at: endpoint.port, of: pod)
            backends[endpoint.address] = TrafficOutcome.Backend(
                pod: pod.name, version: container?.text("image") ?? "")
        }
        return backends[endpoint.address] ?? TrafficOutcome.Backend(pod: text, version: "unknown")
    }

    /// Returns the pod that had `address` during an earlier request, if the pod still has that address. Terminating
    /// pods are excluded because their address may be reused, and `hostNetwork` pods because they share an address.
    private func knownPod(at address: IPv4Address) -> Item? {
        guard let name = backends[address]?.pod,
            let pod = reader.item(.pod, name, in: target.namespace),
            IPv4Address(pod.status.text("podIP")) == address, Pod(pod.value).isActive,
            pod.spec["hostNetwork"] != true
        else { return nil }
        return pod
    }

    /// The pod of the Service's endpoint at `address`.
    ///
    /// - Complexity: O(EndpointSlices of the namespace).
    private func pod(at address: String, of service: Item) -> Item? {
        let entry = reader.endpoints(of: service).first { $0.texts("addresses").contains(address) }
        guard let entry else { return nil }
        // An endpoint need not name its pod.
        let named = entry["targetRef"].flatMap {
            reader.item(.pod, $0.text("name"), in: target.namespace)
        }
        return named ?? reader.pods(behind: service).first { $0.status.text("podIP") == address }
    }

    /// The container that declares `port`, or else the first one.
    private static func container(at port: Int, of pod: Item) -> Value? {
        let containers = pod.spec.list("containers")
        return containers.first { $0.list("ports").contains { $0["containerPort"].int == port } }
            ?? containers.first
    }

    // MARK: - Causes

    /// The cause of failure for a packet that no Service rule has forwarded to a pod.
    private static func cause(atService end: Journey.End) -> TrafficOutcome.Cause {
        switch end {
        case .rejected, .nobodyListens: .noReadyPod
        case .dropped: .network
        default: .noRule
        }
    }

    /// The cause of failure for a packet that a Service rule has forwarded to `backend`.
    private func cause(of journey: Journey, to backend: TrafficOutcome.Backend)
        -> TrafficOutcome.Cause
    {
        let pod = reader.item(.pod, backend.pod, in: target.namespace)
        if pod.flatMap({ reader.cluster.node($0.spec.text("nodeName")) })?.isOn == false {
            return .nodeDown
        }
        switch journey.end {
        case .cut: return .nodeDown
        case .ingressPolicy, .egressPolicy: return .networkPolicy
        case .accepted, .rejected, .dropped, .noWayBack, .notForwarded: return .network
        case .unknownAddress, .hostDown, .nobodyListens: break
        }
        guard let pod, Pod(pod.value).isActive else { return .podEnded }
        let name = Self.container(at: journey.target.port, of: pod)?.text("name") ?? ""
        if reader.process(of: name, in: pod) == nil { return .containerEnded }
        guard case .nobodyListens(_, let listening) = journey.end else { return .network }
        return listening.isEmpty ? .notListening : .wrongPort
    }
}
