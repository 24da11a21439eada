package import Labs
import Session
package import Tutor

/// Tells of each file whose it is, and of which lab.
package struct Submissions {
    package private(set) var all: [Submission]

    /// `lab` is what all are of, if the teacher says so. `faulty` are the numbers of labs that cannot be used:
    /// a file with one of them is of no other lab.
    package init(_ files: [HandedFile], lab: Lab?, of labs: [Lab], faulty: Set<Int> = []) {
        let guess = LabGuess(labs)
        all = files.filter { !HandedFile.classFiles.contains($0.path) }.map { file in
            let (name, text) = (SubmissionName(path: file.path), (try? file.text()) ?? "")
            let inProof = RecordingText.isRecording(text) ? RecordingText.lab(of: text) : nil
            let named =
                labs.last {
                    $0.name == name.stem || $0.course != nil && name.stem.hasPrefix($0.name + "-")
                }
                ?? labs.first { $0.course == nil && $0.number == name.labNumber }
            var submission = Submission(learner: name.learner, path: file.path)
            (submission.file, submission.upload, submission.signature) = (
                file, name.upload, RecordingText.learner(of: text)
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
            if name.isFromStem && name.stem == inProof
                || name.learner == name.upload?.number?.digits
            {
                submission.learner = signature
            } else if Roster.orders(of: signature).map(Roster.key).contains(
                Roster.key(name.learner))
            {
                submission.spellings = [signature]
            }
            return submission
        }
    }

    /// The learner for whom `grade` takes the proof `text` in a file of this name; nil if that learner has the seed of
    /// `enrolment`.
    package static func otherLearner(
        of text: String, called name: String, at lab: Lab, than enrolment: Enrolment
    ) -> String? {
        Submissions([HandedFile(text, called: name)], lab: lab, of: [lab]).all.first {
            !LearnerSeed(secret: enrolment.word).seeds(of: $0).contains(enrolment.seed)
        }?.learner
    }

    /// Gives each file to its learner of `roster`. Without a roster, keeps two learners of one name apart.
    package mutating func assign(by roster: Roster?, _ texts: Texts) {
        if let roster {
            for index in all.indices { assign(&all[index], by: roster, texts) }
            withdrawNamesakes(of: roster, texts)
        } else {
            let shared = Dictionary(grouping: all, by: \.learner).filter {
                Self.numbers(of: $1).count > 1
            }
            for index in all.indices
            where shared[all[index].learner] != nil || all[index].upload?.isAnonymous == true {
                all[index].spellings.append(all[index].learner)
                all[index].learner += all[index].upload?.number.map { " (\($0.digits))" } ?? ""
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
        let (name, upload) = (submission.learner, submission.upload)
        var owner = roster.owner(called: name, upload: upload)
        // A platform knows who has uploaded a file, whichever name is in it.
        if case .unknown(let fitting) = owner, fitting.isEmpty, upload == nil,
            let signature = submission.signature
        {
            owner = roster.owner(called: signature, upload: nil)
        }
        switch owner {
        case .learner(let member), .learnerByNumber(let member):
            submission.spellings += [name] + member.spellings
            submission.learner = member.label
            if case .learnerByNumber = owner { submission.doubt = texts.numberDecides(over: name) }
        case .group(let members):
            submission.spellings += members.flatMap(\.spellings)
            (submission.learner, submission.members) = (
                members[0].group ?? name, members.map(\.label)
            )
        case .unknown(let fitting):
            let reason =
                !fitting.isEmpty
                ? texts.fitsSeveral(fitting.map(\.label))
                : upload?.isAnonymous == true ? texts.anonymousIsNotOnList : texts.notOnList
            submission.leaveUnassigned(because: reason, roster)
        }
    }

    /// Where the list has no numbers, the files of two people of one name have gone to one learner.
    private mutating func withdrawNamesakes(of roster: Roster, _ texts: Texts) {
        let assigned = all.indices.filter { !all[$0].isUnassigned && all[$0].members.isEmpty }
        for (learner, places) in Dictionary(grouping: assigned, by: { all[$0].learner }) {
            let numbers = Self.numbers(of: places.map { all[$0] })
            guard numbers.count > 1 else { continue }
            let own = roster.members.first { $0.label == learner }?.digits ?? []
            for place in places {
                guard let number = all[place].upload?.number, !own.contains(number.digits) else {
                    continue
                }
                let isDecided = numbers.contains { own.contains($0.digits) }
                all[place].leaveUnassigned(
                    because: isDecided ? texts.notOnList : texts.namesakes(learner), roster)
            }
        }
    }

    /// The different numbers that one platform has given `files`.
    private static func numbers(of files: [Submission]) -> Set<Upload.Number> {
        let all = Set(files.compactMap(\.upload?.number))
        return all.filter { one in all.contains { $0 != one && $0.platform == one.platform } }
    }
}

extension Submission {
    /// Also gives it a label that no learner of `roster` has, so that it joins nobody's row.
    fileprivate mutating func leaveUnassigned(because reason: String, _ roster: Roster) {
        (isUnassigned, doubt) = (true, reason)
        spellings.append(learner)
        if let number = upload?.number, number.digits != learner {
            learner += " (\(number.digits))"
        }
        while roster.seeds[learner] != nil { learner += " (?)" }
    }
}
