import Authoring
import Interaction
import LabPrompt
import Labs
import PageBridge
import REPL
import Scenes
import Session
import Transcript
import Tutor

/// A demonstration's script, played item by item on a cluster of its own and without a screen.
@MainActor
struct DemoRun {
    let labSession: LabSession
    private(set) var console: SessionConsole
    private let lab: Lab
    private let frontend: TerminalFrontend

    /// `link` connects to the page that shows the cluster while the teacher types at a prompt.
    init(_ lab: Lab, _ workbench: LabWorkbench, link: PageLink? = nil) throws {
        frontend = TerminalFrontend(link: link)
        frontend.isHidden = true
        labSession = try LabSession(workbench, recording: lab.start, host: frontend.host)
        LabWorkbench.layOut(lab, in: labSession.session)
        console = SessionConsole(labSession.session)
        self.lab = lab
    }

    var runner: LabRunner { LabRunner(lab, on: console, texts: labSession.texts) }

    /// Opens a prompt on this cluster for the teacher, and returns when the teacher leaves it.
    func lendPrompt(at terminal: String, scene: SceneName? = nil) {
        labSession.session.control.terminal = terminal
        labSession.session.control.pace = .real
        var settings = InteractiveSession.Settings()
        settings.isLent = true
        settings.sceneOfDetour = scene
        frontend.isHidden = false
        _ = frontend.run(labSession, settings: settings)
        frontend.isHidden = true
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

    /// Plays `items`, and discards their output.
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
