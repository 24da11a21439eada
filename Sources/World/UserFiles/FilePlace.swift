import Foundation

/// A file name in an open folder. It refers to that folder even if the folder's path changes.
///
/// Only regular files are read; a pipe or a device is never waited for.
package final class FilePlace: Sendable {
    /// The absolute path, for messages and the trash.
    package let path: String
    let folder: Int32
    let name: String
    /// Whether the user named this very file, so that it may be written in place if need be.
    let isNamedByUser: Bool

    /// A regular file's content and permission bits.
    package struct File: Hashable, Sendable {
        package var contents: [UInt8]
        package var mode: UInt32
    }

    /// Takes over the descriptor `folder`.
    init(folder: Int32, name: String, path: String, isNamedByUser: Bool = false) {
        self.folder = folder
        self.name = name
        self.path = path
        self.isNamedByUser = isNamedByUser
    }

    /// The place of a path that the user has named; links are followed.
    ///
    /// - Throws: If its folder cannot be opened.
    package convenience init(path: String) throws(FileProblem) {
        let url = URL(fileURLWithPath: Self.realPath(path) ?? path)
        guard let parent = Self.realPath(url.deletingLastPathComponent().path) else { throw .last }
        let folder = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard folder >= 0 else { throw .last }
        let name = url.lastPathComponent
        self.init(
            folder: folder, name: name, path: (parent == "/" ? "" : parent) + "/" + name,
            isNamedByUser: true)
    }

    deinit { close(folder) }

    /// `path` without links; nil if it leads nowhere.
    static func realPath(_ path: String) -> String? {
        guard let real = realpath(path, nil) else { return nil }
        defer { free(real) }
        return String(cString: real)
    }

    /// `path` from the root, without links as far as it exists.
    package static func absolute(_ path: String) -> String {
        if let real = realPath(path) { return real }
        let url = URL(fileURLWithPath: path).absoluteURL.standardized
        if url.path == "/" { return "/" }
        let parent = absolute(url.deletingLastPathComponent().path)
        return (parent == "/" ? "" : parent) + "/" + url.lastPathComponent
    }

    /// Whether `path` names a device, a pipe or an open descriptor: those cannot be replaced.
    package static func isStream(_ path: String) -> Bool {
        var status = stat()
        return ["/dev/stdout", "/dev/stderr"].contains(path) || path.hasPrefix("/dev/fd/")
            || stat(path, &status) == 0 && ![S_IFREG, S_IFDIR].contains(status.st_mode & S_IFMT)
    }

    /// The file's status, without following a link; nil if the file does not exist.
    var status: stat? {
        var status = stat()
        return fstatat(folder, name, &status, AT_SYMLINK_NOFOLLOW) == 0 ? status : nil
    }

    /// Whether a new file can be made beside this one.
    package var isInWritableFolder: Bool { faccessat(folder, ".", W_OK, 0) == 0 }

    /// Whether a regular file is there that has no other name anywhere (no hard link).
    package var hasOneName: Bool {
        status.map { $0.st_mode & S_IFMT == S_IFREG && $0.st_nlink == 1 } ?? false
    }

    /// The file; nil if there is none.
    ///
    /// - Throws: `.tooBig` if it has more than `limit` bytes.
    package func read(limit: Int = .max) throws(FileProblem) -> File? {
        try withFile { handle, status throws(FileProblem) in
            File(
                contents: try InputFile.read(descriptor: handle, limit: limit),
                mode: status.st_mode & 0o777)
        }
    }

    /// The first `count` bytes of the file; nil if there is none.
    package func head(_ count: Int) throws(FileProblem) -> [UInt8]? {
        try withFile { handle, _ throws(FileProblem) in try InputFile.head(count, of: handle) }
    }

    private func withFile<Result>(
        _ body: (Int32, stat) throws(FileProblem) -> Result
    ) throws(FileProblem) -> Result? {
        let handle = openat(folder, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        if handle < 0, errno == ENOENT { return nil }
        guard handle >= 0 else { throw .last }
        defer { close(handle) }
        var status = stat()
        guard fstat(handle, &status) == 0 else { throw .last }
        guard status.st_mode & S_IFMT == S_IFREG else { throw .notAFile }
        return try body(handle, status)
    }
}
