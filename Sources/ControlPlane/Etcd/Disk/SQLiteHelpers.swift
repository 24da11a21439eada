import CSQLite
import Encoding
import SQLite
import UserFiles

/// FNV-1a over the bytes of a row's value.
func checksum(of bytes: [UInt8]) -> Int64 {
    var hash = FNV1a64()
    hash.combine(bytes)
    return Int64(bitPattern: hash.value)
}

// MARK: - Saying what is wrong

extension FileProblem {
    /// The description with a capital letter, as C's `strerror` writes it.
    var reason: String { description.prefix(1).uppercased() + description.dropFirst() }
}

func describe(_ error: any Error, in directory: String) -> EtcdError {
    switch error {
    case let error as EtcdError: return error
    case let error as FileProblem: return .disk("etcd: cannot use \(directory): \(error.reason)")
    case let error as SQLiteError:
        return .disk(sentence(for: error, in: directory))
    default: return .disk("etcd: cannot use the data in \(directory): \(error)")
    }
}

extension EtcdError {
    /// Adds the damaged directory to this error's message, unless the message is already complete.
    func naming(_ directory: String) -> EtcdError {
        guard case .disk(let why) = self, !why.hasPrefix("etcd: ") else { return self }
        return .disk("etcd: the data in \(directory) is damaged: \(why)")
    }
}

private func sentence(for error: SQLiteError, in directory: String) -> String {
    let detail = error.message
    switch error.code {
    case SQLITE_FULL: return "etcd: the disk under \(directory) is full"
    case SQLITE_READONLY, SQLITE_PERM: return "etcd: \(directory) is read-only (\(detail))"
    case SQLITE_CANTOPEN: return "etcd: cannot open or create etcd.db in \(directory) (\(detail))"
    case SQLITE_BUSY, SQLITE_LOCKED:
        return
            "etcd: \(directory) is in use by another process; stop it or choose another directory"
    case SQLITE_CORRUPT, SQLITE_NOTADB:
        return "etcd: the data in \(directory) is damaged: \(detail)"
    default: return "etcd: the disk under \(directory) failed: \(detail)"
    }
}

/// The file's size in bytes; nil if there is no such file.
func sizeOfFile(_ path: String) -> Int? { RealFile(path).status?.size }

/// Creates the directory and any missing parents, like `mkdir -p`.
func makeDirectories(_ directory: String) throws(EtcdError) {
    do { if !directory.isEmpty { try PrivateFolder(directory).make() } } catch {
        throw .disk("etcd: cannot create \(directory): \(error.reason)")
    }
    let name = directory.isEmpty ? "an empty path" : directory
    guard RealFile(directory).isFolder else {
        throw .disk("etcd: \(name) is not a directory")
    }
}
