import API
import APIServer
import Diagnosis
import Phrases
import Simulation

/// `draw request`: the stations of the last request, and the components that acted on its write.
extension SceneMaker {
    static let apiServer = Examiner.Component.apiServer.label

    static func client(of exchange: Exchange) -> Phrase {
        let program = exchange.program
        let host = exchange.host
        return host == Visit.host
            ? Phrase("\(program), from outside", "外部的 \(program)")
            : Phrase("\(program) on \(host)", "\(host) 上的 \(program)")
    }

    func requestScene() throws(SceneRefusal) -> Scene {
        guard let exchange = exchanges.last(where: { $0.request != nil }),
            let request = exchange.request
        else {
            throw SceneRefusal(
                Phrase(
                    "no request has reached the API server yet; send one first: kubectl get nodes",
                    "还没有请求到达 API 服务器；请先发送一个：kubectl get nodes"))
        }
        let client = Self.client(of: exchange)
        let way = request.effect.proxy.map {
            Phrase(
                "through kubectl proxy on \($0), which adds its credentials",
                "经过 \($0) 上的 kubectl proxy，由它加上凭据")
        }
        var shapes: [Shape] = [
            .box("client", client, .plain, [.line(typed(exchange.command))]),
            .arrow(way ?? "HTTPS"),
            .box(
                "kube-apiserver", Self.apiServer, request.effect.status >= 400 ? .bad : .plain,
                [Self.line(of: request)] + Self.stations(of: request)),
        ]
        if let watch = request.trace?.steps.last(where: { $0.stage == "watch" }) {
            shapes += watchers(watch.details, of: exchange)
        }
        return Scene(
            kind: .request, title: Phrase("The way of the last request", "上一个请求的路径"), shapes: shapes
        )
    }

    static func line(of request: Exchange.Request) -> Shape {
        let effect = request.effect
        return .line(
            "\(effect.method) \(TextWidth.shortened(effect.path, to: 130)): \(effect.status)")
    }

    /// Returns a link from each station of the API server to its result for `request`, in the order of execution.
    static func stations(of request: Exchange.Request) -> [Shape] {
        let effect = request.effect
        let steps = request.trace?.steps ?? []
        let order = Effect.Station.allCases
        var stations = order
        // Validating admission plugins, such as the quota, run after validation.
        if effect.refusedBy == .admission,
            steps.contains(where: { $0.stage == Effect.Station.validation.rawValue }),
            let first = stations.firstIndex(of: .admission),
            let second = stations.firstIndex(of: .validation)
        {
            stations.swapAt(first, second)
        }
        return stations.map { station -> Shape in
            let texts = steps.filter {
                $0.stage == station.rawValue
                    || station == .authentication && $0.stage == "impersonation"
            }.map(\.text)
            let name = station.name
            if station == effect.refusedBy {
                return .link(name, Phrase(TextWidth.shortened(request.error, to: 160)), .bad)
            }
            if station == .authentication, effect.user == "system:anonymous" {
                return .link(
                    name,
                    Phrase(
                        "no credentials: goes on as system:anonymous",
                        "没有凭据：以 system:anonymous 的身份继续"))
            }
            if !texts.isEmpty {
                return .link(name, Self.summary(texts, at: station, user: effect.user), .good)
            }
            if let end = effect.refusedBy,
                order.firstIndex(of: station) ?? 0 > order.firstIndex(of: end) ?? 0
            {
                return .link(name, Phrase("not reached", "未到达"), .faint)
            }
            if !request.isWrite, station == .admission || station == .validation {
                return .link(name, Phrase("only for writes", "只针对写入"), .faint)
            }
            return station == .admission
                ? .link(name, Phrase("every plugin lets it pass", "所有插件都放行"), .good)
                : .link(name, Phrase("nothing to do", "无事可做"), .faint)
        }

    }

    private static func summary(_ texts: [String], at station: Effect.Station, user: String)
        -> Phrase
    {
        if station == .authentication { return Phrase(user) }
        // Show only the binding's name. The binding's role and subject would take two more lines.
        let short = texts.map {
            station == .authorization ? $0.replacing(/\sof (Cluster)?Role .*/, with: "") : $0
        }
        return .list(Phrase.first(4, of: short.map { Phrase(TextWidth.shortened($0, to: 120)) }))
    }

    private func watchers(_ clients: [String], of exchange: Exchange) -> [Shape] {
        var consequences = Consequences(of: exchange.command)
        for entry in reader.history.entries where entry.id > exchange.command {
            consequences.follow(entry)
        }
        let reconciles = consequences.reconciles(in: reader.history)
        let boxes = Consequences.Stage.allCases.compactMap { stage -> Shape? in
            var seen: Set<Phrase> = []
            let deeds = reconciles.filter { $0.stage == stage }.flatMap { _, reconcile, wrote in
                stage == .controllers
                    ? wrote.compactMap(Self.deed) : [deed(at: stage, on: reconcile.subject)]
            }.filter { seen.insert($0).inserted }
            let title =
                switch stage {
                case .controllers: Phrase("controllers", "控制器")
                case .scheduler: Phrase("scheduler", "调度器")
                case .kubelet: Phrase("kubelet")
                }
            return deeds.isEmpty
                ? nil
                : .box(stage.rawValue, title, .plain, [.atMost(3, of: deeds.map { .line($0) })])
        }
        let told = Phrase(
            "The write is sent to every watch that it fits (\(clients.count)).",
            "这次写入被发给每个相关的监听（\(clients.count) 个）。")
        guard !boxes.isEmpty else {
            return [.line(told + Phrase(" No component has acted on it.", "没有组件因此行动。"), .faint)]
        }
        return [
            .arrow(
                told
                    + Phrase(
                        " What a component then writes wakes the next in the same way.",
                        "它们的写入也走同一条路，并唤醒下一个组件。")), .columns(boxes),
        ]
    }

    /// Describes `write`. Returns nil for an update, because most updates only report a status.
    private static func deed(_ write: History.Write) -> Phrase? {
        let object = Phrase("\(write.subject.kind) \(write.subject.name)")
        return switch write.verb {
        case .created: Phrase("create ", "创建 ") + object
        case .deleted: Phrase("delete ", "删除 ") + object
        case .updated: nil
        }
    }

    private func deed(at stage: Consequences.Stage, on subject: History.Subject) -> Phrase {
        guard let pod = reader.item(subject) else {
            return Phrase("\(subject.name): gone by now", "\(subject.name)：已不存在")
        }
        let node = pod.spec.text("nodeName")
        if stage == .scheduler {
            return node.isEmpty
                ? Phrase("no node for \(pod.name)", "\(pod.name) 没有合适的节点")
                : Phrase("\(pod.name) to \(node)", "\(pod.name) 分到 \(node)")
        }
        return "\(pod.name): \(pod.status.text("phase"))"
    }
}
