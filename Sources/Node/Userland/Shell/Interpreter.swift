import Machine
import Simulation

/// Executes the syntax tree. Each shell and each subshell has its own interpreter.
///
/// ```
///   run(script) ─▶ and-or lists ─▶ pipelines ─▶ commands ─▶ expansion ─▶ redirection ─▶
///       function │ builtin │ program (a process of the machine)
/// ```
/// **Invariants**
/// 1. A stage of a pipeline, `( )`, `$( )` and `&` run in a process of their own, on a copy of the
///    state; everything else runs in the shell's own task.
/// 2. Every command takes a little simulated time (`ShellLimits`), so no script stops the clock.
/// 3. A command exits early by throwing `Unwind`. A `ShellFailure` is caught at the simple command, which prints the
///    failure as a message.
///
/// `$$` is the PID of the main shell, even in a subshell.
final class Interpreter: Sendable {
    let process: Process
    let shellID: Int

    private let confined: Confined<ShellState>
    /// The processes that this shell waits for; they receive Ctrl-C.
    let foreground: Confined<[RunningProcess]>
    /// The signals that have arrived and whose traps have not run yet.
    let pendingSignals: Confined<[Signal]>
    /// Woken when a child ends or a signal comes.
    let changes: WaitQueue

    init(process: Process, state: ShellState, shellID: Int? = nil) {
        self.process = process
        self.shellID = shellID ?? process.id
        confined = Confined(process.simulation, state)
        confined.value.secondsStart = state.secondsStart ?? process.simulation.now
        foreground = Confined(process.simulation, [])
        pendingSignals = Confined(process.simulation, [])
        changes = WaitQueue(process.simulation)
    }

    var state: ShellState {
        _read { yield confined.value }
        _modify { yield &confined.value }
    }

    // MARK: - Lists

    /// Runs a script. `isTail` means that nothing follows it in this process; `isTyped` means that
    /// it was typed at the prompt.
    @discardableResult
    func run(_ script: Script, _ io: Descriptors, isTail: Bool = false, isTyped: Bool = false)
        async throws -> Int32
    {
        for (index, item) in script.items.enumerated() {
            try await runTraps(io)
            if state.options.contains(.noexec), !state.isInteractive { break }
            state.currentText = item.text
            if isTyped { TypedWork.noteNextCommand() }
            if item.isBackground {
                try startJob(item, io)
                state.lastStatus = 0
            } else {
                let isLast = isTail && index == script.items.count - 1
                try await run(item.list, io, isTail: isLast, isTyped: isTyped)
            }
        }
        try await runTraps(io)
        return state.lastStatus
    }

    private func run(_ list: AndOrList, _ io: Descriptors, isTail: Bool, isTyped: Bool = false)
        async throws
    {
        var pipelines = [(isAnd: true, pipeline: list.first)]
        pipelines += list.rest
        for (index, entry) in pipelines.enumerated() {
            if index > 0, entry.isAnd != (state.lastStatus == 0) { continue }
            if index > 0, isTyped { TypedWork.noteNextCommand() }
            let isLast = index == pipelines.count - 1
            let isCondition = !isLast || entry.pipeline.isNegated
            // In a pipeline negated with `!`, bash still runs the ERR trap unless `-e` is set.
            let hidesFailures =
                !isLast || entry.pipeline.isNegated && state.options.contains(.errexit)
            if hidesFailures { state.conditionDepth += 1 }
            defer { if hidesFailures { state.conditionDepth -= 1 } }
            let status = try await run(
                entry.pipeline, io, isTail: isTail && isLast && !entry.pipeline.isNegated)
            state.lastStatus = status
            if isTyped { await state.onTypedCommand?(entry.pipeline.text, status) }
            let hasFailed =
                status != 0 && !isCondition && state.conditionDepth == 0
                && entry.pipeline.failsByItself
            state.onCommandEnd?(state.line, hasFailed)
            guard hasFailed else { continue }
            if state.functionNames.isEmpty || state.options.contains(.errtrace),
                let action = state.traps.removeValue(forKey: "ERR")
            {
                defer {
                    state.traps["ERR"] = action
                    state.lastStatus = status
                }
                try await runText(action, io, line: state.line)
            }
            if state.options.contains(.errexit) { throw Unwind.exit(status) }
        }
    }

