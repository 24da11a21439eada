import Digests
package import Labs
import Encoding
package import Tutor
package import UserFiles

/// The learner's state folder, which keeps `progress.json` and the attempts at each lab between
/// runs of Kubarium.
///
/// Only the owner can read these files (see `PrivateFolder`), because the attempts contain
/// everything that the learner typed.
package struct ProgressStore: Sendable {
    package let folder: PrivateFolder
    package let formats: any StoredFormats
    private let spareRoot: PrivateFolder?

    /// An error in reading or writing the learner's files, with a message for the user.
    package struct Failure: Error, Sendable, CustomStringConvertible {
        package var description: String
    }

    private static let progressFile = "progress.json"
    private static let nameFile = "name"
    /// The names of the files and folders that Kubarium creates in the state folder.
    private static let ownNames: Set<String> = [
        progressFile, "progress.json.damaged", "history", "attempts", "practice.json", "courses",
        nameFile, enrolmentsFile, "class.json.damaged",
    ]

    /// `spareRoot` is a fallback folder for proofs that cannot be written to `folder`.
    package init(folder: String, spareRoot: String? = nil, formats: any StoredFormats) {
        self.formats = formats
        self.folder = PrivateFolder(folder)
        self.spareRoot = spareRoot.map { PrivateFolder($0) }
    }

    /// The fallback folder for this store's proofs, which is a subfolder of `spareRoot`. Nil if
    /// `spareRoot` does not exist yet, or belongs to another user.
    var spare: PrivateFolder? {
        guard let spareRoot, spareRoot.isOwn else { return nil }
        let digest = Digest.sha256.hex(Array(RealFile(folder.path).absolutePath.utf8))
        return spareRoot.folder(String(digest.prefix(8)))
    }

    func makeSpare() { try? spareRoot?.make() }

    /// Reads the learner's progress. If the file is damaged, it is renamed, and `warning` tells the
    /// learner the new name.
    package func load() -> (book: ProgressBook, warning: String?) {
        folder.protect(names: Self.ownNames.union(formats.protectAttemptFiles(in: folder)))
        guard let bytes = try? folder.read(Self.progressFile) else { return (ProgressBook(), nil) }
        do { return (try ProgressBook(parsing: TextFile.lossyText(bytes)), nil) } catch {
            let aside = try? setAside(Self.progressFile, holding: bytes)
            let place = aside.map { "; it is now \($0)" } ?? ""
            return (ProgressBook(), "\(folder.path)/\(Self.progressFile): \(error)\(place)")
        }
    }

    /// The learner's progress, or an empty book if the progress file is damaged. Unlike `load()`,
    /// this property changes no file.
    package var book: ProgressBook { Self.book(in: folder) }

    /// Reads the progress in the state folder `folder`, without changing any file.
    package static func book(in folder: PrivateFolder) -> ProgressBook {
        let bytes = try? folder.read(progressFile)
        return bytes.flatMap { try? ProgressBook(parsing: TextFile.lossyText($0)) }
            ?? ProgressBook()
    }

    /// Moves the damaged file `name` to `NAME.damaged`, and returns that path.
    @discardableResult
    func setAside(_ name: String, holding bytes: [UInt8]) throws(FileProblem) -> String {
        let trash = Trash(folders: [folder.folder("trash").path])
        var keeper = FileKeeper(cause: "a damaged \(name)", trash: trash)
        let aside = try folder.place(name + ".damaged")
        try keeper.write(bytes, to: aside, mode: 0o600)
        try keeper.remove(folder.place(name), superseding: bytes)
        return aside.path
    }

    /// Adds `book` to the saved progress. Returns a warning if the existing progress file was
    /// damaged.
    @discardableResult
    package func merge(_ book: ProgressBook) throws(Failure) -> String? {
        if book.isEmpty { return nil }
        // Lock the folder, because another Kubarium process may merge its progress at the same
        // moment.
        return try folder.whileLocked {
            Result { () throws(Failure) in
                // Fail if the file exists but cannot be read. Otherwise the file would be treated
                // as missing, and overwritten.
                do throws(FileProblem) { _ = try folder.read(Self.progressFile) } catch {
                    throw failure(error)
                }
                var (all, warning) = load()
                let before = all
                all.merge(book)
                if all != before { try write(all.rendered + "\n", to: Self.progressFile) }
                return warning
            }
        }.get()
    }

    /// Deletes the progress of `lab`, or of all labs if `lab` is nil. The previous progress file
    /// goes to `trash`. The saved attempts are kept.
    ///
    /// - Returns: The argument for `kubarium restore` that undoes the reset, or nil if there was no
    ///   progress to delete.
    package func reset(_ lab: Lab?, trash: Trash = .standard) throws(Failure) -> String? {
        try folder.whileLocked {
            Result { () throws(Failure) in
                let before = load().book
                let after = lab.map(before.without) ?? ProgressBook()
                if after == before { return nil }
                var keeper = FileKeeper(cause: "kubarium progress --reset", trash: trash)
                do throws(FileProblem) {
                    try keeper.write(
                        Array((after.rendered + "\n").utf8), to: folder.place(Self.progressFile),
                        mode: 0o600)
                } catch { throw failure(error) }
                return keeper.keptEntries
            }
        }.get()
    }

    /// The name that goes into the learner's proofs; nil until the learner has entered one.
    package var learner: String? {
        (try? folder.read(Self.nameFile)).map { TextFile.lossyText($0).trimmed }
    }

    package func remember(learner: String) throws(Failure) {
        if learner != self.learner { try write(learner + "\n", to: Self.nameFile) }
    }

    /// Returns the attempts at `lab`. If `lab` is nil, returns the saved sessions of the cluster
    /// that the learner uses outside labs.
    package func attempts(at lab: Lab?) -> Attempts { Attempts(name: lab?.name ?? "own", in: self) }

    /// The sorted names of the labs that may have a saved proof.
    package var attemptedLabs: [String] {
        let names = folder.folder("attempts").names + (spare?.names ?? [])
        return Set(names).union(formats.attemptFiles(in: folder).keys).sorted()
    }

    package func write(_ text: String, to name: String) throws(Failure) {
        do { try folder.write(Array(text.utf8), to: name) } catch { throw failure(error) }
    }

    /// Returns the error for a failed write. The message is the same for every file, so that the
    /// caller can detect a repetition and show the message only once.
    func failure(_ problem: FileProblem) -> Failure {
        Failure(
            description: "your progress cannot be saved in \(folder.path): \(problem); "
                + "set KUBARIUM_STATE to a folder that you can write to")
    }
}
