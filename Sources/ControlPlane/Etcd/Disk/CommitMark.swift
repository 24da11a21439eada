#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The file `etcd.mark`: locks a data directory and records the last acknowledged commit.
///
/// SQLite silently drops an unreadable end of its write-ahead log, so a truncated or deleted log
/// looks like a slightly older database. So the number of each commit is also written here, after
/// the commit and before it is acknowledged. A database that is behind the mark has lost
/// acknowledged writes.
///
/// ```
/// commit 41 ─▶ mark 41 ─▶ answer      killed in between: the database is ahead, nothing is lost
/// ```
final class CommitMark: Sendable {
    private let path: String
    private let descriptor: Int32
    /// Whether the file had to be created.
    private let isNew: Bool

    /// Opens the mark and locks it for this process.
    ///
    /// - Throws: `.disk` if another process holds the lock, or the file cannot be written.
    init(directory: String) throws(EtcdError) {
        path = directory + "/etcd.mark"
        while true {
            let (file, isNew) = Self.openFile(path)
            guard file >= 0 else {
                throw .disk(
                    "etcd: cannot write in \(directory): \(String(cString: strerror(errno)))")
            }
            guard flock(file, LOCK_EX | LOCK_NB) == 0 else {
                close(file)
                throw .disk(
                    "etcd: \(directory) is in use by another process; stop it or choose another "
                        + "directory")
            }
            // Another process may have just removed the mark, leaving this lock on a deleted file.
            if Self.isFile(file, at: path) {
                descriptor = file
                self.isNew = isNew
                return
            }
            close(file)
        }
    }

    deinit { close(descriptor) }

    private static func openFile(_ path: String) -> (file: Int32, isNew: Bool) {
        let flags = O_RDWR | O_CREAT | O_CLOEXEC
        let new = open(path, flags | O_EXCL, 0o600)
        if new >= 0 || errno != EEXIST { return (new, true) }
        return (open(path, flags, 0o600), false)
    }

    private static func isFile(_ descriptor: Int32, at path: String) -> Bool {
        var own = stat()
        var named = stat()
        return fstat(descriptor, &own) == 0 && stat(path, &named) == 0
            && own.st_ino == named.st_ino && own.st_dev == named.st_dev
    }

    /// Deletes the file if this process created it and never wrote to it.
    ///
    /// Order: Before `unlock`.
    func withdrawIfUnused() {
        var information = stat()
        guard isNew, fstat(descriptor, &information) == 0, information.st_size == 0,
            Self.isFile(descriptor, at: path)
        else { return }
        unlink(path)
    }

    /// Releases the lock, so that other processes can use the directory.
    func unlock() { flock(descriptor, LOCK_UN) }

    /// The number of the last acknowledged commit; nil if there was none.
    ///
    /// - Throws: `.disk` if the mark itself is damaged.
    func read() throws(EtcdError) -> Int64? {
        var words: [UInt64] = [0, 0]
        let count = words.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, 0) }
        if count == 0 { return nil }
        guard count == 16, UInt64(littleEndian: words[1]) == ~UInt64(littleEndian: words[0]) else {
            throw .disk("etcd.mark is not whole")
        }
        return Int64(bitPattern: UInt64(littleEndian: words[0]))
    }

    /// Notes that the commit `number` is about to be acknowledged.
    func write(_ number: Int64) throws(EtcdError) {
        let word = UInt64(bitPattern: number)
        let words = [word.littleEndian, (~word).littleEndian]
        let count = words.withUnsafeBytes { pwrite(descriptor, $0.baseAddress, $0.count, 0) }
        guard count == 16 else {
            if errno == ENOSPC { throw .noSpace }
            throw .disk("etcd: cannot write etcd.mark: \(String(cString: strerror(errno)))")
        }
    }
}
