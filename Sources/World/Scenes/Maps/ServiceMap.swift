import API
import Cluster
import Diagnosis
import Encoding
import Phrases
import PodNetwork
import Simulation

/// The scene `service`: the path of a connection, and each backend of the Service with its number of connections.
struct ServiceMap {
    /// The mechanism that chose the backend.
    private enum Chooser {
        /// A rule of iptables or nftables, or IPVS.
        case random, roundRobin
        /// kube-proxy in the mode `userspace`.
        case process
        /// No backend was chosen, so the destination is still the address that was dialled.
        case nobody

        init(_ exchange: Exchange) {
            guard let journey = exchange.connections.first, let rewrite = journey.rewrites.first
            else {
                self = .nobody
                return
            }
            if case .accepted(_, "kube-proxy") = journey.end {
                self = .process
            } else {
                self = rewrite.chain == nil ? .roundRobin : .random
            }
        }
    }

    /// The most backends that are drawn.
    private static let backendsMax = 6
    /// The most connections in one film.
    private static let connectionsMax = 7
    /// The maximum number of rows for DNS lookups.
    private static let lookupsMax = 4
    private static let client = Rect(16, 208, 108, 40)
    private static let proxy = Rect(310, 76, 170, 58)
    private static let kernel = Rect(170, 164, 346, 124)
    private static let diamond = Rect(around: Point(395, 228), 140, 84)

    private let maker: SceneMaker
    private let last: Exchange
    /// The connections included in the counters, oldest first.
    private let counted: [Exchange]
    private let service: Item?
    private let chooser: Chooser
    private let palette: Palette
    /// Why the last connection has failed; nil if it has not.
    private let fault: Phrase?
    /// The terminal's shapes for the last connection: the kernels that rewrote it, and its receivers.
    private let ways: [Shape]
    /// The Service's endpoints, or the one address that was dialled.
    private var backends: [(address: String, pod: PodMark?, isReady: Bool)] = []

    /// The counters start at the most recent command that connected to the same address more than once.
    init(_ maker: SceneMaker, _ last: Exchange) {
        self.maker = maker
        self.last = last
        chooser = Chooser(last)
        let fault = maker.fault(of: last)
        self.fault = fault
        ways = last.connections.flatMap { maker.way(of: $0, fault: fault ?? "") }
        let alike = maker.exchanges.filter {
            $0.connections.first?.dialled == last.connections.first?.dialled
        }
        .reversed().prefix { [chooser] in Chooser($0) == chooser }
        let commands = Array(alike.reversed()).runs(by: \.command)
        counted = Array(commands[(commands.lastIndex { $0.count > 1 } ?? 0)...].joined())
        service = last.connections.first.flatMap(maker.examiner.service(dialledIn:))
        let census = Census(maker.reader)
        palette = Palette(census.pods)
        let endpoints = (service.map(maker.reader.endpoints) ?? []).map {
            ($0.texts("addresses").first ?? "", $0.isReadyEndpoint)
        }
        let reached =
            target(of: last).map { address in
                endpoints.contains { $0.0 == address } ? [] : [(address, true)]
            } ?? []
        let owners = Dictionary(
            maker.reader.items(.pod).filter { $0.spec["hostNetwork"] != true }.map {
                ($0.status.text("podIP"), $0)
            }
        ) { first, _ in first }
        backends = (endpoints + reached).map { ($0, owners[$0].map(PodMark.init), $1) }
            .sorted { ($0.pod?.name ?? "", $0.address) < ($1.pod?.name ?? "", $1.address) }
    }

    /// Returns the journey that ends at a backend. In `userspace` mode, this is kube-proxy's own connection.
    private func delivery(of exchange: Exchange) -> Journey? {
        exchange.connections.dropFirst(chooser == .process ? 1 : 0).first
    }

    /// Returns the address that the connection went to, or nil if no rule chose a backend of the Service.
    private func target(of exchange: Exchange) -> String? {
        service != nil && chooser == .nobody
            ? nil : delivery(of: exchange)?.target.address.description
    }

