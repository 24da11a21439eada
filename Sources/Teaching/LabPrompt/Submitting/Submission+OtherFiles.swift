import Labs
import SavedWork
import Session
import Tutor

/// Handles the lab's earlier hand-in files in which the learner's name is missing or wrong.
///
/// The default file name contains the learner's name, so a new hand-in does not replace those files.
extension Submission {
    private struct OtherFile {
        let name: String
        let handIn: EarlierHandIn
    }

    /// Returns the hand-ins under the default file names for `learner`, except the file being written.
    private func usualFiles(of learner: String?) -> [OtherFile] {
        let stem = HandIn.fileStem(lab: lab.name, learner: learner)
        return [stem + ".proof", stem + ".txt"].compactMap { name -> OtherFile? in
            guard name != file, let found = try? folder.handIn(at: name, texts) else { return nil }
            return OtherFile(name: name, handIn: found)
        }
    }

    /// The files with the default name for an unnamed learner, except those that hold another
    /// learner's work. Empty if the learner has chosen a file name.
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

    /// Returns the lines that the learner added to an earlier copy of `best` whose learner name is missing or assumed.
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

    /// Returns a note if the learner's added lines (`taken`) were copied, and one for each file with other additions.
    func notesOnAdditions(taken: String) -> [String] {
        let left = unnamedFiles.filter { !["", taken].contains($0.handIn.additions) }
        let notes = left.map { texts.additionsAreLeft(in: folder.path(of: $0.name)) }
        return taken.isEmpty ? notes : [texts.additionsStay] + notes
    }

    /// Returns a note for each file that lacks the learner's name but earns more points than `best`.
    func notesOnBetterFiles(than best: HandIn) -> [String] {
        unnamedFiles.compactMap { other -> String? in
            guard let found = better(other.handIn, than: best) else { return nil }
            return texts.otherFileIsBetter(folder.path(of: other.name), points: found.points)
        }
    }

    /// Removes the files that hold `best` under the wrongly assumed name `other`. Otherwise `submit` might
    /// later prefer such a file to the real work of `other`, because the file has more points.
    func removeFiles(of best: HandIn, namedAfter other: String) -> [String] {
        usualFiles(of: other).compactMap { found -> String? in
            guard found.handIn.holds(best.text),
                let entry = folder.remove(found.name, cause: command, texts)
            else { return nil }
            return texts.misnamedIsInTrash(folder.path(of: found.name), entry: entry)
        }
    }
}
