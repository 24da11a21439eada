/// The only code that removes or replaces a user's file. Make one for each command.
///
/// **Invariants**
/// 1. A file's content is in the trash before the file changes. If the trash cannot take it, the
///    file stays as it is.
/// 2. A keeper never evicts its own entries from the trash to make room for further entries.
/// 3. Only regular files are changed, never links, pipes or devices.
///
/// The one exception to 1 is `superseding`: a caller that saves the same work again and again
/// names the bytes that it wrote last, and exactly those bytes are not kept.
package struct FileKeeper {
    private var batch: Trash.Batch

    /// `cause` is the command that `kubarium restore` shows beside each content.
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
            // The folder takes no new files, or the file is mounted into a container.
            guard case .denied = error, place.isNamedByUser else { throw error }
            try place.write(bytes, as: .inPlace, mode: mode)
        }
    }

    /// Writes a file that the user has named, or sends `bytes` to it if it is a device or a pipe.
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

    /// Puts the files of `folder` into the trash before it is replaced by `successor`, or removed. A file that
    /// `successor` has unchanged is left out.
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
    /// - Throws: Unless it is empty.
    package func removeEmptyFolder(_ place: FilePlace) throws(FileProblem) {
        try place.remove(as: .emptyFolder)
    }

    /// Saves `contents` in the trash as a version of `path`, before the caller discards the content.
    package mutating func keep(_ contents: [UInt8], from path: String) throws(FileProblem) {
        try keep(FilePlace.File(contents: contents, mode: 0o644), from: path)
    }

    /// The same for a file of a simulated machine. It is restored into the folder that Kubarium was started in.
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
