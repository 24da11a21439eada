import Foundation

/// A file that only its owner may read: it has a private key.
package enum PrivateFile {
    /// Writes `text` to `path`; `what` names it in errors.
    ///
    /// A file that is there is replaced as a whole, so that nobody ever reads half of it; it keeps
    /// its owner. A symbolic link keeps leading to its target.
    ///
    /// **Throws** a sentence if the file cannot be written.
    package static func write(_ text: String, to path: String, what: String) throws(GatewayError) {
        do throws(SystemError) {
            let target = realpath(path, nil).map { found in
                defer { free(found) }
                return String(cString: found)
            }
            if let target, isRegular(target) {
                try replace(target, text)
            } else {
                try overwrite(path, text)
            }
        } catch {
            throw GatewayError("cannot write \(what) \(path): \(error.description)")
        }
    }

    /// Whether `path` leads to a file, and not to a folder, a device or nothing.
    static func isRegular(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    }

    private static func replace(_ path: String, _ text: String) throws(SystemError) {
        let draft = "\(path).\(getpid()).tmp"
        var status = stat()
        guard stat(path, &status) == 0, access(path, W_OK) == 0 else { throw SystemError() }
        do { try fill(draft, text, O_EXCL, owner: status) } catch {
            _ = unlink(draft)
            // A folder that takes no new files may have one that can be written.
            guard [EACCES, EPERM, EROFS].contains(error.number) else { throw error }
            return try overwrite(path, text)
        }
        guard rename(draft, path) != 0 else { return }
        let error = SystemError()
        _ = unlink(draft)
        // A file that is mounted into a container cannot be exchanged.
        guard error.number == EBUSY else { throw error }
        try overwrite(path, text)
    }

    private static func overwrite(_ path: String, _ text: String) throws(SystemError) {
        try fill(path, text, O_TRUNC, owner: nil)
    }

    private static func fill(
        _ path: String, _ text: String, _ flag: Int32, owner: stat?
    ) throws(SystemError) {
        // The mode holds from the first byte on.
        let file = open(path, O_WRONLY | O_CREAT | flag | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw SystemError() }
        defer { _ = close(file) }
        if let owner, owner.st_uid != getuid() { _ = fchown(file, owner.st_uid, owner.st_gid) }
        // A device or a pipe has a mode of its own.
        guard fchmod(file, 0o600) == 0 || !isRegular(path) else { throw SystemError() }
        var bytes = Array(text.utf8)[...]
        while !bytes.isEmpty {
            let count = bytes.withUnsafeBytes { Foundation.write(file, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else { throw SystemError() }
            bytes = bytes.dropFirst(count)
        }
        guard fsync(file) == 0 || !isRegular(path) else { throw SystemError() }
    }
}

/// The `errno` of the last failed system call.
struct SystemError: Error, CustomStringConvertible {
    let number = errno

    var description: String { String(cString: strerror(number)) }
}

/// Locks a kubeconfig against other programs with a lock file, as client-go does.
struct FileLock {
    /// The lock's own file; nil if none is needed.
    private let path: String?

    /// Waits briefly for the lock. **Throws** if its holder does not release it.
    init(_ file: String) throws(GatewayError) {
        let lock = file + ".lock"
        // A device or a pipe is only written to.
        guard PrivateFile.isRegular(file) || access(file, F_OK) != 0 else {
            path = nil
            return
        }
        for _ in 0..<50 {
            let descriptor = open(lock, O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            // Where no lock can be made nobody else has one.
            if descriptor >= 0 || errno != EEXIST {
                if descriptor >= 0 { _ = close(descriptor) }
                path = descriptor >= 0 ? lock : nil
                return
            }
            usleep(20_000)
        }
        throw GatewayError(
            "another program is changing \(file); if none is, delete \(lock) and try again")
    }

    func release() { if let path { _ = unlink(path) } }
}
