import Simulation
import API
import Encoding
import GoCommandLine

/// `kubectl top`: CPU and memory as the Metrics API reports them.
///
/// Upstream: kubectl pkg/cmd/top, pkg/metricsutil.
enum KubectlTop {
    static let spec = CommandSpec(
        "top", summary: "Display resource (CPU/memory) usage",
        subcommands: [
            CommandSpec(
                "node", aliases: ["nodes", "no"],
                summary: "Display resource (CPU/memory) usage of nodes",
                flags: flags + [.bool("show-capacity")], body: nodes),
            CommandSpec(
                "pod", aliases: ["pods", "po"],
                summary: "Display resource (CPU/memory) usage of pods",
                flags: flags + [
                    .bool("all-namespaces", "A"), .string("field-selector"), .bool("containers"),
                    .bool("sum"),
                ], body: pods),
        ])

    private static var flags: [Flag] {
        [
            .string("selector", "l"), .string("sort-by"), .bool("no-headers"),
            Flag.bool("use-protocol-buffers").harmless("the answer is the same in JSON"),
        ]
    }

    private static let group = "/apis/metrics.k8s.io/v1beta1"

    private struct Row {
        var names: [String]
        var amounts: [Value?]

        var cpu: Int { sum("cpu").milliValue }
        var memory: Int { sum("memory").value }
        var cells: [String] { names + ["\(cpu)m", "\(memory >> 20)Mi"] }

        private func sum(_ name: String) -> Quantity {
            amounts.compactMap { $0[name].flatMap { Quantity($0) } }.reduce(.zero, +)
        }
    }

    @Sendable private static func nodes(_ invocation: Invocation) async throws(KubectlError) {
        let metrics = try await metrics("/nodes", invocation)
        guard !metrics.isEmpty else { throw .message("metrics not available yet") }
        let nodes = try await items("/api/v1/nodes", invocation)
        let basis = invocation.flags.bool("show-capacity") ? "capacity" : "allocatable"
        var totals = Dictionary(
            nodes.map { (name($0), Row(names: [], amounts: [$0["status"][basis]])) }
        ) { $1 }
        let usage = metrics.map { Row(names: [name($0)], amounts: [$0["usage"]]) }
        let rows = usage.sorted(by: try order(invocation)).map { row in
            let total = totals.removeValue(forKey: row.names[0])
            func share(_ part: KeyPath<Row, Int>) -> String {
                "\(row[keyPath: part].multipliedOrClamped(by: 100) / max(1, total?[keyPath: part] ?? 0))%"
            }
            return [row.cells[0], row.cells[1], share(\.cpu), row.cells[2], share(\.memory)]
        }
        let silent = totals.keys.sorted().map { [$0] + repeatElement("<unknown>", count: 4) }
        try await print(
            ["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"], rows + silent,
            invocation)
    }

    @Sendable private static func pods(_ invocation: Invocation) async throws(KubectlError) {
        let across = invocation.flags.bool("all-namespaces")
        let byContainer = invocation.flags.bool("containers")
        let namespace = try invocation.namespace()
        let path = across ? "/pods" : "/namespaces/\(namespace)/pods"
        let fields = invocation.flags.string("field-selector") ?? ""
        let metrics = try await metrics(path, invocation, fields: fields)
        guard !metrics.isEmpty else {
            guard try await items("/api/v1" + path, invocation, fields: fields).isEmpty else {
                throw .message("metrics not available yet")
            }
            return try await invocation.printError(
                "No resources found\(across ? "" : " in \(namespace) namespace.")\n")
        }
        let order = try order(invocation)
        let pods = metrics.map { pod in
            let names = (across ? [pod["metadata"]["namespace"].string ?? ""] : []) + [name(pod)]
            let containers = (pod["containers"].array ?? []).map {
                Row(names: names + [$0["name"].string ?? ""], amounts: [$0["usage"]])
            }
            let total = Row(names: names, amounts: containers.flatMap(\.amounts))
            return (total: total, containers: containers)
        }
        let rows = pods.sorted { order($0.total, $1.total) }
            .flatMap { byContainer ? $0.containers.sorted(by: order) : [$0.total] }
        let head = (across ? ["NAMESPACE"] : []) + (byContainer ? ["POD", "NAME"] : ["NAME"])
        var cells = rows.map(\.cells)
        if invocation.flags.bool("sum") {
            let sum = Row(names: head.map { _ in "" }, amounts: rows.flatMap(\.amounts))
            cells += [sum.names + ["________", "________"], sum.cells]
        }
        try await print(head + ["CPU(cores)", "MEMORY(bytes)"], cells, invocation)
    }

    private static func name(_ object: Value) -> String { object["metadata"]["name"].string ?? "" }

    private static func metrics(_ path: String, _ invocation: Invocation, fields: String = "")
        async throws(KubectlError) -> [Value]
    {
        guard invocation.arguments.count <= 1 else {
            throw invocation.usage("only one NAME is allowed")
        }
        let client = try await invocation.client()
        guard (try? await client.value("GET", group)) != nil else {
            // A second request distinguishes a missing API from an unreachable server.
            _ = try await client.value("GET", "/apis")
            throw .message("Metrics API not available")
        }
        return try await items(group + path, invocation, fields: fields)
    }

    private static func items(_ path: String, _ invocation: Invocation, fields: String = "")
        async throws(KubectlError) -> [Value]
    {
        let client = try await invocation.client()
        if let name = invocation.arguments.first {
            return [try await client.value("GET", "\(path)/\(URLQuery.encode(name))")]
        }
        let query = [
            ("labelSelector", invocation.flags.string("selector") ?? ""), ("fieldSelector", fields),
        ].filter { !$1.isEmpty }
        return try await client.value("GET", path, query: query)["items"].array ?? []
    }

    /// Whether one row comes before another: by `--sort-by`, or else by name.
    private static func order(_ invocation: Invocation) throws(KubectlError) -> (Row, Row) -> Bool {
        switch invocation.flags.string("sort-by") {
        case nil: return { $0.names.lexicographicallyPrecedes($1.names) }
        case "cpu": return { $0.cpu > $1.cpu }
        case "memory": return { $0.memory > $1.memory }
        default: throw .message("--sort-by accepts only cpu or memory")
        }
    }

    private static func print(_ head: [String], _ rows: [[String]], _ invocation: Invocation)
        async throws(KubectlError)
    {
        var table = TabWriter.table
        for row in (invocation.flags.bool("no-headers") ? [] : [head]) + rows {
            table.write(row: row + [""])
        }
        try await invocation.print(table.flush())
    }
}
