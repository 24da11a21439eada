import Drills
import Judging
package import Labs
package import SavedWork

/// Checks that each hand-in was made with its learner's seed.
extension HandInCollection {
    /// Sets the random seed with which each hand-in is replayed, and marks a hand-in as doubtful if
    /// it was not made with its learner's seed.
    ///
    /// A proof is always replayed with the seed that the proof names, so that the teacher sees what
    /// the proof would earn.
    ///
    /// - Parameter word: The class word. Together with a learner's name, it determines that
    ///   learner's seed.
    /// - Throws: If some proof has a non-default seed, but `word` matches no proof. Also throws if
    ///   `word` is nil and at least half of the proofs have an unknown seed.
    package mutating func checkSeeds(
        word: LearnerSeed?, roster: Roster?, labs: [Lab], _ texts: Texts
    )
        throws(LabError)
    {
        var fitting: [Int] = []
        var unfitting: [Int] = []
        var ownSeeds: [Int: UInt64] = [:]
        for index in all.indices {
            guard let lab = labs.first(where: { $0.name == all[index].lab }) else { continue }
            // Skip labs with a fixed seed, but do check an exam whose seeds come from the class
            // word. Also skip an exam that a class server has collected, because the server derives
            // its seeds from another secret.
            let isExamOfWord = lab.isExam && word != nil && !isOfClass
            guard !lab.hasFixedSeed || isExamOfWord else { continue }
            let handIn = all[index]
            let personal =
                word?.seeds(ofNames: [handIn.learner] + handIn.spellings)
                ?? handIn.owners.compactMap { roster?.seeds[$0] ?? nil }
            guard handIn.label.namesSeed || lab.hasFixedSeed else {
                all[index].seed = personal.first
                continue
            }
            let own = personal.first { seed in
                lab.hasFixedSeed ? lab.drill?.name.seed == seed : handIn.label.isMade(with: seed)
            }
            let hasLabSeed = !lab.hasFixedSeed && handIn.label.hasOwnSeed(of: lab)
            if !lab.hasFixedSeed { all[index].seed = own ?? (hasLabSeed ? nil : handIn.label.seed) }
            ownSeeds[index] = own
            if personal.isEmpty ? hasLabSeed : own != nil {
                fitting.append(index)
                continue
            }
            all[index].doubts.append(
                personal.isEmpty ? .unknownSeed : hasLabSeed ? .labSeed : .otherSeed)
            if !handIn.isAccepted { unfitting.append(index) }
        }
        if isOfClass { return }
        if word != nil {
            if fitting.isEmpty, unfitting.contains(where: { all[$0].doubts.contains(.otherSeed) }) {
                throw LabError(texts.classWordFitsNobody)
            }
            doubtSharedSeeds(ownSeeds)
        } else {
            let needingWord = unfitting.count { all[$0].doubts.contains(.unknownSeed) }
            if needingWord > 0, needingWord >= fitting.count {
                throw LabError(
                    texts.classWordIsMissing(needingWord, of: needingWord + fitting.count))
            }
        }
    }

    /// Marks hand-ins as doubtful if different learners have used the same seed.
    ///
    /// For example, work made with `--learner ann` fits both Ann Lee and Ann Wong. If all these
    /// proofs contain the full name "Ann Lee", only Ann Wong's hand-in is marked.
    ///
    /// - Parameter seeds: The personal seed with which each hand-in was made, by the hand-in's
    ///   index.
    private mutating func doubtSharedSeeds(_ seeds: [Int: UInt64]) {
        let undoubted = seeds.keys.filter { all[$0].doubts.isEmpty }
        for indices in Dictionary(grouping: undoubted, by: { seeds[$0] }).values {
            let learners = Set(indices.map { all[$0].learner })
            guard learners.count > 1 else { continue }
            // If the proofs contain different names, mark all the proofs as doubtful, because a
            // name is easy to edit.
            let names = Set(indices.compactMap { all[$0].label.learner.map(LearnerName.key) })
            for index in indices where names.count > 1 || !all[index].hasWholeNameInProof {
                let others = learners.subtracting([all[index].learner]).sorted()
                all[index].doubts.append(.sharedSeed(others))
            }
        }
    }
}

extension ReceivedHandIn {
    fileprivate var hasWholeNameInProof: Bool {
        // Remove the id that tells two learners of the same name apart, as in `Bo Ek (32)`.
        let name = String(learner.prefix { $0 != "(" })
        return label.learner.map { LearnerName.isSame($0, name) } ?? false
    }
}
