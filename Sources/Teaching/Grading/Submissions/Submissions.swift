package import Labs
import Session

/// Tells of each file whose it is, and of which lab.
package struct Submissions {
    package private(set) var all: [Submission]

    /// `lab` is what all are of, if the teacher says so. `faulty` are the numbers of labs that cannot be used:
    /// a file with one of them is of no other lab.
    package init(_ files: [HandedFile], lab: Lab?, of labs: [Lab], faulty: Set<Int> = []) {
        let guess = LabGuess(labs)
        all = files.filter { $0.path != HandedFile.seedWord }.map { file in
            let (name, text) = (SubmissionName(path: file.path), (try? file.text()) ?? "")
            let inProof = RecordingText.isRecording(text) ? RecordingText.lab(of: text) : nil
            let named =
                labs.first { $0.name == name.stem }
                ?? labs.first { $0.course == nil && $0.number == name.labNumber }
            var submission = Submission(learner: name.learner, path: file.path)
            (submission.file, submission.platformID, submission.signature) = (
                file, name.platformID, RecordingText.learner(of: text)
            )
            // In release 1 one session could hold several labs, and named only the first.
            let isExact = !text.hasPrefix(RecordingText.magic + "1")
            submission.lab =
                lab?.name ?? (isExact ? inProof : nil) ?? named?.name
                ?? (faulty.contains(name.labNumber ?? -1) ? nil : guess.lab(of: text))
            // `submit` calls the file like its lab, and such a name says nothing of the learner.
            if name.isFromStem, let signature = submission.signature,
                inProof.map(name.stem.hasPrefix) == true
            {
                submission.learner = signature
            }
            return submission
        }
    }

    /// Gives each file to its learner of `roster`. Without a roster, keeps two learners of one name apart.
    package mutating func assign(by roster: Roster?, _ texts: Texts) {
        if let roster {
            for index in all.indices { assign(&all[index], by: roster, texts) }
        } else {
            let shared = Dictionary(grouping: all) { [$0.learner, $0.lab ?? ""] }
                .filter { Set($1.compactMap(\.platformID)).count > 1 }.map(\.key[0])
            for index in all.indices where shared.contains(all[index].learner) {
                all[index].spellings = [all[index].learner]
                all[index].learner += all[index].platformID.map { " (\($0))" } ?? ""
            }
        }
        let others = Set(
            all.map { Roster.key($0.learner) } + (roster?.members.flatMap(\.keys) ?? []))
        for (index, submission) in all.enumerated() {
            guard let signature = submission.signature, case let key = Roster.key(signature),
                others.contains(key),
                !([submission.learner] + submission.spellings).map(Roster.key).contains(key)
            else { continue }
            all[index].doubt = submission.doubt ?? texts.signedByOther(signature)
        }
    }

    private func assign(_ submission: inout Submission, by roster: Roster, _ texts: Texts) {
        var fitting = roster.members(called: submission.learner, platformID: submission.platformID)
        if fitting.isEmpty, let signature = submission.signature {
            fitting = roster.members(called: signature, platformID: nil)
        }
        if fitting.count == 1 {
            submission.spellings = [submission.learner] + fitting[0].spellings
            submission.learner = fitting[0].label
        } else {
            submission.doubt =
                fitting.isEmpty ? texts.notOnList : texts.fitsSeveral(fitting.map(\.label))
        }
    }
}
