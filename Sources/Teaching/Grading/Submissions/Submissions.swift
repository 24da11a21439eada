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
                labs.last {
                    $0.name == name.stem || $0.course != nil && name.stem.hasPrefix($0.name + "-")
                }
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
            if name.isFromStem, let named, named.course != nil, name.stem != named.name {
                submission.learner = String(name.stem.dropFirst(named.name.count + 1))
            }
            guard let signature = submission.signature else { return submission }
            // `submit` calls the file like its lab, and Canvas leaves a Chinese name out: neither says whose it is.
            if name.isFromStem && name.stem == inProof || name.learner == name.platformID {
                submission.learner = signature
            } else if Roster.orders(of: signature).map(Roster.key).contains(
                Roster.key(name.learner))
            {
                submission.spellings = [signature]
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
                all[index].spellings.append(all[index].learner)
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
        var fitting = roster.members(
            called: submission.learner, platformID: submission.platformID)
        // A platform knows who has uploaded a file, whichever name is in it.
        if fitting.isEmpty, submission.platformID == nil, let signature = submission.signature {
            fitting = roster.members(called: signature, platformID: nil)
        }
        if fitting.count == 1 {
            submission.spellings += [submission.learner] + fitting[0].spellings
            submission.learner = fitting[0].label
        } else {
            submission.doubt =
                fitting.isEmpty ? texts.notOnList : texts.fitsSeveral(fitting.map(\.label))
        }
    }
}
