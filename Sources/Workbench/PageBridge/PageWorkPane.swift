import API
import Diagnosis
import Encoding
package import LabPrompt
import Labs
import PageData
import Phrases
import SavedWork
import Scenes
package import Session
import Simulation
import Transcript
import Tutor

/// The terminals beside the one in front, the file editor and the web tab of a learner's page.
///
/// All three work by input to the session, so what they do is in its recording. The editor's check and
/// the web tab type their commands into terminals of their own.
package struct PageWorkPane {
    /// A terminal that the page shows as a tool.
    enum Tool: String { case editor, browser }

    package let labSession: LabSession
    package let page: PageFeed
    private var session: LearnerSession { labSession.session }

    package init(labSession: LabSession, page: PageFeed) {
        self.labSession = labSession
        self.page = page
    }

    /// Whether `input` must wait until readline is not reading a line, because it may replace the session or ask a
    /// question.
    package func needsQuiet(_ input: SessionInput?) -> Bool {
        if case .line(let line)? = input { PromptWord(beginning: line) != nil } else { false }
    }

    package func type(_ input: SessionInput?, at name: String) {
        guard name != session.control.front else { return }
        let isOpen = session.existingTerminal(name)?.hasEnded == false
        if !isOpen, input == .interrupt || input == .endOfFile { return }
        guard
            isOpen || session.openTerminals.count(where: { !$0.hasEnded }) < Defaults.pageTerminals
        else {
            return page.tell(
                Phrase("Close a terminal first.", "请先关闭一个终端。")[labSession.texts.language])
        }
        let terminal = session.terminal(name)
        // Ignore Ctrl-D in the first terminal, because it would end the session.
        if input == .endOfFile, name.isEmpty, terminal.reader == .shellOnMaster { return }
        if let input { labSession.type(input, at: name) }
        session.advance(
            until: { terminal.isWaiting || terminal.hasEnded }, limit: Defaults.sideCommand)
    }

    /// The terminals, other than the one in front, whose command has finished.
    package var due: [String] {
        session.openTerminals.filter {
            $0.name != session.control.front && labSession.isDue(at: $0)
        }.map(\.name)
    }

    /// Judges the finished command at a terminal. If that terminal belongs to a tool, sends the page the result.
    package func finish(at name: String) {
        guard let ended = labSession.finished(at: name).endedCommand,
            let tool = Tool(rawValue: name)
        else { return }
        let problems = tool == .editor ? labSession.problems(in: ended) : []
        page.reply(
            .result,
            [
                "tool": .string(name), "command": .string(ended.command?.input.first ?? ""),
                "output": .string(
                    String(
                        ended.result.output.joined(separator: "\n").prefix(Defaults.pageTextBytes))),
                "isGood": .bool(ended.result.exitCode == 0),
                "problems": .array(
                    problems.map { ["line": Value(count: $0.line), "text": .string($0.text)] }),
            ])
    }

    /// Sends the browser the proofs to save, or tells the learner why there is none.
    ///
    /// A proof has the learner's name. If that is needed and `learner` has none, the page is told to ask for it.
    package func download(ofExam: Bool, learner: String?) {
        if labSession.needsLearnersName, learner?.trimmed.isEmpty != false {
            let last = labSession.store?.learner ?? ""
            return page.reply(.askName, ["of": ofExam ? "exam" : "lab", "learner": .string(last)])
        }
        do {
            let proofs = try labSession.proofs(ofExam: ofExam, learner: learner)
            for proof in proofs {
                page.reply(.download, ["name": .string(proof.name), "text": .string(proof.text)])
            }
            if proofs.count == 1 { page.tell(proofs[0].notes.joined(separator: " · ")) }
        } catch { page.tell(error.description) }
    }

    private func run(_ command: String, in tool: Tool) {
        if session.existingTerminal(tool.rawValue)?.isWaiting == false {
            type(.interrupt, at: tool.rawValue)
        }
        type(.line(command), at: tool.rawValue)
    }

    package func check(_ name: String) {
        run(
            "kubectl apply --dry-run=server -f " + Workspace.path(of: name).asShellWord, in: .editor
        )
    }

    package func visit(_ label: String, path: String) {
        guard
            let site = Site.all(in: ClusterReader(session.cluster)).first(where: {
                $0.label == label
            })
        else {
            return page.tell(
                Phrase("\(label) is gone.", "\(label) 已不存在。")[labSession.texts.language])
        }
        run(site.command(path: path), in: .browser)
    }

    package func write(_ text: String, to name: String, replacing: Bool) {
        guard replacing || session.home.contents(of: name) == nil else {
            return page.tell(
                Phrase(
                    "Not saved: \(name) exists, and the editor has not opened it. Choose another name, or use vi.",
                    "未保存：\(name) 已存在，而编辑器没有打开过它。请换一个名字，或使用 vi。")[labSession.texts.language])
        }
        let isName = name.parts(between: "/").allSatisfy { !["", ".", ".."].contains($0) }
        guard isName, labSession.write(text, to: name) else {
            return page.tell(
                Phrase(
                    "\(name) was not saved. Name a file in the home directory, such as web.yaml.",
                    "\(name) 没有保存。请使用主目录中的文件名，例如 web.yaml。")[labSession.texts.language])
        }
        page.reply(.saved, ["name": .string(name), "text": .string(text)])
    }
}
