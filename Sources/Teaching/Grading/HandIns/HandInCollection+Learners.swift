import Encoding
import Judging
package import Labs
import SavedWork

/// Finds the learner of each hand-in.
extension HandInCollection {
    /// Decides which learner of the class list `roster` each hand-in belongs to. Without a class
    /// list, the names are taken from the files.
    package mutating func assignLearners(by roster: Roster?, _ texts: Texts) {
        for index in all.indices where !isOfClass && all[index].upload == nil {
            let name = LearnerName.inFile(called: all[index].learner, ofLab: all[index].writtenLab)
            all[index].learner =
                name.isEmpty ? all[index].label.learner ?? all[index].learner : name
        }
        if let roster {
            for index in all.indices { all[index].assign(by: roster) }
            unassignNamesakes(of: roster)
        } else {
            assignWithoutRoster(texts)
        }
        for index in all.indices where all[index].doubts.isEmpty {
            guard let name = all[index].label.learner, !all[index].mayBeCalled(name) else {
                continue
            }
            all[index].notes.append(texts.proofHasName(name))
        }
    }

    /// Accepts a doubtful hand-in, given one argument of `--accept`. The argument is a file's path,
    /// optionally followed by `=` and the learner to whom the file belongs.
    ///
    /// - Throws: If there is no such file or learner, or if the file needs a learner and gets none.
    package mutating func accept(_ argument: String, by roster: Roster?, _ texts: Texts)
        throws(LabError)
    {
        let path = all.map(\.path).filter { argument == $0 || argument.hasPrefix($0 + "=") }
            .max { $0.count < $1.count }
        guard let path else { throw LabError(texts.noFileToAccept(argument)) }
        let name = String(argument.dropFirst(path.count + 1))
        let fitting = roster?.members(called: name)
        if !name.isEmpty, let fitting, fitting.count != 1 {
            throw LabError(texts.noLearnerToAccept(name, fitting: fitting.map(\.label)))
        }
        for index in all.indices where all[index].path == path {
            if !name.isEmpty {
                all[index].learner = fitting?.first?.label ?? name
                all[index].spellings += fitting?.first?.spellings ?? []
                all[index].members = []
                all[index].candidates = nil
            }
            guard all[index].isAssigned else { throw LabError(texts.acceptNeedsLearner(path)) }
            all[index].isAccepted = true
        }
    }

    /// Sets each hand-in's learner when there is no class list. Prefers a name from Moodle, Canvas
    /// or the class server, then the name inside the proof, and then the file's name.
    private mutating func assignWithoutRoster(_ texts: Texts) {
        // Collect the learners' names. Skip a file if the name inside its proof contradicts its
        // file name.
        let learners = Set(
            all.filter { $0.label.learner.map($0.mayBeCalled) ?? true }.map(\.learner))
        for index in all.indices where !isOfClass {
            all[index].assign(among: learners, texts)
        }
        let namesakes = Dictionary(grouping: all, by: \.learner).filter {
            Self.uploaders(of: $0.value).count > 1
        }
        for index in all.indices {
            guard let upload = all[index].upload, let number = upload.number,
                upload.isAnonymous || namesakes[all[index].learner] != nil
            else { continue }
            all[index].spellings.append(all[index].learner)
            all[index].learner += " (\(number.digits))"
        }
    }

    /// Unassigns a learner's files if two different people with that learner's name have uploaded them.
    ///
    /// A file stays with the learner if its Moodle or Canvas number is one of the learner's ids.
    private mutating func unassignNamesakes(of roster: Roster) {
        let assigned = all.indices.filter { all[$0].isAssigned && all[$0].members.isEmpty }
        for (learner, indices) in Dictionary(grouping: assigned, by: { all[$0].learner }) {
            let numbers = Self.uploaders(of: indices.map { all[$0] })
            guard numbers.count > 1 else { continue }
            let own = roster.members.first { $0.label == learner }?.digits ?? []
            let isOwnerKnown = numbers.contains { own.contains($0.digits) }
            for index in indices {
                guard let number = all[index].upload?.number, !own.contains(number.digits) else {
                    continue
                }
                all[index].leaveUnassigned(
                    isOwnerKnown ? .fitsNobody : .namesakes(learner),
                    candidates: isOwnerKnown ? [] : [learner], roster)
            }
        }
    }