    /// Returns the box of a backend. If there are too many backends, the remaining ones share the last box.
    private func place(of address: String?) -> Rect? {
        guard let index = backends.firstIndex(where: { $0.address == address }) else { return nil }
        let count = min(backends.count, Self.backendsMax)
        let y =
            (count > 3 ? 196 : Self.diamond.centre.y) + (2 * min(index, count - 1) + 1 - count)
            * (count > 4 ? 29 : 42)
        return Rect(around: Point(690, y), 130, count > 4 ? 26 : 38)
    }

    /// Returns the path to `box`. The path of a lost connection ends well before the backend.
    private func way(to box: Rect, isLost: Bool) -> Path {
        let start =
            service == nil
            ? Self.client.centre.moved(x: 20)
            : chooser == .process ? Self.proxy.right : Self.diamond.right
        return Path(from: start, to: box.centre.moved(x: isLost ? -48 : -22))
    }

    private var entrance: [Path] {
        guard service != nil else { return [] }
        return [Path(Self.client.centre.moved(x: 20), Self.diamond.left)]
            + (chooser == .process ? [Path(Self.diamond.top, Self.proxy.bottom)] : [])
    }

    private func shapes(counting exchanges: some Collection<Exchange>) -> [Shape] {
        let first = last.connections.first ?? last.question
        let sender = first.flatMap {
            $0.isFromPod ? maker.reader.pod(at: $0.source.address.description) : nil
        }
        let client =
            sender.map { palette.shape(of: PodMark($0), in: Self.client) }
            ?? Shape(.terminal, "client", Rect(16, 210, 76, 36), "$ \(last.program)")
        let host = first?.rewrites.first?.host ?? first?.sourceHost ?? last.host
        let left = host == first?.sourceHost ? 8 : 150
        let right = staysOn(host) ? 770 : 524
        let frame = Shape(
            .frame, "host", Rect(left, 52, right - left, 244), Phrase(host), thing: "node/\(host)",
            names: [host])
        return [maker.client(client, of: last), .pageOnly([frame] + machinery(on: host))]
            + lookups() + ways + receivers(counting: exchanges)
    }

    /// Whether the last connection was addressed to `host` itself, for example to 127.0.0.1.
    private func staysOn(_ host: String) -> Bool {
        guard service == nil, let address = delivery(of: last)?.target.address else { return false }
        return address.description.hasPrefix("127.")
            || maker.cluster.node(host)?.network.addresses.first == address
    }

    private func machinery(on host: String) -> [Shape] {
        guard let service, let journey = last.connections.first else { return [] }
        let runs =
            maker.cluster.node(host).map { NodePart.proxy.runs(on: $0, maker.reader) } ?? false
        let ready = backends.count(where: \.isReady)
        let isSticky = service.spec.text("sessionAffinity") == "ClientIP"
        let rotation = isSticky ? Phrase("same pod", "同一个 Pod") : Phrase("in turn", "轮流")
        let (choice, note): (Phrase, Phrase) =
            switch chooser {
            case .random:
                (
                    isSticky ? rotation : Phrase("random", "随机"),
                    Phrase("1 of \(ready)", "\(ready) 选 1")
                )
            case .roundRobin: (rotation, "")
            case .process: (Phrase("redirect", "重定向"), "")
            case .nobody: (Phrase("no pod", "没有 Pod"), Phrase("chosen", "被选中"))
            }
        let rules = Point(326, Self.kernel.y)
        let mode =
            switch chooser {
            case .random:
                journey.rewrites[0].chain?.hasPrefix("KUBE-") == true ? "iptables" : "nftables"
            case .roundRobin: "ipvs"
            case .process: "userspace"
            case .nobody: ""
            }
        return [
            Examiner.Component.apiServer.shape(
                .chip, Rect(310, 8, 170, 30), isRunning: maker.cluster.apiServer != nil),
            Shape(
                .text, "mode", Rect(8, 14, 160, 22),
                mode.isEmpty ? "" : Phrase("\(mode) mode", "\(mode) 模式")),
            Shape(wire: "endpoints", Path(Point(395, 38), Self.proxy.top), .faint),
            Shape(
                .text, "endpoints' tag", Rect(402, 54, 110, 18), Phrase("endpoints", "端点"),
                state: .faint),
            Shape(
                .card, NodePart.proxy.id(on: host), Self.proxy, "kube-proxy",
                note: !runs
                    ? Phrase("stopped", "已停止")
                    : chooser == .process ? Phrase("picks ", "选择：") + rotation : "",
                state: runs ? .plain : .off, thing: NodePart.proxy.id(on: host),
                names: ["kube-proxy"]
            ).with {
                if chooser == .process, runs { $0.remark = Phrase("copies every byte", "复制每个字节") }
            },
            Shape(
                wire: "rules", Path(Point(rules.x, Self.proxy.maxY), rules), runs ? .faint : .off),
            Shape(.tag, "rules' tag", Rect(230, 140, 90, 18), Phrase("writes rules", "写入规则")),
            Shape(
                .band, "kernel", Self.kernel, Phrase("kernel", "内核"), note: "→ \(journey.dialled)",
                names: ["kernel", "内核", "iptables", "nftables"]),
            Shape(
                .diamond, "choice", Self.diamond, choice, note: note,
                state: chooser == .nobody ? .bad : .plain),
            Shape(
                .text, service.argument, Rect(180, 266, 200, 18),
                "Service \(service.name) \(service.spec.text("clusterIP"))", state: .faint,
                thing: service.argument, names: [service.name]),
        ] + entrance.enumerated().map { Shape(wire: "entrance \($0)", $1) }
    }

