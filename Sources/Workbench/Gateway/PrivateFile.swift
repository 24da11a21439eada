import Foundation
import Linux
import UserFiles

/// Writes files that contain a private key, so that only their owner can read them.
package enum PrivateFile {
    /// Writes `text` to `path`. `what` describes the file in error messages.
    ///
    /// An existing file is replaced atomically. It keeps its owner, and its old content goes to the
    /// trash. For a symbolic link, the target is replaced and the link is kept.
    ///
    /// - Throws: If the file cannot be written.
    package static func write(_ text: String, to path: String, what: String) throws(GatewayError) {
        do throws(FileProblem) {
            guard !isRegular(path) || access(path, W_OK) == 0 else { throw .last }
            try FileKeeper.write(
                Array(text.utf8), toPath: path, mode: 0o600, cause: "kubarium, writing \(what)")
        } catch { throw GatewayError("cannot write \(what) \(path): \(error)") }
    }

    /// Whether `path` leads to a file, and not to a folder, a device or nothing.
    static func isRegular(_ path: String) -> Bool {
        RealFile(path).status?.kind == .file
    }
}

/// Locks a kubeconfig against other programs with a lock file, as client-go does.
struct FileLock {
    /// The path of the lock file; nil if no lock is needed.
    private let path: String?

    /// Waits briefly for the lock.
    ///
    /// - Throws: If its holder does not release it.
    init(_ file: String) throws(GatewayError) {
        let lock = file + ".lock"
        // A device or a pipe needs no lock, because it is never read.
        guard PrivateFile.isRegular(file) || access(file, F_OK) != 0 else {
            path = nil
            return
        }
        for _ in 0..<50 {
            let descriptor = open(lock, O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            // If the lock file cannot be created at all, no other program can hold the lock either.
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
