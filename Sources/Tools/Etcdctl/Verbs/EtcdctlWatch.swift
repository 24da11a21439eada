import Encoding
import Etcd
import GoCommandLine
import Simulation

/// `etcdctl watch`: prints events until the task is cancelled.
///
/// ```
/// etcdctl watch /demo --prefix -- sh -c 'echo $ETCD_WATCH_KEY'      a command for each event
/// ```
///
/// Upstream: etcd etcdctl/ctlv3/command/watch_command.go.
@Sendable
func watch(_ session: Session) async throws(Exit) {
    if session.flags.bool("interactive") {
        try await watchInteractively(session)
        return
    }
    let order = try WatchOrder(session.flags, session.environment)
    let store = try await session.connect(
        "Watch/Watch", key: Key(order.request.range.keyAndEnd.key))
    try await follow(order, session, store)
}

/// What to watch, and what to run for each event.
private struct WatchOrder {
    var request: WatchRequest
    /// The command to run for each event; empty if there is none.
    var command: [String]

    /// Reads the flags and arguments. The keys may also come from environment variables.
    ///
    /// Upstream: `parseWatchArgs`, `getWatchChan`.
    init(_ flags: ParsedFlags, _ environment: [String: String]) throws(Exit) {
        command = flags.wordsAfterDashes ?? []
        var keys = Array(flags.arguments.dropLast(command.count))
        if flags.wordsAfterDashes == [] {
            throw Exit(
                .badArguments,
                "bad number of arguments (found separator --, but no commands)")
        }
        if let key = environment["ETCDCTL_WATCH_KEY"], !key.isEmpty {
            guard keys.isEmpty else {
                throw Exit(
                    .badArguments,
                    "bad number of arguments (found conflicting environment key)")
            }
            let end = environment["ETCDCTL_WATCH_RANGE_END"] ?? ""
            keys = end.isEmpty ? [key] : [key, end]
        }
        guard !keys.isEmpty else { throw Exit(.badArguments, "bad number of arguments") }
        if keys.count == 2, flags.bool("prefix") {
            throw Exit(.badArguments, "`range_end` and `--prefix` are mutually exclusive")
        }
        var flags = flags
        // As in etcdctl, the second key is ignored if there is a third.
        flags.arguments = keys.count == 2 ? keys : [keys[0]]
        request = WatchRequest(try keyRange(flags))
        request.startRevision = max(0, flags.integer("rev"))
        request.withPrevious = flags.bool("prev-kv")
        request.wantsProgress = flags.bool("progress-notify")
        request.requiresLeader = true
    }
}

/// Prints the watch's events until it ends.
private func follow(
    _ order: WatchOrder, _ session: Session, _ store: any EtcdService
) async throws(Exit) {
    let stream: any KeyValueWatch
    do { stream = try await store.watch(order.request) } catch { throw ended(error) }
    defer { stream.cancel() }
    while true {
        let response: WatchResponse?
        do { response = try await stream.nextResponse() } catch { throw ended(error) }
        guard let response else {
            throw Exit(.interrupted, "watch is canceled by the server")
        }
        try await show(response, session)
        guard !order.command.isEmpty else { continue }
        for event in response.events {
            try await run(order.command, for: event, at: response.header.revision, session)
        }
    }
}

/// Runs `command` with the event in its environment. If the command fails, the watch ends.
private func run(
    _ command: [String], for event: KeyValueEvent, at revision: Int64, _ session: Session
) async throws(Exit) {
    let variables = [
        ("ETCD_WATCH_REVISION", "\(revision)"),
        ("ETCD_WATCH_EVENT_TYPE", event.kind == .put ? "\"PUT\"" : "\"DELETE\""),
        ("ETCD_WATCH_KEY", GoText.quoted(event.keyValue.key.bytes)),
        ("ETCD_WATCH_VALUE", GoText.quoted(event.keyValue.value.bytes)),
    ]
    let words = "[" + command.map { GoText.quoted($0) }.joined(separator: " ") + "]"
    let reason: String
    do throws(Exit) {
        let code = try await session.execute(command, variables)
        if code == 0 { return }
        reason = "exit status \(code)"
    } catch { reason = error.reason }
    throw Exit(.error, lines: "command \(words) error (\(reason))\n")
}

