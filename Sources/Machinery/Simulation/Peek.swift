/// Marks work that looks at the cluster but is not in the session's recording.
///
/// The prompt checks the open step's goals while the learner thinks. A replay does not, so these
/// checks must not change what later commands show: the API server neither counts nor audits their
/// requests, and their random numbers come from a second generator.
package enum Peek {
    /// Whether the current task is such work.
    @TaskLocal package static var isActive = false
}
