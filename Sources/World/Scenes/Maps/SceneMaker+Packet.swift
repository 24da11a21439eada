import API
import Cluster
import Diagnosis
import Encoding
import Phrases
import PodNetwork
import Simulation

/// Code shared by `ServiceMap` and `RouteMap`: finds the last connection, and where it ended.
extension SceneMaker {
    func lastConnection() throws(SceneRefusal) -> Exchange {
        let all = exchanges.filter { !$0.connections.isEmpty || !$0.lookups.isEmpty }
        // If a command has opened several connections, choose the address that it has dialled most often.
        let own = all.filter { $0.command == all.last?.command }
        let counts = Dictionary(grouping: own) { $0.connections.first?.dialled }.mapValues(\.count)
        guard
            let exchange = own.last(where: {
                counts[$0.connections.first?.dialled] == counts.values.max()
            })
        else {
            throw SceneRefusal(
                Phrase(
                    "no command has opened a connection yet; try curl with the address of a pod or a Service",
                    "还没有命令建立过连接；请用 curl 访问某个 Pod 或 Service 的地址"))
        }
        return exchange
    }

    /// Why the connection of `exchange` has failed; nil if it has not.
    func fault(of exchange: Exchange) -> Phrase? {
        // Describe this pod directly. A diagnosis of the Service might name a pod that the connection did not reach.
        if let journey = exchange.connections.last, case .nobodyListens = journey.end,
            let pod = reader.pod(at: journey.target.address.description)
        {
            return Phrase(
                "Nothing listens on port \(journey.target.port) of \(pod.title).",
                "\(pod.title) 的端口 \(journey.target.port) 上没有程序在监听。")
        }
        return examiner.conclusion(about: exchange)?.cause
    }

    static let packetTitle = Phrase("The way of the last connection", "上一个连接的路径")

    /// Adds the client's text to its shape: the program, its address, and the command.
    func client(_ shape: Shape, of exchange: Exchange) -> Shape {
        let address =
            (exchange.connections.first ?? exchange.question).map { " (\($0.source.address))" }
            ?? ""
        let title = Phrase(
            "\(exchange.program) on \(exchange.host)\(address)",
            "\(exchange.host)\(address) 上的 \(exchange.program)")
        return shape.inTerminal(as: .box, title, tone: .plain).holding([
            .line(typed(exchange.command))
        ]
        )
    }

    /// Returns the terminal's summary of where the connections ended, if the command of `last` opened several.
    func spread(of last: Exchange) -> [Shape] {
        let targets = exchanges.filter {
            $0.command == last.command
                && $0.connections.first?.dialled == last.connections.first?.dialled
        }.compactMap(\.connections.last).filter(\.hasArrived).map(\.target.address)
        guard targets.count > 1 else { return [] }
        let gauges = Dictionary(grouping: targets) { $0 }.sorted { $0.key < $1.key }.map {
            Shape(
                gauge: "", .zero, part: $1.count, of: targets.count,
                Phrase(reader.pod(at: $0.description)?.name ?? $0.description), note: "\($1.count)")
        }
        let heading = Phrase(
            "The last \(targets.count) connections of this command went to:",
            "这条命令最近的 \(targets.count) 个连接分别到了：")
        return [.line(heading, .faint), .atMost(8, of: gauges)]
    }

    /// Returns the terminal's shapes for each kernel that rewrote `journey`, and for the place where the journey ended.
    func way(of journey: Journey, fault: Phrase) -> [Shape] {
        let service = examiner.service(dialledIn: journey).map { " (\($0.title))" } ?? ""
        var label =
            journey.isRelayed
            ? Phrase("a second connection, to \(journey.dialled)", "第二个连接，连到 \(journey.dialled)")
            : Phrase(
                "the client connects to \(journey.dialled)\(service)",
                "客户端连接 \(journey.dialled)\(service)")
        var shapes: [Shape] = []
        var destination = journey.dialled
        for rewrite in journey.rewrites {
            let rule =
                rewrite.chain.map {
                    Phrase(
                        "a rule in the chain \($0) replaces the destination:", "\($0) 链中的规则替换了目的地址："
                    )
                } ?? Phrase("IPVS takes the next server in turn:", "IPVS 轮流选出下一个后端：")
            shapes += [
                .arrow(label),
                .box(
                    "kernel/\(rewrite.host)",
                    Phrase("kernel of \(rewrite.host)", "\(rewrite.host) 的内核"), .plain,
                    [.line(rule), .link("\(destination)", "\(rewrite.target)")]),
            ]
            destination = rewrite.target
            label = Phrase(
                "the same packet, now to \(rewrite.target)", "还是那个数据包，现在发往 \(rewrite.target)")
        }
        let host = journey.end.host
        let pod = reader.pod(at: journey.target.address.description)
        let receiver =
            pod.map { Phrase("\($0.title) on \(host)", "\(host) 上的 \($0.title)") }
            ?? (journey.target.address.isLoopback ? "localhost" : Phrase(host))
        let end: Shape
        switch journey.end {
        case .accepted(_, "kube-proxy") where !journey.rewrites.isEmpty:
            let title = Phrase("the process kube-proxy on \(host)", "\(host) 上的 kube-proxy 进程")
            let work = Phrase(
                "accepts the connection, chooses a pod, and copies every byte to it and back",
                "接受连接，选出一个 Pod，并来回复制每一个字节")
            end = .box("kube-proxy/\(host)", title, .plain, [.line(work)])
        case .accepted(_, let process):
            let name = process.map { Phrase($0) } ?? Phrase("a server", "服务器")
            let port = journey.target.port
            let work = name + Phrase(" accepts it on port \(port)", " 在端口 \(port) 上接受了连接")
            end = .box(pod?.title ?? host, receiver, .good, [.line(work)])
        case .nobodyListens:
            let title = receiver + Phrase(" refuses it", " 拒绝了连接")
            end = .box(pod?.title ?? host, title, .bad, [.line(fault)])
        default:
            let title = Phrase("it ends at \(host)", "在 \(host) 中断")
            return shapes + [.arrow(label, .bad), .box("end", title, .bad, [.line(fault)])]
        }
        return shapes + [.arrow(label), end]
    }
}
