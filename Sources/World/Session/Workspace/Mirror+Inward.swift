package import Machine
import UserFiles
import Encoding

/// Copies changes from the workspace folder to the session.
extension Mirror {
    /// Passes each change in the folder to `feed`. The first call passes every file that the
    /// session lacks. `feed` must put the file into `files` before it returns.
    ///
    /// A dot file such as `.env` often holds secrets, and `grep -r` would put them into the proof.
    /// So a dot file is copied only if it is in `named`, the files that the next command mentions.
    ///
    /// Call this after `carryOut`, so that a command's changes are saved before they can be replaced.
    package mutating func takeIn(
        to files: FileSystem, named: Set<String> = [], feed: (String, OutsideFile) -> Void
    ) {
        leftOut = [:]
        var present = look(named: named)
        // Remove a folder's contents before the folder itself.
        for name in memory.known.keys.sorted(by: >)
        where present[name] == nil && !memory.refused.contains(name) {
            memory.known[name] = nil
            if files.presence(name) != .absent { feed(Workspace.path(of: name), .absent) }
        }
        var keeper = FileKeeper(cause: "--workspace", trash: workspace.trash)
        for name in present.keys.sorted() {
            guard case .read(let presence, let known)? = present.removeValue(forKey: name) else {
                continue
            }
            bring(name, presence, known, to: files, &keeper, feed)
        }
        isAttached = true
        mayBeScripted = false
        sayWhatIsLeftOut()
    }

    /// What `look` has found under a name.
    private enum ScanResult {
        case read(Workspace.Presence, Known?)
        /// A file that the session has already. It was not read.
        case unchanged
    }

    /// The files and folders to mirror. At the file limit, those that are already mirrored have priority.
    private mutating func look(named: Set<String>) -> [String: ScanResult] {
        let entries = workspace.folder.entries(limit: Defaults.workspaceNames) {
            Direction(ofFolder: $0) == .both
        }
        var names = memory.known.keys.sorted()
        var count = memory.known.values.count { $0 != .folder }
        for entry in entries where memory.known[entry.name] == nil {
            let name = entry.name
            if !entry.hasTextName {
                leftOut[name] = "only names in UTF-8 are mirrored, so rename it"
            } else if (entry.isFolder ? Direction(ofFolder: name) : Direction(ofFile: name))
                == .neither
            {
                leftOut[name] = "dot folders and a shell's start-up files are not mirrored"
            } else if Self.isWithheld(name), !named.contains(name) {
                leftOut[name] = "a dot file comes in when a command names it"
            } else if count >= Defaults.workspaceFiles || names.count >= Defaults.mirroredFiles {
                leftOut[name] = "at most \(Defaults.workspaceFiles) files are mirrored"
            } else {
                names.append(name)
                if !entry.isFolder { count += 1 }
            }
        }
        var present: [String: ScanResult] = [:]
        let before = exchange(&lastRead, with: [:])
        for name in names where !memory.refused.contains(name) {
            present[name] = scan(of: name, after: before[name])
        }
        return present
    }

    /// The dot files that programs read implicitly, without being named in a command.
    private static let settingsFiles: Set<Substring> = [".dockerignore", ".helmignore", ".vimrc"]

    /// Whether `name` is a dot file that is copied only if a command names it.
    private static func isWithheld(_ name: String) -> Bool {
        Direction(ofFile: name) == .inward
            && !settingsFiles.contains(name.split(separator: "/").last ?? "")
    }

    /// Reads `name` from the folder unless it is unchanged; nil if there is nothing to mirror.
    private mutating func scan(of name: String, after last: (version: FileVersion, known: Known?)?)
        -> ScanResult?
    {
        let version = workspace.settledVersion(of: name)
        if let last, last.version == version,
            last.known == nil || isAttached && last.known == memory.known[name]
        {
            lastRead[name] = last
            if last.known == nil { leftOut[name] = Self.savedSession }
            return last.known == nil ? nil : .unchanged
        }
        switch workspace.presence(name) {
        case .absent: return nil
        case .other(let problem):
            leftOut[name] = Self.reason(problem)
            return nil
        // Skip proofs, or each new proof could contain the previous one.
        case .file(let contents, _) where RecordingText.begins(contents):
            leftOut[name] = Self.savedSession
            lastRead[name] = version.map { ($0, nil) }
            return nil
        case let presence:
            let known = Known(presence)
            lastRead[name] = version.map { ($0, known) }
            return .read(presence, known)
        }
    }

    private mutating func bring(
        _ name: String, _ outside: Workspace.Presence, _ new: Known?, to files: FileSystem,
        _ keeper: inout FileKeeper, _ feed: (String, OutsideFile) -> Void
    ) {
        let old = memory.known[name]
        if old == new, isAttached { return }
        let inside = files.presence(name)
        var file = OutsideFile.folder
        if case .file(let contents, let isExecutable) = outside {
            if inside == .folder, !files.names(below: name).isEmpty {
                memory.known[name] = nil
                leftOut[name] = "the session has a folder of that name"
                return
            }
            // If the session ran `chmod +x`, keep that bit until the executable bit changes in the workspace.
            let keepsBit = old?.isExecutable == isExecutable && Known(inside)?.isExecutable == true
            file = .file(contents, isExecutable: isExecutable || keepsBit)
            if inside == .file(contents, isExecutable: isExecutable || keepsBit) {
                return memory.known[name] = new
            }
        }
        memory.known[name] = new
        let isInward = Direction(ofFile: name) == .inward
        if inside == .folder && file == .folder || old == new && isInward && inside != .absent {
            return
        }
        if mayBeScripted, old == new {
            sayOnce(
                "the lab has changed \(name), which is the workspace's; the session has yours again"
            )
        }
        // Before replacing a session file, save its content if the folder never had it (such as an edited dot file).
        if let own = inside.contents, own != outside.contents,
            old.map({ isInward && !$0.has(own) }) ?? true
        {
            setAside(own, as: name, &keeper)
        }
        for parent in Self.lineage(of: name).dropLast() where files.presence(parent) != .folder {
            feed(Workspace.path(of: parent), .folder)
        }
        feed(Workspace.path(of: name), file)
    }

    private mutating func setAside(_ own: [UInt8], as name: String, _ keeper: inout FileKeeper) {
        let isKept = (try? keeper.keep(own, from: workspace.folder.path + "/" + name)) != nil
        notes.append(
            "the session now has \(name) of the workspace"
                + (isKept ? "; `kubarium restore` has the session's own" : " in place of its own"))
    }

    static let savedSession = "saved sessions are not mirrored"

    static func reason(_ problem: FileProblem) -> String {
        switch problem {
        case .tooBig: "a mirrored file has at most \(Defaults.workspaceFileBytes >> 20) MiB"
        case .linkInTheWay, .notAFile: "only regular files are mirrored, no links"
        default: problem.description
        }
    }

    private mutating func sayWhatIsLeftOut() {
        let groups = Dictionary(grouping: leftOut.keys.sorted()) { leftOut[$0] ?? "" }
        for (reason, names) in groups.sorted(by: { $0.key < $1.key })
        where reason != Self.savedSession {
            let new = names.filter { said.insert("\(reason) \($0)").inserted }
            if new.isEmpty { continue }
            notes.append("not in the session: \(Self.list(new)) of the workspace; \(reason)")
        }
    }
}
