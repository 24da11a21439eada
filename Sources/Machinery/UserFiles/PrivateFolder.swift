/// A folder for Kubarium's own files. Only the folder's owner has access, because typed input may contain secrets.
/// After a crash, a write has either completed or had no effect.
///
/// For a file that the user has made or named, use `FileKeeper`.
///
/// Source: XDG Base Directory Specification, which requires mode 0700 for newly created folders.
package struct PrivateFolder: Hashable, Sendable {
    package let path: String

    /// The folder is made at the first write.
    package init(_ path: String) { self.path = path }

    /// A folder inside this one.
    package func folder(_ name: String) -> PrivateFolder { PrivateFolder("\(path)/\(name)") }

    /// The sorted names in the folder, without drafts; empty if the folder is missing.
    package var names: [String] { RealFile(path).names ?? [] }

    /// A file's content; nil if there is no such file.
    package func read(_ name: String) throws(FileProblem) -> [UInt8]? {
        do { return try place(name).read()?.contents } catch .absent { return nil }
    }

    /// Creates or replaces a file. The old content is not kept, so use this only for state that only grows.
    package func write(_ bytes: [UInt8], to name: String) throws(FileProblem) {
        try make()
        try place(name).write(bytes, as: .replacing, mode: 0o600)
    }

    /// Appends to a file, and creates the file if it is missing. After a crash, only part of `bytes` may be written.
    package func append(_ bytes: [UInt8], to name: String) throws(FileProblem) {
        try make()
        try place(name).write(bytes, as: .appending, mode: 0o600)
    }

    /// Creates the file `name(n)` for the lowest free number `n`, starting at `first`. Returns `n`.
    ///
    /// The method never replaces a file, even if another process adds a file at the same moment.
    @discardableResult
    package func add(
        _ bytes: [UInt8], from first: Int, name: (Int) -> String
    ) throws(FileProblem) -> Int {
        try make()
        var number = first
        while true {
            do {
                try place(name(number)).write(bytes, as: .new, mode: 0o600)
                return number
            } catch .exists { number += 1 }
        }
    }

    /// Runs `body` while holding the folder's lock. If locking fails, runs `body` without the lock.
    package func whileLocked<Result>(_ body: () -> Result) -> Result {
        try? make()
        let lock = try? ThisComputer.current.lock(path, waits: true)
        defer { lock?.unlock() }
        return body()
    }

    /// Makes the files whose names are in `own` accessible only to their owner.
    ///
    /// The folder itself is protected only if it holds nothing but `own` names: `$KUBARIUM_STATE` may
    /// be a folder that has other uses.
    package func protect(names own: Set<String>) {
        let present = names
        if own.isSuperset(of: present) { Self.protect(path, .folder, 0o700) }
        for name in present where own.contains(name) {
            Self.protect("\(path)/\(name)", .file, 0o600)
        }
    }

    /// Like `protect(names:)` for all files. Use it for a folder that only Kubarium uses.
    package func protectAll() { protect(names: Set(names)) }

    /// The place of a file.
    ///
    /// - Throws: If the folder cannot be opened.
    package func place(_ name: String) throws(FileProblem) -> FilePlace {
        FilePlace(name, in: try OpenFolder(RealFile(path)))
    }

    /// Whether the folder exists and belongs to this user. In `/tmp`, another user could have created the folder.
    package var isOwn: Bool { RealFile(path, followsLink: false).status?.isOwn == true }

    /// Creates the folder and any missing parent folders.
    package func make() throws(FileProblem) {
        let folder = RealFile(path)
        if !path.isEmpty, folder.parent.path != path, !folder.parent.exists {
            try PrivateFolder(folder.parent.path).make()
        }
        do { try ThisComputer.current.make(folder: folder, mode: 0o700) } catch .exists {}
    }

    private static func protect(_ path: String, _ kind: RealFile.Status.Kind, _ mode: UInt32) {
        guard let status = RealFile(path, followsLink: false).status, status.kind == kind,
            status.isOwn, status.mode & 0o077 != 0
        else { return }
        ThisComputer.current.setMode(of: path, to: mode)
    }

    // MARK: - A folder that Kubarium replaces as a whole

    /// Creates the folder with `files`. No path can escape it. If two files have the same path, the last wins.
    package func fill(with files: [(path: String, bytes: [UInt8])]) throws(FileProblem) {
        try make()
        let folder = try SafeFolder(opening: path)
        for file in files {
            try folder.place(file.path, creating: true).write(
                file.bytes, as: .replacing, mode: 0o600)
        }
    }

    /// Moves this folder to the path of `other`, which must not exist.
    package func move(to other: PrivateFolder) throws(FileProblem) {
        try ThisComputer.current.move(path, to: other.path, isDurable: false)
    }

    /// Removes the folder with all that is in it; returns whether it is gone.
    @discardableResult
    package func removeWhole() -> Bool {
        (try? ThisComputer.current.remove(RealFile(path), as: .tree)) != nil
    }
}
