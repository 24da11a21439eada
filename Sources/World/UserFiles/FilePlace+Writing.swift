import Foundation
import Platform

/// The system calls that change a file. They bypass the trash, so only this module may call them.
///
/// A file is written as a draft beside its place and then renamed: a crash leaves the old file or
/// the new one, and a hard link elsewhere keeps its content.
extension FilePlace {
    /// How the names of drafts begin.
    package static let draftPrefix = ".kubarium-"

    /// Writes `bytes` to a device or a pipe (`isStream`), where no existing content can be lost.
    static func send(_ bytes: [UInt8], toStream path: String) throws(FileProblem) {
        let handle = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)
        guard handle >= 0 else { throw .last }
        defer { close(handle) }
        try writeAll(bytes, to: handle)
    }

    /// Replaces the file with a new file that holds `bytes` and has the same owner.
    ///
    /// If `mode` is nil, an existing file keeps its permissions, and the umask applies to a new file.
    func overwrite(_ bytes: [UInt8], mode: UInt32?) throws(FileProblem) {
        let old = status
        let draft = try draft(bytes, mode: mode ?? old.map { $0.st_mode & 0o777 })
        if let old, old.st_uid != geteuid() {
            _ = fchownat(folder, draft, old.st_uid, old.st_gid, 0)
        }
        if renameat(folder, draft, folder, name) == 0 { return }
        defer { unlinkat(folder, draft, 0) }
        throw .last
    }

    /// Makes the file.
    ///
    /// - Throws: `EEXIST` if the name is taken, even by a link.
    func create(_ bytes: [UInt8], mode: UInt32?) throws(FileProblem) {
        let draft = try draft(bytes, mode: mode)
        defer { unlinkat(folder, draft, 0) }
        if linkat(folder, draft, folder, name, 0) == 0 { return }
        guard errno != EEXIST, status == nil else { throw .system(EEXIST) }
        // FAT and some shared folders have no hard links.
        guard renameat(folder, draft, folder, name) == 0 else { throw .last }
    }

    /// Overwrites the existing file directly. Use this if no draft can be created in the folder.
    func overwriteInPlace(_ bytes: [UInt8], mode: UInt32?) throws(FileProblem) {
        try fill(name, bytes, flags: O_TRUNC, mode: mode)
    }

    /// Removes the file, or with `isFolder` the empty folder.
    func unlink(isFolder: Bool = false) throws(FileProblem) {
        guard unlinkat(folder, name, isFolder ? AT_REMOVEDIR : 0) == 0 else { throw .last }
    }

    private func draft(_ bytes: [UInt8], mode: UInt32?) throws(FileProblem) -> String {
        let draft = "\(Self.draftPrefix)\(getpid())-\(pthread_self()).part"
        unlinkat(folder, draft, 0)
        do { try fill(draft, bytes, flags: O_CREAT | O_EXCL, mode: mode) } catch {
            unlinkat(folder, draft, 0)
            throw error
        }
        return draft
    }

    private func fill(
        _ name: String, _ bytes: [UInt8], flags: Int32, mode: UInt32?
    ) throws(FileProblem) {
        let handle = openat(folder, name, O_WRONLY | O_NOFOLLOW | O_CLOEXEC | flags, mode ?? 0o666)
        guard handle >= 0 else { throw .last }
        defer { close(handle) }
        // Some file systems have no modes.
        if let mode { fchmod(handle, mode) }
        try Self.writeAll(bytes, to: handle)
        // Without this, a power cut can leave the new name with an empty file.
        guard flushContent(of: handle) || errno == EINVAL else { throw .last }
    }

    private static func writeAll(_ bytes: [UInt8], to handle: Int32) throws(FileProblem) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(handle, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw .last }
            rest = rest.dropFirst(count)
        }
    }
}
