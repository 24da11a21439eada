import Encoding

/// Mounts: showing a part of one file system in another.
extension FileSystem {
    /// An entry of the mount table, as `mount` and `df` show it.
    package struct MountPoint: Sendable {
        package var path: String
        package var source: FileSystem
        /// The directory or file of `source` that is shown.
        package var sourcePath: String
        package var device: String
        package var type: String
        package var isReadOnly: Bool
        /// Whether the mount has the option `noexec`, which prevents its files from being run.
        package var isNoExec: Bool
        /// The size limit in bytes; nil if only the device limits the size.
        package var sizeBytes: Int?
        /// For a network file system: returns the error for any access while the server is unreachable.
        var outage: (@Sendable () -> FileError?)?

        /// The mount options, as `mount` and `/proc/mounts` show them.
        package var options: String {
            (isReadOnly ? "ro" : "rw") + (isNoExec ? ",noexec" : "") + ",relatime"
        }
    }

    struct MountTable {
        private(set) var all: [MountPoint] = []
        /// Maps a mount's last path component to indices in `all`, so that a walk rarely has to compare paths.
        private(set) var byName = NameTable<[Int]>()
        /// Whether any mount has `sizeBytes`.
        private(set) var hasSizes = false

        mutating func add(_ mount: MountPoint) {
            let name = components(mount.path).last ?? ""
            byName[name] = (byName[name] ?? []) + [all.count]
            all.append(mount)
            if mount.sizeBytes != nil { hasSizes = true }
        }
    }

    /// Mounts `source`, or its `sourcePath`, at `path`. Creates the mount point if it is missing.
    package func mount(
        _ source: FileSystem, from sourcePath: String = "/", at path: String, device: String,
        type: String, isReadOnly: Bool = false, isNoExec: Bool = false, sizeBytes: Int? = nil,
        outage: (@Sendable () -> FileError?)? = nil
    ) throws(FileError) {
        var mount = MountPoint(
            path: path, source: source, sourcePath: sourcePath, device: device, type: type,
            isReadOnly: isReadOnly || source.isRootReadOnly, isNoExec: isNoExec,
            sizeBytes: sizeBytes, outage: outage)
        if let isDirectory = source.willBeDirectory(sourcePath) {
            mount.path = try makeMountPoint(path, isDirectory: isDirectory)
        } else {
            let shown = try source.walk(sourcePath)
            mount.source = shown.owner
            mount.sourcePath = Self.join(shown.path)
            mount.isReadOnly = isReadOnly || shown.isReadOnly
            mount.outage = outage ?? shown.outage
            mount.path = try makeMountPoint(path, isDirectory: shown.node.entries != nil)
        }
        mountTable.add(mount)
    }

    /// Creates `path` if it is missing, and returns the path with links resolved.
    private func makeMountPoint(_ path: String, isDirectory: Bool) throws(FileError) -> String {
        if let place = try? realPath(path) { return place }
        if isDirectory { try makeDirectory(path, withParents: true) } else { try put(path, "") }
        return try realPath(path)
    }

    /// Removes what is mounted at `path`.
    package func unmount(_ path: String) {
        let rest = mounts.filter { $0.path != path }
        mountTable = MountTable()
        for mount in rest { mountTable.add(mount) }
    }

    /// The file system that owns the entry `path`, and the path within it. If a container mounts something at the
    /// returned path, the host also sees the mount, as with Bidirectional propagation.
    package func origin(of path: String) throws(FileError) -> (files: FileSystem, path: String) {
        let (parent, name) = try placeForNew(path)
        return (parent.owner, Self.join(parent.path + [name]))
    }

    /// The mounts, in the order in which they were mounted.
    package var mounts: [MountPoint] { mountTable.all }

    /// The topmost mount at a path whose links are resolved. `name` is the path's last component.
    func mount(named name: String, at components: @autoclosure () -> [String]) -> MountPoint? {
        guard let indices = mountTable.byName[name] else { return nil }
        let path = Self.join(components())
        return indices.last { mounts[$0].path.hasSameBytes(as: path) }.map { mounts[$0] }
    }
}
