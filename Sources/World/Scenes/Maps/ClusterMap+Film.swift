import APIServer
import Cluster
import Diagnosis
import Phrases
import Simulation

/// The film of the map `cluster`: each step of the `Plot` becomes a watch event and a write.
extension ClusterMap {
    private static let passed = Array(repeating: Shape.State.good, count: gates.count)
    /// The point where a request's animation ends, beside the user's wire.
    private static let requestRest = Point(196, 328)
    /// The point where a write's animation ends, above the wire to etcd.
    private static let storeRest = Point(330, 156)

    func film(showsLaterRead: Bool = true) -> Film? {
        let exchanges = maker.exchanges.filter { $0.command >= maker.filmStart }
        // A connection or an etcd call that follows the last change starts a separate film.
        let calls = floor.isFolded ? [] : EtcdCall.latest(in: maker.cluster.simulation.trail)
        let connections = exchanges.filter(Self.isConnection)
        let begin = [plot.start, connections.last?.command, calls.last?.command].compactMap(\.self)
            .max()
        let steps = begin == plot.start ? plot.steps : []
        // Of the requests that wrote nothing, the film shows only refused requests and the latest read.
        let writers = Set(
            steps.filter { $0.actor == .user }.flatMap(\.entries).compactMap(\.command))
        let own = exchanges.filter { $0.command >= begin ?? 0 }
        let look = own.last {
            showsLaterRead && !floor.isFolded && $0.request != nil && !$0.isRefused
                && !writers.contains($0.command)
        }
        var requests = (own.filter(\.isRefused).suffix(2) + (look.map { [$0] } ?? []))
            .sorted { $0.historyMark < $1.historyMark }[...]
        guard let start = begin ?? look?.command else { return nil }
        var hops: [Hop] = []
        for (index, step) in steps.enumerated() {
            while let next = requests.first, next.historyMark <= step.entries[0].id {
                hops += hop(of: requests.removeFirst(), frames[index])
            }
            let before = frames[index]
            let after = frames[index + 1]
            hops +=
                floor.isFolded
                ? plainHop(of: step, from: before, to: after).map { [$0] } ?? []
                : self.hops(of: step, from: before, to: after, own)
        }
        hops += self.hops(ofCalls: calls.filter { $0.command == start })
        hops += self.hops(ofConnections: connections.filter { $0.command == start })
        hops += requests.flatMap { hop(of: $0, present) }
        if plot.isCutShort, !steps.isEmpty {
            let caption = Phrase(
                "More has happened since. The film skips to the result.", "之后还发生了更多的事。影片直接跳到结果。")
            hops.append(Hop(key: "rest", caption: caption, shapes: shapes(of: present)))
        }
        return Film("cluster \(start)", maker.typed(start), hops)
    }

    // MARK: - Requests that write nothing

    private func hop(of exchange: Exchange, _ census: Census) -> [Hop] {
        let key = "request \(exchange.run)"
        func flight(_ legs: [Path], _ label: Phrase, cargo: Phrase = "", isRefused: Bool)
            -> [Flight]
        {
            floor.isFolded
                ? []
                : [
                    Flight(
                        legs, label, cargo: cargo, state: isRefused ? .bad : .plain,
                        head: isRefused ? .cross : .arrow, rest: Self.requestRest)
                ]
        }
        if case .noAnswer(let reason)? = exchange.failure {
            return [
                Hop(
                    key: key,
                    caption: Phrase(
                        "Your request gets no answer from the API server.", "你的请求没有得到 API 服务器的响应。"),
                    shapes: shapes(of: census),
                    flights: flight(
                        [Floor.entrance], Phrase("no answer", "没有响应"), isRefused: true),
                    lit: ["user"], details: [reason])
            ]
        }
        guard let request = exchange.request else { return [] }
        let effect = request.effect
        let refusal = exchange.isRefused ? effect.refusedBy : nil
        let reached = refusal.flatMap(Effect.Station.allCases.firstIndex) ?? Self.gates.count
        // Only writes go through admission and validation, so those gates are faint for a read.
        let verdicts =
            (0..<reached).map { $0 < 2 || request.isWrite ? Shape.State.good : .faint } + [.bad]
        let legs =
            reached < Self.gates.count
            ? [Floor.entrance(toGate: reached)]
            : refusal == nil
                ? [Floor.entrance]
                : Self.isOfStore(effect)
                    ? [Floor.entrance, Floor.toStore] : [Floor.entrance(toGate: Self.gates.count)]
        let object = Phrase(
            effect.resource.isEmpty
                ? effect.path
                : [effect.resource, effect.name].filter { !$0.isEmpty }.joined(separator: " "))
        return [
            Hop(
                key: key, caption: Self.caption(of: request, refusedBy: refusal),
                shapes: shapes(of: census, Moment(gates: verdicts)),
                flights: flight(
                    legs, object,
                    cargo: Phrase(refusal == nil ? effect.verb : String(effect.status)),
                    isRefused: refusal != nil),
                lit: ["user", Examiner.Component.apiServer.id], details: Self.details(of: request))
        ]
    }

