import Foundation
package import Machine

/// A folder of the learner's own machine, mirrored in the master's home directory.
///
/// ```
///            takeChanges                      exportFiles
///   folder ───────────────▶ master's home ─────────────────▶ folder
///            before a line is typed           after each command
/// ```
/// `mirrored` holds what each side had after the last exchange, so that each side's own changes are
/// known:
///
/// | the session has | the folder has | what happens |
/// | --- | --- | --- |
/// | changed or removed it | left it as it was | the folder follows |
/// | left it as it was | changed or removed it | the session follows |
/// | changed it | changed it, too | the folder keeps its file and gets `NAME.from-session` |
/// | changed it | removed it | the folder gets the session's file |
/// | removed it | changed it | the session gets the folder's file |
///
/// **Invariants**
/// 1. Nothing outside the folder can be reached, neither by `..` nor by a link (`SafeFolder`).
/// 2. The folder is changed only where the session changed something, and only if the file there is
///    the one that the session had read.
/// 3. Files and their number are bounded (`Defaults`). What is not mirrored is said once.
package struct Workspace: Sendable {
    private let folder: SafeFolder
    private let home: String
    /// By path below the folder.
    private var mirrored: [String: Sides] = [:]
    /// What is in the folder and not in the session.
    private var leftOut: [String: Reason] = [:]
    /// What the session wrote and the folder did not take.
    private var refused: [String: [UInt8]] = [:]
    private var isRead = false
    private var notes: [String] = []
    private var said: Set<String> = []

    /// The contents of one file on both sides; nil where there was none.
    fileprivate struct Sides: Codable {
        var outside: [UInt8]?
        var inside: [UInt8]?
    }

    /// Why a file of the folder is not in the session.
    fileprivate enum Reason: Hashable, Codable {
        case tooMany
        /// A proof that came into the session would be in the next proof again.
        case savedSession
        case tooBig
        case noFile
        case unreadable(String)

        init(_ problem: SafeFolder.Problem) {
            switch problem {
            case .tooBig: self = .tooBig
            case .linkInTheWay, .notAFile: self = .noFile
            case .system: self = .unreadable(problem.text)
            }
        }

        var text: String {
            switch self {
            case .tooMany: "at most \(Defaults.workspaceFiles) files are mirrored"
            case .savedSession: "saved sessions are not mirrored"
            case .tooBig: "a mirrored file has at most \(Defaults.workspaceFileBytes >> 20) MiB"
            case .noFile: "only regular files are mirrored, no links"
            case .unreadable(let problem): problem
            }
        }
    }

    /// Why a folder cannot be a workspace, with a message for the user.
    package struct Failure: Error, CustomStringConvertible {
        package var description: String
    }

    /// **Throws** unless `path` is a folder that can be read.
    package init(path: String, home: String = "/root") throws(Failure) {
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else {
            throw Failure(description: "the workspace \(path) does not exist")
        }
        guard isFolder.boolValue, FileManager.default.isReadableFile(atPath: path) else {
            throw Failure(description: "the workspace \(path) is not a folder that can be read")
        }
        guard let folder = SafeFolder(path: path) else {
            throw Failure(description: "the workspace \(path) cannot be opened")
        }
        (self.folder, self.home) = (folder, home)
    }

    /// Sentences for the learner since the last call: what is not mirrored, what was not written.
    package mutating func takeNotes() -> [String] {
        defer { notes = [] }
        // A file's name may hold what would move the cursor.
        return notes.map { note in
            String(String.UnicodeScalarView(note.unicodeScalars.map { $0.value < 32 ? "?" : $0 }))
        }
    }

    /// Starts over with another session, whose missing files are not files that it removed.
    package mutating func forgetSession() { (mirrored, refused, isRead) = ([:], [:], false) }

    private mutating func say(_ sentence: String) {
        if said.insert(sentence).inserted { notes.append(sentence) }
    }

    // MARK: - From the folder to the session

    /// What has changed in the folder since the last exchange, to be fed to the session.
    ///
    /// **Order**: `exportFiles` comes first, since what the session has written and the folder does
    /// not have yet would be lost; `took` comes afterwards.
    package mutating func takeChanges() -> [SessionInput] {
        isRead = true
        leftOut = [:]
        var changes: [SessionInput] = []
        // Files that are mirrored already come first: a new one never takes the place of another.
        let new = folder.fileNames(limit: Defaults.workspaceNames).filter { mirrored[$0] == nil }
        for name in mirrored.keys.sorted() + new where refused[name] == nil {
            if mirrored[name] == nil, mirrored.count >= Defaults.workspaceFiles {
                leftOut[name] = .tooMany
            } else {
                look(at: name, &changes)
            }
        }
        sayWhatIsLeftOut()
        return changes
    }

    private mutating func look(at name: String, _ changes: inout [SessionInput]) {
        let old = mirrored[name]
        let path = "\(home)/\(name)"
        switch presence(name) {
        case .file(let contents) where !Self.isSavedSession(contents):
            if contents == old?.outside { return }
            mirrored[name, default: Sides()].outside = contents
            changes.append(.file(path: path, contents: contents))
            return
        case .file: leftOut[name] = .savedSession
        case .absent: break
        case .other(let problem): leftOut[name] = Reason(problem)
        }
        mirrored[name] = nil
        if old?.outside != nil { changes.append(.file(path: path, contents: nil)) }
    }

    /// Notes what the master has once it was fed `changes`; what it could not take is not there.
    package mutating func took(_ changes: [SessionInput], into files: FileSystem) {
        for case .file(let path, _) in changes {
            guard let name = name(of: path), mirrored[name] != nil else { continue }
            mirrored[name]?.inside = try? files.read(path)
        }
    }

    private mutating func sayWhatIsLeftOut() {
        let names = leftOut.keys.sorted().filter { leftOut[$0] != .savedSession }
        for reason in Set(names.compactMap { leftOut[$0] }).sorted(by: { $0.text < $1.text }) {
            let new = names.filter {
                leftOut[$0] == reason && !said.contains("\(reason.text) \($0)")
            }
            if new.isEmpty { continue }
            for name in new { said.insert("\(reason.text) \(name)") }
            let list = new.prefix(3).joined(separator: ", ")
            let more = new.count > 3 ? " and \(new.count - 3) more" : ""
            notes.append("not in the session: \(list)\(more) of the workspace; \(reason.text)")
        }
    }

    private func presence(_ name: String) -> SafeFolder.Presence {
        folder.look(at: name, limit: Defaults.workspaceFileBytes)
    }

    private static func isSavedSession(_ contents: [UInt8]) -> Bool {
        contents.starts(with: RecordingText.magic.utf8)
    }

    // MARK: - From the session to the folder

    /// Brings what has changed on the master to the folder. **Order**: after `takeChanges`.
    package mutating func exportFiles(from files: FileSystem) {
        // Before the folder was read, nothing tells the session's changes from the folder's.
        guard isRead else { return }
        let names = Set(mirrored.keys).union(newNames(in: files))
        refused = refused.filter { names.contains($0.key) }
        for name in names.sorted() {
            let path = "\(home)/\(name)"
            let status = try? files.linkStat(path)
            if status?.kind == .file, status?.size ?? 0 > Defaults.workspaceFileBytes {
                say("\(name) is not written to the workspace \(folder.path): \(Reason.tooBig.text)")
                continue
            }
            let contents = status?.kind == .file ? try? files.read(path) : nil
            if contents != mirrored[name]?.inside { write(name, contents) }
        }
    }

    private mutating func write(_ name: String, _ contents: [UInt8]?) {
        guard let contents else { return remove(name) }
        let old = mirrored[name]?.outside
        do throws(SafeFolder.Problem) {
            switch presence(name) {
            case .file(contents): break
            case .absent: try folder.write(name, contents)
            case .file(let present) where present == old: try folder.write(name, contents)
            case .file where isUnknown(name):
                return refuse(name, contents, "the file there is left alone, it is not mirrored")
            case .file:
                try keepBoth(name, contents)
                mirrored[name] = Sides(outside: old, inside: contents)
                refused[name] = nil
                return
            case .other(let problem):
                return refuse(
                    name, contents, "the file there is left alone, \(Reason(problem).text)")
            }
        } catch { return refuse(name, contents, error.text) }
        mirrored[name] = Sides(outside: contents, inside: contents)
        refused[name] = nil
    }

    /// Whether the folder's file of this name is one that the session has never had.
    private func isUnknown(_ name: String) -> Bool {
        mirrored[name] == nil && (leftOut[name] != nil || refused[name] != nil)
    }

    /// The session keeps its file. It is offered again after each command, and that is said once.
    private mutating func refuse(_ name: String, _ contents: [UInt8], _ why: String) {
        if refused.updateValue(contents, forKey: name) == contents { return }
        notes.append("\(name) is not written to the workspace \(folder.path): \(why)")
    }

    private mutating func keepBoth(
        _ name: String, _ contents: [UInt8]
    ) throws(SafeFolder.Problem) {
        var other = "\(name).from-session"
        var number = 1
        while ![.absent, .file(contents)].contains(presence(other)) {
            number += 1
            if number > 1000 { throw .notAFile }
            other = "\(name).from-session-\(number)"
        }
        try folder.write(other, contents)
        notes.append(
            "\(name) was changed in the session and in the workspace \(folder.path), which keeps "
                + "its own; the session's is now \(other)")
    }

    private mutating func remove(_ name: String) {
        let old = mirrored.removeValue(forKey: name)?.outside
        refused[name] = nil
        guard let old else { return }
        switch presence(name) {
        case .absent: break
        case .file(old):
            do throws(SafeFolder.Problem) { try folder.remove(name) } catch {
                notes.append("\(name) stays in the workspace \(folder.path): \(error.text)")
            }
        case .file, .other:
            notes.append("\(name) stays in the workspace \(folder.path): it was changed there")
        }
    }

    /// The master's files that are not mirrored yet, as many as there is room for.
    private mutating func newNames(in files: FileSystem) -> [String] {
        var names: [String] = []
        let room = Defaults.mirroredFiles - mirrored.count
        collect(files, "", &names, atMost: room + 1, depth: 0)
        if names.count > room, let first = names.popLast() {
            say(
                "\(first) and what comes after it are not written to the workspace \(folder.path): "
                    + "at most \(Defaults.mirroredFiles) files are mirrored")
        }
        return names
    }

    private func collect(
        _ files: FileSystem, _ folder: String, _ found: inout [String], atMost limit: Int,
        depth: Int
    ) {
        guard depth < 16, let names = try? files.list(home + folder) else { return }
        for name in names.sorted() where found.count < limit {
            let path = "\(folder)/\(name)"
            let relative = String(path.dropFirst())
            guard !Self.isHidden(relative), let status = try? files.linkStat(home + path) else {
                continue
            }
            if status.kind == .directory {
                collect(files, path, &found, atMost: limit, depth: depth + 1)
            } else if status.kind == .file, mirrored[relative] == nil {
                found.append(relative)
            }
        }
    }

    /// Dot files are the host's own: `.kube/config`, `.bashrc`.
    private static func isHidden(_ name: String) -> Bool {
        name.split(separator: "/").contains { $0.hasPrefix(".") }
    }

    // MARK: - Single files

    /// Writes a saved session into the folder, over an earlier one at most. Gives a sentence if it
    /// cannot.
    package func save(_ contents: [UInt8], as name: String) -> String? {
        guard !Self.isHidden(name), SafeFolder.isInside(name) else {
            return "\(name) is not a file below the workspace folder"
        }
        if case .file(let present) = folder.look(at: name, limit: .max),
            !Self.isSavedSession(present)
        {
            return "\(name) already exists and is not a saved session; use another name"
        }
        do throws(SafeFolder.Problem) { try folder.write(name, contents) } catch {
            return "\(name) is not written to the workspace \(folder.path): \(error.text)"
        }
        return nil
    }

    /// The name here of a file of the master; nil if it is not mirrored.
    package func name(of path: String) -> String? {
        guard path.hasPrefix(home + "/") else { return nil }
        let name = String(path.dropFirst(home.count + 1))
        return Self.isHidden(name) ? nil : name
    }

    /// The file on the learner's machine that an editor may open, with `contents` in it.
    ///
    /// Nil if something else is in its place, or if it cannot be written.
    package func prepareForEditor(_ name: String, _ contents: [UInt8]) -> String? {
        let present = presence(name)
        guard present == .absent || present == .file(contents) else { return nil }
        if present == .absent || !folder.ownsFile(name) {
            guard (try? folder.write(name, contents)) != nil else { return nil }
        }
        return folder.path + "/" + name
    }

    /// What an editor left; nil if it left nothing that may be read.
    package func contents(of name: String) -> [UInt8]? {
        try? folder.read(name, limit: Defaults.workspaceFileBytes)
    }
}

extension Workspace {
    /// What a workspace knows of its last exchange; an older copy of the process needs it.
    package struct Memory: Codable {
        fileprivate var mirrored: [String: Sides]
        fileprivate var leftOut: [String: Reason]
        fileprivate var refused: [String: [UInt8]]
        fileprivate var said: Set<String>
    }

    /// The state of the mirror.
    package var memory: Memory {
        get { Memory(mirrored: mirrored, leftOut: leftOut, refused: refused, said: said) }
        set {
            (mirrored, leftOut) = (newValue.mirrored, newValue.leftOut)
            (refused, said, isRead) = (newValue.refused, newValue.said, true)
        }
    }
}
