import Cluster
import Diagnosis
import Labs
import Races
import Scenes
import Session
import Simulation
package import Tutor
import Userland

/// Sends the output of the open cluster's terminals and Kubarium's messages to the `SessionHost`,
/// which displays them.
package final class SessionOutput {
    /// The cluster whose terminals are shown.
    var state: SessionState
    /// Whether all output is suppressed, for example while Kubarium rebuilds a saved attempt.
    var isSilent = false
    /// The notes that have been shown and must not be repeated.
    var said: Set<String> = []
    private let host: any SessionHost
    private let texts: Texts
    private var hidden = HiddenOutput()
    private let echo = SavedFileEcho()

    private var session: LearnerSession { state.core.session }
    /// The host, wrapped so that `@Sendable` closures in the simulation can capture it.
    private var confinedHost: Confined<any SessionHost> { Confined(session.simulation, host) }

    init(_ state: SessionState, host: any SessionHost, texts: Texts) {
        self.state = state
        self.host = host
        self.texts = texts
    }

    // MARK: - The terminals

    /// Starts showing the output of the cluster's terminals.
    func attach() {
        for terminal in session.openTerminals { attach(terminal) }
        session.onTerminal = { [weak self] terminal in self?.attach(terminal) }
        let place = session.cluster.topology.hostSecondsFromUTC
        session.simulation.onEndlessWork { [host = confinedHost] work in
            host.value.show(.own(OwnLines.marked([work.description(secondsFromUTC: place)])))
        }
    }

    /// Stops showing the output of the cluster's terminals. Later output is discarded.
    func detach() {
        hidden = HiddenOutput()
        for terminal in session.openTerminals { terminal.onShown { _ in } }
        session.onTerminal = nil
    }

    private func attach(_ terminal: SessionTerminal) {
        let printed = printed(at: terminal.name)
        let playing = state.playing
        let control = session.control
        terminal.onShown { [confinedHost, hidden, echo, unowned terminal] shown in
            let host = confinedHost.value
            switch shown {
            case .output(let bytes): host.didPrint(printed(bytes, false))
            case .echo(let text): host.didPrint(printed(Array(text.utf8), true))
            }
            switch shown {
            case .output(let bytes)
            where !host.hasPanes && terminal.name != control.terminal && terminal.isWaiting:
                hidden.add(bytes, at: terminal.name)
            case .output(let bytes):
                for piece in echo.shown(bytes) { host.show(piece, at: terminal.name) }
            case .echo(let text): host.show(.echo(text, isPlayed: playing.value), at: terminal.name)
            }
        }
    }

    /// Returns a function that wraps output of `terminal` in a `Printed` value, which adds the
    /// simulated time and identifies the cluster.
    private func printed(at terminal: String)
        -> @Sendable ([UInt8], _ isEcho: Bool) -> LabSession.Printed
    {
        { [generation = state.generation, simulation = session.simulation] in
            LabSession.Printed(
                terminal: terminal, bytes: $0, isEcho: $1,
                at: simulation.now.nanosecondsSinceEpoch / 1_000_000, generation: generation)
        }
    }

    /// Returns the function that opens the host's editor. After a save, a terminal prints a
    /// one-line summary of the changes instead of the whole file.
    func editor() -> SessionEditor.Edit {
        {
            [
                confinedHost, echo, texts, simulation = session.simulation,
                unowned editor = session.editor
            ] request in
            let saved = await simulation.standStill { confinedHost.value.edit(request, then: $0) }
            if confinedHost.value.isTerminal, let saved, editor.openedFiles.last?.isShown == true {
                echo.note(
                    request.name, from: request.contents ?? [], to: saved, texts)
            }
            return saved
        }
    }

    /// Echoes a line that no shell reads, such as `answer b`, together with its prompt.
    func showTyped(_ text: String, at terminal: String) {
        host.show(.echo(text, isPlayed: state.playing.value), at: terminal)
        host.didPrint(printed(at: terminal)(Array(text.utf8), true))
    }

    /// Shows what background jobs printed in the current terminal while the learner was using
    /// another terminal.
    func showHiddenOutput() { say(lines: hidden.take(at: session.control.terminal)) }

    // MARK: - Kubarium's messages

    /// Returns `events` as lines that have the prefix `## ` and are wrapped to the width of the
    /// host's screen.
    package func text(of events: [TutorEvent]) -> String {
        let progress = state.core.progress.active
        let cards = progress.quiz.questions.cards.filter {
            $0.question.place == progress.shown.place
        }
        return EventPrinter(
            texts: texts, addsScriptLines: !host.isTerminal, columns: host.columns,
            rows: host.isReadAloud ? .max : host.rows,
            repliesOnCard: cards.map(\.reply), draw: lines(of:)
        ).text(of: events)
    }

    /// Returns the lines that `draw` would print, without changing the cluster.
    private func lines(of name: SceneName) -> [String]? {
        let maker = SceneMaker(
            ClusterReader(session.cluster), board: session.control.board,
            raceEnd: session.control.race.historyIDAtEnd)
        guard let scene = try? maker.scene(name) else { return nil }
        return host.isReadAloud
            ? scene.sentences(in: texts.language) : scene.lines(in: texts.language)
    }

    /// Shows a message from Kubarium. `text` must already be wrapped and have the prefix `## ` on
    /// each line.
    func show(own text: String) {
        guard !text.isEmpty, !isSilent else { return }
        host.show(.own(text))
        host.didPrint(printed(at: session.control.front)(Array(text.utf8), false))
    }

    /// Shows `text` unchanged, without the prefix `## ` and without wrapping.
    func showAsItIs(_ text: String) { host.show(.output(Array(text.utf8))) }

    func say(_ sentence: String) { say(lines: [sentence]) }

    func say(lines: [String]) { show(own: text(of: [.notes(lines)])) }

    /// Returns true if `note` has not been passed to this method before.
    func isNew(_ note: String) -> Bool { said.insert(note).inserted }
}
