import Authoring
import LabPrompt
import Labs
import PageBridge
import REPL
import Session
import Transcript
import Tutor

/// A demonstration's script, played item by item on a cluster of its own and without a screen.
struct DemoRun {
    let labSession: LabSession
    private(set) var console: SessionConsole
    private let lab: Lab
    private let host = TerminalHost(isHidden: true)

    init(_ lab: Lab, _ workbench: LabWorkbench) throws {
        labSession = try LabSession(workbench, recording: lab.start, host: host)
        LabWorkbench.layOut(lab, in: labSession.session)
        console = SessionConsole(labSession.session)
        self.lab = lab
    }

    var runner: LabRunner { LabRunner(lab, on: console, texts: labSession.texts) }

    /// Opens a prompt on this cluster for the teacher, and returns when the teacher leaves it.
    @MainActor
    func lendPrompt(at terminal: String, page: PageFeed?) {
        labSession.session.control.terminal = terminal
        labSession.session.control.pace = .real
        host.isHidden = false
        _ = PromptLoop(labSession, host: host, givesBack: true, page: page).run()
        host.isHidden = true
        // Return to the script's cluster, in case the teacher has opened a lab.
        labSession.comeBack()
        labSession.session.control.pace = .instant
    }

    /// Switches to the current session, because `undo` at the teacher's prompt replaces the session.
    mutating func followSession() { console = SessionConsole(labSession.session) }

    /// What programs in the background have printed since the last call.
    func takeBackground() -> [(terminal: String, lines: [String])] {
        labSession.session.openTerminals.map { ($0.name, SessionConsole.lines($0.takeOutput())) }
            .filter { !$0.lines.isEmpty }
    }

    /// Plays `items`, and keeps nothing of what they show.
    func play(_ items: some Sequence<DemoScript.Item>) {
        for item in items {
            switch item.action {
            case .say: break
            case .settle(let step): _ = runner.settle(step)
            case .type(let command): _ = runner.play(command)
            }
        }
        _ = takeBackground()
    }
}
