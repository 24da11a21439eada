import API
import Diagnosis
import Encoding
import Phrases
import PodNetwork
import Simulation

/// The traffic between the user, the Services and the pods in the map `cluster`.
extension ClusterMap {
    /// The most connections of one command that a film shows.
    private static let connectionsMax = 6

    /// A bar for each Service, a line to each of its ready pods, and the requests of `traffic`.
    func services(of census: Census, _ placed: [PodsShape]) -> [Shape] {
        let shown = bars(in: census)
        let others = Self.services(in: census).filter { other in
            !shown.contains { $0.subject == other.subject }
        }
        return shown.enumerated().flatMap { index, service in
            let box = floor.bar(index)
            let backends = census.backends(of: service)
            let hue = backends.last.flatMap { palette.hue(of: $0) ?? palette.spareHue(index) }
            let ids = Set(backends.map(\.id))
            let tails = placed.filter { $0.pods.contains { ids.contains($0.id) } }.map {
                (id: $0.shape.id, points: Self.tail(of: $0.shape, among: placed, to: box.y + 3))
            }
            let stems = tails.map {
                Shape(wire: "\(service.argument) \($0.id)", Path($0.points), head: .dot, hue: hue)
            }
            return [bar(of: service, in: box, census).with { $0.hue = hue }] + stems
                + (flows.reading(of: service, in: census).map {
                    traffic($0, to: service, in: box, tails.map(\.points), hue: hue)
                } ?? [])
        } + others.map { bar(of: $0, in: .zero, census) }
    }

    /// Returns the Services that get a bar. The most recently used Services are chosen.
    private func bars(in census: Census) -> [Item] {
        let all = Self.services(in: census)
        return Self.order(byRanks: all.map { rank($0.subject) })
            .prefix(Floor.barsMax).sorted().map { all[$0] }
    }

    private func bar(of service: Item, in box: Rect, _ census: Census) -> Shape {
        let ready = census.endpoints(of: service).filter(\.isReadyEndpoint)
        let pods = census.backends(of: service).map { Phrase($0.name) }
        let dead = ready.count { $0["targetRef"] != nil } - pods.count
        let alias = service.spec["externalName"].string.map { Phrase($0) }
        let reach = Phrase(
            ready.count == 1 ? "1 endpoint" : "\(ready.count) endpoints", "\(ready.count) 个端点")
        return Shape(
            .bar, service.argument, box,
            "Service \(service.namespace == "default" ? "" : service.namespace + "/")\(service.name) \(service.spec.text("clusterIP"))",
            note: alias ?? reach
                + (dead > 0 ? Phrase(", \(dead) without a pod", "，\(dead) 个没有 Pod") : ""),
            state: dead > 0 ? .busy : ready.isEmpty ? .open : .plain, thing: service.argument,
            names: [service.name]
        ).inTerminal(
            as: .link, "\(service.title) \(service.spec.text("clusterIP"))",
            value: pods.isEmpty
                ? alias ?? Phrase("no ready pod", "没有就绪的 Pod") : .list(Phrase.first(3, of: pods)))
    }

    private func traffic(
        _ reading: Flow.Reading, to service: Item, in bar: Rect, _ tails: [[Point]], hue: Int?
    )
        -> [Shape]
    {
        let id = "traffic \(service.argument)"
        let entrance = fromUser(to: bar.centre.y)
        var wires: [Shape] = []
        if reading.isAnswered {
            wires.append(Shape(wire: id, Path(entrance + [bar.left]), .good, hue: hue))
            wires += tails.enumerated().map {
                Shape(wire: "\(id) \($0)", Path($1.reversed()), .good, hue: hue)
            }
        }
        if reading.isFailing {
            let way = (entrance + [bar.left.moved(x: -8)]).map { $0.moved(y: 9) }
            wires.append(Shape(wire: "\(id) fails", Path(way), .bad, head: .cross))
        }
        let place = floor.isFolded ? Rect(8, 322, 116, 18) : Rect(170, 338, 220, 18)
        return wires.map { $0.with { $0.pulses = true } }
            + [Shape(.tag, "traffic", place, reading.label, state: reading.state)]
    }

    // MARK: - Ways

    /// Returns the line from `pod` down to `y`. The line starts below the pod's name. If another pod is in the way, the
    /// line runs beside the pods instead.
    private static func tail(of pod: Shape, among placed: [PodsShape], to y: Int) -> [Point] {
        let box = pod.box
        let isCovered = placed.contains {
            $0.shape.box.y > box.y && abs($0.shape.box.centre.x - box.centre.x) < box.width * 3 / 4
        }
        guard isCovered else {
            let start = box.bottom.moved(y: pod.note.isEmpty ? 19 : 33)
            return [start, Point(start.x, max(y, start.y + 4))]
        }
        let start = box.centre.moved(x: box.height / 2)
        let x = box.maxX + 1
        return [start, Point(x, start.y), Point(x, y)]
    }

