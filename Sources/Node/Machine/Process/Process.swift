package import Encoding
package import PodNetwork
package import Simulation

/// One running program with everything it can see: arguments, streams, files, network, machine.
///
/// A program's code is a `Program`; a process is one run of it. Killing a process cancels its task,
/// so a program must let `CancellationError` end it.
package final class Process: Sendable {
    package let id: Int
    package let arguments: [String]
    package let machine: SimulatedMachine
    /// The PID of the parent process.
    package let parent: Int
    package let streams: Streams
    /// Accounts for the process's CPU time, which advances the cluster's clock.
    package let work: Work
    private let state: Confined<State>
    private struct State {
        var environment: Environment
        var workingDirectory: String
        var mask: UInt16 = 0o022
        /// The credentials after a change of user; nil until the process changes its user.
        var credentials: Credentials?
        var handlers: [Signal: @Sendable () -> Void] = [:]
        var listeners: [Listener] = []
        var datagramPorts: [Int] = []
    }

    /// The three standard streams, and their terminal if they have one.
    package struct Streams: Sendable {
        package var input: any ByteSource
        package var output: any ByteSink
        package var error: any ByteSink
        /// Set when `input` is a terminal: an interactive shell reads its lines here.
        package var terminal: (any Terminal)?
        /// Whether `output` goes to `terminal`, in which case programs such as `ls` format their output for people.
        package var isOutputTerminal: Bool
        /// Returns whether packets reach the remote client; nil if the client is on the same machine.
        package var isConnected: (@Sendable () -> Bool)?

        package init(
            input: any ByteSource, output: any ByteSink, error: any ByteSink,
            terminal: (any Terminal)? = nil, isOutputTerminal: Bool = false
        ) {
            self.input = input
            self.output = output
            self.error = error
            self.terminal = terminal
            self.isOutputTerminal = isOutputTerminal
        }

        /// Returns a copy of the streams in which all output is charged to one process's `work`.
        fileprivate func counting(for work: Work, on machine: SimulatedMachine) -> Streams {
            var streams = self
            streams.output = MeteredSink(output, work)
            streams.error = MeteredSink(error, work, errorsOf: machine)
            return streams
        }
    }

    package init(
        id: Int, parent: Int, arguments: [String], environment: Environment,
        workingDirectory: String, streams: Streams, machine: SimulatedMachine,
        isInBackground: Bool = false
    ) {
        self.id = id
        self.parent = parent
        self.arguments = arguments
        let work = Work(machine.simulation, isInBackground: isInBackground, cpu: machine.cpu)
        self.streams = streams.counting(for: work, on: machine)
        self.work = work
        self.machine = machine
        state = Confined(
            machine.simulation,
            State(environment: environment, workingDirectory: workingDirectory))
    }

    /// Creates the replacement for a process that executes another program, as in execve(2).
    ///
    /// The process keeps its PID, working directory and sockets. Signal handlers are reset.
    package init(
        _ former: Process, executing arguments: [String], environment: Environment,
        streams: Streams
    ) {
        id = former.id
        parent = former.parent
        machine = former.machine
        work = former.work
        self.arguments = arguments
        state = former.state
        self.streams = streams.counting(for: former.work, on: former.machine)
        state.value.environment = environment
        state.value.handlers = [:]
    }

    package var simulation: Simulation { machine.simulation }
    package var files: FileSystem { machine.files }
    package var network: NetworkNamespace { machine.network }
    package var input: any ByteSource { streams.input }
    package var output: any ByteSink { streams.output }
    package var error: any ByteSink { streams.error }

    package var environment: Environment {
        get { state.value.environment }
        set { state.value.environment = newValue }
    }

    package var workingDirectory: String {
        get { state.value.workingDirectory }
        set { state.value.workingDirectory = newValue }
    }

    /// The umask: the permission bits that new files do not get. Child processes inherit the mask.
    package var mask: UInt16 {
        get { state.value.mask }
        set { state.value.mask = newValue }
    }

    /// The process's user and capabilities. Until `changeUser` is called, these are the machine's credentials.
    package var credentials: Credentials { state.value.credentials ?? machine.credentials }

    /// Switches the process to `user`, as setuid(2) does.
    package func changeUser(to user: SimulatedMachine.User) {
        state.value.credentials = Credentials(user, machine.privileges)
        machine.processes.show(user: user, of: id)
    }

    /// Writes a file. If the file is new, the process's user becomes its owner. That user also owns any directories
    /// that `withParents` creates.
    package func writeOwnFile(_ path: String, _ bytes: [UInt8], withParents: Bool = false)
        throws(FileError)
    {
        let path = resolve(path)
        if withParents { try makeOwnDirectory(Path.parent(path)) }
        let isNew = !files.exists(path)
        try files.write(path, bytes)
        if isNew { try own(path) }
    }

    private func makeOwnDirectory(_ path: String) throws(FileError) {
        guard path != "/", !files.exists(path) else { return }
        try makeOwnDirectory(Path.parent(path))
        try files.makeDirectory(path)
        try own(path)
    }

    /// Makes the process's user the owner of a new file.
    package func own(_ path: String) throws(FileError) {
        let user = credentials.user
        guard user.id != 0 else { return }
        // In a setgid directory the file keeps the directory's group.
        let parent = try? files.stat(Path.parent(resolve(path)))
        let group = parent.flatMap { $0.mode & 0o2000 != 0 ? $0.group : nil }
        try files.setOwner(path, user: user.id, group: group ?? user.groupID)
    }

    /// Installs a handler for a signal; nil restores the default action.
    package func handle(_ signal: Signal, _ handler: (@Sendable () -> Void)?) {
        state.value.handlers[signal] = handler
    }

    func handler(of signal: Signal) -> (@Sendable () -> Void)? { state.value.handlers[signal] }

    /// Listens on a port. The socket is closed when the process ends for any reason.
    package func listen(
        _ port: Int, on address: IPv4Address = .any
    ) throws(SocketError) -> Listener {
        if port > 0, port < machine.privileges.firstUnprivilegedPort,
            !machine.credentials.capabilities.contains(.bindService)
        {
            machine.denial.value = .port(port)
            throw .permissionDenied
        }
        let listener = try network.listen(port, on: address)
        state.value.listeners.append(listener)
        return listener
    }

    /// Answers UDP datagrams to a port until the process ends.
    package func answerDatagrams(
        to port: Int, _ handler: @escaping NetworkNamespace.DatagramHandler
    ) throws(SocketError) {
        try network.answerDatagrams(at: Endpoint(.any, port), handler)
        state.value.datagramPorts.append(port)
    }

    func closeSockets() {
        for listener in state.value.listeners { listener.close() }
        for port in state.value.datagramPorts { network.stopAnswering(at: Endpoint(.any, port)) }
        state.value.listeners = []
        state.value.datagramPorts = []
    }

    /// `path` as an absolute path, with `.` and `..` resolved.
    package func resolve(_ path: String) -> String {
        let joined = path.hasPrefix("/") ? path : workingDirectory + "/" + path
        var parts: [String] = []
        for part in FileSystem.components(joined) where part != "." {
            if part == ".." { _ = parts.popLast() } else { parts.append(part) }
        }
        // A container's processes share the files of `/proc/self`, except `cmdline`, `comm` and `root`.
        if parts.count > 2, parts[0] == "proc", machine.isContainer, let id = Int(parts[1]), id > 1,
            machine.processes[id]?.process.machine === machine,
            !["cmdline", "comm", "root"].contains(parts[2])
        {
            parts[1] = "self"
        }
        return FileSystem.join(parts)
    }
}

