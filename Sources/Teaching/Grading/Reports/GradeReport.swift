import Drills
package import Evidence
import Judging
import Labs

/// The result of `grade`: a row for each hand-in, and the decisions that are left to the teacher.
package struct GradeReport: Sendable {
    /// Sorted by learner, then by file.
    package var rows: [Row]

    package init(rows: [Row]) { self.rows = rows }

    package struct Row: Sendable {
        package var handIn: ReceivedHandIn
        package var verdict: Verdict
        /// The learners whose hand-ins are so similar to this one that either may be a copy.
        package var copies: [Copy] = []
        /// Whether another learner's hand-in in `copies` contains this learner's name.
        var isNamedInCopy = false
        /// The learners whose grade could rise if the teacher accepted or repaired this hand-in.
        var waitingLearners: [String] = []
        /// The learner's best valid file for the same assignment. Set only while this file awaits a decision.
        var fallback: (path: String, points: Int, most: Int)?

        package init(_ handIn: ReceivedHandIn, _ verdict: Verdict) {
            self.handIn = handIn
            self.verdict = verdict
        }

        /// The points that the learner gets. Nil if the hand-in is missing, cannot be judged, or
        /// has a doubt that the teacher has not accepted.
        package var points: Int? {
            canBeAccepted && (handIn.isAccepted || handIn.doubts.isEmpty) ? verdict.points : nil
        }

        /// Whether `--accept` can award this hand-in its points. The hand-in must have been judged,
        /// and must belong to a lab that is being graded.
        var canBeAccepted: Bool { isJudged && !handIn.isOfOtherLab }

        /// Whether the teacher must decide about this hand-in, because it could raise a grade or
        /// because its learner is unknown.
        var needsDecision: Bool {
            !waitingLearners.isEmpty || !handIn.isAssigned && !handIn.isOfOtherLab
        }

        /// The outcome that reports show, such as `passed`. It is `undecided` if the hand-in was
        /// judged but its points do not count yet.
        var outcome: String { isJudged && points == nil ? "undecided" : verdict.outcome.rawValue }

        /// Whether the hand-in was judged and contains work for a graded lab.
        var hasWork: Bool { isJudged && !handIn.doubts.contains(where: \.meansNoWork) }

        var lostSteps: [StepVerdict] { verdict.steps.filter { !$0.isDone } }

        private var isJudged: Bool { verdict.outcome != .broken && verdict.outcome != .missing }
    }

    package struct Copy: Sendable, Hashable, Codable {
        package var learner: String
        /// How similar the two hand-ins are, from 0 to 100.
        package var percent: Int
    }

    /// Whether there is at least one hand-in, and every hand-in has passed and has been awarded its points.
    package var hasPassed: Bool {
        !rows.isEmpty && rows.allSatisfy { $0.verdict.outcome == .passed && $0.points != nil }
    }

    mutating func sort() {
        rows.sort {
            ($0.handIn.learner, $0.handIn.path, $0.handIn.lab ?? "")
                < ($1.handIn.learner, $1.handIn.path, $1.handIn.lab ?? "")
        }
    }

    /// Finds copies by comparing the hand-ins of different learners for the same lab.
    ///
    /// - Parameter seedsDiffer: Whether each learner has a different seed, so that a shared uid indicates a copy.
    mutating func findCopies(seedsDiffer: Bool) {
        for lab in Set(rows.compactMap(\.handIn.lab)).sorted() {
            let indices = rows.indices.filter { rows[$0].handIn.lab == lab }
            let marks = indices.map { index in
                Set(rows[index].verdict.marks.filter { seedsDiffer || $0.kind != .uid })
            }
            for pair in CopyFinder(marks).pairs {
                let first = indices[pair.first]
                let second = indices[pair.second]
                guard rows[first].handIn.learner != rows[second].handIn.learner else { continue }
                rows[first].copies.append(
                    Copy(learner: rows[second].handIn.learner, percent: pair.share))
                rows[second].copies.append(
                    Copy(learner: rows[first].handIn.learner, percent: pair.share))
                for (own, other) in [(first, second), (second, first)] {
                    guard let name = rows[other].handIn.label.learner,
                        rows[own].handIn.mayBeCalled(name),
                        !rows[other].handIn.mayBeCalled(name)
                    else { continue }
                    rows[own].isNamedInCopy = true
                }
            }
        }
    }

    /// Sets `waitingLearners` of each hand-in that has no points yet. These are the learners whose
    /// grade would rise if the hand-in counted.
    ///
    /// For example, a doubtful file worth 9 points needs no decision if the same learner has a
    /// proof worth 15. A screenshot needs no decision if the learner has points in every lab.
    ///
    /// - Parameter isOfClass: Whether a class server has collected the files. The server collects
    ///   every lab, so a file for another lab is not a learner's mistake.
    mutating func findDecisions(isOfClass: Bool) {
        var best: [String: [String: Int]] = [:]
        var due: Set<String> = []
        for row in rows where row.hasWork && row.handIn.isAssigned {
            guard let assignment = row.handIn.assignment else { continue }
            let isPractice = row.handIn.examTask == nil && DrillName(assignment) != nil
            if !isPractice { due.insert(assignment) }
            guard let points = row.points else { continue }
            best[row.handIn.learner, default: [:]].merge(
                [assignment: points], uniquingKeysWith: max)
        }
        for (index, row) in rows.enumerated()
        where row.points == nil && row.verdict.outcome != .missing {
            if isOfClass, row.handIn.isOfOtherLab { continue }
            rows[index].waitingLearners = (row.handIn.candidates ?? [row.handIn.learner]).filter {
                learner in
                let known = best[learner] ?? [:]
                let own = row.handIn.assignment.flatMap { known[$0] }
                // The real score of a damaged or edited proof is unknown, so assume full points.
                let isDamaged = row.verdict.outcome == .broken || row.verdict.replayDiffers
                if row.handIn.label.isProof, isDamaged { return own ?? -1 < row.verdict.mostPoints }
                if row.hasWork { return own ?? -1 < row.verdict.points }
                return known.isEmpty || due.contains { known[$0] ?? 0 == 0 }
            }
            if let valid = bestValidFile(besides: rows[index]) {
                let verdict = valid.verdict
                rows[index].fallback = (valid.handIn.path, verdict.points, verdict.mostPoints)
            }
        }
    }

    private func bestValidFile(besides doubtful: Row) -> Row? {
        let valid = rows.filter { row in
            guard row.points != nil, row.hasWork else { return false }
            return row.handIn.assignment == doubtful.handIn.assignment
                && doubtful.waitingLearners.contains(row.handIn.learner)
        }
        return valid.max { $0.verdict.points < $1.verdict.points }
    }
}
