import API
import Cluster
import Diagnosis
import Encoding
import Machine
import Phrases
import Simulation
import Userland

/// `traffic service/NAME` starts sending requests, plain `traffic` shows their outcomes,
/// `traffic reset` resets the counts, and `traffic stop` stops sending.
struct TrafficProgram: Applet {
    static let usage = "[service/NAME[:PORT] [-n NAMESPACE] [--tcp] | reset | stop]"

    let reader: ClusterReader
    let control: SessionControl

    private var running: [TrafficGenerator] { control.traffic.generators.filter(\.isRunning) }

    func main(_ call: Call) async throws -> Int32 {
        if let refusal = control.refusalOfInsight { return try await call.fail(refusal) }
        let options = try Options(call.arguments, table: "n,namespace= tcp")
        switch (options.operands, options["n"] ?? options["tcp"]) {
        case ([], nil): try await show(call)
        case (["stop"], nil):
            for generator in try runningOrRefusal() { generator.stop() }
            try await confirm("stop", Phrase("Traffic stopped.", "流量已停止。"), call)
        case (["reset"], nil):
            let targets = try runningOrRefusal().map { ($0.target, try service($0.target)) }
            for (target, service) in targets { try start(target, service) }
            try await confirm("reset", Phrase("Counting afresh from now.", "从现在起重新计数。"), call)
        case (let words, _):
            var target = try target(words, namespace: options["n"] ?? "default")
            target.speaksHTTP = !options.has("tcp")
            try start(target, service(target))
            let rate = TrafficRecord.requestsPerSecond
            let started = Phrase(
                "Sending \(rate) requests a second to \(target.title). See them with: traffic",
                "正在向 \(target.title) 每秒发送 \(rate) 个请求。查看结果：traffic")
            try await confirm("start", started, call)
        }
        return 0
    }

    /// Shows the running traffic, or else the traffic that was started most recently.
    private func show(_ call: Call) async throws {
        let shown = running.isEmpty ? Array(control.traffic.generators.suffix(1)) : running
        guard !shown.isEmpty else { throw noTraffic }
        TypedWork.noteSubcommand(["show"])
        let texts = shown.map {
            TrafficText(
                $0, language: control.language, secondsFromUTC: call.process.machine.secondsFromUTC
            ).lines
        }
        try await call.print(Array(texts.joined(separator: [""])))
    }

    /// Reports a change, so that `undo` reverts this command in the same way as a shell job.
    private func confirm(_ subcommand: String, _ text: Phrase, _ call: Call) async throws {
        TypedWork.noteSubcommand([subcommand])
        TypedWork.report(.change(.shell))
        try await call.print(text.text(in: control.language))
    }

    private func start(_ target: TrafficTarget, _ service: Item) throws {
        guard let address = IPv4Address(service.spec.text("clusterIP")) else {
            throw refusal(
                "service/\(service.name) has no cluster IP; name a Service that has one",
                "service/\(service.name) 没有集群 IP；请指定有集群 IP 的 Service")
        }
        control.traffic.add(TrafficGenerator(target, at: address, in: reader.cluster))
    }

    // MARK: - Arguments

    /// If no port is given, the Service's first TCP port is used.
    private func target(_ words: [String], namespace: String) throws -> TrafficTarget {
        let parts = words.joined(separator: "/").split(separator: ":", maxSplits: 1).map(
            String.init)
        guard let name = ObjectName(Array(parts.prefix(1)), namespace: namespace),
            name.kind == "service"
        else { throw AppletFailure("", status: 2, showsUsage: true) }
        let service = try service(name.name, in: namespace)
        let ports = service.spec.list("ports").filter { $0.text("protocol") == "TCP" }
        let wanted = parts.dropFirst().first
        let entry = ports.first { entry in
            wanted.map { entry.text("name") == $0 || entry["port"].int == Int($0) } ?? true
        }
        guard let port = entry?["port"].int else {
            let which = wanted.map { " " + $0 } ?? ""
            throw refusal(
                "\(name) has no TCP port\(which); see: kubectl get \(service.argument)",
                "\(name) 没有 TCP 端口\(which)；请查看：kubectl get \(service.argument)")
        }
        return TrafficTarget(namespace: namespace, service: name.name, port: port)
    }

    private func service(_ target: TrafficTarget) throws -> Item {
        try service(target.service, in: target.namespace)
    }

    private func service(_ name: String, in namespace: String) throws -> Item {
        guard let service = reader.item(.service, name, in: namespace) else {
            throw refusal(
                "there is no service/\(name) in namespace \(namespace); see: kubectl get services -A",
                "命名空间 \(namespace) 中没有 service/\(name)；请查看：kubectl get services -A")
        }
        return service
    }

    private func runningOrRefusal() throws -> [TrafficGenerator] {
        if running.isEmpty { throw noTraffic }
        return running
    }

    private var noTraffic: AppletFailure {
        refusal(
            "none is running; start it with: traffic service/NAME",
            "当前没有流量；请这样启动：traffic service/NAME")
    }

    private func refusal(_ english: String, _ chinese: String) -> AppletFailure {
        AppletFailure(Phrase(english, chinese).text(in: control.language))
    }
}
