import Encoding
package import Simulation

/// What a disk stores about one path: the content and the attributes, without a directory's entries.
package struct FileRecord: Hashable, Sendable {
    /// What is at the path.
    package enum Content: Hashable, Sendable {
        /// The path has been removed.
        case absent
        case directory
        case file([UInt8])
        /// A file of this many zeros.
        case zeros(Int)
        case link(String)
    }

    package var content: Content
    package var mode: UInt16 = 0
    package var user: Int32 = 0
    package var group: Int32 = 0
    package var modified = SimulatedInstant(nanosecondsSinceEpoch: 0)

    /// The first inode number for restored files. The separate range lets other files keep their numbers.
    static let firstInode: UInt64 = 1 << 32

    package init(_ content: Content) { self.content = content }

    /// The record of a node; `.absent` for nil, a device or a generated file.
    init(_ node: FileNode?) {
        guard let node else {
            content = .absent
            return
        }
        switch node.kind {
        case .directory: content = .directory
        case .file(let bytes): content = .file(bytes)
        case .zeros(let count): content = .zeros(count)
        case .link(let target): content = .link(target)
        case .generated, .view, .null:
            content = .absent
            return
        }
        mode = node.mode
        user = node.user
        group = node.group
        modified = node.modified
    }

    /// Whether the two records are equal, ignoring their times.
    func matches(_ other: FileRecord) -> Bool {
        var other = other
        other.modified = modified
        return self == other
    }
}

extension FileSystem {
    /// Applies each record to this file system's own tree, without notifying the journal.
    ///
    /// Existing directories keep their entries, and missing parent directories are created. Files that hold only zeros
    /// use space on `disk`.
    ///
    /// In `records`, a directory must come before its entries. Call this method once, before anything is mounted.
    package func restore(
        _ records: [(path: String, record: FileRecord)], on disk: HostDisk? = nil
    ) throws(FileError) {
        _ = rootNode
        var number = FileRecord.firstInode
        func node(_ kind: FileNode.Kind) -> FileNode {
            number += 1
            return FileNode(kind, mode: 0o755, number: number, modified: simulation.now)
        }
        for (path, record) in records {
            let names = Self.components(path)
            let kind: FileNode.Kind
            switch record.content {
            case .absent:
                if isOwnDirectory(names.dropLast()) { try setOwn(names, to: nil) }
                continue
            case .directory: kind = .directory(NameTable())
            case .file(let bytes): kind = .file(bytes)
            case .zeros(let count): kind = .zeros(count)
            case .link(let target): kind = .link(target)
            }
            for count in names.indices where !isOwnDirectory(names[..<count]) {
                try setOwn(Array(names[..<count]), to: node(.directory(NameTable())))
            }
            if record.content != .directory || !isOwnDirectory(names[...]) {
                try setOwn(names, to: node(kind))
            }
            if case .zeros(let count) = kind { try disk?.allocate(count, at: path, in: self) }
            try changeOwn(names) {
                $0.mode = record.mode
                $0.modified = record.modified
                $0.user = record.user
                $0.group = record.group
            }
        }
    }

    private func isOwnDirectory(_ path: ArraySlice<String>) -> Bool {
        path.reduce(rootNode) { $0?.entries?[$1] }?.entries != nil
    }

    private func setOwn(_ path: [String], to node: FileNode?) throws(FileError) {
        guard let name = path.last else { throw .invalid }
        try changeOwn(path.dropLast()) { parent throws(FileError) in try parent.set(name, to: node)
        }
    }
}
