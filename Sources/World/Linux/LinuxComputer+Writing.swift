import Foundation
import Platform
package import UserFiles

/// The system calls that change a file.
///
/// A whole file is first written to a temporary file in the same folder, and then renamed. A crash therefore leaves
/// either the old or the new file, and a hard link to the old file keeps its content.
extension LinuxComputer {
    package func write(
        _ bytes: [UInt8], to file: RealFile, as writing: RealFile.Writing, mode: UInt32?
    ) throws(FileProblem) {
        switch writing {
        case .new, .replacing: try writeWhole(bytes, to: file, isNew: writing == .new, mode: mode)
        case .inPlace: try fill(Descriptor(file, O_WRONLY | O_TRUNC), bytes, mode: mode)
        case .appending:
            let flags = O_WRONLY | O_APPEND | (mode == nil ? 0 : O_CREAT)
            try writeAll(bytes, to: Descriptor(file, flags, mode: mode ?? 0))
        }
    }

    private func writeWhole(_ bytes: [UInt8], to file: RealFile, isNew: Bool, mode: UInt32?)
        throws(FileProblem)
    {
        let folder = file.folderDescriptor
        let name = file.relativePath
        var old = stat()
        let hasOld = fstatat(folder, name, &old, AT_SYMLINK_NOFOLLOW) == 0
        if isNew, hasOld { throw .exists }
        let mode = mode ?? (hasOld ? old.st_mode & 0o777 : nil)
        let draft = file.sibling("\(RealFile.draftPrefix)\(getpid())-\(pthread_self()).part")
        unlinkat(folder, draft.relativePath, 0)
        defer { try? remove(draft, as: .file) }
        try fill(
            Descriptor(draft, O_WRONLY | O_CREAT | O_EXCL, mode: mode ?? 0o666), bytes, mode: mode)
        if isNew {
            if linkat(folder, draft.relativePath, folder, name, 0) == 0 { return }
            // FAT and some shared folders do not support hard links, so fall back to the rename below.
            guard errno != EEXIST, status(of: file) == nil else { throw .exists }
        } else if hasOld, old.st_uid != geteuid() {
            _ = fchownat(folder, draft.relativePath, old.st_uid, old.st_gid, 0)
        }
        guard renameat(folder, draft.relativePath, folder, name) == 0 else { throw .last }
    }

    private func fill(_ file: Descriptor, _ bytes: [UInt8], mode: UInt32?) throws(FileProblem) {
        // Some file systems have no modes.
        if let mode { fchmod(file.number, mode) }
        try writeAll(bytes, to: file)
        // Without this flush, a power cut can leave an empty file under the new name.
        guard flushContent(of: file.number) || errno == EINVAL else { throw .last }
    }

    fileprivate func writeAll(_ bytes: [UInt8], to file: Descriptor) throws(FileProblem) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                Foundation.write(file.number, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw .last }
            rest = rest.dropFirst(count)
        }
    }

    package func make(folder: RealFile, mode: UInt32) throws(FileProblem) {
        guard mkdirat(folder.folderDescriptor, folder.relativePath, mode) == 0 else { throw .last }
    }

    package func remove(_ file: RealFile, as removal: RealFile.Removal) throws(FileProblem) {
        if removal == .tree {
            do { try FileManager.default.removeItem(atPath: file.path) } catch {
                throw .other(error.localizedDescription)
            }
        } else if unlinkat(
            file.folderDescriptor, file.relativePath, removal == .file ? 0 : AT_REMOVEDIR) != 0
        {
            throw .last
        }
    }

    package func move(_ path: String, to newPath: String, isDurable: Bool) throws(FileProblem) {
        guard rename(path, newPath) == 0 else { throw .last }
        guard isDurable else { return }
        // The new name is durable only after its folder has been flushed.
        let folder = try Descriptor(RealFile(newPath).parent, O_RDONLY)
        defer { withExtendedLifetime(folder) {} }
        guard fsync(folder.number) == 0 || errno == EINVAL else { throw .last }
    }

    package func setMode(of path: String, to mode: UInt32) { chmod(path, mode) }

    package func lock(_ path: String, waits: Bool) throws(FileProblem) -> any FileLock {
        // NFS locks only a file that is open for writing.
        let file = try Descriptor(RealFile(path), RealFile(path).isFolder ? O_RDONLY : O_RDWR)
        while flock(file.number, waits ? LOCK_EX : LOCK_EX | LOCK_NB) != 0 {
            if errno != EINTR { throw .locked }
        }
        // The previous lock holder may have removed the file. This process would then hold a lock on an unlinked file.
        var named = stat()
        guard stat(path, &named) == 0, named.st_ino == file.status.st_ino else { throw .absent }
        return file
    }
}

extension Descriptor: FileLock {
    func overwriteStart(with bytes: [UInt8]) throws(FileProblem) {
        lseek(number, 0, SEEK_SET)
        try LinuxComputer().writeAll(bytes, to: self)
    }

    // Unlocks explicitly. A process forked in the meantime shares the lock, so closing the file would not release it.
    func unlock() { flock(number, LOCK_UN) }
}
