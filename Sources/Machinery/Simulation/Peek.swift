/// Marks work that reads the cluster and must not change what later commands show.
///
/// The API server neither counts nor audits its requests, and its random numbers and local ports
/// come from separate sources.
package enum Peek: Sendable {
    /// A check that a replay repeats: the one after each command.
    case recorded
    /// A check that a replay omits: the prompt runs these while the learner is idle. It must not
    /// even change what a recorded check finds.
    case unrecorded

    /// The current task's kind of peek; nil for all other work.
    @TaskLocal package static var current: Peek?

    /// Whether the current task is a peek.
    package static var isActive: Bool { current != nil }
}
