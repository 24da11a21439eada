import CArchive

/// Unpacks a zip archive into memory, with libarchive.
package enum ZipArchive {
    /// One regular file of an archive.
    package struct File: Sendable {
        /// The path in the archive, with slashes. Bytes that are not UTF-8 are replaced.
        package let path: String
        /// When the file was last changed, in seconds since 1970.
        package let modified: Int
        package let content: Result<[UInt8], Failure>
    }

    /// Why an archive, or one of its files, cannot be read.
    package enum Failure: Error, Hashable, Sendable, CustomStringConvertible {
        case damaged, encrypted, tooLarge

        package var description: String {
            switch self {
            case .damaged: "the zip archive is damaged or incomplete; get it again"
            case .encrypted: "the zip archive has a password; unpack it first"
            case .tooLarge: "the content of the zip archive is too large"
            }
        }
    }

    /// Whether `bytes` begin as a zip archive, which may be empty.
    package static func isZip(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: [0x50, 0x4B, 3, 4]) || bytes.starts(with: [0x50, 0x4B, 5, 6])
    }

    /// Returns the regular files of an archive, in the archive's order.
    ///
    /// - Parameters:
    ///   - fileLimit: The most bytes that one file may have.
    ///   - budget: How many bytes may still be unpacked. Each file reduces the budget, even a file that is too large.
    ///   - isWanted: Whether to unpack the file at a path.
    /// - Throws: If the archive's directory cannot be read. An error in a single file is reported in its `content`.
    package static func files(
        in bytes: [UInt8], fileLimit: Int, budget: inout Int,
        where isWanted: (String) -> Bool = { _ in true }
    ) throws(Failure) -> [File] {
        // An empty archive consists only of its end record, which libarchive does not recognize.
        if bytes.starts(with: [0x50, 0x4B, 5, 6]) { return [] }
        let memory = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: bytes.count)
        defer { memory.deallocate() }
        _ = memory.initialize(from: bytes)
        let archive = archive_read_new()
        defer { archive_read_free(archive) }
        // Use the seekable reader. The streaming one would mistake a truncated download for a smaller archive.
        archive_read_support_format_zip_seekable(archive)
        guard archive_read_open_memory(archive, memory.baseAddress, memory.count) == ARCHIVE_OK
        else { throw .damaged }

        var files: [File] = []
        var entry: OpaquePointer?
        while case let status = carchive_next_header(archive, &entry), status != ARCHIVE_EOF {
            guard status >= ARCHIVE_WARN, let name = archive_entry_pathname(entry) else {
                throw .damaged
            }
            let path = String(cString: name).replacing("\\", with: "/")
            guard carchive_is_regular_file(entry) != 0, isWanted(path) else { continue }
            if archive_entry_is_encrypted(entry) != 0 { throw .encrypted }
            let content = readContent(of: archive, limit: fileLimit, budget: &budget)
            files.append(File(path: path, modified: archive_entry_mtime(entry), content: content))
        }
        return files
    }

    /// Reads the current entry. The size in its header is not trusted.
    private static func readContent(of archive: OpaquePointer?, limit: Int, budget: inout Int)
        -> Result<[UInt8], Failure>
    {
        var content: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 1 << 14)
        while true {
            let count = archive_read_data(archive, &buffer, buffer.count)
            if count == 0 { return .success(content) }
            if count < 0 { return .failure(.damaged) }
            if count > budget || content.count + count > limit { return .failure(.tooLarge) }
            budget -= count
            content += buffer[..<count]
        }
    }
}
