import Foundation

/// A folder for a learner's saved state. Only its owner has access, because typed input may contain
/// secrets.
///
/// Source: XDG Base Directory Specification, which wants 0700 for folders that are missing.
struct PrivateFolder {
    private let path: String

    init(_ path: String) { self.path = path }

    /// Replaces a file of the folder, or makes it. A crash leaves the old one.
    ///
    /// **Throws** what the system says, as a sentence without the file's name.
    func write(_ bytes: [UInt8], to name: String) throws(ProgressStore.Failure) {
        do {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700])
        } catch { throw ProgressStore.Failure(description: error.localizedDescription) }
        let temporary = "\(path)/.\(name).\(getpid()).part"
        unlink(temporary)
        let file = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw Self.problem() }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Foundation.write(file, $0.baseAddress, $0.count) }
            if count <= 0 { break }
            rest = rest.dropFirst(count)
        }
        guard rest.isEmpty, close(file) == 0, rename(temporary, "\(path)/\(name)") == 0 else {
            let problem = Self.problem()
            unlink(temporary)
            throw problem
        }
    }

    /// Takes from others what earlier versions of Kubarium let them read.
    ///
    /// The folder itself is protected only if it holds nothing but `names`: `$KUBARIUM_STATE` may be a
    /// folder that has other uses.
    func protect(names: Set<String>) {
        let present = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        if Set(present).isSubset(of: names) { Self.protect(path, S_IFDIR, 0o700) }
        for name in present where names.contains(name) {
            Self.protect("\(path)/\(name)", S_IFREG, 0o600)
        }
    }

    /// The same for a folder that only Kubarium uses.
    func protectAll() {
        Self.protect(path, S_IFDIR, 0o700)
        for name in (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [] {
            Self.protect("\(path)/\(name)", S_IFREG, 0o600)
        }
    }

    private static func protect(_ path: String, _ kind: mode_t, _ mode: mode_t) {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == kind,
            status.st_uid == geteuid(), status.st_mode & 0o077 != 0
        else { return }
        chmod(path, mode)
    }

    private static func problem() -> ProgressStore.Failure {
        ProgressStore.Failure(description: String(cString: strerror(errno)).lowercased())
    }
}
