/// What the driver has to do, in this order: write, send, apply.
package struct Ready<Command: RaftCommand>: Sendable {
    /// To be written, if it changed.
    package var hardState: HardState?
    /// To be installed, before anything that follows.
    package var snapshot: SnapshotMetadata?
    /// To be written, replacing all entries on disk from the first one's index on.
    package var entries: [Entry<Command>] = []
    /// To be sent once all of the above is on disk.
    package var messages: [Message<Command>] = []
    /// To be applied to the state machine, in this order.
    package var committed: [Entry<Command>] = []
    /// Reads to be answered once their index is applied.
    package var reads: [ReadState] = []
    /// Events since the last `Ready`, for logging.
    package var events: [RaftEvent] = []
    /// Whether the disk must be flushed. A change of only the commit index need not be durable.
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

    /// Returns the pending work. Order: call `advance(_:)` before calling this again.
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
        // A leader counts toward an entry's quorum only once the entry is on its own disk.
        let stable = log.stableIndex
        if leadership.progress[id]?.accepted(stable) == true, advanceCommit() {
            broadcastAppend()
        }
    }

    /// Applies the membership change of a committed `configuration` entry. Order: call it when
    /// the driver applies that entry; pass nil if the state machine rejected it.
    package mutating func apply(_ change: ConfigurationChange?) {
        guard let change else { return }
        let old = membership
        membership = membership.applying(change)
        guard membership != old else { return }
        events.append(.changed(membership))
        guard role == .leader else { return }
        for member in membership.everyone where leadership.progress[member] == nil {
            // A new member starts as active, to give it time for its first response.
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
