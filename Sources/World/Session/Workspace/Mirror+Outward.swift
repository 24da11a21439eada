import Digests
import Encoding
package import Machine
import UserFiles

/// Copies changes from the session to the workspace folder.
extension Mirror {
    /// Applies the session's `operations` to the folder. `cause` is the command that made them.
    package mutating func carryOut(
        _ operations: [FileOperation], from files: FileSystem, cause: String
    ) {
        let removed = Set(operations.filter { $0.kind == .removed }.map(\.name))
        let written = operations.filter { $0.kind == .wrote }.map(\.name)
        let retried = memory.refused.sorted()
        follow(
            removed: known(below: removed), written: files.expanded(written + retried), files, cause
        )
        memory.refused = memory.refused.filter { files.presence($0) != .absent }
    }

    /// Like `carryOut`, but for commands that `skip` has typed. New files are added. An existing file is changed only
    /// if it still has its content from `labFiles`. All other files belong to the learner and are kept.
    package mutating func carryOutSolution(
        _ operations: [FileOperation], from files: FileSystem, labFiles: [String: [UInt8]]
    ) {
        solutionMayChange = labFiles
        defer { solutionMayChange = nil }
        carryOut(operations, from: files, cause: "skip")
    }

    private func isSpared(_ name: String, holding contents: [UInt8]) -> Bool {
        solutionMayChange.map { $0[name] != contents } ?? false
    }

    /// Applies an `undo` to the folder. The undo has already restored `names` in `files` to their earlier state.
    ///
    /// `spared` are the names that were changed in the folder since the command began. They are kept.
    package mutating func takeBack(
        _ names: [String], sparing spared: Set<String>, from files: FileSystem, cause: String
    ) {
        follow(
            removed: known(below: Set(names)).filter { !spared.contains($0) },
            written: files.expanded(names).filter { !spared.contains($0) }, files, cause)
    }

    /// Copies each of `names` to the folder if it exists only in the session. No file is overwritten.
    ///
    /// Returns the files among `names` whose content differs between the folder and the session.
    @discardableResult
    package mutating func offer(_ names: [String], from files: FileSystem) -> [String] {
        let new = files.expanded(names).filter {
            Direction(ofFile: $0) == .both && memory.known[$0] == nil
                && workspace.presence($0) == .absent
        }
        follow(removed: [], written: new, files, "")
        return known(below: Set(names)).sorted().filter {
            workspace.presence($0).contents != files.presence($0).contents
        }
    }

    /// Returns the known names that are in `names` or below one of them. A folder's contents precede the folder.
    private func known(below names: Set<String>) -> [String] {
        if names.isEmpty { return [] }
        return memory.known.keys.filter { Self.lineage(of: $0).contains(where: names.contains) }
            .sorted(by: >)
    }

    private mutating func follow(
        removed: [String], written: [String], _ files: FileSystem, _ cause: String
    ) {
        var keeper = FileKeeper(cause: cause, trash: workspace.trash)
        for name in removed {
            switch (memory.known[name], files.presence(name)) {
            // The command has created a file or folder of the same name again.
            case (.folder?, .folder), (.file?, .file), (.file?, .other(.tooBig)): break
            default: remove(name, &keeper)
            }
        }
        for name in written { write(name, files.presence(name), &keeper) }
    }

    // MARK: - Removing

    private mutating func remove(_ name: String, _ keeper: inout FileKeeper) {
        let stays = "\(name) stays in the workspace \(workspace.folder.path): "
        let old = memory.known[name]
        let present = workspace.presence(name)
        if present == .absent { return memory.known[name] = nil }
        if Direction(ofFile: name) == .inward { return sayOnce(stays + Self.inwardOnly) }
        do throws(FileProblem) {
            if old == .folder {
                try keeper.removeEmptyFolder(workspace.folder.place(name))
            } else if let contents = present.contents, isSpared(name, holding: contents) {
                notes.append(stays + "skip removes no file of yours")
            } else if let contents = present.contents, old?.has(contents) == true {
                let place = try workspace.folder.place(name)
                if let file = try place.read() { remember(file.mode, of: contents) }
                try keeper.remove(place)
            } else {
                notes.append(stays + "it was changed there")
            }
        } catch {
            let isFull = error == .notEmpty
            notes.append(stays + (isFull ? "it holds other files" : error.description))
        }
        // If the file was not removed, `takeIn` copies it to the session as a new file.
        memory.known[name] = nil
    }

