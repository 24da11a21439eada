import API
import Diagnosis
import Phrases
import Simulation

/// What a group of report rows is about: either a Service, or a workload that no tested Service selects.
struct Target {
    /// The Service, or the workload.
    let item: Item
    /// The Service port to which test requests are sent. Nil if the target is a workload.
    let port: Value?
    let workloads: [Workload]

    /// The target's name in the report. Examples are `web` for a Service, `web.shop` for a Service
    /// in the namespace `shop`, and `deployment/worker` for a workload.
    var name: String { (item.kind == .service ? item.name : item.title) + item.namespaceSuffix }

    func contains(_ workload: Workload) -> Bool {
        workloads.contains { $0.item.subject == workload.item.subject }
    }

    /// Returns the container port of `workload` to which the Service forwards the test requests.
    func podPort(of workload: Workload) -> Int? {
        port.flatMap(workload.podPort)
    }
}

extension Item {
    /// A dot and the object's namespace, such as `.shop`. Empty for the namespace `default`.
    var namespaceSuffix: String { namespace == "default" ? "" : "." + namespace }

    var isHeadless: Bool { spec["clusterIP"] == "None" }
}

/// Decides for each Service whether it gets test requests, needs no test, or cannot be tested in
/// the simulation.
struct ServiceSelection {
    /// The Services that get test requests, followed by the workloads that none of those Services selects.
    private(set) var targets: [Target] = []
    /// The Services and ports that get no test requests, each with the reason, such as "db (not
    /// chosen)".
    private(set) var withoutTraffic: [Phrase] = []
    private(set) var unjudged: [Unjudged] = []

    init() {}

    /// - Parameter chosen: The Service names from `--services`. If it is empty, all Services are chosen.
    init(of application: Application, chosen: [String]) {
        let all = application.items.filter { $0.kind == .service }
        let isChosen = { (service: Item) in chosen.isEmpty || chosen.contains(service.name) }
        let withClusterIP = all.filter { isChosen($0) && !$0.isHeadless }
        for service in all {
            let workloads = application.workloads.filter { $0.serves(service) }
            let isCovered =
                !workloads.isEmpty
                && workloads.allSatisfy { withClusterIP.contains(where: $0.servesWithAllPods) }
            if !isChosen(service) {
                omit(service.name, Phrase("not chosen", "未选择"))
            } else if service.spec["type"] == "ExternalName" {
                omit(service.name, Phrase("only a name in DNS", "只是一个 DNS 名称"))
            } else if service.isHeadless, isCovered {
                omit(
                    service.name,
                    Phrase("headless; another Service has its pods", "无头；它的 Pod 由另一个 Service 覆盖"))
            } else {
                add(Self.target(for: service, workloads), in: application)
            }
        }
        guard chosen.isEmpty else { return }
        let others = application.workloads.filter { workload in
            workload.canRollOut && !targets.contains { workload.serves($0.item) }
        }
        targets += others.map { Target(item: $0.item, port: nil, workloads: [$0]) }
    }

    /// Returns the container ports of `workload` that receive test requests, without duplicates.
    func ports(of workload: Workload) -> [Int] {
        var seen: Set<Int> = []
        return targets.filter { $0.contains(workload) }.compactMap { $0.podPort(of: workload) }
            .filter { seen.insert($0).inserted }
    }

    private mutating func omit(_ name: String, _ reason: Phrase) {
        withoutTraffic.append(Phrase("{0} ({1})", "{0}（{1}）", Phrase(name), reason))
    }

    private mutating func add(_ target: Target, in application: Application) {
        if let reason = Self.reasonAgainstJudging(target, in: application) {
            return unjudged.append(Unjudged(subject: target.name, reason: reason))
        }
        targets.append(target)
        for port in target.item.spec.list("ports") where port != target.port {
            let name = "\(target.item.name):\(port["port"].int ?? 0)"
            let transport = port["protocol"].string ?? "TCP"
            omit(name, transport == "TCP" ? Phrase("a further port", "其他端口") : Phrase(transport))
        }
    }

    /// Returns `service` with the TCP port that most likely serves its users. For example, a port
    /// named `http` is preferred to one named `metrics`.
    private static func target(for service: Item, _ workloads: [Workload]) -> Target {
        let candidates = service.spec.list("ports").filter { $0["protocol"] ?? "TCP" == "TCP" }
            .map { Target(item: service, port: $0, workloads: workloads) }
        func rank(_ target: Target) -> Int {
            let name = target.port?.text("name") ?? ""
            if ["metrics", "debug", "jmx"].contains(where: { name.contains($0) }) { return 2 }
            return name == "http" || KnownDatabases.hasPort(target.port["port"].int ?? 0) ? 0 : 1
        }
        return candidates.min { rank($0) < rank($1) }
            ?? Target(item: service, port: nil, workloads: workloads)
    }

    /// Returns a workload behind the Service whose pods probably do not listen on the Service's
    /// target port, judging by the ports that the manifests declare.
    private static func workloadWithOtherPorts(behind target: Target) -> Workload? {
        let silent = target.workloads.filter { workload in
            target.podPort(of: workload).map { workload.container(naming: $0) == nil } ?? false
        }
        if silent.count < target.workloads.count { return silent.first }
        return silent.first { !Workload.declaredPorts(of: $0.servers.first ?? [:]).isEmpty }
    }

    private static func reasonAgainstJudging(_ target: Target, in application: Application)
        -> Phrase?
    {
        let service = target.item
        if service.selector.isEmpty {
            return Phrase(
                "It has no selector, so its endpoints are not pods of these manifests.",
                "它没有选择器，所以它的端点不是这些清单中的 Pod。")
        }
        if target.port == nil { return Phrase("It has no TCP port.", "它没有 TCP 端口。") }
        if target.workloads.isEmpty {
            if hasWrongSelector(target, in: application) { return nil }
            let labels = service.selector.selectorText
            return Phrase(
                "No workload of a built-in kind in these manifests has its labels, \(labels).",
                "这些清单中没有内置类型的工作负载带有它的标签 \(labels)。")
        }
        if target.workloads.allSatisfy({ $0.replicas == 0 }) {
            return Phrase("Its workload has 0 replicas.", "它的工作负载的副本数为 0。")
        }
        if service.spec["internalTrafficPolicy"] == "Local" {
            return Phrase(
                "With internalTrafficPolicy: Local, the result depends on the client's node.",
                "使用 internalTrafficPolicy: Local 时，结果取决于客户端所在的节点。")
        }
        guard let workload = workloadWithOtherPorts(behind: target),
            let port = target.podPort(of: workload)
        else { return nil }
        let title = workload.item.title
        return Phrase(
            "It sends to port \(port), which \(title) does not declare. Correct the Service, or declare the port if the program listens there.",
            "它把请求发往端口 \(port)，但 \(title) 没有声明这个端口。请修正 Service；如果程序确实监听该端口，请声明它。")
    }

    /// Whether a Service that selects no pod probably has a wrong selector. True if some workload without a Service
    /// declares this Service's target port, and has all of the selector's label keys with different values.
    private static func hasWrongSelector(_ target: Target, in application: Application) -> Bool {
        guard application.foreignItems.isEmpty else { return false }
        return application.workloads.contains { workload in
            workload.runsSteadily && workload.item.namespace == target.item.namespace
                && target.podPort(of: workload).flatMap(workload.container) != nil
                && target.item.selector.keys.allSatisfy { workload.podLabels[$0] != nil }
                && !application.items.contains { $0.kind == .service && workload.serves($0) }
        }
    }
}