    private func fromUser(to y: Int) -> [Point] {
        let start = Point(Floor.user.maxX, max(y, Floor.user.y + 6))
        let x = floor.rooms[0].box.x - 16
        return [start, Point(x, start.y), Point(x, y)]
    }

    // MARK: - Hops

    /// Whether `exchange` goes to something other than the API server.
    static func isConnection(_ exchange: Exchange) -> Bool {
        exchange.request == nil && exchange.distrust == nil
            && exchange.connections.first.map { !$0.dialled.address.isLoopback } == true
    }

    /// A hop for each connection of `exchanges`, including those that a proxy has opened.
    func hops(ofConnections exchanges: [Exchange]) -> [Hop] {
        let placed = Array(placedPods(of: present).joined())
        return exchanges.prefix(Self.connectionsMax).flatMap { exchange in
            var journeys = exchange.connections[...]
            var hops: [Hop] = []
            while let sent = journeys.popFirst() {
                // In the mode `userspace`, kube-proxy opens the connection that reaches the pod.
                var delivered = sent
                if case .accepted(_, "kube-proxy") = sent.end, let own = journeys.popFirst() {
                    delivered = own
                }
                hops.append(
                    hop(
                        "connection \(exchange.run) \(hops.count)", sent, delivered, exchange,
                        placed))
            }
            return hops
        }
    }

    private func hop(
        _ key: String, _ sent: Journey, _ delivered: Journey, _ exchange: Exchange,
        _ placed: [PodsShape]
    ) -> Hop {
        func pod(at address: IPv4Address) -> (shape: Shape, pod: PodMark)? {
            placed.lazy.compactMap { shape, pods in
                pods.first { $0.address == address.description }.map { (shape, $0) }
            }.first
        }
        let service = maker.examiner.service(dialledIn: sent)
        let bar = bars(in: present).firstIndex { $0.subject == service?.subject }.map(floor.bar)
        let y = bar?.y ?? floor.lane
        let sender = pod(at: sent.source.address)
        let receiver = pod(at: delivered.target.address)
        let start: [Point] =
            sender.map { Self.tail(of: $0.shape, among: placed, to: y) }
            ?? bar.map { fromUser(to: $0.centre.y) + [$0.left] } ?? fromUser(to: y)
        let end: [Point] =
            receiver.map { Array(Self.tail(of: $0.shape, among: placed, to: y).reversed()) }
            ?? [start[start.count - 1].moved(x: 14)]
        // A connection has the Service's address when it enters the bar, and the pod's address when it leaves.
        let legs: [Path] =
            bar == nil ? [Path(start + end)] : [Path(start)] + (receiver == nil ? [] : [Path(end)])
        let address = receiver == nil ? sent.dialled : delivered.target
        let name = Phrase(receiver?.pod.label ?? delivered.target.description)
        let who = sender.map { Phrase($0.pod.label) } ?? Phrase(exchange.program)
        let caption =
            if !delivered.hasArrived {
                maker.fault(of: exchange) ?? Phrase("The connection does not arrive.", "连接没有到达。")
            } else if let service {
                Phrase(
                    "{0} connects to the Service {1}, which passes the connection on to {2}.",
                    "{0} 连接 Service {1}，连接被转给 {2}。", who, Phrase(service.name), name)
            } else {
                Phrase("{0} connects straight to {1}.", "{0} 直接连接到 {1}。", who, name)
            }
        let client = Moment(client: sender == nil ? "$ \(exchange.program)" : nil)
        return Hop(
            key: key, caption: caption, shapes: shapes(of: present, client),
            flights: [
                Flight(
                    legs, delivered.hasArrived ? "\(address)" : Phrase("fails", "失败"),
                    state: delivered.hasArrived ? .plain : .bad,
                    head: delivered.hasArrived ? .arrow : .cross, rest: end[0].moved(y: -21)
                ).marked(at: nil)
            ],
            lit: [sender?.shape.id ?? "user", service?.argument, receiver?.shape.id].compactMap(
                \.self),
            details: ServiceMap.details(of: sent))
    }

    /// The calls of `etcdctl`, which bypass the API server.
    func hops(ofCalls calls: [EtcdCall]) -> [Hop] {
        calls.suffix(2).map { call in
            Hop(
                key: "etcd call \(call.run)",
                caption: call.isAnswered
                    ? Phrase(
                        "etcdctl talks to etcd directly. The API server and its gates are not asked.",
                        "etcdctl 直接访问 etcd，不经过 API 服务器和它的关卡。")
                    : Phrase("The call of etcdctl to etcd fails.", "etcdctl 对 etcd 的调用失败了。"),
                shapes: shapes(of: present, Moment(client: "$ etcdctl")),
                flights: [
                    Flight(
                        [Floor.bypass], call.answer, state: call.isAnswered ? .plain : .bad,
                        head: call.isAnswered ? .arrow : .cross)
                ],
                lit: ["user", Examiner.Component.etcd.id], details: call.details)
        }
    }
}