    /// Whether the connections end at the backends of a Service.
    private var hasCounters: Bool { service != nil && onward == nil }

    /// The backends, and how many of `exchanges` have reached each.
    private func receivers(counting exchanges: some Collection<Exchange>) -> [Shape] {
        let arrived = exchanges.filter { delivery(of: $0)?.hasArrived == true }.compactMap(target)
        let most = Dictionary(grouping: arrived) { $0 }.values.map(\.count).max() ?? 0
        var shapes: [Shape] = []
        var counters: [Shape] = []
        if hasCounters, let top = place(of: backends.first?.address) {
            let label = Phrase(
                arrived.count == 1 ? "1 connection" : "\(arrived.count) connections",
                "\(arrived.count) 个连接")
            counters.append(
                Shape(.tag, "counters", Rect(750, top.y - 20, 130, 16), label)
                    .inTerminal(
                        as: .line,
                        Phrase(
                            "The Service's pods have got {0}:", "Service 的各个 Pod 共收到 {0}：", label),
                        tone: .faint))
        }
        for (index, backend) in backends.prefix(Self.backendsMax).enumerated() {
            guard let box = place(of: backend.address) else { continue }
            let group = index == Self.backendsMax - 1 ? Array(backends[index...]) : [backend]
            let pod =
                group.count > 1
                ? Shape(.pod, "other backends", box, Phrase("others", "其他"), state: .faint).with {
                    $0.count = group.count
                }
                : receiver(backend.address, backend.pod, in: box)
            shapes.append(pod)
            let isLost =
                delivery(of: last)?.hasArrived == false
                && group.contains { $0.address == target(of: last) }
            if backend.isReady {
                shapes.append(
                    Shape(
                        wire: "to \(index)", way(to: box, isLost: isLost), isLost ? .bad : .plain,
                        head: isLost ? .cross : .arrow))
            }
            guard hasCounters else { continue }
            let count = arrived.count { address in group.contains { $0.address == address } }
            counters.append(
                Shape(
                    gauge: "count \(index)", Rect(760, box.centre.y - 7, 130, 14), part: count,
                    of: max(4, most), note: "\(count)", hue: backend.pod.flatMap(palette.hue)
                ).inTerminal(pod.words.text))
        }
        if let (journey, box, way) = onward {
            let address = journey.target.address.description
            shapes += [
                receiver(address, maker.reader.pod(at: address).map(PodMark.init), in: box),
                Shape(wire: "onward", way, head: journey.hasArrived ? .arrow : .cross),
            ]
        }
        if let end = last.connections.last?.end, let label = Self.label(of: end) {
            let spot = place(of: target(of: last)).map {
                Rect(around: $0.top.moved(x: -86, y: -4), 120, 18)
            }
            shapes.append(
                Shape(
                    .tag, "failure", spot ?? Rect(190, Self.diamond.y + 4, 140, 18), label,
                    state: .bad))
        }
        return [.pageOnly(shapes)] + counters
    }

    private func receiver(_ address: String, _ pod: PodMark?, in box: Rect) -> Shape {
        pod.map { pod in
            palette.shape(of: pod, in: box).with {
                if $0.note.isEmpty { $0.note = Phrase(pod.node) }
            }
        }
            ?? Shape(.pod, address, box, Phrase(address), state: .faint)
    }

