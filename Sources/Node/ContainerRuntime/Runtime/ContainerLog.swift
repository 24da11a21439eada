package import Simulation

/// A container's output, line by line, as in the CRI log file.
///
/// Beyond 10Mi the oldest lines are dropped.
package final class ContainerLog: Sendable {
    package enum Stream: String, Sendable {
        case standardOutput = "stdout", standardError = "stderr"
    }

    /// A line of output, possibly incomplete.
    package struct Entry: Sendable {
        package var time: SimulatedInstant
        package var stream: Stream
        /// The text, including its newline unless the container exited in the middle of the line.
        package var bytes: [UInt8]

        /// The entry in the CRI log format: time, stream, `F` for a full line or `P` for a part,
        /// and the text.
        package var line: [UInt8] {
            let isFull = bytes.last == UInt8(ascii: "\n")
            let head =
                "\(CivilTime(time).rfc3339(fractionDigits: 9)) \(stream.rawValue) \(isFull ? "F" : "P") "
            return Array(head.utf8) + bytes + (isFull ? [] : [UInt8(ascii: "\n")])
        }
    }

    private struct State {
        var entries: [Entry] = []
        /// How many of the oldest entries were dropped from `entries`.
        var dropped = 0
        var bytes = 0
        var partial: [Stream: Entry] = [:]
        var isClosed = false
        var origin = Origin.world
        /// The cached content of the log file. `written` says how many entries have been formatted so far.
        var file = [UInt8]()
        /// The number of entries that `file` contains.
        var written = 0
    }
    private let simulation: Simulation
    private let state: Confined<State>
    private let readers: WaitQueue
    /// A shared counter of the entries in all logs of the node.
    private let entryCount: Confined<Int>?

    init(_ simulation: Simulation, entryCount: Confined<Int>?) {
        self.simulation = simulation
        self.entryCount = entryCount
        state = Confined(simulation, State())
        readers = WaitQueue(simulation)
    }

    /// The number that the next entry will get. A reader that follows the log continues at this number.
    package var end: Int { state.value.dropped + state.value.entries.count }

    /// The number of the oldest entry that the log still has.
    package var start: Int { state.value.dropped }

    /// The size of the text that the log still has.
    var sizeBytes: Int { state.value.bytes }

    /// Whether the container has exited, so that no more entries will be added.
    package var isClosed: Bool { state.value.isClosed }

    /// Records which programs have written to the log on behalf of typed commands.
    package var origin: Origin { state.value.origin }

    /// The retained entries whose number is at least `start`.
    package func entries(from start: Int = 0) -> ArraySlice<Entry> {
        state.value.entries[min(max(start - state.value.dropped, 0), state.value.entries.count)...]
    }

    /// The content of the log file. Each entry is formatted only once, because a log collector reads the file often.
    var file: [UInt8] {
        for entry in state.value.entries[state.value.written...] { state.value.file += entry.line }
        state.value.written = state.value.entries.count
        return state.value.file
    }

    /// Restores the entries from `lines`, which were stored before a reboot. Skips lines in any other format.
    package func restore(_ lines: [UInt8]) {
        for line in lines.split(separator: UInt8(ascii: "\n")) {
            let parts = line.split(
                separator: UInt8(ascii: " "), maxSplits: 3, omittingEmptySubsequences: false)
            let head = parts.prefix(3).map { String(decoding: $0, as: UTF8.self) }
            guard parts.count == 4, let time = CivilTime(rfc3339: head[0])?.instant,
                let stream = Stream(rawValue: head[1])
            else { continue }
            let ending: [UInt8] = head[2] == "F" ? [UInt8(ascii: "\n")] : []
            add(Entry(time: time, stream: stream, bytes: Array(parts[3]) + ending))
        }
    }

    /// Waits until an entry is added or the log is closed.
    package func waitForMore() async throws(CancellationError) { try await readers.wait() }

    func append(_ bytes: [UInt8], to stream: Stream) {
        state.value.origin.add(TypedWork.origin)
        var rest = bytes[...]
        while !rest.isEmpty {
            let now = simulation.now
            var entry = state.value.partial[stream] ?? Entry(time: now, stream: stream, bytes: [])
            state.value.partial[stream] = nil
            guard let newline = rest.firstIndex(of: 10) else {
                entry.bytes += rest
                // Like containerd, split a line when it reaches this length.
                if entry.bytes.count >= 16_384 {
                    add(entry)
                } else {
                    state.value.partial[stream] = entry
                }
                break
            }
            entry.bytes += rest[...newline]
            rest = rest[(newline + 1)...]
            add(entry)
        }
        readers.wakeAll()
    }

    private func add(_ entry: Entry) {
        entryCount?.value += 1
        state.value.entries.append(entry)
        state.value.bytes += entry.bytes.count
        guard state.value.bytes > Defaults.logSizeMaxBytes else { return }
        let half = state.value.entries.count / 2
        for old in state.value.entries.prefix(half) { state.value.bytes -= old.bytes.count }
        state.value.entries.removeFirst(half)
        state.value.dropped += half
        state.value.file = []
        state.value.written = 0
    }

    func close() {
        for stream in [Stream.standardOutput, .standardError] {
            if let entry = state.value.partial.removeValue(forKey: stream) { add(entry) }
        }
        state.value.isClosed = true
        readers.wakeAll()
    }
}
