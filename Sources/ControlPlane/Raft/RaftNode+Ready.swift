/// What the driver has to do, in this order: write, send, apply.
package struct Ready<Command: RaftCommand>: Sendable {
    /// The hard state to write; nil if it has not changed.
    package var hardState: HardState?
    /// The snapshot to install before handling the fields below.
    package var snapshot: SnapshotMetadata?
    /// The entries to write. They replace the entries on disk at and after the first entry's index.
    package var entries: [Entry<Command>] = []
    /// The messages to send once all of the above is on disk.
    package var messages: [Message<Command>] = []
    /// The entries to apply to the state machine, in order.
    package var committed: [Entry<Command>] = []
    /// Reads to be answered once their index is applied.
    package var reads: [ReadState] = []
    /// Events since the last `Ready`, for logging.
    package var events: [RaftEvent] = []
    /// Whether the disk must be flushed. No flush is needed if only the commit index changed.
    package var mustSync = false

    package init() {}
}

extension RaftNode {
    /// Whether there is anything to do.
    package var hasReady: Bool {
        !isReadyTaken
            && (log.stableIndex < log.lastIndex || log.appliedIndex < log.commitIndex
                || hardState != knownHardState || !messages.isEmpty || !readStates.isEmpty
                || restored != nil || !events.isEmpty)
    }

    /// Returns the pending work. Call `advance(_:)` before calling this again.
    package mutating func takeReady() -> Ready<Command> {
        precondition(!isReadyTaken, "the last Ready has not been advanced")
        isReadyTaken = true
        var ready = Ready<Command>()
        ready.mustSync =
            log.stableIndex < log.lastIndex || restored != nil || term != knownHardState.term
            || vote != knownHardState.vote
        if hardState != knownHardState {
            ready.hardState = hardState
            knownHardState = hardState
        }
        ready.snapshot = restored
        restored = nil
        ready.entries = log.entries(after: log.stableIndex, upTo: log.lastIndex)
        ready.committed = log.entries(after: log.appliedIndex, upTo: log.commitIndex)
        swap(&ready.messages, &messages)
        swap(&ready.reads, &readStates)
        swap(&ready.events, &events)
        return ready
    }

    /// Notes that all of `ready` is written, sent and applied.
    package mutating func advance(_ ready: Ready<Command>) {
        precondition(isReadyTaken, "there is no Ready to advance")
        isReadyTaken = false
        if let last = ready.entries.last { log.stabilize(to: last.position) }
        if let last = ready.committed.last { log.applied(to: last.index) }
        guard role == .leader else { return }
        // A leader counts itself toward an entry's quorum only after writing the entry to its own disk.
        let stable = log.stableIndex
        if leadership.progress[id]?.accepted(stable) == true, advanceCommit() {
            broadcastAppend()
        }
    }

    /// Applies the membership change of a committed `configuration` entry. The driver must call this when it applies
    /// that entry, and pass nil if the state machine rejected the change.
    package mutating func apply(_ change: ConfigurationChange?) {
        guard let change else { return }
        let old = membership
        membership = membership.applying(change)
        guard membership != old else { return }
        events.append(.changed(membership))
        guard role == .leader else { return }
        for member in membership.everyone where leadership.progress[member] == nil {
            // A new member is initially marked as active, so that it has time to send its first response.
            leadership.progress[member] = Progress(next: log.lastIndex.next, isActive: true)
        }
        for member in old.everyone where !membership.contains(member) {
            leadership.progress[member] = nil
            if leadership.transferee == member { abortTransfer() }
        }
        // A smaller quorum may commit more entries, and all members should learn of the change.
        _ = advanceCommit()
        broadcastAppend()
        // A leader that is no longer a voter steps down (§4.2.2).
        if !membership.isVoter(id) { becomeFollower(term: term, leader: nil) }
    }

    /// Drops the entries up to `index`, which the driver has already applied.
    ///
    /// Followers that still need them get a snapshot.
    package mutating func compact(to index: LogIndex) { log.compact(to: index) }
}
