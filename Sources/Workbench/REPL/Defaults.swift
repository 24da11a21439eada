/// Limits of snapshots and of sessions from a pipe.
package enum Defaults {
    /// How much a command from a pipe may show: twice the largest file. Unit: bytes.
    package static let commandOutputBytes = 128 << 20

    /// The processor time between two snapshots, and so about the longest replay after `undo`.
    static let snapshotInterval: Duration = .seconds(1)
    /// The most snapshots. Each is a waiting process.
    static let snapshotsMax = 8
    /// The memory that all snapshots together may hold beyond the prompt's own. Unit: bytes.
    static let snapshotBytes = 128 << 20
}
