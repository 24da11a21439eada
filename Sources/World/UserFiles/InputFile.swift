import Foundation

/// Reads a file, a pipe or a device up to a limit. A regular file above the limit is not read at
/// all, and an endless input such as `/dev/zero` only up to the limit.
package enum InputFile {
    /// The limit for a file that a person or a tool has written as text. Unit: bytes.
    package static let mostBytes = 16 << 20

    /// Reads the file that the user has named. Links are followed, and a pipe is waited for.
    ///
    /// - Throws: `.tooBig` if it has more than `limit` bytes.
    package static func read(_ path: String, limit: Int = mostBytes) throws(FileProblem) -> [UInt8]
    {
        let handle = open(path, O_RDONLY | O_CLOEXEC)
        guard handle >= 0 else { throw .last }
        defer { close(handle) }
        return try read(descriptor: handle, limit: limit)
    }

    /// Reads an open file to its end.
    ///
    /// - Throws: `.tooBig` if it has more than `limit` bytes.
    package static func read(descriptor: Int32, limit: Int) throws(FileProblem) -> [UInt8] {
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw .last }
        let size = status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : 0
        guard size <= limit else { throw .tooBig }
        let contents = try head(limit, of: descriptor, expecting: size)
        if contents.count == limit, try !head(1, of: descriptor).isEmpty { throw .tooBig }
        return contents
    }

    /// The next `limit` bytes of an open file, or fewer at its end.
    static func head(_ limit: Int, of handle: Int32, expecting size: Int = 0) throws(FileProblem)
        -> [UInt8]
    {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(size)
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
}
