import Encoding
package import Labs
import Phrases
import Practice
import SavedWork
package import Session
import Simulation
import Tutor

/// The operations that the web page can request from a session, other than typing in a terminal.
extension LabSession {
    /// A piece of output that a terminal has shown.
    package struct Printed: Sendable {
        package let terminal: String
        package var bytes: [UInt8]
        /// Whether `bytes` are a prompt followed by typed input, as opposed to output.
        package let isEcho: Bool
        /// The simulated time of the output, in milliseconds since 1970.
        package let at: Int64
        /// Identifies the cluster that produced the output. See `LabSession.generation`.
        package let generation: Int
    }

    /// Whether a command at `terminal` has finished, so that the caller must call ``finished(at:)``.
    package func isDue(at terminal: SessionTerminal) -> Bool { core.follower.isDue(at: terminal) }

    /// A note for each terminal in which a command is still running. Without the note, the learner
    /// would see only an empty screen in that terminal after a replay.
    package var notesOnRunningCommands: [(terminal: String, line: String)] {
        session.openTerminals.filter { !$0.isWaiting && !$0.hasEnded }.compactMap { terminal in
            core.follower.marks.last { $0.terminal == terminal.name }.map {
                let text = Phrase(
                    "`\($0.text)` is still running; Ctrl-C ends it",
                    "`\($0.text)` 仍在运行；按 Ctrl-C 可以结束它")[texts.language]
                return (terminal.name, OwnLines.marked([text]))
            }
        }
    }

    /// Continues a lesson that is paused at a question or a result. The effect is that of Enter,
    /// but nothing is typed into a terminal.
    package func endPause() {
        let events = progress.active.goOn(.nextPhase, texts)
        show(events)
        events.actions.forEach(perform)
    }

    /// Call this when the learner opens the web page's diagrams. If the open step asks the learner to find a
    /// fault, this counts as a hint. Returns the message for the learner, or nil if no new hint was counted.
    package func takeInsight() -> String? {
        guard let key = progress.active.use(.draw) else { return nil }
        // Opening a diagram adds no entry to the recording. List the hint in the recording's
        // header, so that a replay counts the hint too.
        core.plan.spent = (core.plan.spent + [key]).sorted()
        save()
        return texts.countsAsHint(.draw)
    }

    /// Saves `text` from the web page's editor as the file `name` in the master's home directory.
    /// Returns false if the file cannot be written.
    package func write(_ text: String, to name: String) -> Bool {
        feed(.file(path: Workspace.path(of: name), contents: Array(text.utf8)), to: "")
        save()
        return session.home.contents(of: name) == Array(text.utf8)
    }

    /// A file that the browser offers as a download.
    package struct Download {
        package let name: String
        package let text: String
        /// The messages to show with the download.
        package let notes: [String]
    }

    /// Whether the page must ask for the name that goes into a proof. The page asks each time, because
    /// several learners may use one browser. It does not ask if `--learner` has given the name.
    package var needsLearnersName: Bool { store != nil && environment.learner == nil }

    /// Returns the proof of the best attempt at the open lab. If `ofExam` is true, returns a proof
    /// for each task that the learner worked on in the last exam.
    ///
    /// - Parameter learner: The name that the learner has entered; nil if the page has not asked.
    /// - Throws: If there is no such proof.
    package func proofs(ofExam: Bool, learner: String?) throws(LabError) -> [Download] {
        var request = Submission.Request()
        request.name = learner?.withoutControlCharacters.trimmed
        if let problem = request.problem(texts) { throw LabError(problem) }
        if ofExam { try saveUnsavedTask() }
        let exam = ofExam ? try examRunner?.provedTasks(of: nil) : nil
        let labs = ofExam ? exam?.tasks : progress.lab.map { [$0] }
        let unjudged = exam?.problems.unjudged ?? []
        guard let labs, !labs.isEmpty else {
            throw LabError(unjudged.first ?? (ofExam ? texts.noTaskSolved : texts.noLab))
        }
        return try labs.map { lab throws(LabError) in
            let (outcome, lines) = try handIn(
                lab, request, command: "kubarium submit " + argument(for: lab), to: .downloads)
            return Download(name: outcome.path, text: outcome.text, notes: lines + unjudged)
        }
    }

    /// Leaves the open lab, and switches to the cluster that the learner uses outside labs. Refuses
    /// while an exam is running.
    package func openOwnCluster() {
        guard progress.lab != nil else { return }
        if let busy = examRunner?.busy { return say(busy) }
        save()
        leaveLab()
    }
}

extension Texts {
    /// Returns the single line that the terminal shows for a finished step while the web page shows
    /// the details.
    func stepMark(_ place: Int, of lab: Lab) -> String {
        let number = place + 1
        return reached(
            lab.isOptional
                ? Phrase("optional step \(number)", "选做第 \(number) 步")[language]
                : Phrase("step \(number)", "第 \(number) 步")[language])
    }

    var howToDownloadProof: String {
        Phrase(
            "to hand in, choose \"Download the proof\" in the menu at the top right",
            "如需提交，请在右上角的菜单中选择“下载证明”")[language]
    }
}
