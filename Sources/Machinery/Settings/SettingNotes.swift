package import Simulation

/// Records a gap for each setting that is accepted but not simulated. Also tracks the settings that programs read.
package final class SettingNotes: Sendable {
    private struct Note: Hashable {
        /// The program or the kind of object to which the setting belongs.
        let owner: String
        let setting: String
    }

    private struct State {
        var announced: Set<Note> = []
        var read: Set<Note> = []
    }
    private let state: Confined<State>
    private let gaps: GapLog

    package init(_ simulation: Simulation) {
        state = Confined(simulation, State())
        gaps = simulation.gaps
    }

    /// Announces a setting. Later calls for the same setting are ignored.
    package func announce(_ setting: String, of owner: String) {
        let note = Note(owner: owner, setting: setting)
        guard state.value.announced.insert(note).inserted else { return }
        gaps.note(.setting(setting, owner: owner))
    }

    func noteRead(_ key: String, by program: String) {
        state.value.read.insert(Note(owner: program, setting: key))
    }

    /// The keys that `program` has looked up in its `Settings`.
    package func keysRead(by program: String) -> Set<String> {
        Set(state.value.read.filter { $0.owner == program }.map(\.setting))
    }
}
