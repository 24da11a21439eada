import Encoding
package import Machine
package import Simulation

/// A shell that receives its input line by line, such as an interactive shell or the master's prompt.
///
/// It keeps variables, functions and the working directory from line to line. A line that is not
/// yet a whole command is kept too (`wantsMore`), and the next line continues it.
package final class ShellSession: Sendable {
    package let process: Process
    let interpreter: Interpreter
    private let io: Descriptors
    private struct Input {
        var pending = ""
        /// The delimiter of the unfinished here-document in `pending`.
        var delimiter: String?
        var exitStatus: Int32?
        var isRunning = false
        /// What Ctrl-Z does while a line runs.
        var onSuspend: (@Sendable () -> Void)?
        /// A handler that replaces `onSuspend` until the current line ends.
        var diversion: (@Sendable () -> Void)?
    }
    private let input: Confined<Input>

    package init(
        process: Process, dialect: ShellDialect, name: String? = nil, isInteractive: Bool = true
    ) {
        self.process = process
        var state = ShellState(dialect: dialect, name: name ?? dialect.name)
        state.isInteractive = isInteractive
        state.options.insert(.expandAliases)
        if isInteractive, dialect.isBash, process.hasGNUTools {
            state.options.formUnion([.histexpand, .extglob])
        }
        for (name, value) in process.environment {
            state.variables[name] = ShellState.Variable(value: value, isExported: true)
        }
        interpreter = Interpreter(process: process, state: state)
        interpreter.setDefaults()
        io = Descriptors(process.streams)
        input = Confined(process.simulation, Input())
    }

    /// The exit status after `exit`; nil while the session is running.
    package var exitStatus: Int32? { input.value.exitStatus }

    /// Whether the last line ended in the middle of a command.
    package var wantsMore: Bool { !input.value.pending.isEmpty }

    /// Whether a typed line is running. If so, terminal input goes to a program, not to the shell.
    package var isRunningLine: Bool { input.value.isRunning }

    /// `$?`.
    package var lastStatus: Int32 { interpreter.state.lastStatus }

    var shellState: ShellState { interpreter.state }

    /// The value of a variable.
    package func value(_ name: String) -> String? { interpreter.value(name) }

    /// Sets a variable and exports it.
    package func export(_ name: String, _ value: String) {
        interpreter.state.variables[name] = ShellState.Variable(value: value, isExported: true)
    }

    /// What to show before the next line: PS1 expanded, or PS2 in the middle of a command.
    package var prompt: String {
        if wantsMore { return interpreter.value("PS2") ?? "> " }
        return Prompt.expand(interpreter.value("PS1") ?? "", interpreter)
    }

    /// Discards an unfinished command, as Ctrl-C at the prompt does.
    package func abandonInput() {
        input.value.pending = ""
        interpreter.state.lastStatus = 130
    }

    /// Runs a line and returns `$?`. An unfinished command is kept until more lines arrive.
    @discardableResult
    package func run(line: String) async -> Int32 {
        var line = line.replacingSuffix("\r", with: "")
        if !wantsMore, shellState.options.contains(.histexpand),
            line.utf8.contains(where: "!^".utf8.contains)
        {
            do {
                let expanded = try HistoryExpansion(
                    history: shellState.history, next: shellState.nextHistory
                ).expand(line)
                if exchange(&line, with: expanded) != expanded {
                    await io.complain(expanded + "\n")
                }
            } catch {
                await interpreter.complain(error, io)
                return lastStatus
            }
        }
        // Parsing a pasted here-document again for each of its lines would take quadratic time.
        if wantsMore, let delimiter = input.value.delimiter, !line.hasSuffix(delimiter),
            !line.hasPart("\n")
        {
            input.value.pending += line + "\n"
            return interpreter.state.lastStatus
        }
        input.value.delimiter = nil
        let text = input.value.pending + line + "\n"
        do throws(SyntaxError) {
            // First check that the lines form complete commands, so that no partial command runs.
            var check = Parser(text.bytes, interpreter.state, isFinal: false)
            while try check.nextCommand() != nil {}
        } catch {
            if error.wantsMore {
                input.value.pending = text
                if case .openHereDocument(let end) = error { input.value.delimiter = end }
                return interpreter.state.lastStatus
            }
        }
        input.value.pending = ""
        interpreter.remember(text)
        return await run(text, isTyped: true)
    }

    /// Runs a whole text, such as a start-up file or the unfinished command that remains when the input ends.
    @discardableResult
    package func run(text: String) async -> Int32 { await run(text, isTyped: false) }

    private func run(_ text: String, isTyped: Bool) async -> Int32 {
        do {
            interpreter.state.lastStatus = try await interpreter.runText(text, io, isTyped: isTyped)
        } catch let unwind as Unwind {
            switch unwind {
            case .exit(let status):
                interpreter.state.lastStatus = status
                input.value.exitStatus = status
            case .abandon(let status), .leaveFunction(let status):
                interpreter.state.lastStatus = status
            case .leaveLoop, .nextTurn: break
            case .cancelled: interpreter.state.lastStatus = 130
            }
        } catch let failure as ShellFailure {
            await interpreter.complain(failure.message, io)
            interpreter.state.lastStatus = failure.status
        } catch {
            interpreter.state.lastStatus = 1
        }
        return interpreter.state.lastStatus
    }

    /// At the end of input, runs an unfinished command, so that its syntax error is printed.
    package func finishInput() async -> Int32 {
        let text = input.value.pending
        input.value.pending = ""
        if !text.isEmpty { await run(text: text) }
        return interpreter.state.lastStatus
    }

    /// Runs a start-up file if it is there.
    package func source(_ path: String) async {
        guard let bytes = try? process.readFile(path) else { return }
        await run(text: String(decoding: bytes, as: UTF8.self))
    }

    /// Runs the EXIT trap; call it once when the session ends.
    package func close() async {
        let status = interpreter.state.lastStatus
        _ = await interpreter.finish(io) { status }
    }

    // MARK: - With Ctrl-C

    /// Runs a line that Ctrl-C can interrupt: foreground programs get the signal and the line is
    /// abandoned.
    ///
    /// Differs: after `command &` the next prompt waits a moment, so that the command's first
    /// output appears before the prompt.
    package func runInterruptibly(line: String, terminal: any Terminal) async -> Int32 {
        let simulation = process.simulation
        let wasInterrupted = Confined(simulation, false)
        let children = Confined<[RunningProcess]>(simulation, [])
        let lastJob = interpreter.state.lastBackground
        input.value.isRunning = true
        defer { input.value.isRunning = false }
        let task = simulation.spawn("shell line") {
            // A command of several lines is recorded under its first line.
            let first = String((self.input.value.pending + line).prefix { $0 != "\n" })
            let seat = (terminal as? any ShellTerminal)?.name ?? ""
            _ = await simulation.command(first, on: self.process.machine.place, at: seat) {
                await self.run(line: line)
            }
        }
        let token = terminal.interrupts.push { [interpreter] in
            wasInterrupted.value = true
            terminal.show("^C\n".bytes)
            children.value = interpreter.foreground.value
            for child in children.value { child.signal(.interrupt) }
            task.cancel()
        }
        let wasStopped = Confined(simulation, false)
        input.value.onSuspend = { [interpreter, process] in
            let stages = interpreter.foreground.value
            guard !stages.isEmpty, !exchange(&wasStopped.value, with: true) else { return }
            for stage in stages { process.machine.processes.setStopped(true, stage.process.id) }
            terminal.show(
                ("^Z\n"
                    + interpreter.line(
                        for: interpreter.addJob(stages, text: interpreter.state.currentText))).bytes
            )
            task.cancel()
        }
        await task.value
        input.value.onSuspend = nil
        input.value.diversion = nil
        if wasStopped.value { interpreter.state.lastStatus = 148 }
        terminal.interrupts.remove(token)
        if interpreter.state.lastBackground != lastJob {
            try? await simulation.sleep(for: ShellLimits.jobStartPause)
        }
        if wasInterrupted.value {
            for child in children.value { _ = try? await child.wait() }
            interpreter.state.lastStatus = 130
        }
        return interpreter.state.lastStatus
    }

    /// Ctrl-Z: stops the foreground programs and makes them a job.
    ///
    /// Differs: Ctrl-Z gives up the rest of the line, and does nothing while a program reads from the terminal.
    package func suspend() { (input.value.diversion ?? input.value.onSuspend)?() }

    /// See `Terminal.divertSuspension`. The handler is removed when the line ends.
    package func divertSuspension(to handler: @escaping @Sendable () -> Void)
        -> @Sendable () -> Void
    {
        input.value.diversion = handler
        return { [input] in input.value.diversion = nil }
    }

    /// Reads lines until Ctrl-D, `exit`, or the loss of a remote terminal's connection. Returns the exit status.
    package func runInteractively(_ terminal: any Terminal) async -> Int32 {
        let leave = becomeForeground(at: terminal)
        defer { leave() }
        while exitStatus == nil, process.streams.isConnected?() != false {
            do throws(TerminalReadError) {
                guard let line = try await terminal.readLine(prompt: prompt) else {
                    terminal.show("\n".bytes)
                    _ = await finishInput()
                    break
                }
                if process.streams.isConnected?() == false { break }
                _ = await runInterruptibly(line: line, terminal: terminal)
            } catch {
                guard error == .interrupted else { break }
                terminal.show("^C\n".bytes)
                abandonInput()
            }
        }
        await close()
        return lastStatus
    }
}

