/// A learner's controller: a function from one JSON document to another.
///
/// `docs/reference/controller-programs.md` describes both documents.
package struct ControllerProgram: Sendable {
    package var role: ProgramRole
    /// The name of the program's file, such as `replicaset.py`.
    package var name: String
    /// The program's version, which changes when its file is edited. A replay sees the original run's versions.
    package var version: String
    /// Returns the answer to an input.
    package var ask: @Sendable (ProgramInput) -> ProgramAnswer

    package init(
        role: ProgramRole, name: String, version: String,
        ask: @escaping @Sendable (ProgramInput) -> ProgramAnswer
    ) {
        self.role = role
        self.name = name
        self.version = version
        self.ask = ask
    }
}
