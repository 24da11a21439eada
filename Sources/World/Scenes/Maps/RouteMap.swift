import API
import Cluster
import Diagnosis
import Encoding
import Phrases
import PodNetwork
import Simulation

/// The scene `service` for a connection that involves no Service. It shows the interfaces and routes along the path.
///
/// ```
///   client ─veth─▶ route ─eth0─▶ network ─eth0─▶ route ─veth or bridge─▶ pod
/// ```
/// The routes are those that the machines have now.
struct RouteMap {
    /// A thing on the packet's path, and the interface through which the packet arrives there.
    private struct Station {
        var shape: Shape
        /// The station's machine, or nil for the network between the machines.
        let host: String?
        var device: Phrase = ""
        var caption: Phrase = ""
    }

    private static let y = 190

    private let maker: SceneMaker
    private let exchange: Exchange
    private let journey: Journey
    private var stations: [Station] = []

    /// Returns nil unless `exchange` is a single connection to a pod's address, without a DNS lookup.
    init?(_ maker: SceneMaker, _ exchange: Exchange) {
        guard exchange.connections.count == 1, exchange.question == nil,
            let journey = exchange.connections.first, journey.rewrites.isEmpty,
            let pod = maker.reader.pod(at: journey.target.address.description),
            pod.spec["hostNetwork"] != true,
            let source = maker.cluster.node(journey.sourceHost)?.network,
            let target = maker.cluster.node(pod.spec.text("nodeName"))?.network
        else { return nil }
        self.maker = maker
        self.exchange = exchange
        self.journey = journey
        let palette = Palette(Census(maker.reader).pods)
        func shape(of pod: Item) -> Shape {
            palette.shape(of: PodMark(pod), in: Rect(0, 0, 104, 44)).with {
                $0.note = Phrase(pod.status.text("podIP"))
            }
        }
        let sender =
            journey.isFromPod ? maker.reader.pod(at: journey.source.address.description) : nil
        stations = [
            Station(
                shape: sender.map(shape)
                    ?? Shape(.terminal, "client", Rect(0, 0, 96, 40), "$ \(exchange.program)"),
                host: source.name),
            table(of: source, through: Self.veth(of: source, to: journey.source.address)),
        ]
        if source !== target {
            let device = Phrase(route(on: source)?.device ?? "")
            stations += [
                Station(
                    shape: Shape(.chip, "network", Rect(0, 0, 70, 34), Phrase("network", "网络")),
                    host: nil, device: device,
                    caption: Phrase(
                        "The packet leaves {0} through {1}.", "数据包经 {1} 离开 {0}。",
                        Phrase(source.name), device)),
                table(of: target, through: "eth0"),
            ]
        }
        let veth = Self.veth(of: target, to: journey.target.address)
        stations.append(
            Station(
                shape: shape(of: pod), host: target.name, device: veth,
                caption: Phrase(
                    "A veth pair, a virtual cable, carries the packet into the pod {0}.",
                    "一对 veth（虚拟网线）把数据包送进 Pod {0}。", Phrase(pod.name))))
        var x = source === target ? 200 : 20
        for index in stations.indices {
            let box = stations[index].shape.box
            stations[index].shape.box = Rect(x, Self.y - box.height / 2, box.width, box.height)
            x += box.width + (index == 0 || index == stations.count - 2 ? 76 : 56)
        }
    }

    private func route(on host: NetworkNamespace) -> IPRoute? {
        (host.routes + host.network.announcedRoutes(for: host))
            .filter { $0.destination.contains(journey.target.address) }
            .max { $0.destination.prefixLength < $1.destination.prefixLength }
    }

    /// The host's end of the veth pair that leads to `address`; empty if the address is the host's own.
    private static func veth(of host: NetworkNamespace, to address: IPv4Address) -> Phrase {
        host.links.contains { $0.peer?.owns(address) == true } ? "veth" : ""
    }

