/// Something that real systems have and Kubarium lacks.
package enum Gap: Hashable, Sendable {
    /// A program has refused an unsupported action, with this message.
    case refusal(String)
    /// A host, a file or a chart that the simulated Internet lacks.
    case address(String)
    /// The simulated Internet has served a different version than `address` asks for.
    case version(address: String, delivered: String)
    case package(String)
    case image(String)
    /// A setting of `owner` that is accepted and has no effect.
    case setting(String, owner: String)
    /// A simplified replacement was used. This rarely matters, so only `lint` and a failed `check` report it.
    case standIn(String)
}

/// All gaps that programs in a cluster have encountered, regardless of where the programs' messages went.
///
/// The log has one entry for each combination of gap and script, however often the gap recurs. If the log exceeds
/// `mostEntries`, the oldest entry is dropped.
package final class GapLog: Sendable {
    /// A line of a scenario's script.
    package struct Place: Hashable, Sendable {
        package let file: String
        package let line: Int

        package init(file: String, line: Int) {
            self.file = file
            self.line = line
        }
    }

    /// A gap, and where it first occurred.
    package struct Entry: Hashable, Sendable {
        package let gap: Gap
        /// The name of the machine or pod; empty if it is not known.
        package let host: String
        /// The script line, if the gap occurred in a scenario's script or in a program that the script started.
        package let place: Place?
    }

    /// Wraps a function that returns a script's current line. Without the wrapper, Swift 6.3.1 crashes when it
    /// optimizes the binding of a function as a task-local value.
    package struct Script: Sendable {
        let place: @Sendable () -> Place

        package init(place: @escaping @Sendable () -> Place) { self.place = place }
    }

    /// The script to which the current task belongs.
    @TaskLocal package static var script: Script?

    /// Every refusal contains these words, which identify it on a program's standard error.
    private static let refusalWords = Array("supported by Kubarium".utf8)
    /// The most entries that are kept. The oldest entry is dropped first.
    private static let mostEntries = 200
    /// The most characters of a refusal that are kept.
    private static let longestRefusal = 300

    private let state: Confined<(entries: [(mark: Int, entry: Entry)], count: Int)>

    init(executor: SimulationExecutor) { state = Confined(executor, ([], 0)) }

    /// The current position in the log, to pass to `entries(since:)`.
    package var mark: Int { state.value.count }

    /// The gaps that have occurred or recurred since `mark`, in the order of their first occurrence.
    package func entries(since mark: Int = 0) -> [Entry] {
        state.value.entries.filter { $0.mark >= mark }.map(\.entry)
    }

    /// Records that a program on `host` has hit `gap`.
    package func note(_ gap: Gap, on host: String = "") {
        let place = Self.script?.place()
        let known = state.value.entries.firstIndex {
            $0.entry.gap == gap && $0.entry.place?.file == place?.file
        }
        if let known {
            // Keep the first entry: a program such as `kubectl exec` only forwards the message.
            state.value.entries[known].mark = mark
        } else {
            if state.value.entries.count >= Self.mostEntries { state.value.entries.removeFirst() }
            state.value.entries.append((mark, Entry(gap: gap, host: host, place: place)))
        }
        state.value.count += 1
    }

    /// Records the refusals in the error output of a program on `host`.
    package func noteRefusals(in message: [UInt8], on host: String) {
        guard message.contains(UInt8(ascii: "K")) else { return }
        for line in message.split(separator: 10) where line.contains(Self.refusalWords) {
            let text = String(decoding: line, as: UTF8.self).prefix(Self.longestRefusal)
            note(.refusal(String(text)), on: host)
        }
    }
}
