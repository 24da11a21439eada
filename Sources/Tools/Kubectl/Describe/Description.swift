import API
import Encoding
import Simulation

/// Builds the text of `describe`: lines with tabs, which are aligned at the end.
///
/// Each level indents by two spaces. Columns are aligned across adjacent lines that contain tabs, so a line without a
/// tab, such as `Containers:`, starts a new alignment.
struct Description {
    private var text = ""
    let now: SimulatedInstant

    init(now: SimulatedInstant) { self.now = now }

    mutating func line(_ level: Int = 0, _ text: String) {
        self.text += String(repeating: "  ", count: level) + text + "\n"
    }

    /// Writes a line with the name, a colon, a tab and the value.
    mutating func field(_ level: Int = 0, _ name: String, _ value: String) {
        line(level, "\(name):\t\(value)")
    }

    /// Appends text without adding a newline.
    mutating func raw(_ text: String) { self.text += text }

    /// Everything so far, aligned.
    var aligned: String { TabWriter.align(text) }

    /// The text with its tabs, not aligned, as `rollout history --revision` prints it.
    var unaligned: String { text }

    // MARK: - Maps

    /// Writes a title and one `key=value` per line, or `<none>` if there are no labels.
    mutating func labels(_ level: Int = 0, _ title: String, _ map: [String: String]?) {
        let pairs = (map ?? [:]).sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        list(level, title, pairs)
    }

    /// Writes a title and one value per line.
    mutating func list(_ level: Int = 0, _ title: String, _ values: [String]) {
        guard let first = values.first else { return field(level, title, "<none>") }
        field(level, title, first)
        for value in values.dropFirst() { line(0, "\t\(value)") }
    }

    /// `key: value` lines. The last-applied annotation is omitted, and long values are truncated.
    mutating func annotations(_ level: Int = 0, _ map: [String: String]?) {
        let pairs = (map ?? [:]).filter { $0.key != LastApplied.annotation }.sorted {
            $0.key < $1.key
        }
        guard !pairs.isEmpty else { return field(level, "Annotations", "<none>") }
        raw(String(repeating: "  ", count: level) + "Annotations:\t")
        for (index, pair) in pairs.enumerated() {
            if index > 0 { raw(String(repeating: "  ", count: level) + "\t") }
            var value = pair.value
            if value.hasSuffix("\n") { value.removeLast() }
            if value.utf8.count + pair.key.utf8.count + 2 > 140 || value.contains("\n") {
                raw("\(pair.key):\n")
                for part in value.split(separator: "\n", omittingEmptySubsequences: false) {
                    let shown = part.count > 138 ? part.prefix(138) + "..." : part
                    raw(String(repeating: "  ", count: level) + "\t  \(shown)\n")
                }
            } else {
                raw("\(pair.key): \(value)\n")
            }
        }
    }

    // MARK: - Events

    /// Writes the events of an object, oldest first. If `events` is nil, writes nothing.
    mutating func events(_ events: [Value]?) {
        guard let events else { return }
        guard !events.isEmpty else { return field("Events", "<none>") }
        line("Events:")
        line(1, "Type\tReason\tAge\tFrom\tMessage")
        line(1, "----\t------\t----\t----\t-------")
        for event in events {
            let source = event["source"]["component"].string ?? ""
            let from = source.isEmpty ? event["reportingComponent"].string ?? "" : source
            let path = event["involvedObject"]["fieldPath"].string ?? ""
            let message = (event["message"].string ?? "").trimmed
            line(
                1,
                "\(event["type"].string ?? "")\t\(event["reason"].string ?? "")\t"
                    + "\(EventAge.text(event, now: now))\t\(from)\t"
                    + (path.isEmpty ? "" : path + ": ") + message)
        }
    }

    private mutating func field(_ name: String, _ value: String) { field(0, name, value) }
    private mutating func line(_ text: String) { line(0, text) }
}

/// Formats an event's age and how often it occurred: `33s (x2 over 49s)`.
enum EventAge {
    static func text(_ event: Value, now: SimulatedInstant) -> String {
        let first = event["firstTimestamp"].string ?? event["eventTime"].string
        let firstAge = HumanDuration.since(first, now)
        if let series = event["series"], let count = series["count"].int {
            let last = HumanDuration.since(series["lastObservedTime"].string, now)
            return "\(last) (x\(count) over \(firstAge))"
        }
        if let count = event["count"].int, count > 1 {
            return
                "\(HumanDuration.since(event["lastTimestamp"].string, now)) (x\(count) over \(firstAge))"
        }
        return firstAge
    }

    /// Sorts events by the time of their last occurrence.
    static func sorted(_ events: [Value]) -> [Value] {
        func key(_ event: Value) -> String {
            event["lastTimestamp"].string ?? event["series"]["lastObservedTime"].string
                ?? event["eventTime"].string ?? ""
        }
        return events.enumerated().sorted {
            (key($0.element), $0.offset) < (key($1.element), $1.offset)
        }.map(\.element)
    }
}
