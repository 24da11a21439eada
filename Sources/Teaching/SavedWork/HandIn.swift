import Cluster
package import Evidence
package import Labs
import Session
import Tutor

/// A proof to hand in, with the points that the teacher's `kubarium grade` will give it.
package struct HandIn: Sendable {
    package let lab: Lab
    package let text: String
    package let seed: UInt64
    package let points: Int
    package let steps: Int
    /// The number of the saved attempt that the proof comes from. Nil if the proof was not taken
    /// from the saved attempts, for example if it was read from a file.
    package var attempt: Int?
    /// The terminal output from the judge's replay of `text`; nil if the judge did not keep it.
    package var screen: ReplayedScreen?

    package init(lab: Lab, text: String, seed: UInt64, points: Int, steps: Int) {
        self.lab = lab
        self.text = text
        self.seed = seed
        self.points = points
        self.steps = steps
    }

    /// The maximum number of characters in a learner's name in a proof.
    package static let maxNameLength = 100

    /// A function that grades the text of a proof. The `lab` argument must have the same seed as
    /// the proof.
    package typealias Judge = (_ text: String, _ lab: Lab) -> Verdict

    /// Describes a proof that earns fewer points in grading than the learner saw at the prompt.
    package struct Loss: Sendable {
        package let claimed: Int
        package let reason: String
        /// The command that reopens the attempt, so that Kubarium records the attempt's points in a
        /// `Seal`. Nil if the attempt already has a seal.
        let remedy: String?
    }

    /// The usual name of a proof's file, such as `03-downward-env-Ann-Lee.proof`.
    package static func fileName(lab: String, learner: String?) -> String {
        fileStem(lab: lab, learner: learner) + ".proof"
    }

    /// The usual name of a hand-in's file without its extension.
    package static func fileStem(lab: String, learner: String?) -> String {
        let words = (learner ?? "").split { !$0.isLetter && !$0.isNumber }.map(String.init)
        return ([lab] + words).joined(separator: "-")
    }

    func isBetter(than other: HandIn?) -> Bool {
        other.map { (points, steps) > ($0.points, $0.steps) } ?? true
    }
}

extension HandIn {
    /// Creates a hand-in by grading `text` as a proof of `lab` with the given `seed`.
    package init(judging text: String, of lab: Lab, seed: UInt64, with judge: Judge) {
        self.init(text, lab, seed, judge(text, lab.with(seed: seed)), steps: nil)
    }

    /// - Parameter steps: The number of finished steps, including steps that earned no points. If
    ///   nil, the number is taken from `verdict`.
    fileprivate init(_ text: String, _ lab: Lab, _ seed: UInt64, _ verdict: Verdict, steps: Int?) {
        self.init(
            lab: lab, text: text, seed: seed, points: verdict.points,
            steps: steps ?? verdict.steps.count(where: \.isDone))
        screen = verdict.screen
    }
}

/// The methods that choose which saved proof to hand in.
extension Attempts {
    /// Returns the distinct seeds of the saved proofs, ordered by how likely a teacher is to grade
    /// with each seed.
    ///
    /// Personal seeds from `--learner` and `--class` come first, then the lab's default seed, then
    /// all other seeds. Within each group, the seed of the newer proof comes first.
    package func seeds(of lab: Lab) -> [UInt64] {
        var ranked: [[UInt64]] = [[], [], []]
        for proof in proofs.reversed() {
            guard let seed = seed(of: proof) else { continue }
            let isLearners = summary(of: proof.attempt)?.hasLearnersSeed == true
            ranked[isLearners ? 0 : seed == lab.seed ? 1 : 2].append(seed)
        }
        var seen: Set<UInt64> = []
        return ranked.joined().filter { seen.insert($0).inserted }
    }

    /// Whether `seed` came from `--learner` and `--class`.
    package func isLearners(_ seed: UInt64) -> Bool {
        proofs.contains {
            self.seed(of: $0) == seed && summary(of: $0.attempt)?.hasLearnersSeed == true
        }
    }

