import Encoding
import Raft
import SQLite
import Simulation

extension MemberFile.Header {
    private var numbers: [UInt64] {
        [
            UInt64(bitPattern: number), UInt64(bitPattern: starts),
            UInt64(bitPattern: instant.nanosecondsSinceEpoch), UInt64(bitPattern: members),
            hardState.term.rawValue, hardState.vote?.rawValue ?? 0,
            hardState.commitIndex.rawValue,
        ]
    }

    func write(to connection: SQLiteConnection) throws {
        try connection.run(
            "INSERT OR REPLACE INTO header VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)",
            numbers.map(SQLiteValue.unsigned) + [.integer(checksum(of: numbers, []))])
    }

    init(from connection: SQLiteConnection) throws {
        guard let row = try connection.run("SELECT * FROM header WHERE id = 1").first else {
            throw EtcdError.disk("its header is missing")
        }
        number = row.integer("number")
        starts = row.integer("starts")
        members = row.integer("members")
        instant = SimulatedInstant(nanosecondsSinceEpoch: row.integer("instant"))
        let vote = row.unsigned("vote")
        hardState = HardState(
            term: Term(row.unsigned("term")), vote: vote == 0 ? nil : NodeID(vote),
            commitIndex: LogIndex(row.unsigned("commitIndex")))
        guard row.integer("checksum") == checksum(of: numbers, []) else {
            throw EtcdError.disk("its header has a wrong checksum")
        }
    }
}

extension MemberFile.Found {
    init(from connection: SQLiteConnection) throws {
        header = try MemberFile.Header(from: connection)
        origin = try DiskOrigin(from: connection)
        contents.hardState = header.hardState
        if let row = try connection.run("SELECT * FROM snapshot WHERE id = 1").first {
            try readSnapshot(row)
        }
        for row in try connection.run("SELECT * FROM entry ORDER BY position") {
            let entry = try EntryRow(row).entry()
            // The log must continue from the snapshot without gaps, and its terms must never decrease.
            let last = contents.entries.last?.position ?? contents.base.position
            guard entry.index == last.index.next, entry.term >= last.term else {
                throw EtcdError.disk("entry \(entry.index) does not follow entry \(last.index)")
            }
            contents.entries.append(entry)
        }
    }

    private mutating func readSnapshot(_ row: SQLiteRow) throws {
        let term = row.unsigned("term")
        let position = row.unsigned("position")
        let membership = row.blob("membership")
        let state = row.blob("state")
        guard row.integer("checksum") == checksum(of: [term, position], membership + state),
            let members = try? MembershipMessage(wireBytes: membership).membership,
            let store = try? DiskContents(wireBytes: state)
        else { throw EtcdError.disk("its snapshot has a wrong checksum") }
        contents.base = SnapshotMetadata(
            position: Position(term: Term(term), index: LogIndex(position)), membership: members)
        contents.state = store
    }
}

/// One row of the table `entry`.
struct EntryRow {
    enum Kind: UInt64 {
        case noOperation, command, addVoter, addLearner, remove
    }
    var position: UInt64
    var term: UInt64
    var kind = Kind.noOperation
    /// The member that a membership change concerns.
    var member: UInt64 = 0
    var command: [UInt8] = []

    init(_ entry: Entry<LoggedCommand>) {
        position = entry.index.rawValue
        term = entry.term.rawValue
        switch entry.payload {
        case .noOperation: break
        case .command(let logged):
            kind = .command
            command = logged.wireBytes
        case .configuration(let change, let logged):
            command = logged?.wireBytes ?? []
            switch change {
            case .addVoter(let node):
                kind = .addVoter
                member = node.rawValue
            case .addLearner(let node):
                kind = .addLearner
                member = node.rawValue
            case .remove(let node):
                kind = .remove
                member = node.rawValue
            }
        }
    }

    init(_ row: SQLiteRow) throws {
        position = row.unsigned("position")
        term = row.unsigned("term")
        member = row.unsigned("member")
        command = row.blob("command")
        guard let found = Kind(rawValue: row.unsigned("kind")) else {
            throw EtcdError.disk("entry \(position) is of an unknown kind")
        }
        kind = found
        guard row.integer("checksum") == sum else {
            throw EtcdError.disk("entry \(position) has a wrong checksum")
        }
    }

    private var sum: Int64 { checksum(of: [position, term, kind.rawValue, member], command) }

    var arguments: [SQLiteValue] {
        [
            .unsigned(position), .unsigned(term), .unsigned(kind.rawValue), .unsigned(member),
            .blob(command), .integer(sum),
        ]
    }

    func entry() throws -> Entry<LoggedCommand> {
        let logged = command.isEmpty ? nil : try? LoggedCommand(wireBytes: command)
        let payload: Entry<LoggedCommand>.Payload
        switch (kind, logged) {
        case (.noOperation, _): payload = .noOperation
        case (.command, let logged?): payload = .command(logged)
        case (.command, nil): throw EtcdError.disk("entry \(position) cannot be read")
        case (.addVoter, _): payload = .configuration(.addVoter(NodeID(member)), logged)
        case (.addLearner, _): payload = .configuration(.addLearner(NodeID(member)), logged)
        case (.remove, _): payload = .configuration(.remove(NodeID(member)), logged)
        }
        return Entry(term: Term(term), index: LogIndex(position), payload: payload)
    }
}

/// The FNV-1a hash of `numbers` followed by `bytes`.
func checksum(of numbers: [UInt64], _ bytes: [UInt8]) -> Int64 {
    var hash = FNV1a64()
    for number in numbers { hash.combine(number: number) }
    hash.combine(bytes)
    return Int64(bitPattern: hash.value)
}

// MARK: - Bytes

extension LoggedCommand: WireMessage {
    init(_ fields: WireFields) throws(WireError) {
        guard let command: EtcdCommand = try fields.message(3) else { throw .truncated }
        self.init(
            origin: try fields.uint(1), request: try fields.uint(2), command: command)
    }

    func write(to writer: inout WireWriter) {
        writer.uint(1, origin)
        writer.uint(2, request)
        writer.message(3, command)
    }
}

/// A group's membership as bytes.
struct MembershipMessage: WireMessage {
    var membership: Membership

    init(_ membership: Membership) { self.membership = membership }

    init(_ fields: WireFields) throws(WireError) {
        let voters = try fields.numbers(1)
        let learners = try fields.numbers(2)
        membership = Membership(
            voters: voters.map { NodeID($0) }, learners: learners.map { NodeID($0) })
    }

    func write(to writer: inout WireWriter) {
        writer.packed(1, membership.voters.map(\.rawValue))
        writer.packed(2, membership.learners.map(\.rawValue))
    }
}