    /// Whether a request that passed the gates failed at etcd. False if a rule such as a disruption budget refused it.
    private static func isOfStore(_ request: Effect.Request) -> Bool {
        [404, 409].contains(request.status) || request.status >= 500
    }

    private static func caption(of request: Exchange.Request, refusedBy station: Effect.Station?)
        -> Phrase
    {
        let status = request.effect.status
        let user = request.effect.user
        let reason =
            request.error.isEmpty
            ? Phrase("the server cannot complete it.", "服务器无法完成它。")
            : Phrase(TextWidth.shortened(request.error, to: 110))
        return switch station {
        case .authentication:
            Phrase(
                "The API server cannot tell who you are, and answers \(status).",
                "API 服务器无法确认你的身份，返回 \(status)。")
        case .authorization:
            Phrase(
                "The user \(user) may not do this. The API server answers \(status).",
                "用户 \(user) 没有这个权限，API 服务器返回 \(status)。")
        case .admission:
            Phrase(
                "An admission plugin refuses the object with \(status). Nothing is stored.",
                "准入插件以 \(status) 拒绝了这个对象，没有保存任何内容。")
        case .validation:
            Phrase(
                "The request is not valid, and gets \(status). Nothing is stored.",
                "请求不合法，返回 \(status)，没有保存任何内容。")
        case .storage:
            Phrase(
                "The request passes the gates, but gets \(status): {0}",
                "请求通过了各道关卡，但得到 \(status)：{0}", reason)
        case nil:
            Phrase(
                "The API server answers your request with \(status). Nothing is written.",
                "API 服务器对你的请求返回 \(status)，没有写入任何内容。")
        }
    }

    static func details(of request: Exchange.Request) -> [String] {
        let effect = request.effect
        return ["\(effect.method) \(effect.path) -> \(effect.status)"]
            + (request.trace?.steps ?? []).prefix(12).map {
                "\($0.stage): " + TextWidth.shortened($0.text, to: 200)
            }
            + (effect.body.isEmpty ? [] : ["", String(effect.body.prefix(600))])
    }

    // MARK: - Steps

    private func hops(
        of step: Plot.Step, from before: Census, to after: Census, _ exchanges: [Exchange]
    ) -> [Hop] {
        let id = step.entries[0].id
        let objects = step.objects
        let server = Examiner.Component.apiServer.id
        let etcd = Examiner.Component.etcd.id
        var moment = Moment()
        var (down, up, actors): ([Flight], [Flight], [String])
        let watch = Phrase("notify", "通知")
        switch step.actor {
        case .user:
            let request = exchanges.lazy.flatMap(\.requests).first {
                $0.isWrite && $0.historyMark > id
            }
            return typed(step, request.map(Self.details) ?? step.details, from: before, to: after)
        case .other(let name):
            moment.client = name
            down = []
            actors = ["user"]
            up = [
                Flight(
                    [Floor.entrance, Floor.toStore], objects, cargo: step.verb,
                    rest: Self.requestRest)
            ]
        case .controller, .scheduler:
            let isScheduler = step.actor == .scheduler
            let event = Floor.way(ofScheduler: isScheduler, isWrite: false)
            let write = Floor.way(ofScheduler: isScheduler, isWrite: true)
            moment.controller = isScheduler ? nil : step.actor.shortName
            actors = [moment.controller.map(Self.chip) ?? Examiner.Component.scheduler.id]
            down = [
                Flight(
                    [event], Plot.Step.name(of: step.triggers), cargo: watch,
                    rest: event.middle)
            ]
            up = [
                Flight(
                    [write, Floor.toStore], objects, cargo: step.verb, state: step.state,
                    rest: write.middle.moved(y: -4))
            ]
        case .kubelet:
            actors = step.nodes.map(NodePart.kubelet.id)
            down = perNode(step) { room, label in
                Flight(
                    [room.way(isUp: false)], label, cargo: label.isEmpty ? "" : watch,
                    rest: Self.rest(in: room))
            }
            up = perNode(step) { room, label in
                Flight(
                    [room.way(isUp: true), Floor.toStore], label,
                    cargo: label.isEmpty ? "" : step.verb, state: step.state,
                    rest: Self.rest(in: room))
            }
        }
        var hops: [Hop] = []
        if !step.triggers.isEmpty, !down.isEmpty {
            hops.append(
                Hop(
                    key: "watch \(id)", caption: step.watchCaption,
                    shapes: shapes(of: before, moment), flights: down,
                    lit: [server] + actors, details: Plot.Step.details(of: step.triggers)))
        }
        if case .isRefused(let gate) = step.deed, let way = up.first?.legs.first {
            moment.gates = Self.passed.prefix(gate) + [.bad]
            let flight = Flight(
                [way], Phrase("refused", "被拒绝"), state: .bad, head: .cross, rest: up[0].rest)
            return hops + [
                Hop(
                    key: "refusal \(id)", caption: step.caption, shapes: shapes(of: after, moment),
                    flights: [flight], lit: actors + ["gate \(gate)"], details: step.details)
            ]
        }
        if step.deed == .starts { return hops + [start(step, after, lit: actors)] }
        moment.gates = Self.passed
        moment.revision = step.writes.last?.revision
        return hops + [
            Hop(
                key: "write \(id)", caption: step.caption, shapes: shapes(of: after, moment),
                flights: up,
                lit: actors + [etcd] + step.writes.prefix(12).map(\.subject.argument),
                details: step.details)
        ]
    }