// MARK: - Children

extension Process {
    /// Starts another program on the same streams, in the same directory.
    ///
    /// `environment`, if given, replaces the process's own environment.
    package func launch(
        _ words: [String], environment: Environment? = nil
    ) throws(LaunchError) -> RunningProcess {
        start(try executable(for: words), environment: environment)
    }

    /// Resolves a command line for this process. A text file without a `#!` line is run as a shell script.
    package func executable(for words: [String]) throws(LaunchError) -> Executable {
        try machine.executable(
            for: words, path: environment["PATH"] ?? "/usr/bin:/bin",
            workingDirectory: workingDirectory, shell: "/bin/sh")
    }

    /// Starts a child. `input`, `output` and `machine`, if given, replace those of this process.
    package func start(
        _ executable: Executable, environment: Environment? = nil,
        input: (any ByteSource)? = nil, output: (any ByteSink)? = nil,
        on machine: SimulatedMachine? = nil
    ) -> RunningProcess {
        let machine = machine ?? self.machine
        var streams = streams
        if let input {
            streams.input = input
            streams.terminal = nil
        }
        if let output {
            streams.output = output
            streams.isOutputTerminal = false
        }
        return machine.processes.start(
            executable.program, arguments: executable.arguments,
            environment: environment ?? self.environment, workingDirectory: workingDirectory,
            streams: streams, on: machine, parent: id)
    }
}

/// The code of a program: `ls`, `curl`, the shell, an image's own server.
package protocol Program: Sendable {
    /// Runs the program and returns its exit code. Killing the process cancels the task.
    func run(_ process: Process) async -> Int32
}

/// The built-in programs by name; an image's files refer to them with `#!program NAME`.
package struct ProgramCatalog: Sendable {
    private var programs: [String: any Program]
    private var kinds: [String: ProgramKind] = [:]

    package init(_ programs: [String: any Program] = [:]) { self.programs = programs }

    package subscript(name: String) -> (any Program)? {
        get { programs[name] }
        set { programs[name] = newValue }
    }

    package var names: [String] { programs.keys.sorted() }

    /// Sets the kind of the programs `names`. The default kind is `.acts`.
    ///
    /// A name may include one argument, as in `step --list`. The kind then applies only to calls with that argument.
    package mutating func declare(_ kind: ProgramKind, _ names: [String]) {
        for name in names { kinds[name] = kind }
    }

    /// The program `name`, wrapped so that it reports each run as an effect of the typed command.
    func reporting(_ name: String) -> (any Program)? {
        programs[name].map { ReportingProgram(name: name, kinds: kinds, program: $0) }
    }
}

private struct ReportingProgram: Program {
    let name: String
    let kinds: [String: ProgramKind]
    let program: any Program

    func run(_ process: Process) async -> Int32 {
        let use = process.arguments.count == 2 ? name + " " + process.arguments[1] : name
        return await TypedWork.running(
            name, kinds[use] ?? kinds[name] ?? .acts, arguments: process.arguments,
            on: process.machine.place,
            hasFailed: { $0 != 0 }, { await program.run(process) })
    }
}
