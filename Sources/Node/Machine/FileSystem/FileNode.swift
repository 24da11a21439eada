import Encoding
import Simulation

/// A file, directory or link. File systems share nodes and copy them on write.
///
/// ```
///   image   root ──▶ { bin, etc, ... }            copying is one reference
///   container      ──▶ same tree                  a write to /etc/x copies /, /etc and x only
/// ```
struct FileNode: Sendable {
    enum Kind: Sendable {
        case file([UInt8])
        /// A file whose content is generated at each read, like the files under `/proc`.
        case generated(@Sendable () -> [UInt8])
        case directory(NameTable<FileNode>)
        case link(String)
        /// A file of this many zeros, which take disk space but no memory.
        case zeros(Int)
        /// A read-only directory that is built at each lookup.
        case view(@Sendable () -> FileNode)
        /// `/dev/null`.
        case null
    }

    var kind: Kind
    /// The twelve permission bits.
    var mode: UInt16
    /// Where the content came from.
    var origin = Origin.world
    var user: Int32 = 0
    var group: Int32 = 0
    var number: UInt64
    var modified: SimulatedInstant
    /// The content's share of the `ByteBudget`. Files from outside have no share.
    var share: ByteBudget.Share?
    /// For a file in a tmpfs, the name of the container that is charged for its memory.
    var chargedContainer: String?

    init(_ kind: Kind, mode: UInt16, number: UInt64, modified: SimulatedInstant) {
        self.kind = kind
        self.mode = mode
        self.number = number
        self.modified = modified
    }

    var entries: NameTable<FileNode>? {
        if case .directory(let entries) = kind { entries } else { nil }
    }

    subscript(name: String) -> FileNode? {
        let node = entries?[name]
        return if case .view(let make)? = node?.kind { make() } else { node }
    }

    /// The size of all `zeros` files in the tree, in bytes.
    var zeroBytes: Int {
        if case .zeros(let count) = kind {
            isFromOutside ? 0 : count
        } else {
            entries?.values.reduce(0) { $0 + $1.zeroBytes } ?? 0
        }
    }

    /// The node at `path`, or nil if it does not exist. `path` must not contain links.
    func descendant(_ path: ArraySlice<String>) -> FileNode? {
        var node = self
        for name in path {
            guard let next = node[name] else { return nil }
            node = next
        }
        return node
    }

    /// Changes the node at `path`, which must not contain links. Copies only the shared directories on that path.
    mutating func change(
        at path: ArraySlice<String>, _ body: (inout FileNode) throws(FileError) -> Void
    ) throws(FileError) {
        guard let name = path.first else { return try body(&self) }
        guard case .directory(var entries) = kind else { throw .notDirectory }
        // Release the entries, so that they can be changed in place if they are not shared.
        kind = .null
        defer { kind = .directory(entries) }
        guard try entries[name]?.change(at: path.dropFirst(), body) != nil else { throw .notFound }
    }

    /// Sets or removes an entry of a directory.
    mutating func set(_ name: String, to node: FileNode?) throws(FileError) {
        guard case .directory(var entries) = kind else { throw .notDirectory }
        kind = .null
        entries[name] = node
        kind = .directory(entries)
    }

    /// Sets the group of the whole tree to `newGroup` and grants read access. New files in the tree inherit that group.
    mutating func giveAll(to newGroup: Int32, isWritable: Bool) {
        group = newGroup
        if isWritable { mode |= 0o220 }
        guard case .directory(var entries) = kind else {
            mode |= 0o440
            return
        }
        mode |= 0o2550
        for name in entries.names { entries[name]?.giveAll(to: newGroup, isWritable: isWritable) }
        kind = .directory(entries)
    }

    /// Sets the modification time of every node in the tree.
    mutating func touchAll(at instant: SimulatedInstant) {
        modified = instant
        guard case .directory(var entries) = kind else { return }
        kind = .null
        for name in entries.names { entries[name]?.touchAll(at: instant) }
        kind = .directory(entries)
    }

    func status(isInMemory: Bool) -> FileStatus {
        var status = FileStatus(
            kind: .file, mode: mode, size: 0, modified: modified, user: Int(user),
            group: Int(group), inode: number, links: 1)
        switch kind {
        case .file(let bytes):
            status.size = bytes.count
            status.diskKiB = (bytes.count + 4095) / 4096 * 4
        case .zeros(let count):
            status.size = count
            status.diskKiB = (count + 4095) / 4096 * 4
        case .generated, .view: break
        case .null: status.kind = .device
        case .link(let target):
            status.kind = .link
            status.size = target.utf8.count
        case .directory(let entries):
            status.kind = .directory
            // A tmpfs counts 20 bytes for each entry, including `.` and `..`.
            status.size = isInMemory ? 20 * (entries.count + 2) : 4096
            status.diskKiB = isInMemory ? 0 : 4
            status.links = 2
            // Omit outside directories, because the link count could reveal a directory that no program has seen.
            for entry in entries.values where !entry.isFromOutside {
                if case .directory = entry.kind { status.links += 1 }
            }
        }
        return status
    }
}