    private func run(_ pipeline: Pipeline, _ io: Descriptors, isTail: Bool) async throws -> Int32 {
        var status: Int32
        let start = process.simulation.now
        let used = pipeline.isTimed ? process.work.usedWithChildren : 0
        if pipeline.commands.count == 1 {
            status = try await run(pipeline.commands[0], io, isTail: isTail && !pipeline.isTimed)
            if pipeline.failsByItself { state.stageStatuses = [status] }
        } else {
            state.line = pipeline.commands[0].line
            status = try await runStages(pipeline.commands, io)
        }
        if pipeline.isTimed {
            let real = start.duration(to: process.simulation.now).inSeconds
            let user = process.work.usedWithChildren - used
            let words = [("real", real), ("user", user), ("sys", 0)].flatMap { name, seconds in
                [
                    name, String(Int(seconds) / 60),
                    String(seconds.truncatingRemainder(dividingBy: 60)),
                ]
            }
            let (head, format) =
                state.dialect.isBash ? ("\n", "%s\t%dm%.3fs\n") : ("", "%s\t%dm %.2fs\n")
            await io.complain(head + text(PrintfFormat(format, words).output))
        }
        if pipeline.isNegated { status = status == 0 ? 1 : 0 }
        return status
    }

    /// Runs the stages of a pipeline concurrently.
    private func runStages(_ commands: [Command], _ io: Descriptors) async throws -> Int32 {
        var children: [RunningProcess] = []
        var previous: BytePipe?
        for (index, command) in commands.enumerated() {
            var stage = io
            let input = previous
            let output = index < commands.count - 1 ? BytePipe(process.simulation) : nil
            if let input { stage.set(0, to: input as any ByteSource) }
            let jobs = Confined(process.simulation, [RunningProcess]())
            if let output {
                stage.set(1, to: output as any ByteSink)
                stage.outputJobs = jobs
            }
            previous = output
            children.append(
                try startSubshell(
                    stage, text: "",
                    onEnd: { [self] in
                        input?.closeReading()
                        if let output { close(output, after: jobs) }
                    },
                    body: { shell, io in try await shell.run(command, io, isTail: true) }))
        }
        let codes = try await wait(for: children)
        state.stageStatuses = codes
        if state.options.contains(.pipefail) { return codes.last { $0 != 0 } ?? 0 }
        return codes.last ?? 0
    }

    /// Ends a pipe once the background jobs that write into it have ended.
    private func close(_ pipe: BytePipe, after jobs: Confined<[RunningProcess]>) {
        guard !jobs.value.isEmpty else { return pipe.closeWriting() }
        process.simulation.spawn("pipe") {
            while let job = jobs.value.popLast() { _ = try? await job.wait() }
            pipe.closeWriting()
        }
    }

    // MARK: - Processes

    /// Starts a subshell: `body` runs on a copy of this shell.
    func startSubshell(
        _ io: Descriptors, text: String, isInBackground: Bool = false,
        onEnd: @escaping @Sendable () -> Void = {},
        body: @escaping @Sendable (Interpreter, Descriptors) async throws -> Int32
    ) throws -> RunningProcess {
        try checkForkLimit()
        var copy = state
        copy.subshellDepth += 1
        copy.traps = state.traps.filter { $0.key == "ERR" && state.options.contains(.errtrace) }
        copy.held = []
        copy.heldForever = []
        copy.isInteractive = false
        copy.onCommandEnd = nil
        copy.loopDepth = 0
        let snapshot = copy
        let shellID = shellID
        let program = InlineProgram { process in
            let shell = Interpreter(process: process, state: snapshot, shellID: shellID)
            let status = await shell.finish(io) { try await body(shell, io) }
            onEnd()
            return status
        }
        return process.machine.processes.start(
            program, arguments: process.arguments,
            environment: Environment(sorting: state.environment),
            workingDirectory: process.workingDirectory, streams: io.streams, on: process.machine,
            parent: process.id, isInBackground: isInBackground)
    }

    private func checkForkLimit() throws {
        guard process.machine.processes.all.count < ShellLimits.processes,
            state.subshellDepth < ShellLimits.subshellDepth
        else {
            let text =
                state.dialect.isBash
                ? "fork: retry: Resource temporarily unavailable"
                : "can't fork: Resource temporarily unavailable"
            throw ShellFailure(text, status: state.dialect.isBash ? 254 : 2)
        }
    }

    /// Waits for a child in the foreground.
    func wait(for child: RunningProcess) async throws -> Int32 { try await wait(for: [child])[0] }

    func wait(for children: [RunningProcess]) async throws -> [Int32] {
        foreground.value += children
        defer { foreground.value.removeAll { child in children.contains { $0 === child } } }
        var codes: [Int32] = []
        do { for child in children { codes.append(try await child.wait()) } } catch {
            // Send SIGHUP to the children, as a closed terminal does. A stopped child has become a job.
            for child in children where !child.process.work.isStopped { child.signal(.hangUp) }
            throw Unwind.cancelled
        }
        return codes
    }

