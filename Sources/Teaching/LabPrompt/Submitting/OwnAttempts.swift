import Labs
import SavedWork

/// One learner's attempts that `submit` may choose from.
///
/// Attempts of other learners are left out. On a shared computer, an attempt with no owner and no
/// class word is included only if it is the latest attempt, or if the latest attempt continues it.
struct OwnAttempts {
    let attempts: Attempts
    /// The owners of the lab's attempts by attempt number, including the attempts that are left out.
    let owners: [Int: String]
    /// The learners whose attempts are left out, sorted.
    private(set) var others: [String] = []
    /// The best proof among the attempts that are left out because they have no owner.
    private(set) var bestUnowned: Attempts.Proof?

    /// - Parameter isChosen: Whether the learner has chosen an attempt. If so, no attempt is left out.
    init(at lab: Lab, of submitter: Submitter, in store: ProgressStore, isChosen: Bool) {
        let all = store.attempts(at: lab)
        let owners = all.owners
        self.owners = owners
        let ofOthers = owners.filter { submitter.differs(from: $0.value) }
        let rest = all.leavingOut(Set(ofOthers.keys))
        // If all work is under other names, keep all attempts, because the learner may have corrected a typo.
        guard !isChosen, !rest.proofs.isEmpty || !rest.openSessions.isEmpty else {
            attempts = all
            return
        }
        var unowned: Set<Int> = []
        if let name = submitter.name, !lab.isExam, store.isShared(by: name),
            let latest = rest.latestFirst.first(where: { rest.summary(of: $0)?.isLook == false })
        {
            unowned = Set(rest.numbers).subtracting(rest.lineage(of: latest)).filter {
                owners[$0] == nil && rest.summary(of: $0)?.hasLearnersSeed != true
            }
        }
        attempts = all.leavingOut(unowned.union(ofOthers.keys))
        others = Set(ofOthers.values).sorted()
        bestUnowned = rest.proofs.filter { unowned.contains($0.attempt) }
            .max { $0.points ?? 0 < $1.points ?? 0 }
    }
}
