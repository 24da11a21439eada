import API
import Encoding

/// `kubectl events`.
enum KubectlEvents {
    static let specs: [CommandSpec] = [
        CommandSpec(
            "events", summary: "List events",
            flags: Invocation.printFlags + [
                .string("for"), .list("types"), .bool("all-namespaces", "A"),
                .bool("watch", "w"),
                .bool("no-headers"), .int("chunk-size"),
            ], body: run)
    ]

    @Sendable private static func run(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        let mapping = try await invocation.mapper().resource(named: "events")
        var query = invocation.chunkQuery
        if let target = flags.string("for") {
            let parsed = try ResourceArguments.parse([target], try await invocation.mapper())
            guard let one = parsed.targets.first, let name = one.name else {
                throw .message("--for must be in resource/name form")
            }
            query.append(
                (
                    "fieldSelector",
                    "involvedObject.kind=\(one.mapping.kind),involvedObject.name=\(name)"
                ))
        }
        let across = flags.bool("all-namespaces")
        let namespace = across ? "" : try invocation.namespace()
        if flags.bool("watch") {
            return try await watch(mapping.path(namespace: namespace), query, invocation)
        }
        let found = try await invocation.client().wholeList(mapping, namespace: namespace, query)
        let events = EventAge.sorted(found).filter { isWanted($0, invocation) }
        guard !events.isEmpty else {
            let place =
                across
                ? "No events found." : "No events found in \(try invocation.namespace()) namespace."
            return try await invocation.printError(place + "\n")
        }
        if let format = try OutputFormat.parse(invocation) {
            var printer = ObjectPrinter(
                format, showsManagedFields: flags.bool("show-managed-fields"))
            let list: Value = [
                "apiVersion": "v1", "items": .array(events), "kind": "EventList", "metadata": [:],
            ]
            return try await invocation.printData(try printer.text(list, displayName: ""))
        }
        var table = EventTable(invocation)
        try await invocation.print(table.text(events))
    }

    private static func isWanted(_ event: Value, _ invocation: Invocation) -> Bool {
        let types = invocation.flags.list("types").map { $0.lowercased() }
        return types.isEmpty || types.contains((event["type"].string ?? "").lowercased())
    }

    /// Prints the existing events sorted by name, and then each new event as it arrives.
    private static func watch(
        _ path: String, _ query: [(String, String)], _ invocation: Invocation
    ) async throws(KubectlError) {
        let stream = try await invocation.client().watch(
            path, query: query.filter { $0.0 != "limit" })
        defer { stream.stop() }
        var printer = try OutputFormat.parse(invocation).map {
            ObjectPrinter(
                $0, showsManagedFields: invocation.flags.bool("show-managed-fields"))
        }
        var table = EventTable(invocation)
        while true {
            let event: WatchEvent?
            do { event = try await stream.next() } catch { throw .interrupted }
            guard let event else { return }
            guard event.type == .added || event.type == .modified,
                isWanted(event.object, invocation)
            else { continue }
            if let text = try printer?.text(event.object, displayName: "") {
                try await invocation.printData(text)
            } else {
                try await invocation.print(table.text([event.object]))
            }
        }
    }
}

/// The table of `kubectl events`. During a watch, its columns widen as needed.
private struct EventTable {
    private let invocation: Invocation
    private let showsNamespace: Bool
    private var writer = TabWriter.table
    private var needsHeader: Bool

    init(_ invocation: Invocation) {
        self.invocation = invocation
        showsNamespace = invocation.flags.bool("all-namespaces")
        needsHeader = !invocation.flags.bool("no-headers")
    }

    mutating func text(_ events: [Value]) -> String {
        if needsHeader {
            let header = ["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"]
            writer.write(row: (showsNamespace ? ["NAMESPACE"] : []) + header)
            needsHeader = false
        }
        for event in events {
            let target = event["involvedObject"]
            let row = [
                EventAge.text(event, now: invocation.now), event["type"].string ?? "",
                event["reason"].string ?? "",
                "\(target["kind"].string ?? "")/\(target["name"].string ?? "")",
                (event["message"].string ?? "").trimmed,
            ]
            let namespace = event["metadata"]["namespace"].string ?? ""
            writer.write(row: (showsNamespace ? [namespace] : []) + row)
        }
        return writer.flush()
    }
}
