import Encoding
package import Simulation

/// Something that a program did to a path.
package struct FileOperation: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// The program created the path, changed its content, or moved something to it.
        case wrote
        /// The program removed the path with everything below it, or moved it away.
        case removed
    }

    package var kind: Kind
    /// The path relative to the journal's directory, with links resolved, such as `sub/dow.yaml`.
    package var name: String

    package init(_ kind: Kind, _ name: String) {
        self.kind = kind
        self.name = name
    }
}

/// Records what programs do in one top-level directory of a file system: which paths they change, and which
/// `OutsideFile`s they see or read.
///
/// An outside file is *seen* once its name or metadata may have reached a program, and *read* once its content may have
/// reached one. A replay can therefore omit unseen files, and replace the content of unread files by zeros.
package final class FileJournal: Sendable {
    private struct State {
        var operations: Set<FileOperation> = []
        var seen: Set<UInt64> = []
        var read: Set<UInt64> = []
        var newlyRead: [UInt64] = []
        var isPaused = false
        var takesOnlyTypedWork = false
        /// The journal does not record changes made by the commands with these IDs.
        var distrusted: [Range<Int>] = []
        var hasIgnoredChange = false
    }

    private let directory: String
    private let state: Confined<State>

    /// `directory` is the name of a top-level directory, such as `root`.
    package init(_ simulation: Simulation, directory: String) {
        self.directory = directory
        state = Confined(simulation, State())
    }

    /// Returns the operations since the last call, without duplicates. They are sorted by name, removals first.
    package func takeOperations() -> [FileOperation] {
        defer { state.value.operations = [] }
        return state.value.operations.sorted {
            ($0.name, $0.kind == .removed ? 0 : 1) < ($1.name, $1.kind == .removed ? 0 : 1)
        }
    }

    /// Whether the outside file with this inode number was seen.
    package func hasSeen(_ inode: UInt64) -> Bool { state.value.seen.contains(inode) }

    /// Whether the outside file with this inode number was read.
    package func hasRead(_ inode: UInt64) -> Bool { state.value.read.contains(inode) }

    /// The inode numbers of the outside files that were read for the first time since the last call.
    package func takeNewlyRead() -> [UInt64] {
        defer { state.value.newlyRead = [] }
        return state.value.newlyRead
    }

    /// Runs `body` without recording. Use this for work that is not done by one of the machine's programs.
    package func unrecorded<Result>(_ body: () -> Result) -> Result {
        let wasPaused = exchange(&state.value.isPaused, with: true)
        defer { state.value.isPaused = wasPaused }
        return body()
    }

    /// Runs `body`. While `body` runs, the journal records only the changes that typed commands make.
    package func takingOnlyTypedWork<Result>(_ body: () -> Result) -> Result {
        let before = exchange(&state.value.takesOnlyTypedWork, with: true)
        defer { state.value.takesOnlyTypedWork = before }
        return body()
    }

    /// After this call, the journal records only the changes that typed commands make.
    package func takeOnlyTypedWork() { state.value.takesOnlyTypedWork = true }

    /// Ignores all changes by the commands with these ids, including changes by their background jobs.
    ///
    /// `commands` replaces any earlier range that has the same lower bound.
    package func distrust(commands: Range<Int>) {
        state.value.distrusted.removeAll { $0.lowerBound == commands.lowerBound }
        state.value.distrusted.append(commands)
    }

    /// Whether the journal has ignored a change since the last call. A change is ignored because of `distrust`, or
    /// because no typed command made the change.
    package func takeIgnoredChange() -> Bool {
        exchange(&state.value.hasIgnoredChange, with: false)
    }

    func note(_ kind: FileOperation.Kind, at path: [String]) {
        guard path.count > 1, path[0] == directory, !state.value.isPaused else { return }
        let isIgnored =
            TypedWork.current.map { work in
                state.value.distrusted.contains { $0.contains(work.command) }
            } ?? state.value.takesOnlyTypedWork
        if isIgnored { return state.value.hasIgnoredChange = true }
        state.value.operations.insert(FileOperation(kind, path.dropFirst().joined(separator: "/")))
    }

    func noteSeen(_ inode: UInt64) {
        if inode >= OutsideFile.firstInode, !state.value.isPaused { state.value.seen.insert(inode) }
    }

    /// Records that a directory was listed.
    func noteListed(_ node: FileNode) {
        for entry in node.entries?.values ?? [] { noteSeen(entry.number) }
    }

    /// Notes that a file, or all files of a tree, were read.
    func noteRead(_ node: FileNode) {
        guard !state.value.isPaused else { return }
        noteSeen(node.number)
        for entry in node.entries?.values ?? [] { noteRead(entry) }
        if node.isFromOutside, state.value.read.insert(node.number).inserted {
            state.value.newlyRead.append(node.number)
        }
    }
}
