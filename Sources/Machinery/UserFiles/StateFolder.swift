/// The folder that stores a learner's progress, attempts, history and trash between runs.
package enum StateFolder {
    /// `$KUBARIUM_STATE`, `$XDG_STATE_HOME/kubarium`, or `~/.local/state/kubarium`; nil if none can be determined.
    package static func path(environment: [String: String]) -> String? {
        if let folder = environment["KUBARIUM_STATE"], !folder.isEmpty { return folder }
        // Relative paths are to be ignored. Source: XDG Base Directory Specification.
        if let state = environment["XDG_STATE_HOME"], state.hasPrefix("/") {
            return state + "/kubarium"
        }
        guard let home = environment["HOME"], !home.isEmpty else { return nil }
        return home + "/.local/state/kubarium"
    }

    /// Returns this user's temporary folder, the fallback if the state folder cannot be written.
    package static func temporary(_ purpose: String) -> String {
        ThisComputer.current.temporaryFolder(for: purpose)
    }
}
