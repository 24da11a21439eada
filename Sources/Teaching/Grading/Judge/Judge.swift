import Cluster
import Drills
package import Evidence
import LabPrompt
package import Labs
import Session
package import Tutor

/// Computes the points that a hand-in earns in a lab. The prompt, `verify`, `grade` and the class all use this type.
///
/// A console text is text that a learner has copied from a terminal. A receipt records one finished
/// step and its points. A proof's seal holds its receipts and a checksum.
///
/// ```
/// a proof, alone or below a text ──▶ RecordedWork(proof:) ──┐
/// a stored screen with stamps ──▶ the migrator's proof ─────┼──▶ judgeWork ──▶ Verdict
/// a console text ──▶ ConsoleTextReader ─────────────────────┘
/// ```
/// | the work | what counts |
/// | --- | --- |
/// | a proof of this release and this version of the lab | the receipts of its replay, if that gives the same proof |
/// | the same, but its replay differs | the steps that `ReceiptCheck` finds; nothing if there is no seal |
/// | a proof of another release or version | the seal's receipts that `workbench.trust` accepts, or those of the replay if they are worth more |
/// | a proof of a release without seals | the receipts of its replay, by the goals that the lab had then |
/// | a console text | the receipts of typing it again, without the steps in which an output differs |
///
/// The judge reports facts. Whether an unsealed proof or a console text deserves trust is the grader's decision.
package struct Judge {
    let lab: Lab
    let workbench: LabWorkbench
    /// Whether the verdict on a proof gets the `screen` of its replay.
    var keepsScreen = false
    var texts: Texts { workbench.texts }

    /// - Parameter lab: The lab, with the seed that the work must have used.
    package init(_ lab: Lab, _ workbench: LabWorkbench) {
        self.lab = lab
        self.workbench = workbench
    }

    /// Reads `text`, and judges it in this process.
    ///
    /// - Parameter fresh: An unused session of the lab, which saves starting a cluster.
    package func verdict(of text: String, in fresh: LabWorkbench.FreshSession? = nil) -> Verdict {
        let proof =
            RecordingText.isRecording(text)
            ? text
            : ConsoleTextFile.proof(in: text)
                ?? workbench.migrator.proof(onScreen: text, of: lab, in: workbench.library)
        do {
            guard let proof else {
                var verdict = try judgeConsoleText(workbench.migrator.reworded(text), in: fresh)
                verdict.kind = .consoleText
                return verdict
            }
            let hasTextAbove = ConsoleTextFile.proof(in: text) != nil
            var judge = self
            judge.keepsScreen = keepsScreen || hasTextAbove
            var verdict = try judge.judgeProof(proof, in: fresh)
            verdict.kind = .proof
            verdict.isSealed = Seal(in: RecordingText.withOwnLineEnds(proof)) != nil
            // Compare the text above the proof only if the proof was scored. `limit` holds the
            // lab's total points, and stays nil if the proof was refused.
            let wasScored = verdict.limit != nil
            let isExact = verdict.isSealed && verdict.unchecked == nil && wasScored
            if isExact, hasTextAbove,
                let screen = verdict.screen ?? ConsoleTextFile.screen(of: proof, in: lab, workbench)
            {
                verdict.report(differences(in: text, from: screen), texts)
            }
            if !keepsScreen { verdict.screen = nil }
            return verdict
        } catch { return unreadable(error.description) }
    }

    // MARK: - Reading

    private func judgeProof(_ text: String, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Verdict
    {
        if let release = RecordingText.release(of: text), release > workbench.release {
            return unreadable(texts.madeWithLater(release))
        }
        let work: RecordedWork
        do { work = try RecordedWork(proof: text, of: lab, workbench.migrator) } catch {
            return unreadable(
                error.message + texts.askForFile, line: error.line > 1 ? error.line : nil)
        }
        if let name = work.seal?.lab ?? (lab.course == nil ? nil : RecordingText.lab(of: text)),
            name != lab.name
        {
            return refused(texts.proofOfOther(name, than: lab), line: 1)
        }
        guard !work.origin.hasSeal else { return try judgeWork(work, in: fresh) }
        return try judgeByOriginalGoals(of: work.origin, in: fresh) {
            judge, fresh throws(ClusterError) in
            try judge.judgeWork(work, in: fresh)
        }
    }

    private func judgeConsoleText(_ text: String, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Verdict
    {
        guard let stored = workbench.migrator.screen(text) else {
            return try retypeAndJudge(text, in: fresh)
        }
        return try judgeByOriginalGoals(of: stored.origin, in: fresh) {
            judge, fresh throws(ClusterError) in
            var verdict = try judge.retypeAndJudge(stored.text, in: fresh)
            verdict.release = stored.origin.release
            verdict.note(unchecked: texts.isUnsealed(release: stored.origin.release))
            return verdict
        }
    }

    /// Judges a console text, in which no-break spaces count as spaces.
    ///
    /// A learner may also have pasted such a space into a command, which then failed. So unless the
    /// text passes, it is judged as it is, too, and the better verdict counts.
    private func retypeAndJudge(_ text: String, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Verdict
    {
        let plain = text.withPlainSpaces
        let verdict = try retypeAndJudge(exactly: plain, in: fresh)
        if verdict.outcome == .passed || plain == text { return verdict }
        let literal = try retypeAndJudge(exactly: text, in: nil)
        return literal.points > verdict.points ? literal : verdict
    }

    private func retypeAndJudge(exactly text: String, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Verdict
    {
        guard lab.prelude == nil, lab.drill == nil, lab.course?.kind != .scenario else {
            return refused(texts.takesOnlyProofs(lab), line: 1)
        }
        let readings: [ConsoleText]
        do { readings = try ConsoleText.readings(of: text, in: lab, texts) } catch {
            return refused(error.message, line: error.line)
        }
        let read = try ConsoleTextReader(lab: lab, workbench: workbench).read(readings, in: fresh)
        var verdict = try judgeWork(read.work, in: nil)
        if verdict.outcome != .passed, read.lacksEdit {
            verdict.note(unchecked: texts.editNotCopied(lab))
        }
        return verdict
    }

    /// Judges work that does not list its finished steps, using the goals that the lab had when the
    /// work was made.
    ///
    /// A teacher may have edited a built-in lab. So if the work fails with those goals, it is also
    /// judged with the current goals, and the better verdict counts.
    private func judgeByOriginalGoals(
        of origin: WorkOrigin, in fresh: LabWorkbench.FreshSession?,
        judging: (Judge, LabWorkbench.FreshSession?) throws(ClusterError) -> Verdict
    ) throws(ClusterError) -> Verdict {
        let earlier: Lab?
        do { earlier = try workbench.library?.labWithOriginalGoals(lab, for: origin) } catch {
            return unreadable(error.description)
        }
        guard let earlier else {
            if lab.drill?.isBuilding ?? (workbench.library?.isReleased(lab) == true) {
                return refused(texts.releaseLacked(lab, origin.release), line: 1)
            }
            var verdict = try judging(self, fresh)
            if verdict.outcome != .passed { verdict.unchecked? += texts.hasNoReceipts }
            return verdict
        }
        var then = try judging(Judge(earlier, workbench), earlier.start == lab.start ? fresh : nil)
        then.scale(to: lab.points)
        if then.outcome == .passed { return then }
        let today = try judging(self, nil)
        return today.points > then.points ? today : then
    }

    // MARK: - Judging

    /// Computes the verdict on `work`. Proofs and console texts all get their points here.
    private func judgeWork(_ work: RecordedWork, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Verdict
    {
        var verdict: Verdict
        switch work.source {
        case .consoleText(let session, let differences):
            verdict = scoreRetyping(session, differences: differences, at: work.lastLine)
        case .proof(let text):
            let isCurrent =
                work.seal?.isOf(lab, release: workbench.release)
                ?? (work.origin.release == workbench.release)
            if isCurrent {
                verdict = try judgeCurrentProof(work, proof: text, in: fresh)
            } else if let seal = work.seal {
                verdict = try judgeProofOfOtherVersion(work, seal, in: fresh)
            } else if !work.origin.hasSeal {
                verdict = try judgeUnsealedProof(work, in: fresh)
            } else {
                verdict = refused(texts.headDeparts, line: work.lastLine)
            }
            let carried = verdict.receipts.compactMap(\.carriedFrom?.release)
            verdict.release = (carried + [work.origin.release]).min()
        }
        verdict.marks = work.marks
        return verdict
    }

    /// Returns the verdict on text copied from a terminal, given its replay `session`. If a
    /// command's output differs from the replay, the step that was open at that command earns no
    /// points.
    private func scoreRetyping(_ session: TutorCore, differences: [OutputDifference], at line: Int)
        -> Verdict
    {
        var losses: [String: Loss] = [:]
        for difference in differences.reversed() {
            guard let step = lab.step(at: difference.step) else { continue }
            losses[step.name] = Loss(reason: difference.summary(texts), line: difference.line)
        }
        var verdict = scoreReplay(session, losses: losses, at: line)
        // Report no quiz results, because the replay may have asked the questions in another
        // language than the learner saw.
        verdict.understanding = nil
        verdict.report(differences, texts)
        return verdict
    }
}