    /// Returns the points that `proof` claims, without replaying the proof.
    ///
    /// The points are computed from the finished steps in the proof's `Seal` and the current `lab`.
    /// If the proof has no seal, the points come from the file name. The result is nil if neither
    /// source is available.
    package func claimedPoints(of proof: Proof, in lab: Lab) -> Int? {
        text(of: proof).flatMap(Seal.init(in:))?.points(in: lab) ?? proof.points
    }

    /// Returns the highest points that any proof with `seed` claims.
    package func claimedPoints(in lab: Lab, with seed: UInt64) -> Int? {
        proofs.filter { self.seed(of: $0) == seed }
            .compactMap { claimedPoints(of: $0, in: lab) }.max()
    }

    /// Returns the saved work with `seed` that earns the most points from `judge`, or nil if no
    /// work has that seed.
    ///
    /// The candidates are the saved proofs, and the whole sessions of unfinished attempts. A
    /// session includes the work on the unfinished step. That work can still earn points, for
    /// example if a pod was about to become ready, or if the teacher corrects the step's goal.
    ///
    /// A candidate is not graded if it cannot beat the best result so far. If `attempt` is given,
    /// only that attempt is considered.
    package func best(
        of lab: Lab, seed: UInt64, attempt: Int? = nil, judge: HandIn.Judge
    ) -> (handIn: HandIn, loss: HandIn.Loss?)? {
        var best: HandIn?
        var loss: HandIn.Loss?
        let all = savedProofs(of: lab, seed: seed) + openSessions(at: lab, seed: seed)
        for candidate in all.sorted(by: { $0.rank > $1.rank }) {
            if let attempt, candidate.attempt != attempt { continue }
            if let best, best.points >= candidate.mostPoints { continue }
            guard let text = candidate.text() else { continue }
            let verdict = judge(text, lab.with(seed: seed))
            let isBelieved = verdict.points >= candidate.claimed ?? 0
            if !isBelieved, loss == nil {
                loss = HandIn.Loss(
                    claimed: candidate.claimed ?? 0, reason: verdict.reason ?? "",
                    remedy: store.formats.predatesSeals(text)
                        ? "kubarium run \(lab.label) --attempt \(candidate.attempt)" : nil)
            }
            let steps = verdict.points == candidate.claimed ? candidate.steps : nil
            var handIn = HandIn(text, lab, seed, verdict, steps: steps)
            handIn.attempt = candidate.attempt
            if handIn.isBetter(than: best) { best = handIn }
        }
        return best.map { best in (best, loss.flatMap { $0.claimed > best.points ? $0 : nil }) }
    }

    /// A saved proof or an unfinished session that could be handed in.
    private struct Candidate {
        let attempt: Int
        /// The points that the text claims; nil if unknown. `steps` is the number of steps that the
        /// text claims.
        let claimed: Int?
        let steps: Int?
        /// The maximum points that a judge can give the text.
        let mostPoints: Int
        /// The sort key. Candidates with more points are graded first. In a tie, more steps win,
        /// then a session wins over a proof, and then the newer candidate wins. In an exam, a proof
        /// beats a session, because the proof ends with the `check` that explains the result.
        let rank: (Int, Int, Int, Int)
        let text: () -> String?
    }

    private func savedProofs(of lab: Lab, seed: UInt64) -> [Candidate] {
        proofs.filter { self.seed(of: $0) == seed }.map { proof in
            let claimed = claimedPoints(of: proof, in: lab)
            let most = claimed ?? lab.points
            return Candidate(
                attempt: proof.attempt, claimed: claimed, steps: proof.steps, mostPoints: most,
                rank: (most, proof.steps ?? lab.steps.count, 0, proof.serial),
                text: { text(of: proof) })
        }
    }

    private func openSessions(at lab: Lab, seed: UInt64) -> [Candidate] {
        openSessions.filter { $0.seed == seed }.map { session in
            let seal = session.seal
            let claimed = seal.points(in: lab)
            return Candidate(
                attempt: session.attempt, claimed: claimed, steps: seal.receipts.count,
                mostPoints: lab.points,
                rank: (claimed, seal.receipts.count, lab.isExam ? -1 : 1, session.attempt),
                text: { session.text })
        }
    }

    private func seed(of proof: Proof) -> UInt64? {
        text(of: proof, count: 100).flatMap(RecordingText.seed)
    }
}
