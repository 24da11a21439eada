import API

/// `kubectl expose`: makes a Service for a workload, a pod or another Service.
///
/// Upstream: kubectl pkg/cmd/expose/expose.go.
enum KubectlExpose {
    static let spec = CommandSpec(
        "expose",
        summary:
            "Take a replication controller, service, deployment or pod and expose it as a new Kubernetes service",
        flags: Invocation.fileFlags + Invocation.changeFlags + [
            Invocation.saveConfigFlag, Invocation.recordFlag,
            .string("port"), .string("target-port"), .string("protocol"), .string("type"),
            .string("name"), .string("selector"), .string("labels", "l"), .string("cluster-ip"),
            .string("external-ip"), .string("load-balancer-ip"), .string("session-affinity"),
            .string("overrides"), .string("override-type"),
        ], body: run)

    private static let exposable = [
        "Pod", "Service", "ReplicationController", "Deployment", "ReplicaSet",
    ]

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let selection = try await invocation.select()
        let services = try await invocation.mapper().resource(named: "services")
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            var object = try Overrides(invocation).applied(
                to: try service(for: info, invocation.flags))
            object = invocation.recorded(object)
            if try invocation.dryRun() == .client {
                object = invocation.withNamespaceOfFlag(object)
            }
            object = try await invocation.create(
                generated: object, as: services, manager: "kubectl-expose")
            try await report.done(services, object, "exposed")
        }
    }

    private static func service(for info: ResourceInfo, _ flags: FlagValues) throws(KubectlError)
        -> Value
    {
        guard exposable.contains(info.mapping.kind) else {
            let group = info.mapping.resource.group
            throw .message(
                "cannot expose a \(info.mapping.kind)\(group.isEmpty ? "" : "." + group)")
        }
        let labels = info.object["metadata"]["labels"].stringMap ?? [:]
        var object = CreateGenerators.object("v1", "Service", flags.string("name") ?? info.name)
        let given = try flags.string("labels").map(Pairs.labels)
        let shown = given ?? labels
        if !shown.isEmpty { object["metadata"]["labels"] = Value(stringMap: shown) }
        var spec: Value = ["selector": Value(stringMap: try selector(of: info, flags))]
        let ports = try ports(of: info, flags)
        guard !ports.isEmpty || flags.string("cluster-ip") == "None" else {
            throw .message("couldn't find port via --port flag or introspection")
        }
        if !ports.isEmpty { spec["ports"] = .array(ports) }
        if let type = flags.string("type") { spec["type"] = .string(type) }
        if let address = flags.string("cluster-ip") { spec["clusterIP"] = .string(address) }
        if let affinity = flags.string("session-affinity") {
            spec["sessionAffinity"] = .string(affinity)
        }
        if let address = flags.string("external-ip") { spec["externalIPs"] = [.string(address)] }
        if let address = flags.string("load-balancer-ip"), spec["type"] == "LoadBalancer" {
            spec["loadBalancerIP"] = .string(address)
        }
        object["spec"] = spec
        object["status"] = ["loadBalancer": [:]]
        return object
    }

    private static func selector(
        of info: ResourceInfo, _ flags: FlagValues
    ) throws(KubectlError) -> [String: String] {
        if let text = flags.string("selector") { return try Pairs.labels(text) }
        let selector = info.object["spec"]["selector"]
        let labels: [String: String]?
        switch info.mapping.kind {
        case "Pod": labels = info.object["metadata"]["labels"].stringMap
        case "Service", "ReplicationController": labels = selector.stringMap
        default: labels = selector["matchLabels"].stringMap
        }
        guard let labels, !labels.isEmpty else {
            throw .message(
                "couldn't retrieve selectors via --selector flag or introspection: the \(info.mapping.kind.lowercased()) has no labels and cannot be exposed"
            )
        }
        return labels
    }

    /// A port of the exposed object.
    private struct Port {
        var number: Int
        var networkProtocol: String
    }

    /// The ports of a Service, or of all containers.
    private static func declaredPorts(of info: ResourceInfo) -> [Port] {
        let spec = info.object["spec"]
        let containers = (spec["template"]["spec"] ?? spec)["containers"].array ?? []
        let ports = spec["ports"].array ?? containers.flatMap { $0["ports"].array ?? [] }
        return ports.compactMap { port in
            (port["port"] ?? port["containerPort"]).int.map {
                Port(number: $0, networkProtocol: port["protocol"].string ?? "TCP")
            }
        }
    }

    /// The Service's ports. Without `--protocol`, each port gets the protocols that the exposed object declares for it.
    private static func ports(of info: ResourceInfo, _ flags: FlagValues) throws(KubectlError)
        -> [Value]
    {
        let declared = declaredPorts(of: info)
        var numbers: [Int] = []
        for part in (flags.string("port") ?? "").split(separator: ",") {
            guard let number = Int(part) else {
                throw .message("strconv.Atoi: parsing \"\(part)\": invalid syntax")
            }
            numbers.append(number)
        }
        if numbers.isEmpty {
            for port in declared where !numbers.contains(port.number) {
                numbers.append(port.number)
            }
        }
        return numbers.enumerated().flatMap { index, number -> [Value] in
            var protocols = declared.filter { $0.number == number }.map(\.networkProtocol)
            if protocols.isEmpty || flags.isSet("protocol") {
                protocols = [flags.string("protocol") ?? "TCP"]
            }
            let target = flags.string("target-port") ?? String(number)
            return protocols.map { name in
                var port: Value = ["port": .int(Int64(number)), "protocol": .string(name)]
                if protocols.count > 1 {
                    port["name"] = .string("port-\(index + 1)-\(name.lowercased())")
                } else if numbers.count > 1 {
                    port["name"] = .string("port-\(index + 1)")
                }
                port["targetPort"] = Int64(target).map(Value.int) ?? .string(target)
                return port
            }
        }
    }
}
