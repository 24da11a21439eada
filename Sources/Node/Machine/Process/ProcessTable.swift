import PodNetwork
package import Simulation

/// The processes of one machine by PID, as `ps` and `kill` use them.
///
/// A container's processes also appear in its host's table, under other numbers: pid_namespaces(7).
package final class ProcessTable: Sendable {
    /// One line of `ps`.
    package struct Entry: Sendable {
        package var id: Int
        package var parent: Int
        package var arguments: [String]
        package var user: String
        package var started: SimulatedInstant
    }

    private struct State {
        var nextID = 1
        var entries: [Int: Entry] = [:]
        var running: [Int: RunningProcess] = [:]
        var nextSystemID = Defaults.firstSystemProcess
        /// The processes of containers, by their PIDs on this host.
        var guests: [Int: (entry: Entry, running: RunningProcess)] = [:]
    }
    private let simulation: Simulation
    private let host: ProcessTable?
    private let state: Confined<State>

    /// `host` is the table of the machine that a container runs on.
    package init(_ simulation: Simulation, host: ProcessTable? = nil) {
        self.host = host
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    /// Gives PID 1 to the `pause` process of a pod whose containers share a process namespace.
    package func addPause() {
        let id = takeID(isSystem: false)
        state.value.entries[id] = Entry(
            id: id, parent: 0, arguments: ["/pause"], user: "65535", started: simulation.now)
    }

    /// The processes, sorted by PID.
    package var all: [Entry] { state.value.entries.values.sorted { $0.id < $1.id } }

    /// The processes in `all`, plus the processes of the host's containers, sorted by PID.
    package var visible: [Entry] {
        (state.value.entries.values + state.value.guests.values.map(\.entry)).sorted {
            $0.id < $1.id
        }
    }

    /// The CPU use of all processes on the host, including container processes, measured in CPUs.
    package var hostLoad: Double {
        let table = host ?? self
        return table.visible.reduce(0) { $0 + (table[$1.id]?.process.work.load ?? 0) }
    }

    /// The load averages of 1, 5 and 15 minutes, as `/proc/loadavg` has them.
    ///
    /// Differs: load averages show the CPUs now in use, without waiting threads.
    package var loadAverages: [String] {
        let load = Int((hostLoad * 100).rounded())
        return [8, 5, 1].map { "\(($0 + load) / 100).\(padded(($0 + load) % 100, 2))" }
    }

    /// Starts `program` as a new process of `machine` and returns at once.
    ///
    /// `isInBackground` means that no user waits for the process or its children. With `isSystem`, the PID comes from a
    /// separate range, so that the PIDs of typed commands do not depend on cluster activity.
    package func start(
        _ program: any Program, arguments: [String], environment: Environment,
        workingDirectory: String, streams: Process.Streams, on machine: SimulatedMachine,
        parent: Int = 0,
        isInBackground: Bool = false, isSystem: Bool = false
    ) -> RunningProcess {
        simulation.noteChange()
        let id = takeID(isSystem: isSystem)
        let process = Process(
            id: id, parent: parent, arguments: arguments, environment: environment,
            workingDirectory: workingDirectory, streams: streams, machine: machine,
            isInBackground: isInBackground
                || state.value.running[parent]?.process.work.isInBackground == true)
        if let mask = state.value.running[parent]?.process.mask { process.mask = mask }
        let hostID = host?.takeID(isSystem: true) ?? id
        let running = RunningProcess(process, hostID: hostID)
        var entry = Entry(
            id: id, parent: parent, arguments: arguments,
            user: machine.user.listedName,
            started: simulation.now)
        state.value.entries[id] = entry
        state.value.running[id] = running
        entry.id = hostID
        entry.user = machine.privileges.userNamespace.nameOnHost(of: machine.user)
        entry.parent = state.value.running[parent]?.hostID ?? 1
        host?.state.value.guests[hostID] = (entry, running)
        running.begin(program) { [state, host, simulation] in
            simulation.noteChange()
            state.value.running[parent]?.process.work.collect(process.work)
            host?.state.value.guests[hostID] = nil
            state.value.entries[id] = nil
            state.value.running[id] = nil
        }
        return running
    }

    private func takeID(isSystem: Bool) -> Int {
        var id = isSystem ? state.value.nextSystemID : state.value.nextID
        while self[id] != nil { id += 1 }
        if isSystem { state.value.nextSystemID = id + 1 } else { state.value.nextID = id + 1 }
        return id
    }

    /// The number that the next process gets.
    package var nextID: Int { state.value.nextID }

    /// Makes `id` and all higher PIDs available again, so that inspecting a machine leaves no gap in its PIDs. Does
    /// nothing if a process with one of these PIDs is still running.
    package func reuse(from id: Int) {
        guard state.value.entries.keys.allSatisfy({ $0 < id || $0 >= nextID }) else { return }
        state.value.nextID = min(id, state.value.nextID)
    }

    /// The process with this PID; nil if it is not running.
    package subscript(id: Int) -> RunningProcess? {
        state.value.running[id] ?? state.value.guests[id]?.running
    }

    /// Updates the arguments that `ps` shows, after the process has executed another program.
    package func rename(_ id: Int, _ arguments: [String]) {
        state.value.entries[id]?.arguments = arguments
        if let hostID = self[id]?.hostID {
            host?.state.value.guests[hostID]?.entry.arguments = arguments
        }
    }

    /// Makes `ps` list the process `id` under `user`, in the container and on the host.
    func show(user: SimulatedMachine.User, of id: Int) {
        state.value.entries[id]?.user = user.listedName
        guard let running = self[id] else { return }
        host?.state.value.guests[running.hostID]?.entry.user =
            running.process.machine.privileges.userNamespace.nameOnHost(of: user)
    }

    /// Sends a signal. False if there is no such process.
    package func signal(_ id: Int, _ signal: Signal) -> Bool {
        guard let process = self[id] else { return false }
        process.signal(signal)
        return true
    }

    /// Stops a process and its descendants, as Ctrl-Z does, or resumes them.
    package func setStopped(_ isStopped: Bool, _ id: Int) {
        self[id]?.process.work.setStopped(isStopped)
        for child in all where child.parent == id { setStopped(isStopped, child.id) }
    }

    /// Kills the processes in the memory group `memory`, as the OOM killer does.
    func killAll(in memory: MemoryGroup) {
        for entry in all where self[entry.id]?.process.machine.memory === memory {
            self[entry.id]?.signal(.kill)
        }
    }

    /// Kills all processes, as when a container ends. In a pod with a shared process namespace, pass `machine` to kill
    /// only that container's processes.
    package func killAll(of machine: SimulatedMachine? = nil) {
        for id in state.value.running.keys.sorted() {
            guard let running = state.value.running[id] else { continue }
            if machine == nil || running.process.machine === machine { running.signal(.kill) }
        }
    }
}

/// The signals that the simulation supports, with their Linux numbers.
package enum Signal: Int, Sendable {
    case hangUp = 1
    case interrupt = 2
    case quit = 3
    case kill = 9
    case user1 = 10
    case user2 = 12
    case terminate = 15
}

/// A handle to a started process, used to send it signals and to wait for its exit code.
package final class RunningProcess: Sendable {
    package let process: Process
    /// The number of the process on its host, outside its container.
    package let hostID: Int
    private struct State {
        var task: Task<Void, Never>?
        var exitCode: Int32?
        var fatalSignal: Signal?
    }
    private let state: Confined<State>
    private let ended: WaitQueue

    init(_ process: Process, hostID: Int) {
        self.process = process
        self.hostID = hostID
        state = Confined(process.simulation, State())
        ended = WaitQueue(process.simulation)
    }

    func begin(_ program: any Program, onEnd: @escaping @Sendable () -> Void) {
        state.value.task = process.simulation.spawn(process.arguments.first ?? "process") {
            [process, state, ended, hostID] in
            let code = await process.run(program)
            try? await process.work.waitWhileStopped()
            process.network.forgetConnections(of: hostID)
            process.closeSockets()
            process.releaseMemory()
            // As in shells, the exit code after a fatal signal is 128 plus the signal's number.
            state.value.exitCode = state.value.fatalSignal.map { 128 + Int32($0.rawValue) } ?? code
            onEnd()
            ended.wakeAll()
        }
    }

    /// Delivers a signal. The program's handler runs if there is one; otherwise the process dies.
    package func signal(_ signal: Signal) {
        guard state.value.exitCode == nil else { return }
        if signal != .kill, let handler = process.handler(of: signal) { return handler() }
        // Linux ignores a signal to PID 1 of a namespace unless the process has a handler. So if a container's command
        // is `sleep`, only the SIGKILL after the grace period ends it.
        if signal != .kill, process.id == 1, process.parent == 0 { return }
        state.value.fatalSignal = signal
        state.value.task?.cancel()
    }

    /// Cancels the program's task. The program still chooses its own exit code.
    func finish() { state.value.task?.cancel() }

    /// Whether the process is being ended by a signal that it does not handle, such as SIGKILL.
    package var isKilled: Bool { state.value.fatalSignal != nil }

    /// The exit code; nil while the process is running.
    package var exitCode: Int32? { state.value.exitCode }

    /// Waits until the process ends, and returns its exit code.
    package func wait() async throws(CancellationError) -> Int32 {
        while true {
            if let code = state.value.exitCode { return code }
            try await ended.wait()
        }
    }
}

extension Process {
    /// Runs `program` as this process, so that the process owns the sockets that the program opens.
    package func run(_ program: any Program) async -> Int32 {
        let owner = Socket.Owner(
            name: Path.name(arguments.first ?? ""), processID: machine.processes[id]?.hostID ?? id)
        return await Socket.Owner.$current.withValue(owner) { await program.run(self) }
    }

    /// On SIGTERM or SIGINT, cancels the program's `run`, and uses the result of `run` as the exit code. Use this if
    /// the real program handles these signals.
    package func endOnRequest(by signals: [Signal] = [.terminate, .interrupt]) {
        for signal in signals {
            handle(signal) { [processes = machine.processes, id] in processes[id]?.finish() }
        }
    }
}
