import PodNetwork
package import Simulation

/// The log of a host's services, which `journalctl` reads. It keeps the last `Defaults.journalLines` lines.
package final class Journal: Sendable {
    /// One line of the journal.
    package struct Entry: Sendable {
        package let instant: SimulatedInstant
        /// The service that wrote the line, or that the line is about.
        package let unit: String
        /// The program and the PID that wrote the line, such as `kubelet[20002]`.
        package let writer: String
        package let text: String
    }

    private let simulation: Simulation
    private let state: Confined<(entries: [Entry], dropped: Int)>
    private let readers: WaitQueue

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, ([], 0))
        readers = WaitQueue(simulation)
    }

    /// The number of the next entry.
    package var end: Int { state.value.dropped + state.value.entries.count }

    /// The retained entries whose number is at least `start`.
    package func entries(from start: Int = 0) -> ArraySlice<Entry> {
        state.value.entries.dropFirst(max(0, start - state.value.dropped))
    }

    /// Waits until there is an entry with number `number`.
    package func wait(for number: Int) async throws(CancellationError) {
        while end <= number { try await readers.wait() }
    }

    /// Adds a line about the service `unit`.
    package func append(_ text: String, unit: String, writer: String = "systemd[1]") {
        if state.value.entries.count >= Defaults.journalLines {
            state.value.entries.removeFirst(Defaults.journalLines / 4)
            state.value.dropped += Defaults.journalLines / 4
        }
        state.value.entries.append(
            Entry(instant: simulation.now, unit: unit, writer: writer, text: text))
        readers.wakeAll()
    }
}

/// The standard output and error of a service.
struct JournalSink: ByteSink {
    let journal: Journal
    let unit: String

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        let writer = Socket.Owner.current.map { "\($0.name)[\($0.processID)]" } ?? unit
        for line in bytes.split(separator: UInt8(ascii: "\n")) {
            journal.append(
                String(decoding: line.prefix(Defaults.journalLineBytes), as: UTF8.self), unit: unit,
                writer: writer)
        }
    }
}
