import Machine
package import Simulation
package import Userland

/// A learner's terminal without a screen: lines are fed in, and what would be seen is recorded.
///
/// ```
/// feed(.line) ─▶ readLine ─▶ a shell, or whatever runs in front of it
///                                │ show
///      screen, onOutput ◀────────┘
/// ```
/// The session's driver checks `isWaiting`: a command has ended when a prompt is shown.
///
/// A prompt always starts on a new line. A real terminal would show it directly after output that
/// has no final newline, as curl's often does.
package final class SessionTerminal: ShellTerminal, EditingTerminal, Sendable {
    /// What a person can do at a keyboard.
    package enum Input: Sendable, Hashable {
        case line(String)
        /// Ctrl-D.
        case endOfFile
        /// Ctrl-C.
        case interrupt
    }

    /// A piece of what the screen shows.
    package enum Shown: Sendable {
        /// Bytes of a program.
        case output([UInt8])
        /// A prompt with what was typed at it.
        case echo(String)
    }

    /// The kind of process that reads the next line.
    package enum Reader: Sendable {
        case shellOnMaster
        /// A shell in a container or on another machine.
        case shellElsewhere
        case program
    }

    private struct State {
        var output = TerminalOutput()
        /// The files of the machine on which the first shell runs.
        var masterFiles: FileSystem?
        var isAtLineStart = true
        var prompt: String?
        var input: [Input] = []
        var lastStatus: Int32 = 0
        var hasEnded = false
        var isEchoOn = true
        /// Whether a shell in a real container waits for a line.
        var isAtRemotePrompt = false
        var editorText: [String]?
        var shell: ShellSession?
        var loginShell: ShellSession?
        var containerWords: ContainerWords?
        var onShown: (@Sendable (Shown) -> Void)?
    }
    /// Empty for the first terminal.
    package let name: String
    package let interrupts: InterruptStack
    package let simulation: Simulation
    private let state: Confined<State>
    private let readers: WaitQueue
    private let editor: SessionEditor?

    package init(_ simulation: Simulation, name: String = "", editor: SessionEditor? = nil) {
        self.simulation = simulation
        self.name = name
        self.editor = editor
        interrupts = InterruptStack(simulation)
        state = Confined(simulation, State())
        readers = WaitQueue(simulation)
    }

    package var size: TerminalSize { TerminalSize(columns: 120, rows: 40) }

    // MARK: - For programs

    package func show(_ bytes: [UInt8]) {
        guard let last = bytes.last, !simulation.isShutDown else { return }
        state.value.isAtLineStart = last == 10
        if outputSize < Defaults.terminalOutputBytes {
            TypedWork.noteOutput(bytes)
            state.value.output.reach(position: simulation.effects.position)
            state.value.output.add(bytes, from: TypedWork.origin)
        }
        state.value.onShown?(.output(bytes))
    }

    package func readLine(prompt: String) async throws(TerminalReadError) -> String? {
        while let line = try await nextLine(prompt: prompt) {
            guard reader == .shellElsewhere, let shell,
                await containerWords?.run(line, typedIn: shell, at: self) == true
            else { return line }
        }
        return nil
    }

    package func readLine(atRemotePrompt prompt: String) async throws(TerminalReadError) -> String?
    {
        state.value.isAtRemotePrompt = true
        defer { state.value.isAtRemotePrompt = false }
        return try await nextLine(prompt: prompt)
    }

    package func setEcho(_ isOn: Bool) { state.value.isEchoOn = isOn }

    private func nextLine(prompt: String) async throws(TerminalReadError) -> String? {
        if simulation.isShutDown { throw .cancelled }
        // The continuation prompt gets no terminal name, because transcripts recognise that prompt by its leading `> `.
        let isPlain = name.isEmpty || prompt.isEmpty || prompt == "> "
        let shown = isPlain ? prompt : "(\(name)) " + prompt
        if !shown.isEmpty, !state.value.isAtLineStart { show([10]) }
        state.value.prompt = shown
        defer { state.value.prompt = nil }
        while state.value.input.isEmpty {
            if state.value.hasEnded { return nil }
            do { try await readers.wait() } catch { throw .cancelled }
        }
        let input = state.value.input.removeFirst()
        let standing = state.value.prompt ?? shown
        switch input {
        case .line(let text):
            state.value.onShown?(.echo(standing + (isEchoOn ? text : "") + "\n"))
            state.value.isAtLineStart = true
            return text
        case .endOfFile:
            state.value.onShown?(.echo(standing))
            return nil
        case .interrupt:
            state.value.onShown?(.echo(standing))
            throw .interrupted
        }
    }

    package func edit(_ request: EditRequest, isShown: Bool) async -> EditResult? {
        var request = request
        request.isOnMaster = request.process.files === state.value.masterFiles
        return await editor?.edit(request, at: self, isShown: isShown)
    }

    /// Returns and clears the text that the next editor at this terminal will write.
    package func takeEditorText() -> [String]? {
        defer { state.value.editorText = nil }
        return state.value.editorText
    }

    /// Records the exit code of the login shell's last command.
    func setStatus(_ status: Int32) { state.value.lastStatus = status }

    /// Records that the login shell has exited.
    func end(_ status: Int32) {
        state.value.lastStatus = status
        state.value.hasEnded = true
        readers.wakeAll()
    }

    /// The shell that reads the lines typed here.
    package var shell: ShellSession? {
        get { state.value.shell }
        set {
            state.value.shell = newValue
            state.value.masterFiles = state.value.masterFiles ?? newValue?.process.files
        }
    }

    /// Whether the current shell is the login shell, so that `exit` would close this terminal.
    package var isInLoginShell: Bool { shell != nil && shell === loginShell }

    var loginShell: ShellSession? {
        get { state.value.loginShell }
        set { state.value.loginShell = newValue }
    }

    /// Copies the definitions of `script` to the login shell, and updates the directory in the current prompt.
    func inherit(from script: ScriptRun) {
        guard let loginShell else { return }
        let before = loginShell.prompt
        script.copyDefinitions(to: loginShell)
        if shell === loginShell, prompt == before { state.value.prompt = loginShell.prompt }
    }

    /// Runs Kubarium's own commands from a container's shell; set while the login shell runs.
    var containerWords: ContainerWords? {
        get { state.value.containerWords }
        set { state.value.containerWords = newValue }
    }

    /// The kind of process that reads the next line. This does not depend on the prompt's text.
    package var reader: Reader {
        if state.value.isAtRemotePrompt { return .shellElsewhere }
        guard let shell, !shell.isRunningLine else { return .program }
        return shell.process.files === state.value.masterFiles ? .shellOnMaster : .shellElsewhere
    }

    /// Whether the innermost shell is in a container, and not on one of the machines.
    package var isInContainer: Bool {
        state.value.isAtRemotePrompt || shell?.process.machine.isContainer == true
    }

    // MARK: - For the user of the terminal

    /// Queues typed input until it is read. Ctrl-C interrupts the foreground program immediately.
    package func feed(_ input: Input) {
        if input == .interrupt, state.value.prompt == nil {
            state.value.input = []
            interrupts.interrupt()
            return
        }
        state.value.input.append(input)
        readers.wakeOne()
    }

    func suspend() { if prompt == nil { shell?.suspend() } }

    package func divertSuspension(to handler: @escaping @Sendable () -> Void)
        -> @Sendable () -> Void
    {
        guard let shell else { return {} }
        return shell.divertSuspension(to: handler)
    }

    /// Sets the text that the next editor will write.
    package func prepareEditor(_ lines: [String]?) { state.value.editorText = lines }

    /// Whether a process is waiting for a line and no input is queued.
    package var isWaiting: Bool { state.value.prompt != nil && state.value.input.isEmpty }

    /// The current prompt; empty for a program that reads lines without a prompt.
    package var prompt: String? { state.value.prompt }

    /// False while a program reads a password.
    package var isEchoOn: Bool { state.value.isEchoOn }

    /// Whether the login shell has ended.
    package var hasEnded: Bool { state.value.hasEnded }

    /// `$?` of the login shell.
    package var lastStatus: Int32 { state.value.lastStatus }

    /// What programs have written since the last call, without echoes.
    package func takeOutput() -> [UInt8] {
        exchange(&state.value.output, with: TerminalOutput()).bytes
    }

    /// Like `takeOutput`, but also returns the effects since the last call.
    package func takeOutputAndRecord() -> (output: [UInt8], record: CommandRecord) {
        state.value.output.reach(position: simulation.effects.position)
        let record = state.value.output.completing(simulation.effects.take())
        return (takeOutput(), record)
    }

    /// The output that `takeOutput` would return, split into parts by origin.
    package var outputParts: [CommandRecord.OutputPart] {
        state.value.output.completing(.empty).parts
    }

    /// How many bytes `takeOutput` would return.
    var outputSize: Int { state.value.output.bytes.count }

    /// The number of lines that `takeOutput` would return.
    var outputLines: Int { state.value.output.bytes.count { $0 == 10 } }

    /// Sets a listener that is called for everything that the terminal shows.
    package func onShown(_ listener: (@Sendable (Shown) -> Void)?) {
        state.value.onShown = listener
    }
}
