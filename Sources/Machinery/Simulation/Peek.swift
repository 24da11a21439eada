/// Marks work that looks at the cluster and must not change what later commands show.
///
/// The API server neither counts nor audits its requests, and its random numbers and local ports come
/// from sources of its own.
package enum Peek: Sendable {
    /// A check that a replay repeats: the one after each command.
    case recorded
    /// A check that a replay leaves out: the prompt makes these while the learner thinks. It must
    /// not even change what a recorded one finds.
    case unrecorded

    /// The current task's kind of look; nil for all other work.
    @TaskLocal package static var current: Peek?

    /// Whether the current task is such work.
    package static var isActive: Bool { current != nil }
}