    private func table(of host: NetworkNamespace, through device: Phrase) -> Station {
        let route = route(on: host)
        let destination = route.map {
            $0.destination == IPRoute.everywhere ? "default" : "\($0.destination)"
        }
        let next = route.map { $0.gateway.map { "via \($0)" } ?? "dev \($0.device)" }
        var shape = Shape(
            .card, "route \(host.name)", Rect(0, 0, 186, 76),
            Phrase("route", "路由"), note: destination.map { Phrase($0) } ?? Phrase("none", "无"),
            names: ["route", "路由"])
        shape.remark = Phrase(next ?? "")
        let line = Phrase([destination, next].compactMap(\.self).joined(separator: " "))
        return Station(
            shape: shape, host: host.name, device: device,
            caption: Phrase(
                "{0} looks up {1} in its routing table: {2}.", "{0} 在路由表中查找 {1}：{2}。",
                Phrase(host.name), "\(journey.target.address)", route == nil ? shape.note : line))
    }

    /// The index of the last station to which the packet was sent.
    private var end: Int {
        switch journey.end {
        case .accepted, .nobodyListens, .ingressPolicy, .noWayBack: stations.count - 1
        default:
            min(
                stations.count - 1,
                (stations.lastIndex { $0.host == journey.end.host && $0.shape.form == .card } ?? 1)
                    + 1)
        }
    }

    private func way(to index: Int) -> Path {
        func edge(_ shape: Shape, _ side: Int) -> Point {
            shape.box.centre.moved(x: side * (shape.form == .pod ? 22 : shape.box.width / 2))
        }
        return Path(edge(stations[index - 1].shape, 1), edge(stations[index].shape, -1))
    }

    private func isLost(at index: Int) -> Bool { index == end && !journey.hasArrived }

    var scene: Scene {
        var shapes = stations.dropFirst().map(\.shape)
        for run in stations.runs(by: \.host) {
            guard let host = run[0].host else { continue }
            let left = run[0].shape.box.x - 12
            let right = run[run.count - 1].shape.box.maxX + 12
            shapes.append(
                Shape(
                    .frame, "node \(host)", Rect(left, 80, right - left, 220), Phrase(host),
                    note: Phrase(
                        maker.cluster.node(host)?.network.addresses.first?.description ?? ""),
                    thing: "node/\(host)", names: [host]))
        }
        for index in stations.indices.dropFirst() {
            let way = way(to: index)
            let isLost = isLost(at: index)
            shapes += [
                Shape(
                    wire: "way \(index)", way, isLost ? .bad : index > end ? .faint : .plain,
                    head: isLost ? .cross : .arrow),
                Shape(
                    .tag, "device \(index)", Rect(around: way.middle.moved(y: -16), 52, 16),
                    stations[index].device, names: ["veth"]),
            ]
        }
        let fault = journey.hasArrived ? nil : maker.fault(of: exchange)
        shapes =
            [maker.client(stations[0].shape, of: exchange), .pageOnly(shapes)]
            + maker.way(of: journey, fault: fault ?? "") + maker.spread(of: exchange)
        let hops = (1...end).map { index in
            let way = way(to: index)
            let isLost = isLost(at: index)
            return Hop(
                key: "station \(index)", caption: (isLost ? fault : nil) ?? stations[index].caption,
                shapes: shapes,
                flights: [
                    Flight(
                        [way], "→ \(journey.target)", state: isLost ? .bad : .plain,
                        head: isLost ? .cross : .arrow, rest: way.middle.moved(y: 78)
                    ).marked(at: way.middle.moved(y: 18))
                ], lit: [stations[index].shape.id], details: ServiceMap.details(of: journey))
        }
        return Scene(
            kind: .service, title: SceneMaker.packetTitle, shapes: shapes,
            caption: fault
                ?? Phrase(
                    "Routes lead the packet to the pod's node, and a veth pair leads it into the pod.",
                    "路由把数据包送到 Pod 所在的节点，再由一对 veth 送进 Pod。"),
            film: Film("route \(exchange.run)", maker.typed(exchange.command), hops))
    }
}
