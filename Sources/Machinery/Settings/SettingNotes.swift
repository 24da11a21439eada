package import Simulation

/// Collects the settings of one cluster that are accepted but not simulated, until the prompt says them.
package final class SettingNotes: Sendable {
    private struct Note: Hashable {
        /// A program or a kind of object.
        let owner: String
        let setting: String
    }

    private struct State {
        var announced: Set<Note> = []
        var unsaid: [Note] = []
        var read: Set<Note> = []
    }
    private let state: Confined<State>

    package init(_ simulation: Simulation) { state = Confined(simulation, State()) }

    /// Only the first call for a setting counts.
    package func announce(_ setting: String, of owner: String) {
        let note = Note(owner: owner, setting: setting)
        if state.value.announced.insert(note).inserted { state.value.unsaid.append(note) }
    }

    /// The settings since the last call, by their owners. **Order**: oldest first.
    package func take() -> [(owner: String, settings: [String])] {
        var taken: [(owner: String, settings: [String])] = []
        for note in exchange(&state.value.unsaid, with: []) {
            if !taken.contains(where: { $0.owner == note.owner }) { taken.append((note.owner, [])) }
            for index in taken.indices where taken[index].owner == note.owner {
                taken[index].settings.append(note.setting)
            }
        }
        return taken
    }

    func noteRead(_ key: String, by program: String) {
        state.value.read.insert(Note(owner: program, setting: key))
    }

    /// The keys that `program` has asked its `Settings` for.
    package func keysRead(by program: String) -> Set<String> {
        Set(state.value.read.filter { $0.owner == program }.map(\.setting))
    }
}
