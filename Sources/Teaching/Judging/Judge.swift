import Cluster
import Drills
package import Evidence
package import Labs
package import Session
package import Tutor

/// Computes the points that a hand-in earns in a lab. The prompt, `verify`, `grade` and the class all use this type.
///
/// A console text is text that a learner has copied from a terminal. A receipt records one finished
/// step and its points. A proof's seal holds its receipts and a checksum.
///
/// | the work | what counts |
/// | --- | --- |
/// | a proof of this release and this version of the lab | the receipts of its replay, if that gives the same proof |
/// | such a proof, if its replay differs | the steps that `ReceiptCheck` finds; nothing if there is no seal |
/// | a proof of another release or version | the seal's receipts that `workbench.trust` accepts, or those of the replay if they are worth more |
/// | a console text | the receipts from retyping its commands, except for steps in which an output differs |
///
/// The judge reports facts. Whether an unsealed proof or a console text deserves trust is the grader's decision.
package struct Judge {
    /// A function that converts a handed-in `text` if necessary, and then has `judge` compute the verdict.
    package typealias Conversion =
        @Sendable (_ text: String, _ judge: Judge, _ fresh: LabWorkbench.FreshSession?) -> Verdict
    /// A function that replays a recording, and captures the terminal's output.
    package typealias ScreenReplay =
        (SessionRecording, Lab, LabWorkbench, LabWorkbench.FreshSession?) throws
        -> (core: TutorCore, screen: ReplayedScreen)

    package var lab: Lab
    package let workbench: LabWorkbench
    /// The function that replays a proof to capture the verdict's `screen`; nil if no screen is wanted.
    package var screenReplay: ScreenReplay?
    package var texts: Texts { workbench.texts }

    /// - Parameter lab: The lab, with the seed that the work must have used.
    package init(_ lab: Lab, _ workbench: LabWorkbench) {
        self.lab = lab
        self.workbench = workbench
    }

    /// Judges a proof or a console text in this process.
    ///
    /// - Parameter fresh: An unused session of the lab. Passing one avoids starting a cluster.
    package func verdict(of text: String, in fresh: LabWorkbench.FreshSession? = nil) -> Verdict {
        let isProof = RecordingText.isRecording(text)
        do {
            var verdict =
                isProof ? try judgeProof(text, in: fresh) : try retypeAndJudge(text, in: fresh)
            verdict.kind = isProof ? .proof : .consoleText
            verdict.isSealed = isProof && Seal(in: RecordingText.withOwnLineEnds(text)) != nil
            return verdict
        } catch { return unreadable(error.description) }
    }

    // MARK: - Proofs

    private func judgeProof(_ text: String, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Verdict
    {
        if let release = RecordingText.release(of: text), release > workbench.release {
            return unreadable(texts.madeWithLater(release))
        }
        let work: RecordedWork
        do { work = try RecordedWork(proof: text, of: lab, workbench) } catch {
            return unreadable(
                error.message + texts.askForFile, line: error.line > 1 ? error.line : nil)
        }
        if let name = work.otherLab {
            return refused(texts.proofOfOther(name, than: lab), line: 1)
        }
        var verdict: Verdict
        if work.seal?.isOf(lab, release: workbench.release) ?? (work.release == workbench.release) {
            verdict = try judgeCurrentProof(work, in: fresh)
        } else if let seal = work.seal {
            verdict = try judgeProofOfOtherVersion(work, seal, in: fresh)
        } else {
            verdict = refused(texts.headDeparts, line: work.lastLine)
        }
        verdict.recordOrigin(of: work)
        return verdict
    }

    // MARK: - Console texts

    /// Judges a console text, in which no-break spaces count as spaces.
    ///
    /// A learner may also have pasted such a space into a command, which then failed. So if the
    /// text does not pass, the unmodified text is judged too, and the better verdict is returned.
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
        var verdict = scoreRetyping(
            read.best.core, differences: read.differences, at: read.first.text.lines.count)
        verdict.marks = read.first.marks
        if verdict.outcome != .passed, read.first.lacksEdit {
            verdict.note(unchecked: texts.editNotCopied(lab))
        }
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
        // Report no quiz results, because the replay may have asked the questions in a language
        // other than the learner's.
        verdict.understanding = nil
        verdict.report(differences, texts)
        return verdict
    }
}