    /// The connection that the backend has opened in turn, as an ingress controller does.
    private var onward: (journey: Journey, box: Rect, way: Path)? {
        guard let journey = last.connections.dropFirst(chooser == .process ? 2 : 1).last,
            let from = place(of: target(of: last))
        else { return nil }
        let box = Rect(820, from.y, from.width, from.height)
        return (journey, box, Path(from.centre.moved(x: 22), box.centre.moved(x: -22)))
    }

    private static func label(of end: Journey.End) -> Phrase? {
        switch end {
        case .accepted: nil
        case .nobodyListens: Phrase("nobody listens", "无人监听")
        case .rejected: Phrase("rejected", "被拒绝")
        case .dropped: Phrase("dropped", "被丢弃")
        case .unknownAddress: Phrase("unknown address", "地址未知")
        case .hostDown: Phrase("host is down", "主机已停机")
        case .cut, .noWayBack, .notForwarded: Phrase("no route", "没有路由")
        case .egressPolicy, .ingressPolicy: "NetworkPolicy"
        }
    }

    private static let toNames = Path(Point(54, 282), Point(54, 320))

    /// A name server's answer to one name.
    private static func answer(_ address: String?, _ outcome: Effect.Outcome) -> Phrase {
        if let address { return Phrase(address) }
        return switch outcome {
        case .failed: Phrase("no answer", "没有回答")
        case .ok: Phrase("answered", "已回答")
        default: Phrase("no such name", "没有这个名称")
        }
    }

    private func lookups() -> [Shape] {
        guard let question = last.question else { return [] }
        let server = maker.reader.pod(at: question.target.address.description).map {
            " (\($0.title))"
        }
        let fault = last.connections.isEmpty ? fault : nil
        return [
            Shape(wire: "to dns", Self.toNames, head: question.hasArrived ? .arrow : .cross)
                .inTerminal(
                    as: .arrow,
                    Phrase(
                        "asks \(question.dialled) for the address", "向 \(question.dialled) 查询地址"),
                    tone: question.hasArrived ? .plain : .bad),
            Shape(
                .card, "dns", Rect(8, 320, 100, 44), "DNS",
                note: Phrase(question.dialled.address.description),
                state: question.hasArrived ? .plain : .bad, names: ["CoreDNS", "DNS"]
            ).inTerminal(as: .box, "DNS\(server ?? "")", tone: fault == nil ? .plain : .bad)
                .holding(nameRows() + (fault.map { [.line($0)] } ?? [])),
        ]
    }

    /// A row for each name that was looked up. If there are too many, the first row shows how many are omitted.
    private func nameRows() -> [Shape] {
        let count = min(last.lookups.count, Self.lookupsMax)
        let earlier = last.lookups.count - count + 1
        let pitch = count < Self.lookupsMax ? 27 : 21
        return last.lookups.suffix(count).enumerated().map { index, lookup in
            let id = "name \(index)"
            let box = Rect(118, 301 + pitch * index, 450, pitch - 2)
            if index == 0, earlier > 1 {
                let label = Phrase("\(earlier) earlier names", "此前的 \(earlier) 个名称")
                return Shape(.row, id, box, label, state: .faint).inTerminal(
                    as: .group(limit: Self.lookupsMax)
                )
                .holding(
                    last.lookups.prefix(earlier).map {
                        .link(Phrase($0.name), Self.answer($0.address, $0.outcome), .faint)
                    })
            }
            return Shape(
                .row, id, box, Phrase(lookup.name),
                note: Self.answer(lookup.address, lookup.outcome),
                state: lookup.address == nil ? .faint : .good)
        }
    }

    var scene: Scene {
        let summary =
            switch chooser {
            case .random, .roundRobin:
                Phrase(
                    "The kernel picks the pod. No packet passes through kube-proxy.",
                    "Pod 由内核选出，没有任何数据包经过 kube-proxy。")
            case .process:
                Phrase(
                    "Every byte passes through the kube-proxy process, which picks the pod.",
                    "每个字节都经过 kube-proxy 进程，Pod 也由它选出。")
            case .nobody where last.connections.isEmpty:
                Phrase("The program has asked DNS for these names.", "程序向 DNS 查询了这些名称。")
            case .nobody:
                Phrase(
                    "The connection goes straight to the address that was dialled.", "连接直接发往所访问的地址。"
                )
            }
        return Scene(
            kind: .service, title: SceneMaker.packetTitle,
            shapes: shapes(counting: counted) + (hasCounters ? [] : maker.spread(of: last)),
            caption: fault ?? summary, film: film())
    }

