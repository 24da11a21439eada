import UserFiles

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
    private let file: RealFile
    /// Whether the file had to be created.
    private let isNew: Bool
    /// Keeps other processes out of the directory, and keeps the file open for `write`.
    let lock: any FileLock

    /// Opens the mark and locks it for this process.
    ///
    /// - Throws: `.disk` if another process holds the lock, or the file cannot be written.
    init(directory: String) throws(EtcdError) {
        file = RealFile(directory + "/etcd.mark")
        do { (isNew, lock) = try Self.open(file) } catch .locked {
            throw .disk(
                "etcd: \(directory) is in use by another process; stop it or choose another directory"
            )
        } catch { throw .disk("etcd: cannot write in \(directory): \(error.reason)") }
    }

    private static func open(_ file: RealFile) throws(FileProblem) -> (
        isNew: Bool, lock: any FileLock
    ) {
        while true {
            var isNew = true
            do { try ThisComputer.current.write([], to: file, as: .new, mode: 0o600) } catch .exists
            { isNew = false }
            // Another process may delete the file before it is locked here. In that case, try again.
            do {
                return (isNew, try ThisComputer.current.lock(file.path, waits: false))
            } catch .absent where RealFile(file.path, followsLink: false).status?.kind != .link {}
        }
    }

    /// Deletes the file if this process created it and never wrote to it.
    ///
    /// Call it while the file is still locked.
    func withdrawIfUnused() {
        if isNew, file.status?.size == 0 { try? ThisComputer.current.remove(file, as: .file) }
    }

    /// The number of the last acknowledged commit; nil if there was none.
    ///
    /// - Throws: `.disk` if the mark itself is damaged.
    func read() throws(EtcdError) -> Int64? {
        let bytes = try? ThisComputer.current.read(16, of: file)
        if bytes == [] { return nil }
        let number = (bytes ?? []).prefix(8).reversed().reduce(Int64(0)) { $0 << 8 | Int64($1) }
        guard bytes == Self.bytes(of: number) else { throw .disk("etcd.mark is not whole") }
        return number
    }

    /// Notes that the commit `number` is about to be acknowledged.
    func write(_ number: Int64) throws(EtcdError) {
        do {
            try lock.overwriteStart(with: Self.bytes(of: number))
        } catch {
            throw error == .noSpace
                ? .noSpace : .disk("etcd: cannot write etcd.mark: \(error.reason)")
        }
    }

    /// The number and its complement, each in little-endian order.
    private static func bytes(of number: Int64) -> [UInt8] {
        [number.littleEndian, (~number).littleEndian].withUnsafeBytes { Array($0) }
    }
}