    /// Animates a write from a typed command. The write passes the gates and then reaches etcd.
    private func typed(
        _ step: Plot.Step, _ details: [String], from before: Census, to after: Census
    ) -> [Hop] {
        let id = step.entries[0].id
        let objects = step.objects
        let stored =
            switch step.deed {
            case .creates: Phrase("etcd stores {0}.", "etcd 保存了 {0}。", objects)
            case .removes:
                Phrase("The API server removes {0} from etcd.", "API 服务器从 etcd 中删除了 {0}。", objects)
            case .marks:
                Phrase(
                    "etcd keeps {0} for now, marked for deletion.", "etcd 暂时保留 {0}，并标记为待删除。",
                    objects)
            default: Phrase("etcd stores the change to {0}.", "etcd 保存了对 {0} 的修改。", objects)
            }
        return [
            Hop(
                key: "request of \(id)",
                caption: Phrase(
                    "Your request for {0} passes the API server's four gates.",
                    "你关于 {0} 的请求通过了 API 服务器的四道关卡。", objects),
                shapes: shapes(of: before, Moment(gates: Self.passed)),
                flights: [
                    Flight([Floor.entrance], objects, cargo: step.verb, rest: Self.requestRest)
                ],
                lit: ["user", Examiner.Component.apiServer.id], details: details),
            Hop(
                key: "write \(id)", caption: stored,
                shapes: shapes(
                    of: after, Moment(gates: Self.passed, revision: step.writes.last?.revision)),
                flights: [
                    Flight(
                        [Floor.toStore], objects, cargo: Phrase("store", "保存"), rest: Self.storeRest
                    )
                ],
                lit: [Examiner.Component.etcd.id] + step.writes.prefix(12).map(\.subject.argument),
                details: step.details),
        ]
    }

    /// The hop that starts a pod, from the kubelet through the runtime to the pod.
    private func start(_ step: Plot.Step, _ census: Census, lit kubelets: [String]) -> Hop {
        let shapes = shapes(of: census).forPage
        let ids = step.writes.map(\.subject.argument)
        let flights = perNode(step) { room, label in
            let from = room.kubelet.bottom
            let over = room.runtime.bottom
            let pod = shapes.first {
                ids.contains($0.id) && (room.box.x...room.box.maxX).contains($0.box.x)
                    && (room.box.y...room.box.maxY).contains($0.box.y)
            }
            let end = (pod?.box ?? room.slot(0, of: 1)).top.moved(y: -2)
            return Flight(
                [Path(from, from.moved(y: 4), over.moved(y: 4), end)],
                label.isEmpty ? "" : step.verb, state: .busy, rest: Self.rest(in: room)
            ).marked(at: nil)
        }
        return Hop(
            key: "write \(step.entries[0].id)", caption: step.caption, shapes: shapes,
            flights: flights,
            lit: kubelets + step.nodes.map(NodePart.runtime.id), details: step.details)
    }

    private static func rest(in room: Floor.Room) -> Point {
        Point(room.isWide ? room.box.centre.x : Floor.trunk + 130, Floor.bus)
    }

    /// One flight for each node of the step. If the nodes are narrow, only the first flight has a label.
    private func perNode(_ step: Plot.Step, _ flight: (Floor.Room, Phrase) -> Flight) -> [Flight] {
        let places = step.nodes.compactMap { node in room(of: node).map { (node: node, room: $0) } }
        return places.prefix(Floor.roomsMax).enumerated().map { index, place in
            guard place.room.isWide else {
                return flight(place.room, index == 0 ? step.objects : "")
            }
            return flight(
                place.room,
                Plot.Step.name(of: step.entries.filter { Plot.Step.node(of: $0) == place.node }))
        }.map {
            $0.marked(at: $0.mark.map { _ in Point(Floor.trunk - 70, Floor.server.maxY + 24) })
        }
    }
}
