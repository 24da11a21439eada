import Encoding
import Simulation

/// A file on the real machine that is mirrored into a simulated machine.
package enum OutsideFile: Hashable, Sendable, Codable {
    case file([UInt8], isExecutable: Bool)
    /// A file of which only the size is known. It reads as zeros.
    case unread(size: Int, isExecutable: Bool)
    case folder
    case absent

    /// The first inode number of outside files. A separate range keeps other files' numbers stable.
    package static let firstInode: UInt64 = 1 << 40
}

extension FileNode {
    var isFromOutside: Bool { number >= OutsideFile.firstInode }
}

extension FileSystem {
    /// Puts `file` at `path` and gives it the inode number `inode`. Directory times and later inode numbers are not
    /// affected. A non-empty directory at `path` is not replaced.
    ///
    /// - Throws: If the parent is not a directory, or its path contains a link.
    package func take(_ file: OutsideFile, at path: String, inode: UInt64) throws(FileError) {
        var parent = Self.components(path)
        guard let name = parent.popLast() else { throw .invalid }
        let old = rootNode.descendant(parent[...])?[name]
        let isOwn = old.map { !$0.isFromOutside } ?? false
        if file == .folder, old?.entries != nil { return }
        // The outside file replaces one of the machine's own files, so a replay needs the outside file.
        if isOwn { journal?.noteSeen(inode) }
        if let old, old.entries?.isEmpty == false {
            journal?.noteListed(old)
            throw .notEmpty
        }
        let node = node(for: file, inode: inode)
        try changeOwn(parent) { directory throws(FileError) in try directory.set(name, to: node) }
    }

    /// Whether `path` holds an `OutsideFile.unread`.
    package func isUnread(_ path: String) -> Bool {
        guard let node = try? walk(path, followsLast: false).node, case .zeros = node.kind else {
            return false
        }
        return node.isFromOutside
    }

    private func node(for file: OutsideFile, inode: UInt64) -> FileNode? {
        func node(_ kind: FileNode.Kind, isExecutable: Bool) -> FileNode {
            FileNode(
                kind, mode: isExecutable ? 0o755 : 0o644, number: inode, modified: simulation.now)
        }
        return switch file {
        case .file(let bytes, let isExecutable): node(.file(bytes), isExecutable: isExecutable)
        case .unread(let size, let isExecutable): node(.zeros(size), isExecutable: isExecutable)
        case .folder: node(.directory(NameTable()), isExecutable: true)
        case .absent: nil
        }
    }
}