    /// Returns the distinct Moodle or Canvas user numbers in `handIns`. If a platform contributes
    /// only one number, that number is left out.
    private static func uploaders(of handIns: [ReceivedHandIn]) -> Set<Upload.Number> {
        let all = Set(handIns.compactMap(\.upload?.number))
        return all.filter { one in all.contains { $0 != one && $0.platform == one.platform } }
    }
}

extension ReceivedHandIn {
    /// Whether `name` may be another way to write the name of the hand-in's learner.
    func mayBeCalled(_ name: String) -> Bool {
        ([learner] + spellings).contains { LearnerName.mayBeSame($0, name) }
    }

    /// The name of the hand-in's lab, even if `--lab` did not select that lab. The file name may
    /// contain the lab's name next to the learner's name.
    fileprivate var writtenLab: String? { lab ?? label.labs.first }

    fileprivate mutating func assign(among learners: Set<String>, _ texts: Texts) {
        let withoutCounter = LearnerName.withoutCounter(learner)
        guard let name = label.learner else {
            if upload == nil, learners.contains(withoutCounter) { learner = withoutCounter }
            return
        }
        // Prefer the name in the proof if the file's name contains only a user number, or if it
        // contains a variant or a part of the name in the proof. Canvas drops a Chinese name from
        // the file's name, so that only the user number remains.
        let hasOnlyNumber = learner == upload?.number?.digits
        let isSpelling =
            LearnerName.isSame(name, withoutCounter) || LearnerName.isSame(name, learner)
        if hasOnlyNumber || upload == nil && (isSpelling || LearnerName.isPart(learner, of: name)) {
            learner = name
        } else if mayBeCalled(name) || upload?.isAnonymous == true {
            spellings.append(name)
        } else if learners.contains(where: { LearnerName.mayBeSame($0, name) }) {
            doubts.append(.otherName(name))
        } else if upload == nil {
            notes.append(texts.fileHasName(learner))
            learner = name
        }
    }

    fileprivate mutating func assign(by roster: Roster) {
        let name = learner
        switch roster.owner(path: path, name: name, nameInProof: label.learner, upload: upload) {
        case .learner(let member):
            learner = member.label
            spellings += [name] + member.spellings
        case .numberWithOtherName(let member):
            learner = member.label
            spellings += member.spellings
            doubts.append(.otherUploader(name))
        case .group(let group):
            learner = group[0].group ?? name
            spellings += group.flatMap(\.spellings)
            members = group.map(\.label)
        case .unknown(let fitting):
            let labels = fitting.map(\.label)
            let nobody: Doubt = upload?.isAnonymous == true ? .anonymous : .fitsNobody
            leaveUnassigned(
                labels.isEmpty ? nobody : .fitsSeveral(labels), candidates: labels, roster)
            return
        }
        guard let signature = label.learner else { return }
        let signers = roster.members(partlyCalled: signature).map(\.label)
        if !signers.isEmpty, !signers.contains(where: owners.contains) {
            doubts.append(.otherName(signature))
        } else if mayBeCalled(signature) {
            spellings.append(signature)
        }
    }

    /// Records that the hand-in's learner is unknown. If `learner` matches a name on the class
    /// list, appends a suffix to `learner`, so that the listed person does not get the points.
    fileprivate mutating func leaveUnassigned(
        _ doubt: Doubt, candidates: [String], _ roster: Roster
    ) {
        self.candidates = candidates
        doubts.append(doubt)
        spellings += [learner] + [label.learner].compactMap(\.self)
        if let number = upload?.number, number.digits != learner {
            learner += " (\(number.digits))"
        }
        while roster.seeds[learner] != nil { learner += " (?)" }
    }
}
