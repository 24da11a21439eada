import Foundation

/// A folder of Kubarium's own files. Only its owner has access, because typed input may contain
/// secrets. A write is whole or absent after a crash.
///
/// For a file that the user has made or named, use `FileKeeper`.
///
/// Source: XDG Base Directory Specification, which wants 0700 for folders that are missing.
package struct PrivateFolder: Hashable, Sendable {
    package let path: String

    /// The folder is made at the first write.
    package init(_ path: String) { self.path = path }

    /// A folder inside this one.
    package func folder(_ name: String) -> PrivateFolder { PrivateFolder("\(path)/\(name)") }

    /// The names in it, sorted, without drafts; none if the folder is missing.
    package var names: [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [])
            .filter { !$0.hasPrefix(FilePlace.draftPrefix) }.sorted()
    }

    /// A file's content; nil if there is no such file.
    package func read(_ name: String) throws(FileProblem) -> [UInt8]? {
        do { return try place(name).read()?.contents } catch {
            if error.isAbsence { return nil }
            throw error
        }
    }

    /// Makes a file, or replaces it without keeping its content: for state that only grows.
    package func write(_ bytes: [UInt8], to name: String) throws(FileProblem) {
        try make()
        try place(name).overwrite(bytes, mode: 0o600)
    }

    /// Creates the file `name(n)` for the lowest free number `n`, starting at `first`. Returns `n`.
    ///
    /// It never replaces a file, even if another process adds at the same moment.
    @discardableResult
    package func add(
        _ bytes: [UInt8], from first: Int, name: (Int) -> String
    ) throws(FileProblem) -> Int {
        try make()
        var number = first
        while true {
            do {
                try place(name(number)).create(bytes, mode: 0o600)
                return number
            } catch {
                guard error == .system(EEXIST) else { throw error }
                number += 1
            }
        }
    }

    /// Runs `body` while holding the folder's lock. If locking fails, runs `body` without the lock.
    package func whileLocked<Result>(_ body: () -> Result) -> Result {
        try? make()
        let handle = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard handle >= 0 else { return body() }
        // A process that was forked meanwhile shares the lock, so closing would not release it.
        defer {
            flock(handle, LOCK_UN)
            close(handle)
        }
        while flock(handle, LOCK_EX) != 0, errno == EINTR {}
        return body()
    }

    /// Makes the files called `own` private to their owner.
    ///
    /// The folder itself is protected only if it holds nothing but `own` names: `$KUBARIUM_STATE` may
    /// be a folder that has other uses.
    package func protect(names own: Set<String>) {
        let present = names
        if own.isSuperset(of: present) { Self.protect(path, S_IFDIR, 0o700) }
        for name in present where own.contains(name) {
            Self.protect("\(path)/\(name)", S_IFREG, 0o600)
        }
    }

    /// The same for a folder that only Kubarium uses.
    package func protectAll() { protect(names: Set(names)) }

    /// The place of a file.
    ///
    /// - Throws: If the folder cannot be opened.
    package func place(_ name: String) throws(FileProblem) -> FilePlace {
        let folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard folder >= 0 else { throw .last }
        return FilePlace(folder: folder, name: name, path: "\(path)/\(name)")
    }

    /// Whether the folder exists and belongs to this user. Any user can create a name in `/tmp`.
    package var isOwn: Bool {
        var status = stat()
        return lstat(path, &status) == 0 && status.st_uid == geteuid()
    }

    func size(of name: String) -> Int? {
        var status = stat()
        return lstat("\(path)/\(name)", &status) == 0 ? status.st_size : nil
    }

    /// Creates the folder and any missing parent folders.
    package func make() throws(FileProblem) {
        if mkdir(path, 0o700) == 0 || errno == EEXIST { return }
        guard errno == ENOENT, !path.isEmpty else { throw .last }
        try PrivateFolder(URL(fileURLWithPath: path).deletingLastPathComponent().path).make()
        guard mkdir(path, 0o700) == 0 || errno == EEXIST else { throw .last }
    }

    private static func protect(_ path: String, _ kind: mode_t, _ mode: mode_t) {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == kind,
            status.st_uid == geteuid(), status.st_mode & 0o077 != 0
        else { return }
        chmod(path, mode)
    }
}
