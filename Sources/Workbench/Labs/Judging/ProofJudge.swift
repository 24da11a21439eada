package import Cluster
import Session
import Simulation

/// Judges a session that was saved as a proof: replays it, and looks at what was reached.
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
    private let programs: Set<String>
    private var texts: Texts { workbench.texts }

    /// `programs` is `Judge.programs(of: lab)`, for a caller that judges many proofs.
    package init(_ lab: Lab, _ workbench: LabWorkbench, programs: Set<String>? = nil) {
        (self.lab, self.workbench) = (lab, workbench)
        self.programs = programs ?? Judge.programs(of: lab)
    }

    /// The result of checking a proof.
    package struct Judgement: Sendable {
        /// What is wrong; nil if the proof passes.
        package var finding: Finding?
        /// The steps that the replay has done; none if the proof is not to be believed.
        package var book = ProgressBook()
        /// What a teacher should know about a proof that is judged all the same.
        package var note: String?
    }

    /// Replays `text`, in `fresh` if the lab's cluster is booted already.
    ///
    /// **Throws** if no cluster can be made.
    package func judge(_ text: String, in fresh: LabWorkbench.FreshSession? = nil)
        throws(ClusterError) -> Judgement
    {
        let text = RecordingText.withOwnLineEnds(text)
        let recording: SessionRecording
        do { recording = try RecordingText.parse(text) } catch {
            return Judgement(
                finding: Finding(line: error.line, message: error.message, next: nil))
        }
        if let finding = refusal(of: recording) { return Judgement(finding: finding) }
        let labSession = try LabSession(workbench, recording: recording, fresh: fresh, known: lab)
        let isAsThen = labSession.replayedProof.rendered.utf8.elementsEqual(text.utf8)
        if !isAsThen, let finding = Self.departure(of: text, from: labSession, texts) {
            return Judgement(finding: finding)
        }
        let book = labSession.progress.book
        let note = isAsThen ? nil : texts.earlierRelease(recording.release)
        guard let step = lab.steps.first(where: { book.mark($0, of: lab) == nil }) else {
            return Judgement(book: book, note: note)
        }
        let line = text.utf8.count { $0 == 10 }
        let goal = openGoal(of: step, in: labSession).map { ": \($0)" } ?? ""
        return Judgement(
            finding: Finding(line: line, message: texts.missing(step.name) + goal, next: nil),
            book: book, note: note)
    }

    /// The first thing that `check` would say about `step` at the end of the session.
    private func openGoal(of step: Lab.Step, in labSession: LabSession) -> String? {
        let progress = labSession.progress
        guard lab.format > 1, progress.lab?.name == lab.name, progress.step?.name == step.name
        else { return nil }
        let view = SessionConsole(labSession.session)
        let goals = OpenGoals(step, facts: lab.facts(of: step), in: view, texts).sentences
        // Only the session knows which of the facts have been seen.
        let report = progress.report(texts, in: view)
        return goals.first { report.contains("## \($0)\n") }
    }

    /// What needs no replay to be told.
    func refusal(of recording: SessionRecording) -> Finding? {
        guard recording.seed == lab.seed else {
            return Finding(line: 2, message: texts.otherSeed(lab.seed), next: nil)
        }
        let nodes = workbench.topology.nodes.count
        guard recording.nodeCount == nodes else {
            return Finding(line: 3, message: texts.otherCluster(nodes), next: nil)
        }
        guard recording.etcdMembers == lab.etcdMembers else {
            return Finding(line: 4, message: texts.otherEtcd(lab), next: nil)
        }
        let first = Self.headLines(of: recording) + 1
        let start = Simulation(seed: lab.seed).now
        let last = recording.entries.last?.instant ?? start
        guard last <= start.advanced(by: Session.Defaults.recordingSpan) else {
            return Finding(line: first, message: texts.headDeparts, next: nil)
        }
        for (index, entry) in recording.entries.enumerated() {
            guard case .line(let line) = entry.input,
                let name = Redefinition.find(in: [line], protecting: programs)
            else { continue }
            return Finding(line: first + index, message: texts.redefined(name), next: nil)
        }
        return nil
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
        let command = labSession.state.follower.marks.last { $0.index <= entry }?.text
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
