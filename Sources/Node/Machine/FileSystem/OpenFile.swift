import Encoding
import Simulation

/// A file that is open for writing. Writes go to the inode, not to the path.
///
/// After `mv log log.1`, writes go to `log.1`. After `rm log`, they succeed and go nowhere.
///
/// Differs: a removed file frees its space at once, even if a process still has it open.
package final class OpenFile: Sendable {
    private struct Location {
        /// The file's path as seen by the process that opened the file.
        var path: String
        var inode: UInt64
    }
    private let files: FileSystem
    /// The file system that has the inode.
    private let owner: FileSystem
    /// The path at which the file was opened, with links resolved.
    private let originalPath: [String]
    /// The file's current location; nil after the file has been removed.
    private let location: Confined<Location?>

    /// Opens the existing file at `path` of `files`.
    package init(_ path: String, of files: FileSystem) throws(FileError) {
        let place = try files.walk(path)
        self.files = files
        owner = place.owner
        originalPath = place.visible
        location = Confined(files.simulation, Location(path: path, inode: place.node.number))
    }

    /// Appends to the file, even if the file has been renamed.
    package func append(_ bytes: [UInt8]) throws(FileError) {
        guard let known = location.value else { return }
        location.value = try find(known)
        guard let path = location.value?.path else { return }
        try files.append(path, bytes)
        // The first write gives a mirrored file a new inode number.
        guard let inode = location.value?.inode, inode >= OutsideFile.firstInode else { return }
        location.value = Location(path: path, inode: try files.stat(path).inode)
    }

    private func find(_ known: Location) throws(FileError) -> Location? {
        do throws(FileError) {
            let place = try files.walk(known.path)
            // A mirrored file gets a new inode number when it is edited outside.
            let isSame = place.node.number == known.inode || place.node.isFromOutside
            if place.owner === owner, isSame {
                return Location(path: known.path, inode: place.node.number)
            }
        } catch {
            guard error == .notFound || error == .notDirectory else { throw error }
        }
        return pathAfterRename(of: known.inode).map { Location(path: $0, inode: known.inode) }
    }

    /// Finds the file's new path. Only the original mount is searched, because a rename cannot cross mounts.
    private func pathAfterRename(of inode: UInt64) -> String? {
        if owner === files, let names = owner.rootNode.names(leadingTo: inode) {
            return FileSystem.join(names)
        }
        for mount in files.mounts where mount.source === owner {
            let point = FileSystem.components(mount.path)
            guard originalPath.starts(with: point) else { continue }
            let root = owner.rootNode.descendant(FileSystem.components(mount.sourcePath)[...])
            if let names = root?.names(leadingTo: inode) {
                return FileSystem.join(point + names)
            }
        }
        return nil
    }
}

extension FileNode {
    /// The path from this node to the regular file with the number `inode`.
    fileprivate func names(leadingTo inode: UInt64) -> [String]? {
        if case .file = kind, number == inode { return [] }
        guard let entries else { return nil }
        for name in entries.names.sorted() {
            if let rest = entries[name]?.names(leadingTo: inode) { return [name] + rest }
        }
        return nil
    }
}
