import API
import Encoding
import Simulation

/// Connects a session's line-based terminal to a shell that runs on a tty in a real container.
///
/// The unfinished last line of the output is treated as the prompt. The container's echo of a typed
/// line is dropped, since the terminal has shown the line already.
struct RemoteShell {
    private enum Event: Sendable {
        case output([UInt8])
        /// The bytes to send, and the line that the container will echo.
        case typed([UInt8], echo: String?)
    }

    private let simulation: Simulation
    private let remote: RemoteSession
    private let terminal: any Terminal
    private let events: Mailbox<Event>
    /// The output since the last end of a line.
    private var unfinished: [UInt8] = []
    /// The expected rest of the echo. Spaces are removed, because the container may wrap the line.
    private var echo: Substring?

    /// How long the output must pause after a shell's prompt before a line is read.
    private static let promptPause = Duration.milliseconds(100)
    /// How long the output must pause after any other text before a line is read.
    private static let programPause = Duration.seconds(2)
    /// An unfinished line with more bytes than this is not treated as a prompt.
    private static let longestPrompt = 4096
    private static let interrupt: UInt8 = 3
    private static let endOfFile: UInt8 = 4
    private static let suspend: UInt8 = 26

    /// Returns `command`, modified to connect its tty to `terminal` when it starts.
    static func joining(
        _ command: RemoteCommandRequest, to terminal: any Terminal, _ simulation: Simulation
    ) -> RemoteCommandRequest {
        RemoteCommandRequest(
            stdin: command.stdin, stdout: command.stdout, stderr: command.stderr, tty: command.tty
        ) { () async throws(Status) in
            let remote = try await command.start()
            let events = Mailbox<Event>(simulation)
            let local = RemoteSession(simulation, terminal: terminal) {
                events.send(.typed([suspend], echo: nil))
            }
            simulation.spawn("remote shell") {
                var shell = RemoteShell(simulation, remote, terminal, events)
                await shell.run()
                local.finish((try? await remote.wait()) ?? .exited(code: 130))
            }
            simulation.spawn("remote shell's caller") {
                try? await local.waitForDeparture()
                remote.abandon()
            }
            return local
        }
    }

    private init(
        _ simulation: Simulation, _ remote: RemoteSession, _ terminal: any Terminal,
        _ events: Mailbox<Event>
    ) {
        self.simulation = simulation
        self.remote = remote
        self.terminal = terminal
        self.events = events
    }

    private mutating func run() async {
        let events = events
        let remote = remote
        let token = terminal.interrupts.push { events.send(.typed([Self.interrupt], echo: nil)) }
        defer { terminal.interrupts.remove(token) }
        simulation.spawn("remote output") {
            while let bytes = try? await remote.standardOutput.read() {
                events.send(.output(bytes))
            }
            events.finish()
        }
        var reader = read()
        while let event = try? await events.next() {
            reader.cancel()
            await reader.value
            switch event {
            case .output(let bytes): take(bytes)
            case .typed(let keys, let line):
                unfinished = []
                echo = line.map { $0.filter { !$0.isWhitespace }[...] }
                try? await remote.standardInput.write(keys)
            }
            reader = read()
        }
        reader.cancel()
        await reader.value
        terminal.show(Array(Self.plain(unfinished).utf8))
    }

    /// Reads a line after the output has paused.
    private func read() -> Task<Void, Never> {
        let prompt = Self.plain(unfinished)
        let isShell = ["# ", "$ ", "> "].contains(where: prompt.hasSuffix)
        return simulation.spawn("remote input") { [simulation, terminal, events] in
            let pause = isShell ? Self.promptPause : Self.programPause
            guard (try? await simulation.sleep(for: pause)) != nil else { return }
            do throws(TerminalReadError) {
                let line =
                    isShell
                    ? try await terminal.readLine(atRemotePrompt: prompt)
                    : try await terminal.readLine(prompt: prompt)
                events.send(
                    .typed(line.map { Array($0.utf8) + [10] } ?? [Self.endOfFile], echo: line))
            } catch {
                if error == .interrupted { events.send(.typed([Self.interrupt], echo: nil)) }
            }
        }
    }

    private mutating func take(_ bytes: [UInt8]) {
        if bytes.contains("\u{1b}[?1049h".utf8) {
            terminal.show(Array(Self.noFullScreen.utf8))
        }
        var lines = (unfinished + bytes).split(separator: 10, omittingEmptySubsequences: false)
        unfinished = Array(lines.removeLast())
        for line in lines.map({ Self.plain(Array($0)) }) {
            let visible = line.filter { !$0.isWhitespace }
            if let rest = echo.take(), rest.hasPrefix(visible) {
                if rest.count > visible.count { echo = rest.dropFirst(visible.count) }
            } else {
                terminal.show(Array(line.utf8) + [10])
            }
        }
        if unfinished.count > Self.longestPrompt { terminal.show(exchange(&unfinished, with: [])) }
    }

    private static let noFullScreen =
        "Kubarium cannot show a full-screen program of a real container. Leave it (vi: :q!), "
        + "and use your own kubectl for it.\n"

    /// The text after the last carriage return, without escape sequences.
    private static func plain(_ bytes: [UInt8]) -> String {
        String(decoding: bytes.split(separator: 13).last.map(Array.init) ?? [], as: UTF8.self)
            .replacing(/\x{1b}(\[[0-9;?]*[A-Za-z]|\][^\x{07}]*\x{07})/, with: "")
    }
}
