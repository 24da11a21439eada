package import Labs

/// What one step of a lab earns in a hand-in.
package struct StepVerdict: Sendable, Hashable, Codable {
    package var name: String
    /// The step's title; empty if the step has no title.
    package var title: String
    /// The points that the step is worth.
    package var points: Int
    /// Why the step earns no points, such as "The solution was used." or the first unmet goal. Nil if
    /// the step earns its points.
    package var reason: String?
    /// The line of the hand-in that shows `reason`; nil if there is none.
    package var line: Int?
    /// False if the hand-in records the step as finished, but the replay does not finish the step.
    package var isConfirmed = true

    package init(
        name: String, title: String = "", points: Int, reason: String? = nil, line: Int? = nil
    ) {
        self.name = name
        self.title = title
        self.points = points
        self.reason = reason
        self.line = line
    }

    package var isDone: Bool { reason == nil }
}

/// The result of judging a hand-in: its points, and the information that `grade` needs to decide
/// whether to trust the hand-in.
package struct Verdict: Sendable, Hashable, Codable {
    /// What was handed in.
    package enum Kind: String, Sendable, Codable {
        /// A proof, either as a separate file or at the end of the text that `submit` writes.
        case proof
        /// Text that the learner copied from a terminal. Kubarium judged the text by running its
        /// commands again.
        case consoleText
    }

    package enum Outcome: String, Sendable, CaseIterable, Codable {
        /// The learner has finished all steps, possibly after seeing their solutions, and every
        /// output matches the replay.
        case passed
        case failed
        /// The hand-in could not be judged. `reason` says why.
        case broken
        /// Nothing was handed in.
        case missing
    }
    package var outcome: Outcome
    package var steps: [StepVerdict]
    /// The first problem in the hand-in. If there is no problem, this has the same text as
    /// `unchecked`.
    package var reason: String?
    /// The line of the hand-in that shows `reason`; nil if there is none.
    package var line: Int?
    /// Digests of distinctive details, such as typing errors. `grade` uses these digests to detect
    /// copied hand-ins.
    package var marks: [CopyMark]
    /// The learner's quiz score and number of hints; nil for a hand-in that was not replayed
    /// exactly.
    package var understanding: Understanding?
    /// The lowest release number of Kubarium that the hand-in names; nil if the hand-in names no
    /// release.
    package var release: Int?
    /// A sentence about what could not be checked because the hand-in was made with another release
    /// of Kubarium or another version of the lab.
    package var unchecked: String?
    /// The lab's current total points. This total is the upper limit of `points`, and may differ
    /// from the sum of `steps`. Nil if the whole hand-in was rejected.
    package var limit: Int?
    /// The accepted records of the hand-in's finished steps.
    package var receipts: [Receipt] = []
    /// The kind of hand-in; nil if the file was not read.
    package var kind: Kind?
    /// Whether the hand-in is a proof that lists its finished steps (the seal) and has a correct
    /// checksum.
    package var isSealed = false
    /// Whether the hand-in is a proof from the running release, and yet its replay gives a
    /// different result. Such a proof earns points only if `isSealed` is true.
    package var replayDiffers = false
    /// Whether the hand-in is a valid proof from another release of Kubarium, with only trusted
    /// steps. The teacher needs no warning about such a proof.
    package var isOfEarlierRelease = false
    /// For text copied from a terminal, the output lines that match no replay, in their original order.
    package var differences: [OutputDifference] = []
    /// The terminal output of the judge's replay. Set only if the caller requested it and the replay was exact.
    package var screen: ReplayedScreen?

    package init(
        _ outcome: Outcome, steps: [StepVerdict] = [], reason: String? = nil, line: Int? = nil,
        marks: [CopyMark] = []
    ) {
        self.outcome = outcome
        self.steps = steps
        self.reason = reason
        self.line = line
        self.marks = marks
    }

    package var points: Int { min(mostPoints, steps.filter(\.isDone).reduce(0) { $0 + $1.points }) }
    package var mostPoints: Int { limit ?? steps.reduce(0) { $0 + $1.points } }

    /// The names of the steps that earn points only because the hand-in records them as finished.
    /// The replay did not finish these steps.
    package var unconfirmed: [String] { steps.filter { !$0.isConfirmed }.map(\.name) }

    /// Scales the points of the finished steps so that the lab is worth `total` instead of
    /// `mostPoints`.
    package mutating func scale(to total: Int) {
        guard total != mostPoints else { return }
        let earned = Share(points, of: mostPoints).points(of: total)
        let done = steps.indices.filter { steps[$0].isDone }
        for (place, part) in zip(done, Share.spread(earned, like: done.map { steps[$0].points })) {
            steps[place].points = part
        }
        receipts = receipts.earning(earned)
        limit = total
    }
}
