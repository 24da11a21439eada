import API
import Editors
import Encoding
package import LabPrompt
import Labs
import PageData
import Session
import Simulation
package import Tutor
import Userland

/// The screen of an `InteractiveSession`. It turns what a `LabSession` shows into `Output`, and keeps
/// the open question, editor or pager.
///
/// Create the host before its `LabSession`, which prints while it starts. The host assumes that no
/// person is present until an `InteractiveSession` is created for it.
package final class InteractiveHost: SessionHost {
    /// Whether the page shows the terminals and is the only keyboard, as in `kubarium web` and in a class.
    let isSeat: Bool
    let appearance: Appearance
    /// Whether the frontend can run the learner's own editor.
    package var hasOwnEditor = false
    /// False for a terminal that cannot move its cursor.
    package var canDraw = true
    var size = ScreenSize()

    var question: OpenQuestion?
    var fullScreen: FullScreen?
    /// The request for which the frontend must run the learner's own editor.
    var ownEditor: (request: EditRequest, finish: ([UInt8]?) -> Void)?
    /// True only during `allowingEditors`. At other times, a program cannot open an editor.
    var mayOpenEditor = false
    /// The output that is collected for the pager. Nil unless the running command ends in `less`.
    var pagedOutput: [UInt8]?
    /// The output that has arrived while the pager covers the screen.
    var coveredOutput: [UInt8] = []

    /// How many times programs have printed in the active terminal.
    private(set) var outputCount = 0
    /// Whether the last output of a program in the active terminal ended with a newline.
    private(set) var hasEndedLine = true
    /// Whether the cursor is on a line from `showStatus`.
    private(set) var hasStatus = false

    private(set) weak var labSession: LabSession?
    private weak var frontend: (any Frontend)?
    private var page: PageFeed?
    private var outbox = Outbox()
    private var isCollecting = false
    /// The name of the active terminal.
    private var front = ""
    /// The names of the terminals that have a pane in the page.
    private var panes: [String] = []
    /// The `SessionControl` of the cluster to which `front` and `panes` belong.
    private weak var control: SessionControl?
    /// Kubarium's messages since the last prompt.
    private var unreadMessages = ""

    /// Creates a host that paints Kubarium's own lines with `appearance`.
    package init(for frontend: any Frontend, appearance: Appearance, isSeat: Bool = false) {
        self.frontend = frontend
        self.appearance = appearance
        self.isSeat = isSeat
    }

    func attach(_ labSession: LabSession, page: PageFeed?) {
        self.labSession = labSession
        self.page = page
        updatePanes()
    }

    /// Whether a question, an editor or the pager is receiving the keyboard input.
    var hasModalOpen: Bool { expectation != nil }

    /// Whether the cluster must pause. It pauses for a question or an editor, but not for the pager.
    var stopsCluster: Bool { hasModalOpen && fullScreen?.isPager != true }

    /// The input that the open question, editor or pager expects.
    var expectation: InteractiveSession.Expectation? {
        if let question { return .line(prompt: question.prompt, isSecret: false) }
        if let ownEditor { return .ownEditor(ownEditor.request) }
        return fullScreen == nil ? nil : .keys
    }

    // MARK: - Output

    /// Runs `body`, and returns its output. Outside this method, output goes to the frontend immediately.
    func collectOutput(of body: () -> Void) -> [InteractiveSession.Output] {
        isCollecting = true
        body()
        isCollecting = false
        return outbox.take(forPage: isSeat)
    }

    var hasMuchOutput: Bool { outbox.byteCount >= Defaults.outputBytes }

    private func flush() {
        if !outbox.isEmpty { frontend?.show(outbox.take(forPage: isSeat)) }
    }

    func post(_ message: Value) {
        outbox.add(.page(message))
        if !isCollecting { flush() }
    }

    /// Writes to the active terminal's screen, even while the pager is open.
    func draw(_ codes: String) { outbox.add(.bytes(Array(codes.utf8)), at: front) }

    private func write(_ output: InteractiveSession.Output, at terminal: String) {
        if !isSeat || terminal == front {
            eraseStatus()
            if fullScreen != nil {
                if coveredOutput.count < Defaults.pagedBytes { coveredOutput += output.bytes }
                return
            }
        }
        outbox.add(output, at: terminal)
        if !isCollecting { flush() }
    }

    package func show(_ shown: LabSession.Shown) {
        updatePanes()
        if case .own(let text) = shown { unreadMessages += text }
        show(shown, at: front)
    }

    package func show(_ shown: LabSession.Shown, at terminal: String) {
        if isSeat, Tool(rawValue: terminal) != nil { return }
        switch shown {
        case .output(let bytes) where !isSeat || terminal == front:
            if let count = pagedOutput?.count {
                if count < Defaults.pagedBytes { pagedOutput? += bytes }
                return
            }
            outputCount += 1
            hasEndedLine = bytes.last == UInt8(ascii: "\n")
            write(.bytes(bytes), at: terminal)
        case .output(let bytes): write(.bytes(bytes), at: terminal)
        case .echo(let text, let isPlayed):
            if isPlayed, !text.isEmpty { write(.bytes(Array(text.utf8)), at: terminal) }
        case .own(let text): write(.message(appearance.paint(text)), at: terminal)
        }
    }

    /// Shows a message from Kubarium that is not part of the session's history.
    func say(_ sentence: String) {
        show(.own(OwnLines.wrapped(OwnLines.marked([sentence]), to: size.columns)), at: front)
    }

    /// Shows a temporary line, which the next output replaces.
    func showStatus(_ line: String) {
        draw("\r\(line)\u{1b}[K")
        hasStatus = true
    }

    func eraseStatus() {
        if exchange(&hasStatus, with: false) { draw("\r\u{1b}[K") }
    }

    // MARK: - Panes

    /// Notes that the learner has a prompt, and so has seen the messages above it.
    func notePrompt() { unreadMessages = "" }

    /// Directs Kubarium's messages to the pane of the active terminal, and clears the panes of ended terminals.
    func updatePanes() {
        guard isSeat, let session = labSession?.session else { return }
        let open = session.openTerminals.filter { !$0.hasEnded }.map(\.name)
        let isReplaced = control !== session.control
        // After `undo`, keep the same terminal active if it is still open.
        if isReplaced, open.contains(front) { session.control.front = front }
        control = session.control
        // Clear each ended terminal's pane, so that a new terminal with the same name starts with an empty screen.
        for name in exchange(&panes, with: open) where !name.isEmpty && !open.contains(name) {
            outbox.add(.bytes(Array("\u{1B}c".utf8)), at: name)
        }
        let former = exchange(&front, with: session.control.front)
        // Repeat the messages that would disappear with the closed pane.
        if isReplaced, former != front { show(.own(unreadMessages), at: front) }
    }

    // MARK: - SessionHost

    package var hasPanes: Bool { isSeat }

    package var isTerminal: Bool { labSession != nil }

    package var columns: Int { isTerminal ? size.columns : UnattendedHost.columns }

    package var rows: Int { isTerminal ? size.rows : .max }

    package var isReadAloud: Bool { appearance.isPlain }

    package func showing<Result>(_ note: String, during work: () -> Result) -> Result {
        guard isTerminal, !appearance.isPlain else { return work() }
        showStatus(Texts.mark + note)
        flush()
        defer { eraseStatus() }
        return work()
    }

    package func takeInterrupt() -> Bool {
        guard isTerminal else { return false }
        flush()
        return frontend?.takeInterrupt(at: front) == true
    }

    package func didCause(_ events: [TutorEvent]) { page?.take(events) }

    package func didPrint(_ printed: LabSession.Printed) { page?.take(printed) }

    package func didPlayCommand(in labSession: LabSession) {
        page?.publishPlayedCommand(in: labSession)
    }

    package func returnToSnapshot(for rewind: Rewind) {
        flush()
        frontend?.returnToSnapshot(for: rewind)
    }
}
