package import Labs
package import Tutor
package import Cluster
import Session
import Simulation

/// Judges a proof, or a screen with stamps: replays its session, and looks at what was reached.
///
/// **Invariants**
/// 1. The replay, written as a proof again, has the same lines. So whatever was changed in the file,
///    a line, an instant or a digest, it is rejected; line ends do not count. A proof of an earlier
///    release may have other digests, since some texts have been corrected: only what was typed must
///    be the same then.
/// 2. The steps that count are those that the replay itself has done.
package struct ProofJudge {
    private let lab: Lab
    private let workbench: LabWorkbench
    private var texts: Texts { workbench.texts }

    package init(_ lab: Lab, _ workbench: LabWorkbench) {
        (self.lab, self.workbench) = (lab, workbench)
    }

    /// The result of checking a proof.
    package struct Judgement: Sendable {
        /// What is wrong; nil if the proof passes.
        package var finding: Finding?
        /// The steps that the replay has done; none if the proof is not to be believed.
        package var book = ProgressBook()
        /// What a teacher should know about a proof that is judged all the same.
        package var note: String?
        /// Why steps that the learner's prompt had passed earn nothing, by their names.
        package var refusals: [String: String] = [:]
        package var marks: [CopyMark] = []
        package var understanding: Understanding?
    }

    /// Replays `text`, in `fresh` if the lab's cluster is booted already. Nil if it is neither a proof
    /// nor a screen with stamps.
    ///
    /// **Throws** if no cluster can be made.
    package func judgeIfExact(_ text: String, in fresh: LabWorkbench.FreshSession? = nil)
        throws(ClusterError) -> Judgement?
    {
        if RecordingText.isRecording(text) { return try judge(text, in: fresh) }
        guard let screen = StampedScreen(text, of: lab) else { return nil }
        return try judge(screen, in: fresh)
    }

    /// The same for a text that must be a proof.
    package func judge(_ text: String, in fresh: LabWorkbench.FreshSession? = nil)
        throws(ClusterError) -> Judgement
    {
        let text = RecordingText.withOwnLineEnds(text)
        var judgement = try judge(proof: text, in: fresh)
        judgement.marks.append(CopyMark(.proof, text))
        return judgement
    }

    private func judge(proof text: String, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Judgement
    {
        let recording: SessionRecording
        do { recording = try RecordingText.parse(text) } catch {
            return Judgement(finding: Finding(line: error.line, message: error.message, next: nil))
        }
        if lab.course != nil, let name = RecordingText.lab(of: text), name != lab.name {
            return Judgement(
                finding: Finding(line: 1, message: texts.proofOfOther(name, than: lab), next: nil))
        }
        if let finding = workbench.refusal(of: recording, in: lab) {
            return Judgement(finding: finding)
        }
        let earlier: (lab: Lab, changed: [Int])?
        do {
            earlier = recording.release > 2 ? nil : try workbench.library?.release2(of: lab)
        } catch {
            throw ClusterError(error.description)
        }
        var plan = recording
        plan.entries = []
        let labSession = try LabSession(
            workbench, recording: plan, fresh: fresh, known: earlier?.lab ?? lab)
        let (progress, console) = (labSession.progress, SessionConsole(labSession.session))
        let changed = ChangedSteps(earlier?.changed ?? [], of: lab, texts)
        labSession.onTold = { [name = lab.name] told in
            if progress.lab?.name == name {
                changed.take(told, done: progress.stepIndex, in: console)
            }
        }
        labSession.replay(recording.entries, until: nil)
        let isAsThen = labSession.replayedProof.rendered.utf8.elementsEqual(text.utf8)
        if !isAsThen, let finding = Self.departure(of: text, from: labSession, texts) {
            return Judgement(finding: finding)
        }
        let refused = changed.refused(of: progress.book.doneSteps(of: lab), on: console)
        var judgement = judgement(
            of: labSession, refusing: refused, at: text.utf8.count { $0 == 10 })
        judgement.note = isAsThen ? nil : texts.earlierRelease(recording.release)
        judgement.marks = marks(of: recording)
        return judgement
    }

    /// What a proof and the screen of one session share: nobody else types a line at the same instant.
    /// A pipe does, so its lines are no marks.
    private func marks(of recording: SessionRecording) -> [CopyMark] {
        guard recording.pace == .real else { return [] }
        return recording.entries.dropFirst(lab.prelude?.entries.count ?? 0).compactMap { entry in
            guard case .line(let line) = entry.input else { return nil }
            return CopyMark(.instant, "\(entry.instant.nanosecondsSinceEpoch) \(line)")
        }
    }

    private func judge(_ screen: StampedScreen, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> Judgement
    {
        var recording = screen.recording
        (recording.seed, recording.profile) = (lab.seed, lab.profile)
        recording.nodeCount = (lab.profile?.topology ?? workbench.topology).nodes.count
        if var finding = workbench.refusal(of: recording, in: lab) {
            finding.line = screen.end + 1
            return Judgement(finding: finding)
        }
        let replay = try ScreenReplay(screen, recording, of: lab, workbench, in: fresh)
        let mismatch = ScreenComparison(screen.rows, above: screen.end)
            .firstMismatch(in: replay.exchanges)
        var judgement = judgement(of: replay.labSession, refusing: [], at: screen.end + 1)
        if let row = screen.unfitting {
            judgement.finding = Finding(
                line: row + 1, message: texts.stampLacksLine + texts.proofIsExact(lab), next: nil)
        }
        if let mismatch {
            let finding = Finding(
                line: mismatch.row + 1, message: texts.replayDiffers + texts.proofIsExact(lab),
                difference: mismatch.difference, next: mismatch.exchange.typed)
            let lost = min(mismatch.exchange.steps, lab.steps.count - 1)
            judgement = self.judgement(
                of: replay.labSession, refusing: [(lost, finding.oneLine(texts))], at: finding.line)
            judgement.finding = finding
        }
        judgement.marks = [CopyMark(.proof, screen.stamps.joined())] + marks(of: recording)
        return judgement
    }

    /// The steps that `labSession` has done, without the `refused` ones. The file ends at `line`.
    private func judgement(
        of labSession: LabSession, refusing refused: [(index: Int, goal: String)], at line: Int
    ) -> Judgement {
        let progress = labSession.progress
        var judgement = Judgement()
        if progress.lab?.name == lab.name { judgement.understanding = progress.understanding }
        for (index, goal) in refused { judgement.refusals[lab.steps[index].name] = goal }
        for step in lab.steps where judgement.refusals[step.name] == nil {
            guard let mark = progress.book.mark(step, of: lab) else { continue }
            judgement.book.note(mark, step.name, of: lab.name)
        }
        guard let step = lab.steps.first(where: { judgement.book.mark($0, of: lab) == nil }) else {
            return judgement
        }
        var goal = judgement.refusals[step.name]
        if goal == nil, lab.format > 1, progress.lab?.name == lab.name {
            goal =
                progress.openGoals(texts, in: SessionConsole(labSession.session))?.sentences.first
        }
        let message = texts.missing(step.name) + (goal.map { ": \($0)" } ?? "")
        judgement.finding = Finding(line: line, message: message, next: nil)
        return judgement
    }

    /// The first line at which the replay's own proof is another.
    static func departure(
        of text: String, from labSession: LabSession, _ texts: Texts
    ) -> Finding? {
        let isOfNow = labSession.recording.release == Session.Defaults.release
        func lines(_ text: String) -> [ArraySlice<UInt8>] {
            let lines = Array(text.utf8).split(separator: 10, omittingEmptySubsequences: false)
            return isOfNow ? lines : lines.map(typed)
        }
        let (claimed, replayed) = (lines(text), lines(labSession.replayedProof.rendered))
        let common = zip(claimed, replayed).prefix { $0 == $1 }.count
        if common == claimed.count, common == replayed.count { return nil }
        let entry = common - headLines(of: labSession.recording)
        let command = labSession.command(atEntry: entry)
        return Finding(
            line: common + 1, message: command.map(texts.departs) ?? texts.headDeparts, next: nil)
    }

    /// What a line says of what came in: without its instant, since a cluster of another release
    /// needs another time to come up, and without its digest or blanks at its end.
    private static func typed(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let line = line.dropLast(line.reversed().prefix { $0 == 32 || $0 == 9 }.count)
        let words = line.split(separator: 32)
        let isEntry = line.first == UInt8(ascii: "@") && words.count > 1
        let hasDigest =
            words.count == 2 && words[0].elementsEqual("end".utf8)
            || words.count == 4 && words[2].elementsEqual("told".utf8)
        let start = isEntry ? words[1].startIndex : line.startIndex
        return line[start..<(hasDigest ? words[words.count - 1].startIndex : line.endIndex)]
    }

    private static func headLines(of recording: SessionRecording) -> Int {
        RecordingText(recording).head.count
    }
}
