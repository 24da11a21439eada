/// Marks work that reads the cluster and must not change what later commands show.
///
/// The API server neither counts nor audits a peek's requests. A peek also gets its random numbers and local ports from
/// separate sources.
package enum Peek: Sendable {
    /// The check after each command, which a replay repeats.
    case recorded
    /// A check that the prompt runs while the learner is idle. A replay omits this check, so the check must not affect
    /// anything, not even the result of a recorded check.
    case unrecorded

    /// The current task's kind of peek; nil for all other work.
    @TaskLocal package static var current: Peek?

    /// Whether the current task is a peek.
    package static var isActive: Bool { current != nil }
}
