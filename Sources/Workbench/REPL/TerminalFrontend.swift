import Editors
import Foundation
import HostTerminal
package import Interaction
package import LabPrompt
package import PageBridge
import Session
import Simulation
import TerminalEditors
import Tutor

/// The frontend for a real terminal. It reads lines with GNU readline, and passes keys, signals and
/// ticks to an `InteractiveSession`.
///
/// Create it before the `LabSession`, which needs `host`. All methods run on the main thread, which owns the simulation.
@MainActor
package final class TerminalFrontend: @preconcurrency Frontend {
    package private(set) lazy var host = InteractiveHost(for: self, appearance: appearance)
    /// Whether output is dropped, for example while a demonstration draws the screen itself.
    package var isHidden = false
    private let appearance: Appearance
    /// The connection to the page of `--page`.
    private let link: PageLink?
    private let editor: LineEditor
    private var snapshots: SessionSnapshots?
    private var size: ScreenSize?

    package init(_ appearance: Appearance = Appearance(), link: PageLink? = nil) {
        self.appearance = appearance
        self.link = link
        editor = LineEditor(isPlain: appearance.isPlain)
    }

    /// Runs until the session ends, and returns its exit code.
    package func run(
        _ labSession: LabSession, settings: InteractiveSession.Settings = .init()
    ) -> Int32 {
        var settings = settings
        settings.hasPage = link != nil
        host.hasOwnEditor = true
        host.canDraw = Screen.canDraw
        let session = InteractiveSession(labSession, host: host, settings: settings)
        let keyboard = Keyboard()
        defer { keyboard.restore() }
        editor.prepare(for: session, in: labSession, showsKeys: keyboard.hasEcho)
        snapshots = settings.isLent ? nil : SessionSnapshots(labSession, session)
        let send = { [self] event in self.send(event, to: session, keyboard) }
        let tick = { [self] in
            if exchange(&size, with: .current) != size { send(.resize(.current)) }
            while let message = link?.receive() { send(.page(message)) }
            send(.tick)
        }
        tick()
        while true {
            keyboard.prepare(for: session.expectation)
            switch session.expectation {
            case .line(let prompt, let isSecret):
                if !session.isAsking, let event = snapshots?.takeIfDue() {
                    // The previous prompt process may have left the terminal in readline's mode.
                    keyboard.restore()
                    send(event)
                } else if let input = editor.read(prompt: prompt, isSecret: isSecret, onIdle: tick)
                {
                    // Reading from a closed terminal looks like Ctrl-D, although the learner did not press it.
                    send(input == .endOfFile && keyboard.isClosed ? .closed : .input(input))
                }
            case .keys:
                let keys = keyboard.readKeys(within: session.timeUntilTick)
                if keys == [] { tick() } else { send(keys.map { .keys($0) } ?? .closed) }
            case .commandRunning(let skipsWait):
                usleep(UInt32(session.timeUntilTick.nanoseconds / 1000))
                keyboard.eventsDuringCommand(takingEnter: skipsWait).forEach(send)
                tick()
            case .ownEditor(let request):
                let editor = LearnerEditor(workspace: labSession.workspace, texts: labSession.texts)
                send(.edited(editor.edit(request)))
            case .ended(let code): return code
            }
        }
    }

    private func send(
        _ event: InteractiveSession.Event, to session: InteractiveSession, _ keyboard: Keyboard
    ) {
        let outputs = session.handle(event)
        // The keyboard's mode changes before the screen does, because the learner may react to the screen at once.
        switch session.expectation {
        case .line(let prompt, _) where prompt == editor.prompt: break
        case _ where editor.isInReadline: editor.abandonLine()
        default: keyboard.prepare(for: session.expectation)
        }
        show(outputs)
    }

    // MARK: - Frontend

    package func show(_ outputs: [InteractiveSession.Output]) {
        var hasMessage = false
        for output in outputs {
            if case .page(let message) = output { link?.send(message) }
            if case .message = output { hasMessage = true }
        }
        if !isHidden { editor.showAbove(outputs.flatMap(\.bytes), hasMessage: hasMessage) }
    }

    package func takeInterrupt(at terminal: String) -> Bool { KeyboardSignals.takeInterrupt() }

    package func returnToSnapshot(for rewind: Rewind) {
        editor.abandonLine()
        snapshots?.restore(rewind)
    }
}