    /// Starts the program that a command names and waits for it.
    func runProgram(
        _ words: [String], environment: [String: String], _ io: Descriptors, isTail: Bool
    ) async throws -> Int32 {
        let executable = try executable(words)
        try await pause(ShellLimits.programStart)
        if isTail, state.traps.isEmpty, state.heldForever.isEmpty {
            return try await replace(with: executable, environment: environment, io)
        }
        try checkForkLimit()
        let child = process.machine.processes.start(
            executable.program, arguments: executable.arguments,
            environment: Environment(sorting: environment),
            workingDirectory: process.workingDirectory, streams: io.streams, on: process.machine,
            parent: process.id)
        return try await wait(for: child)
    }

    /// Replaces this shell with a program, as `exec` does.
    func replace(
        with executable: Executable, environment: [String: String], _ io: Descriptors
    ) async throws -> Int32 {
        let chain = ExecChain.current.extended(at: process.simulation.now)
        guard chain.length <= ShellLimits.callDepth else {
            throw ShellFailure(
                "\(executable.arguments.first ?? ""): maximum script nesting level exceeded "
                    + "(\(ShellLimits.callDepth))", status: 1)
        }
        process.machine.processes.rename(process.id, executable.arguments)
        let same = Process(
            process, executing: executable.arguments,
            environment: Environment(sorting: environment), streams: io.streams)
        throw Unwind.exit(
            await ExecChain.$current.withValue(chain) { await same.run(executable.program) })
    }

    /// Finds the program that a command names.
    func executable(_ words: [String]) throws -> Executable {
        let name = words.first ?? ""
        do throws(LaunchError) {
            return try process.machine.executable(
                for: words, path: state.value("PATH") ?? "",
                workingDirectory: process.workingDirectory, shell: "/bin/sh")
        } catch {
            switch error {
            case .noInterpreter(let path) where state.dialect.isBash:
                let refusal = MissingPrograms.refusal(ofInterpreterOf: path, process)
                throw ShellFailure(
                    "\(name): \(refusal ?? "cannot execute: required file not found")", status: 127,
                    isFatal: false)
            case .notInPath, .noSuchFile, .noInterpreter:
                throw ShellFailure(
                    MissingPrograms.refusal(of: name, on: process.machine)
                        ?? state.dialect.notFound(name),
                    status: 127, isFatal: false)
            case .execFormat(let path):
                let shown = name.contains("/") ? name : path
                let reason = state.dialect.isBash ? "cannot execute binary file: " : ""
                throw ShellFailure(
                    "\(shown): \(reason)Exec format error", status: 126, isFatal: false)
            case .isDirectory:
                let reason = state.dialect.isBash ? "Is a directory" : "Permission denied"
                throw ShellFailure("\(name): \(reason)", status: 126, isFatal: false)
            case .permissionDenied:
                throw ShellFailure("\(name): Permission denied", status: 126, isFatal: false)
            }
        }
    }

    private func startJob(_ item: Script.Item, _ io: Descriptors) throws {
        var inner = io
        // A background job must not consume the shell's input.
        if !state.isInteractive || io.terminal != nil {
            inner.set(0, to: FixedSource(process.simulation))
        }
        if item.list.redirectsOutput { inner.outputJobs = nil }
        let script = Script(
            items: [Script.Item(list: item.list, isBackground: false, text: item.text)])
        let child = try startSubshell(inner, text: item.text, isInBackground: true) { shell, io in
            try await shell.run(script, io, isTail: true)
        }
        inner.outputJobs?.value.append(child)
        let job = addJob([child], text: item.text)
        state.lastBackground = child.process.id
        if state.isInteractive { io.terminal?.show("[\(job.number)] \(child.process.id)\n".bytes) }
    }

    func addJob(_ stages: [RunningProcess], text: String) -> ShellState.Job {
        let job = ShellState.Job(
            number: (state.jobs.map(\.number).max() ?? 0) + 1, stages: stages, text: text)
        state.jobs.append(job)
        TypedWork.report(.change(.shell))
        process.simulation.spawn("job") { [changes] in
            _ = try? await job.process.wait()
            changes.wakeAll()
        }
        return job
    }

    /// Lets a little of the cluster's time pass.
    func pause(_ duration: Duration) async throws {
        do { try await process.work.pass(duration) } catch { throw Unwind.cancelled }
    }

    // MARK: - Traps

