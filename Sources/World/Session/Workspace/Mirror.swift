import Digests
import Encoding
import Machine
import UserFiles

/// Keeps one session's home and a workspace folder in sync.
///
/// ```
///              takeIn: what differs from `known`            carryOut: what programs did
///   folder ─────────────────────────────────▶ master's home ───────────────────────────▶ folder
///              before a line is typed                       after each command
/// ```
/// | a command has | the folder has | what happens |
/// | --- | --- | --- |
/// | changed or removed a file | left it as it was | the folder follows |
/// | left it alone | changed or removed it | the session follows |
/// | changed it | changed it, too | the folder keeps its file and gets `NAME.from-session` |
/// | changed it | removed it | the folder gets the session's file |
/// | removed it | changed it | the session gets the folder's file |
///
/// **Invariants**
/// 1. The folder changes only at names that a `FileOperation` covers. A file is never removed just
///    because the session lacks it, so a new or replayed cluster removes nothing.
/// 2. A file is changed only through `FileKeeper`, and only if it still has the content that the
///    session last saw.
/// 3. The size and number of files are limited (`Defaults`). Each skipped file is reported once.
package struct Mirror: Sendable {
    let workspace: Workspace
    /// The state that a later session in the same attempt needs to distinguish removed files from new files.
    package internal(set) var memory: Memory
    /// Whether the session has been compared with the whole folder yet.
    var isAttached = false
    /// Whether a hidden script has run since the last `takeIn`.
    var mayBeScripted = false
    /// The version of each file when it was last read. A file is read again only if its version
    /// changes. `known` is nil for a saved session.
    var lastRead: [String: (version: FileVersion, known: Known?)] = [:]
    /// The files that `skip` may change, each with the lab's original content. Nil outside `carryOutSolution`.
    var solutionMayChange: [String: [UInt8]]?
    /// The names that are in the folder but not in the session, each with the reason.
    var leftOut: [String: String] = [:]
    /// The notes that have already been shown.
    package var said: Set<String> = []
    var notes: [String] = []

    /// The state of a mirror after its last sync.
    package struct Memory: Hashable, Sendable, Codable {
        /// The workspace's path.
        package let folder: String
        /// The content of each name in the folder at its last sync with the session.
        var known: [String: Known] = [:]
        /// The files that could not be written to the folder. They are retried after each command.
        var refused: Set<String> = []
        /// The permissions of removed files, by the digest of their content. The session does not
        /// store permissions, so this table lets a moved or restored file keep its permissions.
        var modes: [String: UInt32] = [:]
    }

    enum Known: Hashable, Sendable, Codable {
        case folder
        case file(digest: String, isExecutable: Bool)

        /// Nil unless `presence` is a file or a folder.
        init?(_ presence: Workspace.Presence) {
            switch presence {
            case .folder: self = .folder
            case .file(let contents, let isExecutable):
                self = .file(digest: Digest.sha256.hex(contents), isExecutable: isExecutable)
            case .absent, .other: return nil
            }
        }

        var isExecutable: Bool { if case .file(_, true) = self { true } else { false } }

        func has(_ contents: [UInt8]) -> Bool {
            guard case .file(let digest, _) = self else { return false }
            return digest == Digest.sha256.hex(contents)
        }
    }

    /// Creates a mirror. `memory` is ignored unless it belongs to the same folder.
    package init(_ workspace: Workspace, memory: Memory? = nil) {
        self.workspace = workspace
        let path = workspace.folder.path
        self.memory = memory.flatMap { $0.folder == path ? $0 : nil } ?? Memory(folder: path)
    }

    /// Marks the files in the `file` entries as known. Use this method for a session that has no `Memory`.
    package mutating func recall(_ entries: [InputLogEntry]) {
        for case .file(let path, let contents) in entries.map(\.input) {
            guard let name = Workspace.name(inHome: path) else { continue }
            memory.known[name] = contents.flatMap { Known(.file($0, isExecutable: false)) }
        }
    }

    /// Announces that a hidden script or a course will change the home. The next `takeIn` restores the
    /// workspace's files, so that a later command does not copy the script's changes to the folder.
    package mutating func expectHiddenScript() {
        isAttached = false
        mayBeScripted = true
    }

    /// Whether `memory` belongs to a mirror of this mirror's folder.
    package func isOfSameFolder(as memory: Memory?) -> Bool { memory?.folder == self.memory.folder }

    /// Returns the new notes for the learner about files that were not mirrored or not written.
    package mutating func takeNotes() -> [String] {
        defer { notes = [] }
        return notes.map(\.withoutControlCharacters)
    }

    mutating func sayOnce(_ sentence: String) {
        if said.insert(sentence).inserted { notes.append(sentence) }
    }

    /// Formats `names` as a short list, such as `a, b, c and 2 more`.
    package static func list(_ names: [String]) -> String {
        names.prefix(3).joined(separator: ", ").withoutControlCharacters
            + (names.count > 3 ? " and \(names.count - 3) more" : "")
    }

    /// Returns `name` and its ancestors. For example, `a/b/c` gives `a`, `a/b` and `a/b/c`.
    package static func lineage(of name: String) -> [String] {
        let bytes = name.utf8
        return bytes.indices.filter { bytes[$0] == UInt8(ascii: "/") }
            .map { String(decoding: bytes[..<$0], as: UTF8.self) } + [name]
    }
}

extension String {
    /// The text with `?` in place of each control character, which a file name may contain.
    package var withoutControlCharacters: String {
        String(
            String.UnicodeScalarView(
                unicodeScalars.map { $0.properties.generalCategory == .control ? "?" : $0 }))
    }
}

extension FileSystem {
    /// What the home has under `name`. No read is recorded. Links are `.other`.
    func presence(_ name: String) -> Workspace.Presence {
        func look() -> Workspace.Presence {
            let path = Workspace.path(of: name)
            guard let status = try? linkStat(path) else { return .absent }
            guard (try? realPath(path)) == path else { return .other(.linkInTheWay) }
            if status.kind == .directory { return .folder }
            guard status.size <= Defaults.workspaceFileBytes else { return .other(.tooBig) }
            guard status.kind == .file, let contents = try? read(path) else {
                return .other(.notAFile)
            }
            return .file(contents, isExecutable: status.mode & 0o100 != 0)
        }
        return journal?.unrecorded(look) ?? look()
    }

    /// The names below the home's folder `name`, parents first. No read is recorded.
    func names(below name: String) -> [String] {
        let list = { self.descendants(of: Workspace.path(of: name)).map { name + "/" + $0 } }
        return journal?.unrecorded(list) ?? list()
    }
}