    /// Remembers `mode` by content. If several files have the same content, only their common permission bits are kept.
    private mutating func remember(_ mode: UInt32, of contents: [UInt8]) {
        guard !contents.isEmpty else { return }
        if memory.modes.count >= 2 * Defaults.mirroredFiles { memory.modes = [:] }
        memory.modes[Digest.sha256.hex(contents), default: 0o777] &= mode
    }

    // MARK: - Writing

    private static let inwardOnly = "dot files are mirrored into the session only"

    private mutating func write(
        _ name: String, _ inside: Workspace.Presence, _ keeper: inout FileKeeper
    ) {
        let direction = inside == .folder ? Direction(ofFolder: name) : Direction(ofFile: name)
        if inside == .absent || direction == .neither { return }
        if direction == .inward { return sayOnce(notWritten(name, Self.inwardOnly)) }
        if memory.known[name] == nil, memory.known.count >= Defaults.mirroredFiles {
            return sayOnce(
                "new files are not written to the workspace \(workspace.folder.path): "
                    + "at most \(Defaults.mirroredFiles) files are mirrored")
        }
        do throws(FileProblem) {
            switch inside {
            case .file(let contents, _): try write(name, contents, &keeper)
            case .folder:
                try workspace.folder.makeFolder(name)
                accept(name, .folder)
            case .other(let problem): refuse(name, Self.reason(problem))
            case .absent: break
            }
        } catch { refuse(name, error.description) }
    }

    private mutating func write(
        _ name: String, _ contents: [UInt8], _ keeper: inout FileKeeper
    ) throws(FileProblem) {
        let old = memory.known[name]
        switch workspace.presence(name) {
        case .file(contents, let isExecutable):
            // Keep the old executable bit, so that `takeIn` detects a change made in the folder.
            accept(name, .file(contents, isExecutable: old?.isExecutable ?? isExecutable))
        case .absent:
            let mode = memory.modes.isEmpty ? nil : memory.modes[Digest.sha256.hex(contents)]
            try keeper.write(contents, to: workspace.folder.place(name, creating: true), mode: mode)
            accept(name, .file(contents, isExecutable: (mode ?? 0) & 0o100 != 0))
        case .file(let present, _)
        where old?.has(present) == true && isSpared(name, holding: present):
            notes.append(
                "skip leaves your \(name) in the workspace \(workspace.folder.path) as it is; "
                    + "the session has the solution's, until you change one of the two")
        case .file(let present, let isExecutable) where old?.has(present) == true:
            try keeper.write(contents, to: workspace.folder.place(name))
            accept(name, .file(contents, isExecutable: old?.isExecutable ?? isExecutable))
        // The command has left the content as it was.
        case .file where old?.has(contents) == true: memory.refused.remove(name)
        case .file where old == nil && (leftOut[name] != nil || memory.refused.contains(name)):
            refuse(name, "the file there is left alone, it is not mirrored")
        case .file:
            try keepBoth(name, contents, &keeper)
            accept(name, .file(contents, isExecutable: old?.isExecutable ?? false))
        case .folder: refuse(name, "a folder is in its place")
        case .other(let problem):
            refuse(name, "the file there is left alone, \(Self.reason(problem))")
        }
    }

    private mutating func accept(_ name: String, _ presence: Workspace.Presence) {
        memory.known[name] = Known(presence)
        memory.refused.remove(name)
    }

    /// Marks a file as not written, and reports that once. The write is retried after each command.
    private mutating func refuse(_ name: String, _ why: String) {
        if memory.refused.insert(name).inserted { notes.append(notWritten(name, why)) }
    }

    private func notWritten(_ name: String, _ why: String) -> String {
        "\(name) is not written to the workspace \(workspace.folder.path): \(why)"
    }

    private mutating func keepBoth(
        _ name: String, _ contents: [UInt8], _ keeper: inout FileKeeper
    ) throws(FileProblem) {
        let names = (1...1000).lazy.map { "\(name).from-session" + ($0 == 1 ? "" : "-\($0)") }
        let other = names.first { [workspace] in
            let present = workspace.presence($0)
            return present == .absent || present.contents == contents
        }
        guard let other else { throw .exists }
        try keeper.write(contents, to: workspace.folder.place(other))
        notes.append(
            "\(name) was changed in the session and in the workspace \(workspace.folder.path), "
                + "which keeps its own; the session's is now \(other)")
    }
}

extension FileSystem {
    /// Returns `names` and everything below them in the home, without duplicates and with parents first.
    fileprivate func expanded(_ names: [String]) -> [String] {
        var all = Set(names)
        for name in names where Direction(ofFolder: name) == .both && presence(name) == .folder {
            all.formUnion(self.names(below: name))
        }
        return all.sorted()
    }
}
