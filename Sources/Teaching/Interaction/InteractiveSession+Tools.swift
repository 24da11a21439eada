import API
import Diagnosis
import Encoding
import LabPrompt
import Labs
import PageData
import Phrases
import SavedWork
import Scenes
import Session
import Simulation
import Transcript
import Tutor

/// A hidden terminal into which one of the page's tools types its commands.
enum Tool: String { case editor, browser }

/// The file editor, the web tab and the downloads of a learner's page.
///
/// The editor and the web tab send ordinary input to the session, so their actions are recorded.
extension InteractiveSession {
    /// Judges the commands that have finished in inactive terminals.
    func finishSideCommands() {
        // Check each terminal again, because judging may replace the cluster or open a question.
        for terminal in session.openTerminals
        where terminal !== front && session.existingTerminal(terminal.name) === terminal
            && !host.hasModalOpen && labSession.isDue(at: terminal)
        {
            finish(at: terminal.name)
            needsUrgentPublish = true
            resetIfClusterReplaced()
        }
    }

    /// Judges the finished command at a terminal. If that terminal belongs to a tool, sends the page the result.
    private func finish(at name: String) {
        guard let ended = labSession.finished(at: name).endedCommand,
            let tool = Tool(rawValue: name)
        else { return }
        let problems = tool == .editor ? labSession.problems(in: ended) : []
        reply(
            .result,
            [
                "tool": .string(name), "command": .string(ended.command?.input.first ?? ""),
                "output": .string(
                    String(
                        ended.result.output.joined(separator: "\n").prefix(
                            PageData.Defaults.pageTextBytes))),
                "isGood": .bool(ended.result.exitCode == 0),
                "problems": .array(
                    problems.map { ["line": Value(count: $0.line), "text": .string($0.text)] }),
            ])
    }

    /// Sends the browser the proofs to save, or tells the learner why there are no proofs.
    ///
    /// If the proofs need the learner's name and `learner` does not supply it, the page is told to ask for the name.
    func download(ofExam: Bool, learner: String?) {
        if labSession.needsLearnersName, learner?.trimmed.isEmpty != false {
            let last = labSession.store?.learner ?? ""
            return reply(.askName, ["of": ofExam ? "exam" : "lab", "learner": .string(last)])
        }
        do {
            let proofs = try labSession.proofs(ofExam: ofExam, learner: learner)
            for proof in proofs {
                reply(.download, ["name": .string(proof.name), "text": .string(proof.text)])
            }
            if proofs.count == 1 { tell(proofs[0].notes.joined(separator: " · ")) }
        } catch { tell(error.description) }
    }

    private func run(_ command: String, in tool: Tool) {
        guard let terminal = openTerminal(tool.rawValue) else { return }
        if !terminal.isWaiting { typeAtSide(.interrupt, at: terminal) }
        if !host.hasModalOpen { typeAtSide(.line(command), at: terminal) }
    }

    func check(_ name: String) {
        run(
            "kubectl apply --dry-run=server -f " + Workspace.path(of: name).asShellWord, in: .editor
        )
    }

    func visit(_ label: String, path: String) {
        guard
            let site = Site.all(in: ClusterReader(session.cluster)).first(where: {
                $0.label == label
            })
        else {
            return tell(
                Phrase("\(label) is gone.", "\(label) 已不存在。")[texts.language])
        }
        run(site.command(path: path), in: .browser)
    }

    func write(_ text: String, to name: String, replacing: Bool) {
        guard replacing || session.home.contents(of: name) == nil else {
            return tell(
                Phrase(
                    "Not saved: \(name) exists, and the editor has not opened it. Choose another name, or use vi.",
                    "未保存：\(name) 已存在，而编辑器没有打开过它。请换一个名字，或使用 vi。")[texts.language])
        }
        let isName = name.parts(between: "/").allSatisfy { !["", ".", ".."].contains($0) }
        guard isName, labSession.write(text, to: name) else {
            return tell(
                Phrase(
                    "\(name) was not saved. Name a file in the home directory, such as web.yaml.",
                    "\(name) 没有保存。请使用主目录中的文件名，例如 web.yaml。")[texts.language])
        }
        reply(.saved, ["name": .string(name), "text": .string(text)])
    }

    private func tell(_ text: String) { page?.tell(text) }

    private func reply(_ type: ToPage, _ value: Value) { page?.reply(type, value) }
}
