import Drills
import Evidence
import Forking
package import Judging
package import Labs
import Session
import Simulation
package import Tutor

/// Judges the hand-ins of a folder, and makes the report.
///
/// ```
/// HandInCollection ─▶ Judge, once for each hand-in ─▶ doubts ─▶ copies ─▶ decisions ─▶ GradeReport
/// ```
/// **Invariants**
/// 1. Every hand-in has a row, even if it cannot be read.
/// 2. A row has no points while it has a `Doubt` that the teacher has not accepted.
/// 3. The rows do not depend on how many hand-ins are judged in parallel.
package struct Grader {
    private let workbench: LabWorkbench
    private let labs: [Lab]
    private let options: Options
    private let convertAndJudge: Judge.Conversion
    private var texts: Texts { workbench.texts }

    package struct Options: Sendable {
        /// The learners who should have handed in.
        package var expectedLearners: [String] = []
        package var hasClassWord = false
        /// Whether the class list gives each learner a different random seed.
        package var hasDistinctSeeds = false
        /// Whether only proofs earn points. If true, text copied from a terminal earns 0 points.
        package var takesOnlyProofs = false
        /// The number of forked processes that judge in parallel. Forking works only if this process has a
        /// single thread. If nil, this process judges all hand-ins itself, without time or memory limits.
        package var jobs: Int?
        /// The processor time that one hand-in may take.
        package var secondsPerFile = Judge.secondsPerFile

        package init() {}
    }

    package init(
        _ workbench: LabWorkbench, labs: [Lab], options: Options = Options(),
        convertAndJudge: @escaping Judge.Conversion
    ) {
        self.workbench = workbench
        self.labs = labs
        self.options = options
        self.convertAndJudge = convertAndJudge
    }

    /// - Parameter onProgress: Gets the number of hand-ins that have been judged.
    package func grade(_ collection: HandInCollection, onProgress: (Int) -> Void = { _ in })
        -> GradeReport
    {
        let handIns = collection.all
        var verdicts: [Int: Verdict] = [:]
        for lab in labs {
            let indices = handIns.indices.filter { handIns[$0].lab == lab.name }
            judge(indices.map { handIns[$0] }, of: lab) { position, verdict in
                verdicts[indices[position]] = verdict.withSteps(inOrderOf: lab)
                onProgress(verdicts.count)
            }
        }
        let rows = handIns.enumerated().map { index, handIn in
            row(for: handIn, verdicts[index] ?? unjudged(handIn), isOfClass: collection.isOfClass)
        }
        var report = GradeReport(rows: rows + missingRows(besides: handIns))
        report.sort()
        report.findCopies(seedsDiffer: options.hasClassWord || options.hasDistinctSeeds)
        report.rows = report.rows.flatMap(rowsOfMembers)
        report.sort()
        report.findDecisions(isOfClass: collection.isOfClass)
        return report
    }

    // MARK: - Judging

    private func judge(_ handIns: [ReceivedHandIn], of lab: Lab, finished: (Int, Verdict) -> Void) {
        guard !handIns.isEmpty else { return }
        guard let jobs = options.jobs else {
            for (position, handIn) in handIns.enumerated() {
                finished(position, SimulationScope.run { judgeHandIn(handIn, in: lab, fresh: nil) })
            }
            return
        }
        // Start one cluster before forking, so that the forked processes need not each start a
        // cluster. A process that needs another seed starts its own cluster, but still inherits
        // one-time set-up such as the API's schema.
        let isWorthStarting = handIns.count > jobs || handIns.contains { $0.seed == nil }
        let fresh = isWorthStarting ? try? workbench.session(for: lab) : nil
        defer { fresh?.session.shutDown() }
        let judge = Judge(lab, workbench)
        let byFactor = Dictionary(grouping: handIns.indices) {
            judge.timeFactor(for: (try? handIns[$0].text.get()) ?? "")
        }
        for (factor, places) in byFactor.sorted(by: { $0.key < $1.key }) {
            judge.judgeInProcesses(
                count: places.count, seconds: options.secondsPerFile * factor, width: jobs,
                work: { judgeHandIn(handIns[places[$0]], in: lab, fresh: fresh) },
                finished: { finished(places[$0], $1) })
        }
    }

    private func judgeHandIn(
        _ handIn: ReceivedHandIn, in lab: Lab, fresh: LabWorkbench.FreshSession?
    )
        -> Verdict
    {
        let judge = Judge(handIn.seed.map(lab.with(seed:)) ?? lab, workbench)
        switch handIn.text {
        case .failure(let refusal): return judge.unreadable(texts.refused(refusal))
        case .success where options.takesOnlyProofs && !handIn.label.isProof:
            return judge.refused(texts.isNoProof(lab))
        case .success(let text):
            return judge.verdict(
                ofFile: text, in: handIn.seed == nil ? fresh : nil,
                convertAndJudge: convertAndJudge)
        }
    }

    /// Returns the verdict of a hand-in whose lab is unknown, cannot be loaded, or is left out by `--lab`.
    private func unjudged(_ handIn: ReceivedHandIn) -> Verdict {
        if handIn.isOfOtherLab { return Verdict(.failed) }
        if case .failure(let refusal) = handIn.text {
            return Verdict(.broken, reason: texts.refused(refusal))
        }
        if let name = handIn.lab {
            do { _ = try workbench.library?.lab(name) } catch {
                return Verdict(.broken, reason: error.description)
            }
        }
        let number = HandInPath(handIn.path).labNumber
        return Verdict(.broken, reason: number.map(texts.noSuchLab) ?? texts.whichLab)
    }

    // MARK: - Rows

    private func row(for handIn: ReceivedHandIn, _ verdict: Verdict, isOfClass: Bool)
        -> GradeReport.Row
    {
        var handIn = handIn
        for case (let index, .otherLab(let name)) in handIn.doubts.enumerated() {
            handIn.doubts[index] = .otherLab(label(ofLab: name))
        }
        let isRefused = options.takesOnlyProofs && !handIn.label.isProof
        guard verdict.outcome != .broken, !isRefused, !handIn.isOfOtherLab,
            case .success(let text) = handIn.text
        else { return GradeReport.Row(handIn, verdict) }
        if verdict.kind == .proof || handIn.label.isProof {
            // Trust an unsealed proof if a class server has collected it, because only that server
            // and the teacher can write to its folder.
            if !verdict.isSealed, !verdict.replayDiffers, !isOfClass {
                handIn.doubts.append(.unsealed)
            }
            if verdict.replayDiffers { handIn.doubts.append(.replayDiffers) }
        } else if verdict.points == 0 {
            handIn.doubts.append(.noWork(lab: label(ofLab: handIn.lab ?? "")))
        } else if options.hasClassWord {
            handIn.doubts.append(.consoleText)
        } else if let gap = verdict.unchecked, verdict.release == nil {
            handIn.doubts.append(.incompleteText(gap))
        }
        if verdict.points > 0, let lab = labs.first(where: { $0.name == handIn.lab }),
            ModelSolution(lab).matches(text, workbench)
        {
            handIn.notes.append(texts.isModelSolution)
        }
        if handIn.hasAddedLines { handIn.notes.append(texts.hasAddedLines(handIn.path)) }
        return GradeReport.Row(handIn, verdict)
    }

    /// Returns the `--lab` argument that selects the lab `name`, such as `net/2` for `net.02-a-reader`.
    private func label(ofLab name: String) -> String {
        if let drill = DrillName(name) { return drill.task?.examName ?? name }
        return (labs.first { $0.name == name } ?? (try? workbench.library?.lab(name)))?.label
            ?? name
    }

    /// If the hand-in belongs to a group, returns one copy of `row` for each member. Otherwise
    /// returns only `row`.
    private func rowsOfMembers(_ row: GradeReport.Row) -> [GradeReport.Row] {
        guard !row.handIn.members.isEmpty else { return [row] }
        return row.handIn.members.map { member in
            var own = row
            own.handIn.learner = member
            own.handIn.notes.append(texts.ofGroup(row.handIn.learner))
            return own
        }
    }

    private func missingRows(besides handIns: [ReceivedHandIn]) -> [GradeReport.Row] {
        Set(options.expectedLearners).subtracting(handIns.flatMap(\.owners)).sorted().map {
            learner in
            GradeReport.Row(
                ReceivedHandIn(learner: learner, path: ""),
                Verdict(.missing, reason: texts.nothingHandedIn))
        }
    }
}

extension Verdict {
    /// Returns the verdict with its steps in the lab's order. The judge lists the finished steps first.
    fileprivate func withSteps(inOrderOf lab: Lab) -> Verdict {
        let ordered = lab.steps.compactMap { step in steps.first { $0.name == step.name } }
        var verdict = self
        // If the hand-in was made for a version of the lab with different steps, keep the hand-in's order.
        if ordered.count == steps.count { verdict.steps = ordered }
        return verdict
    }
}