extension Interpreter {
    /// Variables that every shell sets for itself.
    func setDefaults() {
        let defaults = [
            ("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
            ("IFS", " \t\n"), ("PS2", "> "), ("PS4", "+ "), ("OPTIND", "1"),
            ("PS1", state.dialect.isBash ? "\\s-\\v\\$ " : "\\w \\$ "),
        ]
        for (name, value) in defaults where state.variables[name] == nil {
            state.variables[name] = ShellState.Variable(value: value)
        }
        state.variables["PWD"] = ShellState.Variable(
            value: process.workingDirectory, isExported: true)
        let level = (Int(state.value("SHLVL") ?? "0") ?? 0) &+ 1
        state.variables["SHLVL"] = ShellState.Variable(value: String(level), isExported: true)
    }
}

/// The escapes of PS1.
enum Prompt {
    static func expand(_ format: String, _ shell: Interpreter) -> String {
        var result: [UInt8] = []
        let bytes = format.bytes
        var index = 0
        while index < bytes.count {
            guard bytes[index] == .backslash, index + 1 < bytes.count else {
                result.append(bytes[index])
                index += 1
                continue
            }
            result += value(bytes[index + 1], shell)
            index += 2
        }
        return text(result)
    }

    private static func value(_ letter: UInt8, _ shell: Interpreter) -> [UInt8] {
        let machine = shell.process.machine
        switch letter {
        case UInt8(ascii: "u"): return machine.user.name.bytes
        case UInt8(ascii: "h"):
            return Array(machine.hostname.utf8.prefix { $0 != UInt8(ascii: ".") })
        case UInt8(ascii: "H"): return machine.hostname.bytes
        case UInt8(ascii: "w"): return directory(shell).bytes
        case UInt8(ascii: "W"):
            let shown = directory(shell)
            return shown == "~" ? shown.bytes : Path.name(shown).bytes
        case UInt8(ascii: "$"): return [machine.user.id == 0 ? UInt8(ascii: "#") : .dollar]
        case UInt8(ascii: "s"): return shell.state.dialect.name.bytes
        case UInt8(ascii: "v"): return Array(ShellDialect.bashVersion.utf8.prefix(3))
        case UInt8(ascii: "n"): return [.newline]
        case UInt8(ascii: "e"): return [27]
        case UInt8(ascii: "t"):
            let time = CivilTime(machine.simulation.now, secondsFromUTC: machine.secondsFromUTC)
            return "\(padded(time.hour, 2)):\(padded(time.minute, 2)):\(padded(time.second, 2))"
                .bytes
        case UInt8(ascii: "["), UInt8(ascii: "]"): return []
        case .backslash: return [.backslash]
        default: return [.backslash, letter]
        }
    }

    private static func directory(_ shell: Interpreter) -> String {
        shell.abbreviated(shell.process.workingDirectory)
    }
}
