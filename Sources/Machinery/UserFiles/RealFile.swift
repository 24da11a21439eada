/// A reference to a file or a folder on the `Computer`. The file or folder need not exist.
package struct RealFile: Sendable {
    /// What the computer says about a file without reading it.
    package struct Status: Sendable {
        package enum Kind: Sendable { case file, folder, link, other }

        package var kind: Kind
        /// The permission bits.
        package var mode: UInt32
        /// The size in bytes.
        package var size: Int
        /// Whether it belongs to this user.
        package var isOwn = true
        /// Whether it has another name somewhere, as a hard link.
        package var hasOtherNames = false
        /// If the version is unchanged, so is the content, provided that `isSettled` was true before the file was read.
        package var version: FileVersion
        /// Whether any later write will change the version. File timestamps may have a coarse resolution.
        package var isSettled = true

        package init(_ kind: Kind, mode: UInt32, size: Int, version: FileVersion) {
            self.kind = kind
            self.mode = mode
            self.size = size
            self.version = version
        }
    }

    /// How bytes are written. A `new` or `replacing` write is atomic, even if the computer crashes.
    package enum Writing: Sendable {
        /// Makes the file. Throws `.exists` if the name is taken, even by a link.
        case new
        /// Replaces any existing file, and keeps its owner. Other hard links keep the old content.
        case replacing
        /// Overwrites the content of an existing file. Use it if the folder allows no new files.
        case inPlace
        /// Appends to a file, pipe or device without waiting for the disk. If a mode is given, creates a missing file.
        case appending
    }

    /// What may be removed. A link is removed as a `file`, and is never followed.
    package enum Removal: Sendable { case file, emptyFolder, tree }

    /// The name prefix of the temporary files in which a `new` or `replacing` write is prepared.
    package static let draftPrefix = ".kubarium-"
    /// The maximum size in bytes of a text file that a person or a tool has written.
    package static let mostBytes = 16 << 20

    package let path: String
    /// The handle of the open folder that holds the file, and the file's name there. If set, `path` may be outdated.
    package private(set) var anchor: (folder: any Sendable, name: String)?
    /// Whether a link at the end of the path is followed.
    package let followsLink: Bool

    package init(_ path: String, followsLink: Bool = true) {
        self.path = path
        self.followsLink = followsLink
    }

    init(_ name: String, in folder: OpenFolder) {
        path = (folder.path == "/" ? "" : folder.path) + "/" + name
        anchor = (folder.handle, name)
        followsLink = false
    }

    /// The file `name` in the same folder. The result does not follow a link.
    package func sibling(_ name: String) -> RealFile {
        var sibling = RealFile(parent.path + "/" + name, followsLink: false)
        sibling.anchor = anchor.map { ($0.folder, name) }
        return sibling
    }

    /// Nil if nothing is there.
    package var status: Status? { ThisComputer.current.status(of: self) }
    package var exists: Bool { status != nil }
    package var isFolder: Bool { status?.kind == .folder }

    /// The sorted names in the folder, without drafts; nil if it cannot be read.
    package var names: [String]? {
        (try? ThisComputer.current.names(in: self))?.map { String(decoding: $0, as: UTF8.self) }
            .filter { !$0.hasPrefix(Self.draftPrefix) }.sorted()
    }

    /// Reads the file. An endless input such as `/dev/zero` is read only up to the limit.
    ///
    /// - Throws: `.tooBig` if it has more than `limit` bytes.
    package func read(limit: Int = mostBytes) throws(FileProblem) -> [UInt8] {
        if let status, status.kind == .file, status.size > limit { throw .tooBig }
        let bytes = try ThisComputer.current.read(min(limit, .max - 1) + 1, of: self)
        guard bytes.count <= limit else { throw .tooBig }
        return bytes
    }

    // MARK: - Paths

    /// The last part of the path.
    package var name: String { String(path.split(separator: "/").last ?? "") }

    /// What follows the last dot of the name, such as `py`. The dot of `.env` does not count.
    package var nameExtension: String {
        name.dropFirst().lastIndex(of: ".").map { String(name[$0...].dropFirst()) } ?? ""
    }

    /// The absolute path without links or `..`; nil if it cannot be resolved.
    package var realPath: String? { try? ThisComputer.current.realPath(of: path) }

    /// The folder that holds the file, with an absolute path. Links and `..` are not resolved.
    package var parent: RealFile {
        let whole = path.hasPrefix("/") ? path : (RealFile(".").realPath ?? ".") + "/" + path
        let rest = whole.split(separator: "/").dropLast().joined(separator: "/")
        return RealFile(whole.hasPrefix("/") ? "/" + rest : rest)
    }

    /// The absolute path. Links are resolved in the part of the path that exists.
    package var absolutePath: String {
        if let realPath = RealFile(path.isEmpty ? "." : path).realPath { return realPath }
        let head = parent.path == path ? path : parent.absolutePath
        if name == ".." { return RealFile(head).parent.path }
        return name == "." || name.isEmpty ? head : (head == "/" ? "" : head) + "/" + name
    }

    /// Whether the file is a device, a pipe or an open descriptor. Such a file cannot be replaced.
    package var isStream: Bool {
        ["/dev/stdout", "/dev/stderr"].contains(path) || path.hasPrefix("/dev/fd/")
            || status?.kind == .other
    }
}

/// Numbers that change when a file is written, such as its size and its times.
package typealias FileVersion = [Int64]

/// An open folder. Names in it keep referring to this folder, even if the folder's path changes.
struct OpenFolder: Sendable {
    let path: String
    let handle: any Sendable

    init(_ folder: RealFile) throws(FileProblem) {
        path = folder.path
        handle = try ThisComputer.current.open(folder: folder)
    }
}
