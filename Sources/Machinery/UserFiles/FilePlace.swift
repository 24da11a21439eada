/// A file name within an open folder. The place keeps referring to that folder, even if the folder's path changes.
///
/// Only regular files are read, so a read never waits for a pipe or a device.
package struct FilePlace: Sendable {
    let file: RealFile
    /// Whether the user named this exact file. Only such a file may be written in place as a fallback.
    private(set) var isNamedByUser = false

    /// A regular file's content and permission bits.
    package struct File: Hashable, Sendable {
        package var contents: [UInt8]
        package var mode: UInt32
    }

    init(_ name: String, in folder: OpenFolder) { file = RealFile(name, in: folder) }

    /// The place of a path that the user has named; links are followed.
    ///
    /// - Throws: If its folder cannot be opened.
    package init(path: String) throws(FileProblem) {
        let target = RealFile(RealFile(path).realPath ?? path)
        let parent = try ThisComputer.current.realPath(of: target.parent.path)
        self.init(target.name.isEmpty ? "." : target.name, in: try OpenFolder(RealFile(parent)))
        isNamedByUser = true
    }

    /// The absolute path, for messages and the trash.
    package var path: String { file.path }

    /// Nil unless a regular file is there.
    package var status: RealFile.Status? { file.status.flatMap { $0.kind == .file ? $0 : nil } }

    /// The file; nil if there is none.
    ///
    /// - Throws: `.tooBig` if it has more than `limit` bytes.
    package func read(limit: Int = .max) throws(FileProblem) -> File? {
        do {
            return File(contents: try file.read(limit: limit), mode: status?.mode ?? 0o600)
        } catch .absent { return nil }
    }

    /// The first `count` bytes of the file; nil if there is none.
    package func head(_ count: Int) throws(FileProblem) -> [UInt8]? {
        do { return try ThisComputer.current.read(count, of: file) } catch .absent { return nil }
    }

    func write(_ bytes: [UInt8], as writing: RealFile.Writing, mode: UInt32?) throws(FileProblem) {
        try ThisComputer.current.write(bytes, to: file, as: writing, mode: mode)
    }

    func remove(as removal: RealFile.Removal = .file) throws(FileProblem) {
        try ThisComputer.current.remove(file, as: removal)
    }
}
