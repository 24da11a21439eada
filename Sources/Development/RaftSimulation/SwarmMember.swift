import Raft

/// One member in the simulation: a `RaftNode`, its disk, its state machine and pending requests.
///
/// The member calls the node in the order that a real driver must follow: write, then send, then apply.
struct SwarmMember {
    let id: NodeID
    var disk: SwarmDisk
    /// Nil while the member is down.
    var node: RaftNode<RegisterCommand>?
    /// Incremented on each crash, so that events scheduled before the crash are ignored.
    var life = 0
    var registers: Registers
    var appliedIndex: LogIndex = 0
    /// The `Ready` whose disk write is in progress.
    var ready: Ready<RegisterCommand>?
    /// The states from received snapshots, kept until Raft installs them.
    var arrived: [Position: SwarmDisk.Image] = [:]
    /// The clients' writes that this member has not applied yet.
    var writers: Set<Int> = []
    /// Read requests that have received their read index and are waiting until that index is applied.
    var readers: [(operation: Int, index: LogIndex)] = []
    var clock = TickClock()

    /// A member's clock, which runs slightly fast or slow.
    struct TickClock {
        var milliseconds = 100
    }

    init(id: NodeID, registers count: Int) {
        self.id = id
        disk = SwarmDisk(registers: count)
        registers = Registers(count: count)
    }

    /// Starts the member from its disk. Pass `founders` for the initial members of a new group.
    mutating func start(founders: [NodeID] = [], seed: UInt64, settings: RaftSettings) {
        let found = disk.contents
        registers = found.image.registers
        let position = found.image.metadata.position
        appliedIndex = position.index
        var log = RaftLog(
            base: position, entries: found.entries, commitIndex: found.hardState.commitIndex)
        let isNew = found.hardState == HardState() && found.entries.isEmpty
        if isNew, position.index == 0, !founders.isEmpty {
            log = RaftLog.bootstrap(founders.map { ($0, nil) })
        }
        node = RaftNode(
            id: id, log: log, hardState: found.hardState,
            membership: found.image.metadata.membership, seed: seed, settings: settings)
    }

    mutating func crash(keeping records: Int) {
        disk.cutPower(keeping: records)
        life += 1
        node = nil
        ready = nil
        arrived = [:]
        writers = []
        readers = []
    }

    /// Returns the data that must be written to disk before the rest of `ready` is processed.
    func write(for ready: Ready<RegisterCommand>) -> SwarmDisk.Write {
        SwarmDisk.Write(
            hardState: ready.hardState, snapshot: ready.snapshot.flatMap { arrived[$0.position] },
            entries: ready.entries)
    }

    /// Replaces this member's state with the state that came with `snapshot`.
    mutating func install(_ snapshot: SnapshotMetadata) {
        guard let image = arrived[snapshot.position] else { return }
        registers = image.registers
        appliedIndex = snapshot.position.index
        arrived = [:]
    }

    /// A snapshot of the current state, for a lagging follower or for this member's disk.
    var image: SwarmDisk.Image? {
        guard let node, let term = node.log.term(at: appliedIndex) else { return nil }
        return SwarmDisk.Image(
            metadata: SnapshotMetadata(
                position: Position(term: term, index: appliedIndex), membership: node.membership),
            registers: registers)
    }
}
