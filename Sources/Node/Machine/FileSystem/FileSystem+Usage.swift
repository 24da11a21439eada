import Encoding
import Simulation

/// How much space files take, for the limits of containers and volumes.
extension FileSystem {
    /// The size of the files below `path`, in bytes.
    ///
    /// `path` must not contain symbolic links. The call is not recorded as a read of the files.
    ///
    /// - Parameter base: The file system that this one was copied from. Files that are unchanged
    ///   since then do not count, as in a container's writable layer.
    package func usedBytes(below path: String = "/", beyond base: FileSystem? = nil) -> Int {
        let names = Self.components(path)[...]
        return rootNode.descendant(names)?.usedBytes(beyond: base?.rootNode.descendant(names)) ?? 0
    }

    /// The size of the files that `container` has written to the mounted tmpfs volumes, in bytes.
    func chargedBytes(of container: String) -> Int {
        var sources: [FileSystem] = []
        for mount in mounts where mount.sizeBytes != nil && !mount.source.isUnused {
            if !sources.contains(where: { $0 === mount.source }) { sources.append(mount.source) }
        }
        return sources.reduce(0) { $0 + $1.rootNode.chargedBytes(of: container) }
    }

    /// Truncates the file at `path` if it has pushed its tmpfs over the size limit. Kills the container if the file
    /// has used up the container's memory.
    ///
    /// - Throws: `.noSpace` if the file was truncated and the container was not killed.
    func enforceMountSize(at path: String) throws(FileError) {
        guard mountTable.hasSizes, let place = try? walk(path), place.isInMemory else { return }
        let visible = Self.join(place.visible)
        guard let mount = mounts.last(where: { (visible + "/").hasPrefix($0.path + "/") }),
            let size = mount.sizeBytes
        else { return }
        let excess = mount.source.usedBytes(below: mount.sourcePath) - size
        if excess > 0 { try shorten(place, by: excess) }
        if let memory = processView?.memory {
            try place.owner.changeOwn(place.path) { $0.chargedContainer = memory.container }
            guard memory.holdFiles(in: self) else {
                processView?.table?.killAll(in: memory)
                return
            }
        }
        if excess > 0 { throw .noSpace }
    }

    private func shorten(_ place: Place, by excess: Int) throws(FileError) {
        try place.owner.changeOwn(place.path) { node in
            if case .zeros(let count) = node.kind { node.kind = .zeros(max(0, count - excess)) }
            if case .file(let bytes) = node.kind {
                node.kind = .file(Array(bytes.dropLast(excess)))
                node.share = simulation.fileBytes.share(node.contentBytes)
            }
        }
    }
}

extension FileNode {
    fileprivate var contentBytes: Int {
        switch kind {
        case .file(let bytes): bytes.count
        case .zeros(let count): count
        default: 0
        }
    }

    fileprivate func chargedBytes(of container: String) -> Int {
        guard let entries else { return chargedContainer == container ? contentBytes : 0 }
        return entries.values.reduce(0) { $0 + $1.chargedBytes(of: container) }
    }

    fileprivate func usedBytes(beyond base: FileNode?) -> Int {
        guard let entries else {
            let isUnchanged = base?.modified == modified && base?.contentBytes == contentBytes
            return isUnchanged ? 0 : contentBytes
        }
        let baseEntries = base?.entries
        if let baseEntries, entries.sharesStorage(with: baseEntries) { return 0 }
        return entries.names.reduce(0) { sum, name in
            sum + (entries[name]?.usedBytes(beyond: baseEntries?[name]) ?? 0)
        }
    }
}
