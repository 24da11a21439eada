import Encoding
import Labs
package import Session
import UserFiles

/// The folder to which a `Submission` writes. A replaced or removed file goes to the trash.
package enum HandInFolder {
    /// The current folder of the learner's own shell. A file name may be any path, including a device's path.
    case current
    /// A folder for `submit` at the prompt. A typed file name cannot refer to a path outside it.
    case workspace(Workspace)
    /// The browser's download folder. The browser saves the file, and never overwrites a file.
    case downloads

    /// The maximum size of a hand-in file in bytes, including lines that a learner has added.
    private static let mostBytes = 2 * Session.Defaults.proofBytes

    /// The path that messages show for the file `name`.
    func path(of name: String) -> String {
        guard case .workspace(let workspace) = self else { return name }
        return workspace.realPath(of: name).withoutControlCharacters
    }

    /// Returns the hand-in in the file `name`; nil if the file is missing or empty, or is a device.
    ///
    /// - Throws: If the file holds something else, or cannot be read.
    func handIn(at name: String, _ texts: Texts) throws(LabError) -> EarlierHandIn? {
        guard let place = try place(of: name, texts) else { return nil }
        let bytes: [UInt8]
        do { bytes = try place.read(limit: Self.mostBytes)?.contents ?? [] } catch {
            throw LabError(
                error == .tooBig
                    ? texts.holdsOtherContent(path(of: name))
                    : texts.cannotWrite(path(of: name), error))
        }
        if bytes.isEmpty { return nil }
        let text = TextFile.lossyText(bytes)
        guard let earlier = EarlierHandIn(text) else {
            throw LabError(
                text.hasPart(RecordingText.magic)
                    ? texts.screenIsEdited(path(of: name))
                    : texts.holdsOtherContent(path(of: name)))
        }
        return earlier
    }

    /// Writes the file `name`. If this replaces earlier content, returns the number of that content's trash entry.
    ///
    /// - Parameter cause: The command that the trash lists as the cause.
    func write(_ text: String, to name: String, cause: String, _ texts: Texts) throws(LabError)
        -> String?
    {
        let place = try place(of: name, texts)
        var keeper = FileKeeper(cause: cause, trash: trash)
        do throws(FileProblem) {
            if let place {
                // Only the learner may read the file, because it has every typed line.
                try keeper.write(Array(text.utf8), to: place, mode: 0o600)
            } else if case .current = self {
                try FileKeeper.write(Array(text.utf8), toPath: name, cause: cause)
            }
        } catch { throw LabError(texts.cannotWrite(path(of: name), error)) }
        return keeper.keptEntries
    }

    /// Moves the file `name` to the trash. Returns the number of the trash entry, or nil if the file was not removed.
    func remove(_ name: String, cause: String, _ texts: Texts) -> String? {
        guard let place = try? place(of: name, texts) else { return nil }
        var keeper = FileKeeper(cause: cause, trash: trash)
        return (try? keeper.remove(place)).flatMap { keeper.keptEntries }
    }

    private var trash: Trash {
        if case .workspace(let workspace) = self { workspace.trash } else { .standard }
    }

    /// Returns the location of the file `name`, or nil for a device, a pipe or a download.
    private func place(of name: String, _ texts: Texts) throws(LabError) -> FilePlace? {
        switch self {
        case .downloads: return nil
        case .workspace(let workspace):
            do { return try workspace.placeForProof(name) } catch {
                throw LabError(error.description)
            }
        case .current:
            if RealFile(name).isStream { return nil }
            do { return try FilePlace(path: name) } catch {
                throw LabError(texts.cannotWrite(name, error))
            }
        }
    }
}
