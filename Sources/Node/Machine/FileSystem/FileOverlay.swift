import Encoding

/// Tracks how a file system differs from its initial files, so that the difference can be saved.
///
/// ```
///   base    /etc/hosts  /etc/motd  /bin/ls            the overlay's records
///   now     /etc/hosts*            /bin/ls  /srv/a    /etc/hosts: file   /etc/motd: absent   /srv/a: file
/// ```
/// `FileSystem.restore` applies the records, even to a different base. The overlay reads nodes directly, so no journal
/// records its reads. It does not look into mounts.
///
/// **Invariants**
/// 1. A path has a record only if its content, mode or owner differs from the base.
/// 2. `update` visits only the directories that were written to since the last call.
package struct FileOverlay: Sendable {
    /// One change to the records since the last update.
    package enum Edit: Sendable {
        /// Drops the records of a path and of everything below it.
        case dropTree(String)
        /// Drops the record of a path.
        case drop(String)
        /// Sets the record of a path. `earlier` is the record that is replaced.
        case set(String, FileRecord, earlier: FileRecord?)
    }

    private let base: FileNode
    private let volatile: Set<String>
    private let mirror: String?
    private var last: FileNode
    private var changeCount: Int?

    /// Creates an overlay without records, based on the current files of `base`.
    ///
    /// The overlay omits the `volatile` directories, and the `OutsideFile`s below `mirror`.
    package init(base: FileSystem, volatile: Set<String> = [], mirror: String? = nil) {
        self.base = base.rootNode
        last = base.rootNode
        self.volatile = volatile
        self.mirror = mirror
    }

    /// Whether `files` is unchanged since the last `update` or `accept`. O(1).
    package func isCurrent(with files: FileSystem) -> Bool { changeCount == files.changeCount }

    /// Marks the current state of `files` as already stored, for example after a `restore`.
    package mutating func accept(_ files: FileSystem) {
        last = files.rootNode
        changeCount = files.changeCount
    }

    /// Returns the edits that bring the records up to date with `files`.
    package mutating func update(to files: FileSystem) -> [Edit] {
        var edits: [Edit] = []
        compare(Place(path: "/", base: base, last: last, now: files.rootNode), &edits)
        accept(files)
        return edits
    }

    /// A path and its three nodes: in the base, at the last update, and now.
    private struct Place {
        var path: String
        var base: FileNode?
        var last: FileNode?
        var now: FileNode?
        var isMirrored = false

        /// The record that the path needs if `node` is at that path.
        func record(of node: FileNode?) -> FileRecord? {
            if isMirrored, node?.isFromOutside == true { return nil }
            let record = FileRecord(node)
            return record.matches(FileRecord(base)) ? nil : record
        }
    }

    private func compare(_ place: Place, _ edits: inout [Edit]) {
        let last = place.last?.entries
        let now = place.now?.entries
        guard (last == nil) == (now == nil) else {
            edits.append(.dropTree(place.path))
            var fresh = place
            fresh.last = place.base
            return describe(fresh, &edits)
        }
        let earlier = place.record(of: place.last)
        let record = place.record(of: place.now)
        if record != earlier {
            edits.append(record.map { .set(place.path, $0, earlier: earlier) } ?? .drop(place.path))
        }
        guard let last, let now, !now.sharesStorage(with: last) else { return }
        for entry in entries(of: place) { compare(entry, &edits) }
    }

    /// Adds the records for a subtree that has no records yet.
    private func describe(_ place: Place, _ edits: inout [Edit]) {
        if let record = place.record(of: place.now) {
            edits.append(.set(place.path, record, earlier: nil))
        }
        guard place.now?.entries != nil else { return }
        for entry in entries(of: place) { describe(entry, &edits) }
    }

    /// The directory's entries now and at the last update, in no particular order.
    private func entries(of place: Place) -> [Place] {
        guard let now = place.now?.entries else { return [] }
        let base = place.base?.entries
        let last = place.last?.entries
        let gone = (last?.names ?? []).filter { now[$0] == nil }
        return (now.names + gone).compactMap { name in
            let path = Path.join(place.path, name)
            if volatile.contains(path) { return nil }
            return Place(
                path: path, base: base?[name], last: last?[name], now: now[name],
                isMirrored: place.isMirrored || place.path == mirror)
        }
    }
}
