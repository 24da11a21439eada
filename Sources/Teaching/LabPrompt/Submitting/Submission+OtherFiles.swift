import Labs
import SavedWork
import Session
import Tutor

/// The lab's files from earlier hand-ins without a name, or with a wrong one.
///
/// The usual name of a file contains the learner's name, so `submit` does not write to such a file.
extension Submission {
    private struct OtherFile {
        let name: String
        let handIn: EarlierHandIn
    }

    /// The hand-ins in the usual files of `learner`, except for the file that `submit` writes.
    private func usualFiles(of learner: String?) -> [OtherFile] {
        let stem = HandIn.fileStem(lab: lab.name, learner: learner)
        return [stem + ".proof", stem + ".txt"].compactMap { name -> OtherFile? in
            guard name != file, let found = try? folder.handIn(at: name, texts) else { return nil }
            return OtherFile(name: name, handIn: found)
        }
    }

    /// The files that `submit` would have written without a name, unless they are another learner's.
    /// Empty if the learner has chosen a file.
    private var unnamedFiles: [OtherFile] {
        let stem = HandIn.fileStem(lab: lab.name, learner: submitter.name)
        guard submitter.name != nil, file == stem + ".proof" || file == stem + ".txt" else {
            return []
        }
        return usualFiles(of: nil).filter { other in
            guard let owner = other.handIn.learner else { return true }
            return !submitter.differs(from: owner)
        }
    }

    /// The lines that the learner has added to `best` while it had no name, or a remembered one.
    func additionsUnderFormerName(of best: HandIn) -> String {
        var files = unnamedFiles
        if let attempt = best.attempt, let assumed = attempts.assumedOwner(of: attempt),
            submitter.differs(from: assumed)
        {
            files += usualFiles(of: assumed)
        }
        let source = files.first { $0.handIn.holds(best.text) && !$0.handIn.additions.isEmpty }
        return source?.handIn.additions ?? ""
    }

    /// Says that the added lines `taken` were copied, and names the files that still have other added lines.
    func notesOnAdditions(taken: String) -> [String] {
        let left = unnamedFiles.filter { !["", taken].contains($0.handIn.additions) }
        let notes = left.map { texts.additionsAreLeft(in: folder.path(of: $0.name)) }
        return taken.isEmpty ? notes : [texts.additionsStay] + notes
    }

    /// Names each file without the learner's name that earns more than `best`.
    func notesOnBetterFiles(than best: HandIn) -> [String] {
        unnamedFiles.compactMap { other -> String? in
            guard let found = better(other.handIn, than: best) else { return nil }
            return texts.otherFileIsBetter(folder.path(of: other.name), points: found.points)
        }
    }

    /// Removes the files in which `best` has got the remembered name of `other` by mistake. Otherwise
    /// such a file would stay as the better one when `other` hands in.
    func removeFiles(of best: HandIn, namedAfter other: String) -> [String] {
        usualFiles(of: other).compactMap { found -> String? in
            guard found.handIn.holds(best.text),
                let entry = folder.remove(found.name, cause: command, texts)
            else { return nil }
            return texts.misnamedIsInTrash(folder.path(of: found.name), entry: entry)
        }
    }
}