    /// Runs the traps of the pending signals.
    func runTraps(_ io: Descriptors) async throws {
        while !pendingSignals.value.isEmpty {
            let signal = pendingSignals.value.removeFirst()
            guard let action = state.traps[signal.name] else { continue }
            let status = state.lastStatus
            try await runText(action, io)
            state.lastStatus = status
        }
    }

    /// Parses and runs `text`, for `eval` or a trap.
    @discardableResult
    func runText(_ text: String, _ io: Descriptors, line: Int = 1, isTyped: Bool = false)
        async throws -> Int32
    {
        var parser = Parser(text.bytes, state)
        parser.lexer.line = line
        state.callDepth += 1
        defer { state.callDepth -= 1 }
        guard state.callDepth <= ShellLimits.callDepth else {
            throw ShellFailure("maximum nesting level exceeded (\(ShellLimits.callDepth))")
        }
        var status: Int32 = 0
        while let script = try next(&parser) {
            status = try await run(script, io, isTyped: isTyped)
            parser.adopt(state)
        }
        return status
    }

    /// Parses the next command. A syntax error is thrown as a `ShellFailure`.
    func next(_ parser: inout Parser) throws -> Script? {
        do { return try parser.nextCommand() } catch {
            state.line = parser.lexer.line
            throw ShellFailure(state.dialect.message(error), status: 2)
        }
    }

    /// Runs `body` as the shell's main code, and returns the shell's exit status.
    func finish(_ io: Descriptors, _ body: () async throws -> Int32) async -> Int32 {
        var status = await outcome(io, body)
        if let action = state.traps.removeValue(forKey: "EXIT") {
            state.lastStatus = status
            let before = status
            status = await outcome(io) {
                try await runText(action, state.permanent.map { io.inheriting($0) } ?? io)
                return before
            }
        }
        state.held = exchange(&state.heldForever, with: [])
        await releaseHeld(after: 0)
        return status
    }

    private func outcome(_ io: Descriptors, _ body: () async throws -> Int32) async -> Int32 {
        do { return try await body() } catch let unwind as Unwind {
            switch unwind {
            case .exit(let status), .abandon(let status), .leaveFunction(let status): return status
            case .leaveLoop, .nextTurn: return state.lastStatus
            case .cancelled: return 130
            }
        } catch let failure as ShellFailure {
            await complain(failure, io)
            return failure.status
        } catch {
            return 1
        }
    }

    /// Shows why a command failed.
    func complain(_ failure: ShellFailure, _ io: Descriptors) async {
        guard failure.namesLine else { return await complain(failure.message, io) }
        await show("\(state.dialect.name): \(failure.message)\n", io)
    }

    /// Prints an error for a builtin that also exists as a BusyBox program. In ash, such errors begin with the name of
    /// the shell program and have no line number.
    func complainAsProgram(_ message: String, _ io: Descriptors) async {
        if state.dialect.isBash { return await complain(message, io) }
        await show("sh: \(message)\n", io)
    }

    /// Shows one of the shell's own errors.
    func complain(_ message: String, _ io: Descriptors) async {
        await show(state.dialect.prefix(line: state.line) + message + "\n", io)
    }

    /// Prints an error. Refusals are noted here, because a redirected error bypasses the process's standard error.
    private func show(_ error: String, _ io: Descriptors) async {
        process.simulation.gaps.noteRefusals(in: error.bytes, on: process.machine.hostname)
        await io.complain(error)
    }
}

/// A program whose code is a closure. Subshells use this type.
struct InlineProgram: Program {
    let body: @Sendable (Process) async -> Int32

    func run(_ process: Process) async -> Int32 { await body(process) }
}

extension Signal {
    /// The signal's name without the prefix `SIG`.
    var name: String {
        switch self {
        case .hangUp: "HUP"
        case .interrupt: "INT"
        case .quit: "QUIT"
        case .user1: "USR1"
        case .user2: "USR2"
        case .kill: "KILL"
        case .terminate: "TERM"
        }
    }
}

extension Pipeline {
    /// Whether `set -e` checks this pipeline's status. A compound command just passes on an inner command's status.
    var failsByItself: Bool {
        switch commands[0].kind {
        case .simple, .subshell, .test, .arithmetic: true
        default: commands.count > 1
        }
    }
}

extension AndOrList {
    /// Whether the list is a single pipeline that redirects its output, as in `server > log`.
    var redirectsOutput: Bool {
        rest.isEmpty
            && first.commands.last?.redirections.contains {
                if case .both = $0.kind { true } else { $0.descriptor == 1 }
            } == true
    }
}
