import Labs
import Session
import UserFiles

/// The methods that distinguish the attempts of several learners who share one computer.
///
/// An attempt gets its owner when it is handed in. `N.learner` holds a name that the learner gave
/// with that hand-in. `N.assumed` holds a name that Kubarium only remembered from earlier work.
extension Attempts {
    /// The owner of each attempt that has one. An attempt that was not handed in belongs to the
    /// owner of the attempt that it continues.
    package var owners: [Int: String] {
        var owners: [Int: String] = [:]
        var handedIn: [(owner: String, input: [InputLogEntry])] = []
        for number in numbers {
            if let owner = recordedOwner(of: number) {
                owners[number] = owner
                if let input = input(of: number) { handedIn.append((owner, input)) }
            } else if !handedIn.isEmpty, summary(of: number)?.isContinuation != false,
                let whole = input(of: number)
            {
                owners[number] = handedIn.last { whole.starts(with: $0.input) }?.owner
            }
        }
        return owners
    }

    /// Records `learner` as the owner of `attempt` and of the earlier attempts that `attempt` continues. Existing
    /// owners are kept, with one exception: if the learner gave the name, it replaces an assumed owner of `attempt`.
    package func claim(_ attempt: Int, for learner: String, isAssumed: Bool) {
        let corrects = !isAssumed && assumedOwner(of: attempt) != nil
        for number in lineage(of: attempt)
        where recordedOwner(of: number) == nil || corrects && number == attempt {
            // If the write fails, the attempt merely remains available to every learner.
            try? folder.write(
                Array(learner.utf8), to: "\(number).\(isAssumed ? "assumed" : "learner")")
        }
    }

    /// Like `claim`, but also replaces the recorded owner of `attempt`, as after a typo in the name. An
    /// earlier attempt with another owner keeps that owner.
    package func setOwner(of attempt: Int, to learner: String) {
        let former = recordedOwner(of: attempt)
        for number in lineage(of: attempt) where [nil, former].contains(recordedOwner(of: number)) {
            // If the write fails, `submit` keeps reporting the previous owner.
            try? folder.write(Array(learner.utf8), to: "\(number).learner")
        }
    }

    /// The owner's name if Kubarium only assumed the name from earlier work; otherwise nil.
    package func assumedOwner(of number: Int) -> String? {
        namedOwner(of: number) == nil ? name(in: "\(number).assumed") : nil
    }

    fileprivate func namedOwner(of number: Int) -> String? { name(in: "\(number).learner") }

    private func recordedOwner(of number: Int) -> String? {
        namedOwner(of: number) ?? name(in: "\(number).assumed")
    }

    private func name(in file: String) -> String? {
        (try? folder.read(file)).map { String(decoding: $0, as: UTF8.self) }
    }
}

extension ProgressStore {
    /// Whether a learner other than `learner` has entered a name or a class word on this computer.
    /// An assumed name does not count, because that name may repeat a typo.
    package func isShared(by learner: String) -> Bool {
        let owners = attemptedLabs.flatMap { lab in
            let attempts = Attempts(name: lab, in: self)
            return attempts.numbers.compactMap(attempts.namedOwner)
        }
        return (owners + enrolments.map(\.learner)).contains { !LearnerName.mayBeSame($0, learner) }
    }
}