private func ended(_ error: EtcdError) -> Exit {
    if error == .cancelled { return Exit(.cancelled, lines: "") }
    return Exit(
        .interrupted,
        lines: "watch was canceled (\(error.description))\n"
            + "Error: watch is canceled by the server\n")
}

private func show(_ response: WatchResponse, _ session: Session) async throws(Exit) {
    if response.isProgress, session.format == .simple {
        try await session.print("progress notify: \(response.header.revision)")
        return
    }
    switch session.format {
    case .simple:
        let hex = session.flags.bool("hex")
        for event in response.events {
            try await session.print(event.kind == .put ? "PUT" : "DELETE")
            if let previous = event.previous { try await session.print(previous.simple(hex: hex)) }
            try await session.print(event.keyValue.simple(hex: hex))
        }
    case .json: try await session.print(response.json)
    case .fields: try await session.print(Array(response.fields.utf8))
    case .table: throw session.unsupportedFormat()
    case .protobuf:
        try await session.print(
            WatchStreamResponse(header: response.header, id: 0, events: response.events))
    }
}

extension WatchResponse {
    fileprivate var json: String {
        let list = events.map { event in
            jsonObject([
                ("type", event.kind == .delete ? "1" : nil), ("kv", event.keyValue.json),
                ("prev_kv", event.previous?.json),
            ])
        }
        return jsonObject([
            ("Header", header.json), ("Events", jsonArray(list) ?? "null"),
            ("CompactRevision", "0"), ("Canceled", "false"), ("Created", "false"),
        ])
    }

    fileprivate var fields: String {
        var text = header.fields
        for event in events {
            text += "\"Type\" : \"\(event.kind == .put ? "PUT" : "DELETE")\"\n"
            text += event.previous?.fields(prefix: "Prev") ?? ""
            text += event.keyValue.fields()
        }
        return text
    }
}

// MARK: - Interactive

/// `watch -i`: each line on standard input opens another watch, or requests a progress report.
private func watchInteractively(_ session: Session) async throws(Exit) {
    let store = try await session.connect("Watch/Watch")
    var lines = LineReader(session.input)
    var tasks: [Task<Void, Never>] = []
    defer { for task in tasks { task.cancel() } }
    while let line = try await lines.next() {
        let words = splitWords(line)
        switch words.first {
        case nil:
            try await session.complain("Invalid command: \(line) (watch and progress supported)")
        case "progress":
            let header: ResponseHeader
            do { header = try await store.status().header } catch { throw ended(error) }
            try await session.print("progress notify: \(header.revision)")
        case "watch":
            guard words.count > 1 || session.environment["ETCDCTL_WATCH_KEY"] != nil else {
                try await session.complain(
                    "Invalid command \(line) (command type or key is not provided)")
                continue
            }
            let order: WatchOrder
            do throws(Exit) { order = try parsedWatch(words, session) } catch {
                try await session.complain("Invalid command \(line) (\(error.reason))")
                continue
            }
            tasks.append(
                session.simulation.spawn("etcdctl watch") {
                    // If this watch ends, the other watches continue.
                    try? await follow(order, session, store)
                })
        default: try await session.complain("Invalid command \(line) (only support watch)")
        }
    }
    throw Exit(.invalidInput, "Error reading watch request line: EOF")
}

private func parsedWatch(_ words: [String], _ session: Session) throws(Exit) -> WatchOrder {
    let flags: ParsedFlags
    do { flags = try ParsedFlags(Array(words.dropFirst()), flags: watchFlags) } catch {
        throw Exit(.badArguments, error.text)
    }
    return try WatchOrder(flags, session.environment)
}

extension Exit {
    /// The error without `Error: ` and newline.
    fileprivate var reason: String {
        let line = text.hasPrefix("Error: ") ? text.dropFirst("Error: ".count) : text[...]
        return String(line.hasSuffix("\n") ? line.dropLast() : line)
    }
}
