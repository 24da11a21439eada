import Forking
import Foundation
import Platform
package import UserFiles

/// The `Computer` of the installed programs: real files, `fork`, and child processes.
package struct LinuxComputer: Computer {
    package init() {}

    package func status(of file: RealFile) -> RealFile.Status? {
        var found = stat()
        guard
            fstatat(
                file.folderDescriptor, file.relativePath, &found,
                file.followsLink ? 0 : AT_SYMLINK_NOFOLLOW) == 0
        else { return nil }
        let kind: RealFile.Status.Kind =
            switch found.st_mode & S_IFMT {
            case S_IFREG: .file
            case S_IFDIR: .folder
            case S_IFLNK: .link
            default: .other
            }
        let changed = found.changed.nanoseconds
        let version = [
            Int(truncatingIfNeeded: found.st_ino), found.st_size, found.modified.nanoseconds,
            changed,
        ]
        var status = RealFile.Status(
            kind, mode: found.st_mode & 0o777, size: found.st_size, version: version.map(Int64.init)
        )
        status.isOwn = found.st_uid == geteuid()
        status.hasOtherNames = found.st_nlink != 1
        var now = timespec()
        clock_gettime(CLOCK_REALTIME, &now)
        // FAT timestamps have a two-second resolution. A file from a machine with a fast clock has a future timestamp.
        let tick = found.changed.tv_nsec == 0 ? 2_000_000_000 : 50_000_000
        status.isSettled = (now.nanoseconds &- changed).magnitude > tick
        return status
    }

    package func realPath(of path: String) throws(FileProblem) -> String {
        guard let real = realpath(path, nil) else { throw .last }
        defer { free(real) }
        return String(cString: real)
    }

    package func open(folder: RealFile) throws(FileProblem) -> any Sendable {
        try Descriptor(folder, O_RDONLY | O_DIRECTORY)
    }

    package func names(in folder: RealFile) throws(FileProblem) -> [[UInt8]] {
        let descriptor = try Descriptor(folder, O_RDONLY | O_DIRECTORY)
        defer { withExtendedLifetime(descriptor) {} }
        guard let stream = fdopendir(fcntl(descriptor.number, F_DUPFD_CLOEXEC, 0)) else {
            throw .last
        }
        defer { closedir(stream) }
        var names: [[UInt8]] = []
        while let entry = readdir(stream) {
            names.append(
                withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) })
        }
        return names.filter { $0 != Array(".".utf8) && $0 != Array("..".utf8) }
    }

    package func read(_ count: Int, of file: RealFile) throws(FileProblem) -> [UInt8] {
        let descriptor = try Descriptor(file, file.followsLink ? O_RDONLY : O_RDONLY | O_NONBLOCK)
        defer { withExtendedLifetime(descriptor) {} }
        guard file.followsLink || descriptor.status.st_mode & S_IFMT == S_IFREG else {
            throw .notAFile
        }
        return try Self.read(count, from: descriptor.number)
    }

    /// Reads an open file, such as standard input, to its end.
    ///
    /// - Throws: `.tooBig` if it has more than `limit` bytes.
    package static func read(descriptor: Int32, limit: Int) throws(FileProblem) -> [UInt8] {
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw .last }
        if status.st_mode & S_IFMT == S_IFREG, status.st_size > limit { throw .tooBig }
        let bytes = try read(min(limit, .max - 1) + 1, from: descriptor)
        guard bytes.count <= limit else { throw .tooBig }
        return bytes
    }

    private static func read(_ limit: Int, from handle: Int32) throws(FileProblem) -> [UInt8] {
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: min(limit, 1 << 16))
        while bytes.count < limit {
            let count = Foundation.read(handle, &buffer, min(buffer.count, limit - bytes.count))
            if count < 0, errno == EINTR { continue }
            if count < 0 { throw .last }
            if count == 0 { break }
            bytes += buffer.prefix(count)
        }
        return bytes
    }

    package func temporaryFolder(for purpose: String) -> String {
        FileManager.default.temporaryDirectory.path + "/kubarium-\(purpose)-\(geteuid())"
    }

    package var canCopyProcess: Bool { ForkPool.canFork }

    package func startCopy(seconds: Int, work: (_ ask: @escaping ProcessCopy.Ask) -> [UInt8]) -> (
        any ProcessCopy
    )? {
        canCopyProcess ? ForkPool(limits: .init(seconds: seconds), width: 1).begin(work) : nil
    }

    package func startProgram(_ words: [String], in folder: String) -> (any RunningProgram)? {
        PipedProgram(words, in: folder)
    }

    package func decomposed(_ text: String) -> String { text.decomposedStringWithCanonicalMapping }
}

/// An open file or folder, which is closed when the last reference to it is dropped.
final class Descriptor: Sendable {
    let number: Int32

    init(_ file: RealFile, _ flags: Int32, mode: UInt32 = 0) throws(FileProblem) {
        let number = openat(
            file.folderDescriptor, file.relativePath,
            flags | O_CLOEXEC | (file.followsLink ? 0 : O_NOFOLLOW), mode)
        guard number >= 0 else { throw .last }
        self.number = number
    }

    deinit { close(number) }

    var status: stat {
        var status = stat()
        fstat(number, &status)
        return status
    }
}

extension RealFile {
    /// The folder descriptor and the name, which are the first two arguments of calls such as `openat`.
    var folderDescriptor: Int32 { (anchor?.folder as? Descriptor)?.number ?? AT_FDCWD }
    var relativePath: String { anchor?.name ?? path }
}

extension FileProblem {
    /// Why the last system call failed.
    package static var last: FileProblem {
        let code = errno
        let reason = String(cString: strerror(code)).lowercased()
        return switch code {
        case ELOOP: .linkInTheWay
        case ENOENT: .absent
        case EEXIST: .exists
        case ENOTDIR: .notAFolder
        case ENOTEMPTY: .notEmpty
        case ENOSPC: .noSpace
        case EACCES, EPERM, EROFS, EBUSY: .denied(reason)
        default: .other(reason)
        }
    }
}

extension timespec {
    fileprivate var nanoseconds: Int { tv_sec &* 1_000_000_000 &+ tv_nsec }
}
