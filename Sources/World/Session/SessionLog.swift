import Simulation

/// The inputs of a session so far. The editor appends to it from inside the simulation.
final class SessionLog: Sendable {
    private struct State {
        var entries: [InputLogEntry] = []
        /// The indices of the entries that come from the workspace folder.
        var outsidePlaces: [Int] = []
        /// The cached text lines for the entries that have been rendered so far.
        var lines: [String] = []
    }

    private let simulation: Simulation
    private let state: Confined<State>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    var entries: [InputLogEntry] { state.value.entries }

    /// The indices of the entries that come from the workspace folder, in ascending order.
    var outsidePlaces: [Int] { state.value.outsidePlaces }

    /// Each entry's line in a `RecordingText`. A line is built once, because the prompt saves the
    /// whole recording after each command.
    ///
    /// The lines at `outsidePlaces` are empty, because they depend on what later commands read.
    var lines: [String] {
        for entry in entries[state.value.lines.count...] {
            let line = if case .outside = entry.input { "" } else { RecordingText.line(entry) }
            state.value.lines.append(line)
        }
        return state.value.lines
    }

    /// Replaces the entry at `start` and all later entries.
    func replace(from start: Int, with inputs: [SessionInput], terminal: String) {
        state.value.entries.removeSubrange(start...)
        state.value.outsidePlaces.removeAll { $0 >= start }
        state.value.lines = Array(state.value.lines.prefix(start))
        for input in inputs { append(input, terminal: terminal) }
    }

    func append(_ input: SessionInput, terminal: String) {
        if case .outside = input {
            let place = entries.count
            state.value.outsidePlaces.append(place)
        }
        state.value.entries.append(
            InputLogEntry(instant: simulation.now, terminal: terminal, input: input))
    }
}
