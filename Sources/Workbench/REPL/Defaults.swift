/// Limits of snapshots and of sessions from a pipe.
package enum Defaults {
    /// How many bytes a piped command may print. This limit is twice the maximum file size.
    package static let commandOutputBytes = 128 << 20

    /// The processor time between two snapshots. This is roughly the longest that a replay after `undo` takes.
    static let snapshotInterval: Duration = .seconds(1)
    /// The maximum number of snapshots. Each snapshot is a waiting process.
    static let snapshotsMax = 8
    /// How many bytes of memory all snapshots together may use in addition to the prompt's own memory.
    static let snapshotBytes = 128 << 20
}
