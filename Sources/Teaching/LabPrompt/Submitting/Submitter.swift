package import SavedWork

/// The learner who is handing in, to the extent that Kubarium can identify that learner.
package struct Submitter {
    /// The name that goes into the proof; nil if no learner has given one on this computer.
    package let name: String?
    /// Whether the learner gave `name` with this command. If false, `name` is remembered from
    /// earlier work, and may belong to another learner.
    let isNameGiven: Bool
    /// The other learners who have used a class word here. Empty if this learner has never used a class word.
    package let classmates: [Enrolment]
    private let store: ProgressStore

    /// If `name` is nil, uses the learner whom `store` remembers.
    package init(name: String?, in store: ProgressStore) {
        let known = name ?? store.learner
        let all = store.enrolments
        let others = all.filter { !LearnerName.mayBeSame($0.learner, known ?? $0.learner) }
        self.name = known
        self.store = store
        isNameGiven = name != nil
        classmates = others.count < all.count ? others : []
    }

    /// Whether work with `seed` may be this learner's, because no classmate has that seed.
    package func mayOwn(seed: UInt64?) -> Bool { !classmates.contains { $0.seed == seed } }

    /// Whether this learner's name is known and is not a variant spelling of `other`.
    func differs(from other: String) -> Bool {
        name.map { !LearnerName.mayBeSame($0, other) } ?? false
    }

    /// Whether `handIn` is attributed to this learner only because Kubarium remembers the name.
    func isAssumed(for handIn: HandIn) -> Bool {
        name != nil && !isNameGiven && store.enrolment(with: handIn.seed) == nil
    }

    /// Whether the learner must give a name, because the remembered one may be wrong for `handIn`.
    ///
    /// True for another learner's attempt. Also true for an attempt without an owner, if the lab
    /// was handed in before or if several learners use the computer.
    ///
    /// - Parameter owners: The owners of the attempts at the lab.
    func mustGiveName(for handIn: HandIn, owners: [Int: String]) -> Bool {
        guard let name, isAssumed(for: handIn), let attempt = handIn.attempt else { return false }
        if let owner = owners[attempt] { return differs(from: owner) }
        return !owners.isEmpty || store.isShared(by: name)
    }
}
