import Digests
import Encoding
package import Machine
import Simulation

/// Records the file operations of a session's programs in the master's home, by log entry.
package final class HomeRecord {
    private let files: FileSystem
    private let journal: FileJournal
    /// For each operation, the length of the log when that operation last happened.
    private var lastSeen: [FileOperation: Int] = [:]
    private var fresh: Set<FileOperation> = []
    private var entryCount = 0
    /// The workspace files that no program has read yet, by inode number.
    private var unread: [UInt64: FileEdit] = [:]
    /// For each path, the inode of the newest workspace file there, and the last content that a program saw.
    private var newest: [String: (inode: UInt64, known: [UInt8])] = [:]
    /// The paths that were given as `OutsideFile.unread`.
    private var placeholders: Set<String> = []
    /// The top-level names in the home that were created only by a hidden script.
    private var hiddenNames: Set<String> = []
    /// The ID of the first command in the latest series of commands that a course has typed.
    private var firstOfCourse = 0

    init(_ files: FileSystem, _ simulation: Simulation) {
        self.files = files
        journal = FileJournal(simulation, directory: String(Workspace.home.dropFirst()))
        files.journal = journal
    }

    /// Call this before entry `index` is added to the log.
    func willTakeEntry(_ index: Int) {
        collect()
        entryCount = index + 1
    }

    private func collect() {
        for operation in journal.takeOperations() {
            lastSeen[operation] = entryCount
            fresh.insert(operation)
        }
    }

    // MARK: - Operations

    /// Returns the operations since the last call, sorted by name.
    package func takeOperations() -> [FileOperation] {
        collect()
        defer { fresh = [] }
        return fresh.sorted { $0.name < $1.name }
    }

    /// Returns the sorted names that programs have written or removed since entry `index` was logged.
    package func names(changedSince index: Int) -> [String] {
        collect()
        return Set(lastSeen.filter { $0.value > index }.map(\.key.name)).sorted()
    }

    /// The content of the home's file `name`; nil if it is not a file. No read is recorded.
    package func contents(of name: String) -> [UInt8]? { files.presence(name).contents }

    /// A file of the home.
    package struct File: Hashable, Sendable {
        package let contents: [UInt8]
        package let isExecutable: Bool

        package init(contents: [UInt8], isExecutable: Bool) {
            self.contents = contents
            self.isExecutable = isExecutable
        }
    }

    /// Returns, by name, the files that typed commands and editors have written, and the files named in `others`.
    package func writtenFiles(and others: [String] = []) -> [String: File] {
        var written: [String: File] = [:]
        let empty = Set(pathsWithoutContent.compactMap(Workspace.name))
        let own = names(changedSince: -1).flatMap { [$0] + files.names(below: $0) }
        for name in own + others where !empty.contains(name) {
            guard case .file(let contents, let isExecutable) = files.presence(name) else {
                continue
            }
            written[name] = File(contents: contents, isExecutable: isExecutable)
        }
        return written
    }

    /// The top-level names in the home. Listing them is not recorded as a read.
    package var topNames: [String] {
        journal.unrecorded { (try? files.list(Workspace.home)) ?? [] }
    }

    /// The first `limit` files of the home, except hidden files and folders. No read is recorded.
    ///
    /// Files nearer to the top come first.
    package func visibleFiles(limit: Int) -> [String] {
        journal.unrecorded {
            var found: [String] = []
            var folders: [String] = [""]
            var next = 0
            while next < min(folders.count, limit), found.count < limit {
                let folder = folders[next]
                next += 1
                for name in (try? files.list(Workspace.home + "/" + folder)) ?? []
                where !name.hasPrefix(".") {
                    if files.isDirectory(Workspace.path(of: folder + name)) {
                        folders.append(folder + name + "/")
                    } else {
                        found.append(folder + name)
                    }
                }
            }
            return Array(found.prefix(limit))
        }
    }

    /// The top-level names. A name that a hidden script created is included only if the learner has since changed it.
    package var learnersTopNames: [String] {
        let changed = names(changedSince: -1).flatMap(Mirror.lineage)
        return topNames.filter { !hiddenNames.contains($0) || changed.contains($0) }
    }

    /// Runs a hidden script, and does not record the script's operations on files in the home.
    func keepingFromWorkspace<Result>(_ body: () -> Result) -> Result {
        let before = topNames
        defer { hiddenNames.formUnion(Set(topNames).subtracting(before)) }
        return journal.takingOnlyTypedWork(body)
    }

    /// From now on, records only the operations of typed commands, not those of pods or scripts.
    package func trustOnlyTypedWork() { journal.takeOnlyTypedWork() }

    /// Marks the start or the end of commands that a course types. Their operations are never recorded.
    func noteCourseTypes(_ begins: Bool, nextCommand: Int) {
        if begins { firstOfCourse = nextCommand }
        journal.distrust(commands: min(firstOfCourse, nextCommand)..<(begins ? .max : nextCommand))
    }

    /// Whether a script, a pod or a course's command has made an unrecorded change in the home
    /// since the last call.
    package func takeHiddenChange() -> Bool { journal.takeIgnoredChange() }

    // MARK: - Files from outside

    /// Puts a workspace file into the home. A file that cannot be put there is skipped.
    func take(_ file: OutsideFile, at path: String, _ instant: SimulatedInstant) {
        let inode = Self.inode(path, instant)
        var known = contents(of: String(path.dropFirst(Workspace.home.count + 1))) ?? []
        // A proof omits the content of unread files, so compare with the last content that was read.
        if let last = newest[path],
            unread[last.inode]?.new == known || journal.unrecorded({ files.isUnread(path) })
        {
            known = last.known
        }
        newest[path] = (inode, known)
        if case .file(let contents, _) = file {
            unread[inode] = FileEdit(from: known, to: contents)
        }
        if case .unread = file { placeholders.insert(path) }
        try? files.take(file, at: path, inode: inode)
    }

    /// The workspace files that programs have read for the first time since the last call.
    package func takeNewlyRead() -> [FileEdit] {
        journal.takeNewlyRead().compactMap { unread.removeValue(forKey: $0) }
    }

    /// The paths whose files have only a size after a replay, because the recording lacks their content.
    package var pathsWithoutContent: [String] {
        journal.unrecorded { placeholders.filter(files.isUnread).sorted() }
    }

    /// Reduces each of `entries` to what a replay needs for identical output. If no program has seen a workspace file,
    /// its entry becomes nil. If a program has seen the file but none has read it, the entry keeps only the size.
    func neededParts(of entries: [InputLogEntry]) -> [InputLogEntry?] {
        var needed: Set<String> = []
        for entry in entries {
            guard case .outside(let path, _) = entry.input,
                journal.hasSeen(Self.inode(path, entry.instant))
            else { continue }
            needed.formUnion(Mirror.lineage(of: path))
        }
        return entries.map { entry -> InputLogEntry? in
            guard case .outside(let path, let file) = entry.input else { return entry }
            guard needed.contains(path) else { return nil }
            guard case .file(let contents, let isExecutable) = file,
                !journal.hasRead(Self.inode(path, entry.instant))
            else { return entry }
            var entry = entry
            entry.input = .outside(
                path: path, .unread(size: contents.count, isExecutable: isExecutable))
            return entry
        }
    }

    /// The inode number depends only on the entry, so that omitting other entries does not change it.
    private static func inode(_ path: String, _ instant: SimulatedInstant) -> UInt64 {
        let digest = Digest.sha256.bytes(of: Array("\(instant.nanosecondsSinceEpoch) \(path)".utf8))
        return digest.prefix(5).reduce(0) { $0 << 8 | UInt64($1) } + OutsideFile.firstInode
    }
}
