import Raft

/// A member's simulated disk: its durable contents, and at most one write in progress.
///
/// A power cut during a write keeps only a prefix of its records. A torn record fails its checksum
/// and counts as missing.
struct SwarmDisk {
    /// One disk write, with its records in order.
    struct Write {
        var hardState: HardState?
        var snapshot: Image?
        var entries: [Entry<RegisterCommand>] = []

        var recordCount: Int {
            (hardState == nil ? 0 : 1) + (snapshot == nil ? 0 : 1) + entries.count
        }
    }

    /// A snapshot of the state machine at some log position.
    struct Image {
        var metadata: SnapshotMetadata
        var registers: Registers
    }

    /// Everything that a member finds when it starts.
    struct Contents {
        var hardState = HardState()
        var image: Image
        var entries: [Entry<RegisterCommand>] = []
    }

    private(set) var contents: Contents
    private(set) var pending: Write?
    /// What survives a crash if the disk reports flushes too early. This copy lags a few writes behind `contents`.
    private var flushed: Contents
    private var writes = 0

    init(registers: Int) {
        contents = Contents(
            image: Image(
                metadata: SnapshotMetadata(position: Position(), membership: Membership()),
                registers: Registers(count: registers)))
        flushed = contents
    }

    mutating func begin(_ write: Write) { pending = write }

    mutating func finish() {
        guard let write = pending else { return }
        pending = nil
        put(write, records: write.recordCount)
        writes += 1
        if writes % 10 == 0 { flushed = contents }
    }

    /// Simulates a power cut that keeps only the first `records` of the write in progress.
    mutating func cutPower(keeping records: Int) {
        if let write = pending { put(write, records: records) }
        pending = nil
    }

    mutating func loseUnflushed() { contents = flushed }

    mutating func forgetVote() { contents.hardState.vote = nil }

    /// Replaces the entries that `image` covers with the snapshot.
    mutating func compact(to image: Image) {
        contents.image = image
        contents.entries.removeAll { $0.index <= image.metadata.position.index }
        flushed = contents
    }

    private mutating func put(_ write: Write, records: Int) {
        var left = records
        if let hardState = write.hardState, left > 0 {
            contents.hardState = hardState
            left -= 1
        }
        if let image = write.snapshot, left > 0 {
            contents.image = image
            contents.entries = []
            left -= 1
        }
        for entry in write.entries.prefix(left) {
            contents.entries.removeAll { $0.index >= entry.index }
            contents.entries.append(entry)
        }
    }
}
