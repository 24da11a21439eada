import Authoring
import Labs
import Session
import Transcript
import Tutor

/// A demonstration's script, played item by item on a cluster of its own and without a screen.
struct Rehearsal {
    let labSession: LabSession
    private(set) var console: SessionConsole
    private let lab: Lab

    init(_ lab: Lab, _ workbench: LabWorkbench) throws {
        labSession = try LabSession(workbench, recording: lab.start)
        LabWorkbench.layOut(lab, in: labSession.session)
        console = SessionConsole(labSession.session)
        self.lab = lab
    }

    var runner: LabRunner { LabRunner(lab, on: console, texts: labSession.texts) }

    /// Goes on in the session that `undo` at a lent prompt has made.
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
