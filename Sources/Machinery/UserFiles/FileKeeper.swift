/// The only code that removes or replaces a user's file. Create one keeper for each command.
///
/// **Invariants**
/// 1. A file's content is in the trash before the file changes. If the trash cannot take it, the
///    file stays as it is.
/// 2. A keeper never evicts its own entries from the trash to make room for further entries.
/// 3. Only regular files are changed, never links, pipes or devices.
///
/// The only exception to invariant 1 is `superseding`. A caller that saves the same work repeatedly passes the bytes
/// that it wrote last. If the file has exactly that content, the content is not put in the trash.
package struct FileKeeper {
    private var batch: Trash.Batch

    /// `cause` is the command that `kubarium restore` shows beside each trash entry.
    package init(cause: String, trash: Trash = .standard) {
        batch = Trash.Batch(trash, cause: cause)
    }

    /// The argument for `kubarium restore` that restores all of this keeper's entries, such as `4` or `4-9`.
    package var keptEntries: String? {
        batch.numbers.map {
            $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)"
        }
    }

    /// Creates or replaces the file. If `mode` is nil, an existing file keeps its permissions.
    package mutating func write(
        _ bytes: [UInt8], to place: FilePlace, mode: UInt32? = nil, superseding own: [UInt8]? = nil
    ) throws(FileProblem) {
        guard let old = try present(at: place) else {
            return try place.write(bytes, as: .new, mode: mode)
        }
        if old.contents != bytes, old.contents != own { try keep(old, from: place.path) }
        do { try place.write(bytes, as: .replacing, mode: mode) } catch {
            // Write in place if the folder allows no new files, or if the file is mounted into a container.
            guard case .denied = error, place.isNamedByUser else { throw error }
            try place.write(bytes, as: .inPlace, mode: mode)
        }
    }

    /// Writes a file that the user has named. If the file is a device or a pipe, sends `bytes` to it instead.
    package static func write(
        _ bytes: [UInt8], toPath path: String, mode: UInt32? = nil, cause: String
    ) throws(FileProblem) {
        if RealFile(path).isStream {
            return try ThisComputer.current.write(
                bytes, to: RealFile(path), as: .appending, mode: nil)
        }
        var keeper = FileKeeper(cause: cause)
        try keeper.write(bytes, to: FilePlace(path: path), mode: mode)
    }

    /// Removes the file, if there is one.
    package mutating func remove(
        _ place: FilePlace, superseding own: [UInt8]? = nil
    ) throws(FileProblem) {
        guard let old = try present(at: place) else { return }
        if old.contents != own { try keep(old, from: place.path) }
        try place.remove()
    }

    /// Puts the files of `folder` into the trash, before the folder is removed or replaced by `successor`. Skips files
    /// that are unchanged in `successor`.
    package mutating func keepFiles(
        of folder: PrivateFolder, unlessIn successor: PrivateFolder? = nil
    )
        throws(FileProblem)
    {
        let old = try SafeFolder(opening: folder.path)
        let new = successor.flatMap { SafeFolder(path: $0.path) }
        for entry in old.entries(limit: .max, enters: { _ in true }) where !entry.isFolder {
            let place = try old.place(entry.name)
            guard place.status != nil, let file = try present(at: place) else { continue }
            if (try? new?.place(entry.name).read())?.contents == file.contents { continue }
            try keep(file, from: place.path)
        }
    }

    /// Removes a folder.
    ///
    /// - Throws: If the folder is not empty.
    package func removeEmptyFolder(_ place: FilePlace) throws(FileProblem) {
        try place.remove(as: .emptyFolder)
    }

    /// Saves `contents` in the trash as a version of `path`, before the caller discards the content.
    package mutating func keep(_ contents: [UInt8], from path: String) throws(FileProblem) {
        try keep(FilePlace.File(contents: contents, mode: 0o644), from: path)
    }

    /// Like `keep(_:from:)`, for a simulated machine's file. Restoring puts the file in Kubarium's working directory.
    package mutating func keep(_ contents: [UInt8], ofSimulated path: String) throws(FileProblem) {
        try keep(
            contents, from: RealFile(String(path.split(separator: "/").last ?? "file")).absolutePath
        )
    }

    private mutating func keep(_ file: FilePlace.File, from path: String) throws(FileProblem) {
        do { try batch.add(file, from: path) } catch { throw .notKept(error) }
    }

    private func present(at place: FilePlace) throws(FileProblem) -> FilePlace.File? {
        do { return try place.read(limit: batch.limits.bytes) } catch {
            throw error == .tooBig ? .notKept(.tooBig) : error
        }
    }
}
