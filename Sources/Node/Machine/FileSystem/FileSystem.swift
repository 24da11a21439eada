import Encoding
package import Simulation

/// A tree of files as one container (or host) sees it: files, symbolic links, mounts.
///
/// All calls are synchronous and safe from any task of the simulation. Paths are absolute or
/// relative to `/`; the caller joins the working directory (`Process.resolve`). Symbolic links are
/// followed up to 40 deep, as Linux does; a mount hides what is under it.
///
/// An image's layers are shared: `FileSystem(copying:)` copies nothing until one side writes, and
/// then only the directories on the path to the written file.
///
/// Differs: the file system checks only the permission to search directories. It checks each directory from `/` on, even
/// for a relative path, and as the container's user, even for a server that has changed its user. The programs that
/// open files check the other permission bits (`Process.allows`).
package final class FileSystem: Sendable {
    let simulation: Simulation
    /// Writes to the file system that it is given.
    package typealias Change = @Sendable (FileSystem) throws(FileError) -> Void

    private struct PostponedChanges {
        var changes: [(time: SimulatedInstant, change: Change)] = []
        /// Maps each path that the changes will create to true if the path will be a directory.
        var isDirectory = NameTable<Bool>()
    }

    private struct State {
        var root: FileNode
        var nextNumber: UInt64
        var mountTable = MountTable()
        var isRootReadOnly = false
        /// The changes that wait for the first use; nil once the files have been read or written.
        var postponed: PostponedChanges? = PostponedChanges()
        /// While a postponed change is being applied, the time at which it was requested.
        var backdate: SimulatedInstant?
        var journal: FileJournal?
        var changeCount = 0
        /// Whether this file system backs a directory that was added with `addView`.
        var isView = false
        var processView: ProcessView?
    }
    private let state: Confined<State>

    package init(_ simulation: Simulation) {
        self.simulation = simulation
        let root = FileNode(
            .directory(NameTable()), mode: 0o755, number: 2, modified: simulation.now)
        state = Confined(simulation, State(root: root, nextNumber: 3))
    }

    /// Copies the files of `other`, without its mounts. After that, a change to either copy does not affect the other.
    ///
    /// The journal is shared, so a read of the copy counts as a read of the original.
    package init(copying other: FileSystem) {
        simulation = other.simulation
        let root = other.rootNode
        state = Confined(simulation, State(root: root, nextNumber: other.state.value.nextNumber))
        state.value.journal = other.journal
    }

    var mountTable: MountTable {
        get { state.value.mountTable }
        _modify { yield &state.value.mountTable }
    }

    /// The processes that `/proc` shows; nil unless this is a machine's root file system.
    var processView: ProcessView? {
        get { state.value.processView }
        set { state.value.processView = newValue }
    }

    /// Whether the root file system is read-only; mounts are not affected.
    package var isRootReadOnly: Bool {
        get { state.value.isRootReadOnly }
        set { state.value.isRootReadOnly = newValue }
    }

    /// The journal for operations on this file system's own files, including operations through a mount.
    package var journal: FileJournal? {
        get { state.value.journal }
        set { state.value.journal = newValue }
    }

    /// A counter that increases with each change to this file system's own tree.
    package var changeCount: Int { state.value.changeCount }

    /// The root of this file system's own tree, without mounts. Every read and write starts here.
    var rootNode: FileNode {
        if !isUnused { return state.value.root }
        for (time, change) in state.value.postponed.take()?.changes ?? [] {
            state.value.backdate = time
            do { try TypedWork.apart { () throws(FileError) in try change(self) } } catch {
                assertionFailure("a postponed change failed: \(error)")
            }
        }
        state.value.backdate = nil
        return state.value.root
    }

    private var now: SimulatedInstant { state.value.backdate ?? simulation.now }

    // MARK: - Postponing

    /// Whether the files have never been read or written, either directly or through a mount.
    package var isUnused: Bool { state.value.postponed != nil }

    /// Applies `change` just before the files are first used, or immediately if they are already in use.
    ///
    /// Most files of most pods are never opened. `change` must not fail on unused files, and must not read the clock or
    /// draw random numbers. `directories` and `files` list paths that `change` creates. These paths must contain no
    /// links, and mounting them does not trigger `change`.
    package func beforeUse(
        directories: [String] = [], files: [String] = [], _ change: @escaping Change
    ) throws(FileError) {
        guard let count = state.value.postponed?.changes.count, count < Defaults.postponedChangesMax
        else { return try change(self) }
        simulation.noteWrite(.file)
        state.value.postponed?.changes.append((simulation.now, change))
        for path in directories { state.value.postponed?.isDirectory[path] = true }
        for path in files { state.value.postponed?.isDirectory[path] = false }
    }

    /// Whether `path` will be a directory after the postponed changes; nil if only a path lookup can tell.
    func willBeDirectory(_ path: String) -> Bool? {
        isUnused && path == "/" ? true : state.value.postponed?.isDirectory[path]
    }

    // MARK: - Reading

    /// The contents of a file.
    package func read(_ path: String) throws(FileError) -> [UInt8] {
        let place = try walk(path)
        if place.node.isFromOutside, place.node.entries == nil {
            place.owner.journal?.noteRead(place.node)
        }
        TypedWork.current?.learn(from: place.node.origin)
        TypedWork.noteRead(.file(path: Self.join(place.visible)))
        switch place.node.kind {
        case .file(let bytes):
            TypedWork.noteInput(bytes)
            return bytes
        case .generated(let make):
            let bytes = make()
            TypedWork.noteInput(bytes)
            return bytes
        case .zeros(let count):
            return [UInt8](repeating: 0, count: min(count, Defaults.fileSizeMaxBytes))
        case .directory, .view: throw .isDirectory
        case .link: throw .notFound
        case .null: return []
        }
    }

    /// The names in a directory, sorted by their bytes; without `.` and `..`.
    package func list(_ path: String) throws(FileError) -> [String] {
        let place = try walk(path)
        guard let entries = place.node.entries else { throw .notDirectory }
        place.owner.journal?.noteListed(place.node)
        TypedWork.current?.learn(from: .world)
        TypedWork.noteRead(.file(path: Self.join(place.visible)))
        return entries.names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }

    /// The metadata of a path. A symbolic link at the end is followed.
    package func stat(_ path: String) throws(FileError) -> FileStatus {
        try walk(path).status
    }

    /// Like `stat`, but does not follow a final link unless the path ends with a slash.
    package func linkStat(_ path: String) throws(FileError) -> FileStatus {
        try walk(path, followsLast: path.hasSuffix("/")).status
    }

    /// Whether `path` is read-only regardless of its permission bits.
    package func isReadOnly(_ path: String) throws(FileError) -> Bool { try walk(path).isReadOnly }

    package func exists(_ path: String) -> Bool { (try? walk(path)) != nil }

    /// Returns `path` with links, `.` and `..` resolved.
    package func realPath(_ path: String) throws(FileError) -> String {
        Self.join(try walk(path).visible)
    }

    package func readLink(_ path: String) throws(FileError) -> String {
        guard case .link(let target) = try walk(path, followsLast: false).node.kind else {
            throw .invalid
        }
        return target
    }

    // MARK: - Writing

    /// Creates the file or replaces its content. The parent directory must exist.
    package func write(
        _ path: String, _ bytes: [UInt8], mode: UInt16? = nil
    ) throws(FileError) {
        try put(path, mode: mode, replaces: true) { $0 = bytes }
        try enforceMountSize(at: path)
    }

    /// Appends to a file, and creates it if it is missing.
    package func append(_ path: String, _ bytes: [UInt8]) throws(FileError) {
        try put(path, mode: nil, replaces: false) { $0 += bytes }
        try enforceMountSize(at: path)
    }

    private func put(
        _ path: String, mode: UInt16?, replaces: Bool, _ edit: (inout [UInt8]) -> Void
    ) throws(FileError) {
        guard let target = try target(of: path) else {
            var bytes: [UInt8] = []
            edit(&bytes)
            try add(path, .file(bytes), mode: mode ?? 0o644, followsLast: true)
            TypedWork.noteOutput(bytes)
            return TypedWork.noteWrite(to: (try? realPath(path)) ?? path)
        }
        let now = now
        if target.isFromOutside { try disown(target, path, keepsContent: !replaces) }
        var isWritten = false
        defer {
            if isWritten {
                target.owner.journal?.note(.wrote, at: target.path)
                TypedWork.report(.change(.file))
                TypedWork.noteWrite(to: (try? realPath(path)) ?? path)
            }
        }
        let budget = simulation.fileBytes
        let isPostponed = state.value.backdate != nil
        try change(target) { node throws(FileError) in
            if replaces, case .zeros = node.kind { node.kind = .file([]) }
            switch node.kind {
            case .file(var bytes):
                node.kind = .null  // releases the bytes, so that they are changed in place
                node.share = nil
                let before = replaces ? 0 : bytes.count
                edit(&bytes)
                if replaces { node.origin = .nothing }
                node.origin.add(TypedWork.origin)
                TypedWork.noteOutput(Array(bytes.dropFirst(before)))
                let room =
                    isPostponed ? .max : max(before, Self.room(forFileOf: bytes.count, in: budget))
                let most = min(room, Defaults.fileSizeMaxBytes)
                let isTooBig = bytes.count > most
                // Copy the bytes, because shortening an array in place does not free its memory.
                if isTooBig { bytes = Array(bytes[..<most]) }
                node.kind = .file(bytes)
                node.share = budget.share(bytes.count)
                node.modified = now
                isWritten = true
                if let mode { node.mode = mode }
                if isTooBig { throw limitReached() }
            case .null: break
            case .zeros: throw .noSpace
            case .directory, .view: throw .isDirectory
            case .generated: throw .permissionDenied
            case .link: throw .notFound
            }
        }
    }

    /// The error for a write beyond Kubarium's own limits. Also records a gap, because `df` still shows free space.
    private func limitReached() -> FileError {
        let each = Defaults.fileSizeMaxBytes >> 20
        let all = Defaults.allFilesMaxBytes >> 20
        simulation.gaps.note(
            .refusal(
                "more than \(each) MiB in a file, or \(all) MiB in all files, is not supported by Kubarium; fallocate makes larger files"
            ))
        return .noSpace
    }

    /// How many bytes of `budget` are available to a file of size `count`. Small files may use the reserve.
    private static func room(forFileOf count: Int, in budget: ByteBudget) -> Int {
        let reserve = count <= Defaults.smallFileBytes ? Defaults.smallFilesReserveBytes : 0
        return max(0, Defaults.allFilesMaxBytes + reserve - budget.used)
    }

    /// Turns an outside file into an ordinary file before a write. With `keepsContent`, the journal records a read of
    /// the outside content.
    private func disown(_ target: Target, _ path: String, keepsContent: Bool) throws(FileError) {
        if keepsContent { _ = try read(path) }
        let number = target.owner.takeNumber()
        try change(target) { if $0.entries == nil { $0.number = number } }
    }

    /// Adds a file whose content is generated at each read, like the files under `/proc`.
    package func addGenerated(
        _ path: String, mode: UInt16 = 0o444, _ make: @escaping @Sendable () -> [UInt8]
    ) throws(FileError) {
        try add(path, .generated(make), mode: mode)
    }

    /// Adds a read-only directory whose content `fill` builds. `fill` runs at each lookup or, if `version` is given,
    /// once per version. The files' modification time is the time of the lookup.
    package func addView(
        _ path: String, version: (@Sendable () -> Int)? = nil,
        _ fill: @escaping @Sendable (FileSystem) throws -> Void
    ) throws(FileError) {
        let last = Confined<(instant: SimulatedInstant, version: Int, root: FileNode)?>(
            simulation, nil)
        let make: @Sendable () -> FileNode = { [simulation] in
            let version = version?()
            if var known = last.value, known.version == version {
                if known.instant != simulation.now {
                    last.value = nil
                    known.instant = simulation.now
                    known.root.touchAll(at: known.instant)
                    last.value = known
                }
                return known.root
            }
            let files = FileSystem(simulation)
            files.state.value.isView = true
            try? TypedWork.apart { try fill(files) }
            last.value = version.map { (simulation.now, $0, files.rootNode) }
            return files.rootNode
        }
        try add(path, .view(make), mode: 0o755)
    }

    /// Copies the file or tree at `sourcePath` of `source` to `path`, in constant time.
    package func copy(_ sourcePath: String, of source: FileSystem, to path: String)
        throws(FileError)
    {
        let place = try source.walk(sourcePath)
        place.owner.journal?.noteRead(place.node)
        TypedWork.current?.learn(from: place.node.origin)
        TypedWork.noteRead(.file(path: Self.join(place.visible)))
        try add(path, place.node.kind, mode: place.node.mode)
    }

    /// Replaces a file's content by `count` zeros; returns the file system that has the file.
    func fill(_ path: String, zeros count: Int) throws(FileError) -> FileSystem {
        try write(path, [])
        let target = Target(try walk(path))
        try change(target) { if case .file = $0.kind { $0.kind = .zeros(count) } }
        return target.owner
    }

    /// Whether the file was made by `HostDisk.allocate`, so that its zeros take no memory.
    package func hasOnlyZeros(_ path: String) -> Bool {
        if case .zeros? = (try? walk(path))?.node.kind { true } else { false }
    }

    /// Adds a device like `/dev/null`, which discards writes and reads as empty.
    package func addNull(_ path: String) throws(FileError) { try add(path, .null, mode: 0o666) }

    /// Creates a directory. `withParents` also creates missing parents and accepts a directory that
    /// already exists, like `mkdir -p`.
    package func makeDirectory(
        _ path: String, withParents: Bool = false, mode: UInt16 = 0o755
    ) throws(FileError) {
        guard withParents else { return try add(path, .directory(NameTable()), mode: mode) }
        guard path.utf8.count <= Defaults.pathLengthMax else { throw .nameTooLong }
        if (try? walk(path))?.node.entries != nil { return }
        var partial = ""
        for part in Self.components(path) {
            partial = String(joining: [partial, "/", part])
            if !exists(partial) { try add(partial, .directory(NameTable()), mode: mode) }
        }
        guard try walk(path).node.entries != nil else { throw .notDirectory }
    }

    /// Creates a symbolic link at `path`. The target need not exist.
    package func link(_ path: String, to target: String) throws(FileError) {
        try add(path, .link(target), mode: 0o777)
    }

    /// Removes a file, a link or an empty directory.
    package func remove(_ path: String) throws(FileError) {
        let place = try walk(path, followsLast: false)
        if place.isMountPoint { throw .busy }
        place.owner.journal?.noteListed(place.node)
        if let entries = place.node.entries, !entries.isEmpty { throw .notEmpty }
        try detach(place)
    }

    /// Removes a path and all that is under it.
    package func removeAll(_ path: String) throws(FileError) {
        let place = try walk(path, followsLast: false)
        let prefix = Self.join(place.visible) + "/"
        if mounts.contains(where: { $0.path.hasPrefix(prefix) }) { throw .busy }
        try detach(place)
    }

    /// Renames a file, and replaces any file at `newPath`. This is atomic, as the kubelet's `..data` link requires.
    package func rename(_ path: String, to newPath: String) throws(FileError) {
        let place = try walk(path, followsLast: false)
        let (parent, name) = try placeForNew(newPath)
        if parent.isReadOnly { throw .readOnly }
        if parent.visible.starts(with: place.visible) { throw .invalid }
        if let old = parent.node[name] {
            parent.owner.journal?.noteListed(old)
            if let entries = old.entries, !entries.isEmpty { throw .notEmpty }
            if old.number == place.node.number, parent.owner === place.owner { return }
        }
        try detach(place)
        // Record the rename as a read, because a replay needs the content under the new name.
        place.owner.journal?.noteRead(place.node)
        try setEntry(name, of: Target(parent), to: place.node)
        guard case .file = place.node.kind else { return }
        TypedWork.current?.learn(from: place.node.origin)
        TypedWork.noteWrite(to: Self.join(parent.visible + [name]))
    }

    package func setMode(_ path: String, _ mode: UInt16) throws(FileError) {
        try change(Target(walk(path))) { $0.mode = mode & 0o7777 }
    }

    package func setOwner(_ path: String, user: Int, group: Int) throws(FileError) {
        try change(Target(walk(path))) {
            $0.user = Int32(truncatingIfNeeded: user)
            $0.group = Int32(truncatingIfNeeded: group)
        }
    }

    /// Sets the group of a path and of everything below it, as `fsGroup` requires.
    package func setGroupOfAll(_ path: String, group: Int, isWritable: Bool = false)
        throws(FileError)
    {
        try change(Target(walk(path))) {
            $0.giveAll(to: Int32(truncatingIfNeeded: group), isWritable: isWritable)
        }
    }

    package func setModified(_ path: String, _ instant: SimulatedInstant) throws(FileError) {
        try change(Target(walk(path, followsLast: false))) { $0.modified = instant }
    }

    // MARK: - Changing the tree

    /// The target of a change. Unlike `Place`, it does not hold the node, because an extra reference would force a copy
    /// on write.
    private struct Target {
        var owner: FileSystem
        var path: [String]
        var isReadOnly: Bool
        var isFromOutside: Bool

        init(_ place: Place) {
            isFromOutside = place.node.isFromOutside
            owner = place.owner
            path = place.path
            isReadOnly = place.isReadOnly
        }
    }

    private func target(of path: String) throws(FileError) -> Target? {
        do { return Target(try walk(path)) } catch {
            if error == .notFound { return nil }
            throw error
        }
    }

    private func change(
        _ target: Target, _ body: (inout FileNode) throws(FileError) -> Void
    ) throws(FileError) {
        if target.isReadOnly { throw .readOnly }
        try target.owner.changeOwn(target.path, body)
    }

    func changeOwn(
        _ path: [String], _ body: (inout FileNode) throws(FileError) -> Void
    ) throws(FileError) {
        state.value.changeCount += 1
        // Postponed changes and views are written during a read, so they do not count as changes.
        if state.value.backdate == nil, !state.value.isView { simulation.noteWrite(.file) }
        try state.value.root.change(at: path[...], body)
    }

    private func add(
        _ path: String, _ kind: FileNode.Kind, mode: UInt16, followsLast: Bool = false
    ) throws(FileError) {
        let (directory, name, node) = try newEntry(path, kind, mode: mode, followsLast: followsLast)
        try setEntry(name, of: directory, to: node)
    }

    /// This is a separate function so that the directory's node is released before `add` changes the directory.
    private func newEntry(
        _ path: String, _ kind: FileNode.Kind, mode: UInt16, followsLast: Bool
    ) throws(FileError) -> (directory: Target, name: String, node: FileNode) {
        let (parent, name) = try placeForNew(path, followsLast: followsLast)
        if parent.node[name] != nil { throw .exists }
        if parent.isReadOnly { throw .readOnly }
        var share: ByteBudget.Share?
        if case .file(let bytes) = kind {
            let budget = simulation.fileBytes
            // A postponed change must not fail.
            let fits = bytes.count <= Self.room(forFileOf: bytes.count, in: budget)
            guard fits || state.value.backdate != nil else { throw limitReached() }
            share = budget.share(bytes.count)
        }
        let number = parent.owner.takeNumber()
        var node = FileNode(kind, mode: mode, number: number, modified: now)
        node.share = share
        node.origin = TypedWork.origin
        // A new entry in a setgid directory inherits the directory's group.
        if parent.node.mode & 0o2000 != 0 {
            node.group = parent.node.group
            if node.entries != nil { node.mode |= 0o2000 }
        }
        return (Target(parent), name, node)
    }

    private func takeNumber() -> UInt64 {
        state.value.nextNumber += 1
        return state.value.nextNumber - 1
    }

    private func detach(_ place: Place) throws(FileError) {
        guard let name = place.path.last, !place.isMountPoint else { throw .busy }
        if place.isReadOnly { throw .readOnly }
        var parent = Target(place)
        parent.path.removeLast()
        try setEntry(name, of: parent, to: nil)
    }

    private func setEntry(
        _ name: String, of directory: Target, to node: FileNode?
    ) throws(FileError) {
        let now = now
        try directory.owner.changeOwn(directory.path) { parent throws(FileError) in
            try parent.set(name, to: node)
            parent.modified = now
        }
        directory.owner.journal?.note(node == nil ? .removed : .wrote, at: directory.path + [name])
        TypedWork.report(.change(.file))
    }
}
