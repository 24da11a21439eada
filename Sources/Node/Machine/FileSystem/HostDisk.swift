package import Simulation

/// The disk that a host shares with its containers and their volumes.
///
/// Differs: only files made by `fallocate`, or by `dd` from `/dev/zero`, fill a node's disk; other
/// files count only against the limits of pods and volumes. Each of those holds at most 64 MiB, and
/// all together 512 MiB; a write beyond that is refused by name.
package final class HostDisk: Sendable {
    /// The size of the disk. All sizes in this class are in bytes.
    package static let capacity = 100 << 30
    /// The space that the operating system and the images use.
    package static let systemBytes = 9 << 30

    /// The file systems on which large files have been allocated.
    private let users: Confined<[FileSystem]>

    /// Creates a disk that holds only the system.
    package init(_ simulation: Simulation) {
        users = Confined(simulation, [])
    }

    /// The free space.
    package var available: Int {
        users.value.reduce(Self.capacity - Self.systemBytes) { $0 - $1.rootNode.zeroBytes }
    }

    /// The space that `files` takes.
    package func usage(of files: FileSystem) -> Int {
        users.value.contains { $0 === files } ? files.rootNode.zeroBytes : 0
    }

    /// Makes `path` a file of `count` zeros.
    ///
    /// - Throws: `.noSpace` if the file does not fit. The file then uses all remaining space.
    package func allocate(_ count: Int, at path: String, in files: FileSystem) throws(FileError) {
        try files.write(path, [])
        let free = available
        let owner = try files.fill(path, zeros: min(count, free))
        if !users.value.contains(where: { $0 === owner }) { users.value.append(owner) }
        try files.enforceMountSize(at: path)
        if count > free { throw .noSpace }
    }

    /// Frees the space of a container or a pod that is gone.
    package func release(_ files: FileSystem) { users.value.removeAll { $0 === files } }
}
