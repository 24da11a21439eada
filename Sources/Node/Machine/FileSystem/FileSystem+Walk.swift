import Encoding
import Simulation

/// Path resolution: follows symbolic links and crosses mount points.
extension FileSystem {
    /// A resolved path: its node, the file system that owns the node, and its path there.
    struct Place {
        var owner: FileSystem
        /// The path within `owner`, without links.
        var path: [String]
        var node: FileNode
        /// The path in the file system where the walk began, without links.
        var visible: [String]
        var isReadOnly: Bool
        var isMountPoint = false
        /// Whether the node is in a tmpfs.
        var isInMemory = false
        var isNoExec = false
        /// See `MountPoint.outage`.
        var outage: (@Sendable () -> FileError?)?

        var status: FileStatus { node.status(isInMemory: isInMemory) }
    }

    static func components(_ path: String) -> [String] {
        path.parts(between: "/", omittingEmpty: true)
    }

    static func join(_ components: [String]) -> String {
        components.isEmpty ? "/" : String(joining: components, each: UInt8(ascii: "/"))
    }

    /// One step of a walk: the node reached, and the file system that owns it.
    private struct Step {
        var owner: FileSystem
        var node: FileNode
        var isReadOnly: Bool
        var isMountPoint = false
        var isInMemory = false
        var isNoExec = false
        var outage: (@Sendable () -> FileError?)?
        /// The path within `owner` at which the current mount begins.
        var mountRoot: [String] = []
        /// How many path components the walk has passed below `mountRoot`.
        var depth = 0
    }

    /// Resolves a path.
    ///
    /// - Throws: `.notFound`, `.notDirectory`, `.permissionDenied`, `.tooManyLinks` or `.nameTooLong`, as Linux does.
    ///   If the server of a network file system does not answer, throws the error from `MountPoint.outage`.
    func walk(_ path: String, followsLast: Bool = true) throws(FileError) -> Place {
        try walk(path, followsLast: followsLast, keepsTrail: false)
    }

    /// Resolves a path. Only `..` needs the earlier steps, so a walk that finds `..` restarts with `keepsTrail`.
    private func walk(_ path: String, followsLast: Bool, keepsTrail: Bool) throws(FileError)
        -> Place
    {
        guard path.utf8.count <= Defaults.pathLengthMax else { throw .nameTooLong }
        var pending = Self.components(path)
        pending.reverse()
        var step = rootStep
        var trail = [Step]()
        var names = [String]()
        names.reserveCapacity(pending.count)
        var linksLeft = Defaults.linkDepthMax
        while let name = pending.popLast() {
            if name.hasSameBytes(as: ".") { continue }
            if name.hasSameBytes(as: "..") {
                if !keepsTrail { return try walk(path, followsLast: followsLast, keepsTrail: true) }
                guard let parent = trail.popLast() else { continue }
                step = parent
                names.removeLast()
                continue
            }
            guard case .directory(let entries) = step.node.kind else { throw .notDirectory }
            guard maySearch(step.node) else { throw .permissionDenied }
            guard let node = entries[name] else { throw step.outage?() ?? FileError.notFound }
            if case .link(let target) = node.kind, followsLast || !pending.isEmpty {
                linksLeft -= 1
                guard linksLeft > 0 else { throw .tooManyLinks }
                if name == "root", let other = otherRoot(behind: names) {
                    names.append(name)
                    if keepsTrail { trail.append(step) }
                    step = other.rootStep
                    continue
                }
                if target.hasPrefix("/") {
                    step = rootStep
                    trail = []
                    names = []
                }
                pending += Self.components(target).reversed()
                continue
            }
            names.append(name)
            if keepsTrail { trail.append(step) }
            advance(&step, to: node, named: name, names)
            if step.node.isFromOutside { step.owner.journal?.noteSeen(step.node.number) }
        }
        if let error = step.outage?() { throw error }
        if path.utf8.last == UInt8(ascii: "/"), step.node.entries == nil { throw .notDirectory }
        let isAtRoot = step.mountRoot.isEmpty && step.depth == names.count
        return Place(
            owner: step.owner, path: isAtRoot ? names : step.mountRoot + names.suffix(step.depth),
            node: step.node, visible: names, isReadOnly: step.isReadOnly,
            isMountPoint: step.isMountPoint, isInMemory: step.isInMemory,
            isNoExec: step.isNoExec, outage: step.outage)
    }

    /// Whether the container's user may look up a name in `directory`. A host's user is root.
    private func maySearch(_ directory: FileNode) -> Bool {
        guard directory.mode & 0o111 != 0o111, let view = processView, view.memory != nil else {
            return true
        }
        return view.credentials.allows(directory.status(isInMemory: false), 1)
    }

    private var rootStep: Step { Step(owner: self, node: rootNode, isReadOnly: isRootReadOnly) }

    /// Moves `step` to `node`. `names` are the path components so far, including `name`.
    private func advance(
        _ step: inout Step, to node: FileNode, named name: String, _ names: [String]
    ) {
        step.node = node
        if case .view(let make) = node.kind {
            step.node = make()
            step.isReadOnly = true
        }
        step.isMountPoint = false
        step.depth += 1
        if let mount = mount(named: name, at: names) { enter(mount, &step) }
        if names.count == 1, name.hasSameBytes(as: "proc") {
            step.node = addingProcesses(to: step.node)
        }
        // A mounted host directory may itself contain mounts.
        guard step.owner !== self else { return }
        let root = step.mountRoot
        let depth = step.depth
        let last = depth > 0 ? name : root.last ?? ""
        if let inner = step.owner.mount(named: last, at: root + names.suffix(depth)) {
            enter(inner, &step)
        }
    }

    private func enter(_ mount: MountPoint, _ step: inout Step) {
        let path = Self.components(mount.sourcePath)
        guard let node = mount.source.rootNode.descendant(path[...]) else { return }
        step.owner = mount.source
        step.node = node
        step.isReadOnly = mount.isReadOnly
        step.isMountPoint = true
        step.isInMemory = mount.type == "tmpfs"
        step.isNoExec = mount.isNoExec
        step.outage = mount.outage
        step.mountRoot = path
        step.depth = 0
    }

    /// Where a new entry at `path` would go: its directory and its name.
    ///
    /// With `followsLast`, a dangling link at the end is followed, as `open` does with O_CREAT.
    func placeForNew(
        _ path: String, followsLast: Bool = false
    ) throws(FileError) -> (parent: Place, name: String) {
        var path = path
        for _ in 0..<Defaults.linkDepthMax {
            var parts = Self.components(path)
            guard let name = parts.popLast(), name != ".", name != ".." else { throw .exists }
            guard name.utf8.count <= 255 else { throw .nameTooLong }
            let parent = try walk(Self.join(parts))
            guard let entries = parent.node.entries else { throw .notDirectory }
            if let journal = parent.owner.journal, let old = entries[name] {
                journal.noteSeen(old.number)
            }
            guard followsLast, case .link(let target)? = parent.node[name]?.kind else {
                return (parent, name)
            }
            path = target.hasPrefix("/") ? target : Self.join(parent.visible + [target])
        }
        throw .tooManyLinks
    }
}