    private func film() -> Film? {
        let first = counted.firstIndex { $0.command == last.command } ?? 0
        var hops: [Hop] = []
        if last.question != nil,
            let lookup = last.lookups.last(where: { $0.address != nil }) ?? last.lookups.last
        {
            hops.append(
                Hop(
                    key: "lookup",
                    caption: Phrase(
                        "The client asks DNS for {0}: {1}.", "客户端向 DNS 查询 {0}：{1}。",
                        Phrase(lookup.name), Self.answer(lookup.address, lookup.outcome)),
                    shapes: shapes(counting: counted[..<first]),
                    flights: [Flight([Self.toNames], Phrase("address?", "地址？"))], lit: ["dns"],
                    details: last.lookups.map { "\($0.name): \($0.address ?? $0.outcome.rawValue)" }
                ))
        }
        for index in counted.indices.dropFirst(first).prefix(Self.connectionsMax) {
            hops += hop(of: counted[index], shapes(counting: counted[...index]))
        }
        if let (journey, _, way) = onward {
            hops.append(
                Hop(
                    key: "onward",
                    caption: Phrase(
                        "That pod opens a connection of its own, to \(journey.dialled).",
                        "这个 Pod 自己再建立一个连接，连到 \(journey.dialled)。"),
                    shapes: shapes(counting: counted),
                    flights: [
                        Flight(
                            [way], "\(journey.dialled)", head: journey.hasArrived ? .arrow : .cross,
                            rest: way.middle.moved(y: -36))
                    ],
                    details: Self.details(of: journey)))
        }
        return Film("service \(last.command)", maker.typed(last.command), hops)
    }

    private func hop(of exchange: Exchange, _ shapes: [Shape]) -> [Hop] {
        guard !exchange.connections.isEmpty else { return [] }
        let address = target(of: exchange)
        let backend = backends.first { $0.address == address }
        let arrives = delivery(of: exchange)?.hasArrived == true
        let name = Phrase(backend?.pod?.label ?? address ?? "")
        let legs = entrance + (place(of: address).map { [way(to: $0, isLost: !arrives)] } ?? [])
        guard let lastLeg = legs.last else { return [] }
        let caption =
            switch chooser {
            case _ where !arrives: fault ?? Phrase("The connection does not arrive.", "连接没有到达。")
            case .random:
                Phrase(
                    "A rule in the kernel sends this connection to {0}.", "内核中的规则把这个连接发往 {0}。", name
                )
            case .roundRobin:
                Phrase(
                    "IPVS in the kernel sends this connection to {0}.", "内核中的 IPVS 把这个连接发往 {0}。",
                    name)
            case .process:
                Phrase(
                    "kube-proxy accepts the connection, and opens a second one to {0}.",
                    "kube-proxy 接受连接，再向 {0} 建立第二个连接。", name)
            case .nobody: Phrase("The connection goes straight to {0}.", "连接直接到达 {0}。", name)
            }
        return [
            Hop(
                key: "connection \(exchange.run)", caption: caption, shapes: shapes,
                flights: [
                    Flight(
                        legs, arrives ? "→ " + name : Phrase("fails", "失败"),
                        state: arrives ? .plain : .bad, head: arrives ? .arrow : .cross,
                        rest: address == nil ? nil : lastLeg.end.moved(x: -76, y: -16)
                    ).marked(at: address == nil ? nil : lastLeg.end.moved(x: 150, y: 22))
                ],
                lit: [
                    backend?.pod?.id ?? "",
                    chooser == .process
                        ? NodePart.proxy.id(on: exchange.connections[0].end.host) : "choice",
                ],
                details: exchange.connections.flatMap(Self.details))
        ]
    }

    static func details(of journey: Journey) -> [String] {
        ["\(journey.source) -> \(journey.dialled)"]
            + journey.rewrites.map { "  \($0.host), \($0.chain ?? "IPVS"): to \($0.target)" }
    }
}
