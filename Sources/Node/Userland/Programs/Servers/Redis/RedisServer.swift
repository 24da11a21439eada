import Encoding
import Machine
import PodNetwork
import Simulation

/// `redis-server [FILE] [--NAME VALUE]...`: a key-value store for strings, lists and hashes.
///
/// The server saves its data according to the `save` rules and on a graceful shutdown, and loads the data at startup.
/// Data on a volume at `/data` therefore outlives the pod, but a killed server loses its unsaved changes.
///
/// Differs: Redis's `appendonly` saves the whole dump after each write. There is no
/// Sentinel and no cluster mode.
struct RedisServer: Program {
    private static let version = "7.4.7"

    /// Whether this is the daemon process that the original command started.
    var isInBackground = false

    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        let log = Log(process: process)
        await log.write("C", "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo")
        var store = RedisStore(now: process.simulation.now)
        if let problem = Self.configure(&store.settings, process) {
            try? await process.error.write(problem)
            return 1
        }
        let port = Int(store.settings["port"]) ?? 0
        if store.settings["daemonize"] == "yes", !isInBackground {
            let silent = Process.Streams(
                input: process.input, output: DiscardingSink(), error: DiscardingSink())
            process.startDaemon(Self(isInBackground: true), streams: silent)
            return 0
        }
        await log.write("M", "Running mode=standalone, port=\(port).")
        let address = Self.address(store.settings["bind"])
        guard (1...65_535).contains(port), let listener = try? process.listen(port, on: address)
        else {
            await log.write("M", "Could not create server TCP listening socket *:\(port)", "#")
            return 1
        }
        let session = RedisSession(process, store)
        if store.settings["appendonly"] == "yes", let error = session.directoryError {
            await log.write(
                "M", "Can't open or create append-only dir appendonlydir: \(error.text)", "#")
            return 1
        }
        await session.load()
        await log.write("M", "Ready to accept connections tcp")
        await withDiscardingTaskGroup { group in
            group.addTask { await session.follow() }
            group.addTask { try? await session.takeSnapshots() }
            while let connection = try? await listener.accept() {
                group.addTask { await session.converse(connection) }
            }
            group.cancelAll()
        }
        if process.machine.processes[process.id]?.isKilled == false { session.saveAtShutdown() }
        return 0
    }

    /// The address in `bind` if it names exactly one IPv4 address; otherwise all addresses.
    private static func address(_ bind: String) -> IPv4Address {
        let words = bind.split(separator: " ").filter { !$0.contains(":") }
        guard words.count == 1 else { return .any }
        return words[0] == "localhost" ? .loopback : IPv4Address(String(words[0])) ?? .any
    }

    /// Applies the configuration file and the options. Returns the error text if a setting is invalid.
    private static func configure(_ settings: inout RedisSettings, _ process: Process) -> String? {
        let start = "\n*** FATAL CONFIG FILE ERROR (Redis \(version)) ***\n"
        let end = "\nBad directive or wrong number of arguments, or not supported by Kubarium\n"
        var words = process.arguments.dropFirst()
        if let path = words.first, !path.hasPrefix("--") {
            guard let file = try? process.readFile(path) else {
                return "Fatal error, can't open config file '\(path)': No such file or directory\n"
            }
            if let (number, line) = settings.read(file) {
                return start + "Reading the configuration file, at line \(number)\n>>> '\(line)'"
                    + end
            }
            words.removeFirst()
        }
        while let name = words.popFirst() {
            let values = words.prefix { !$0.hasPrefix("--") }
            words = words.dropFirst(values.count)
            if !settings.set(String(name.drop { $0 == "-" }), values.joined(separator: " ")) {
                return start + ">>> '\(name.drop { $0 == "-" }) \(values.joined(separator: " "))'"
                    + end
            }
        }
        return nil
    }

    /// Lines such as `1:M 15 Mar 2023 08:00:12.345 * Ready to accept connections tcp`.
    fileprivate struct Log {
        let process: Process

        /// `role` is C at startup, M for a master and S for a replica. `level` is `#` for warnings, else `*`.
        func write(_ role: String, _ message: String, _ level: String = "*") async {
            let time = TimeFormat.render(CivilTime(process.simulation.now), "%d %b %Y %H:%M:%S")
            try? await process.output.write(
                "\(process.id):\(role) \(time).000 \(level) \(message)\n")
        }
    }
}

/// A running server's store and client connections.
private final class RedisSession: Sendable {
    private let process: Process
    private let store: Confined<RedisStore>
    /// The connections on which replicas wait for writes.
    private let replicas: Confined<[Connection]>
    /// Whether a replica is connected to its master.
    private let isLinked: Confined<Bool>
    /// How many bytes of memory the container has been charged for keys so far.
    private let allocated: Confined<Int>
    private let snapshots: Confined<Snapshots>
    /// Wakes `takeSnapshots` when the time of the next snapshot changes.
    private let snapshotRescheduled: WaitQueue

    private struct Snapshots {
        /// When the server last saved its keys, or started.
        var lastTime: SimulatedInstant
        /// The value of `RedisStore.writes` at `lastTime`.
        var savedWrites = 0
        /// When the next snapshot is due; nil while no `save` rule applies.
        var nextTime: SimulatedInstant?
        var hasFailed = false
    }

    init(_ process: Process, _ store: RedisStore) {
        self.process = process
        self.store = Confined(process.simulation, store)
        replicas = Confined(process.simulation, [])
        isLinked = Confined(process.simulation, false)
        allocated = Confined(process.simulation, 0)
        snapshots = Confined(process.simulation, Snapshots(lastTime: process.simulation.now))
        snapshotRescheduled = WaitQueue(process.simulation)
    }

    private var path: String {
        process.resolve(store.value.settings["dir"] + "/" + store.value.settings["dbfilename"])
    }

    /// Why the server cannot create a file in its directory; nil if it can.
    var directoryError: FileError? {
        do throws(FileError) {
            try process.checkWriteDirectory(of: path)
            return try process.files.isReadOnly(Path.parent(path)) ? .readOnly : nil
        } catch {
            return error
        }
    }

    func load() async {
        guard let dump = try? process.files.read(path) else { return }
        await replay(FixedSource(process.simulation, dump)) {}
        snapshots.value.savedWrites = store.value.writes
    }

    private func replay(_ commands: any ByteSource, afterEach: () -> Void) async {
        let reader = HTTP1.Reader(process.simulation, commands)
        while let command = try? await RedisValue.read(from: reader) {
            store.value.now = process.simulation.now
            _ = store.value.answer(command.words)
            afterEach()
        }
    }

    /// Runs as a replica: copies the master's keys, and then applies the master's writes. Reconnects every second.
    ///
    /// Differs: a Redis replica logs only the first of several attempts to connect that fail alike.
    func follow() async {
        let settings = store.value.settings
        guard let (host, port) = settings["replicaof"].halves(at: " ") else { return }
        let log = RedisServer.Log(process: process)
        var lastReason: String?
        repeat {
            let master: Connection
            do {
                master = try await WebClient(process: process).connect(host, Int(port) ?? 0)
            } catch {
                let reason = RedisClient.reason(error)
                if !Task.isCancelled, exchange(&lastReason, with: reason) != reason {
                    await log.write("S", "Connecting to MASTER \(host):\(port)")
                    await log.write("S", "Unable to connect to MASTER: \(reason)", "#")
                }
                continue
            }
            await log.write("S", "MASTER <-> REPLICA sync started")
            isLinked.value = true
            lastReason = nil
            defer { isLinked.value = false }
            try? await master.write(
                [["AUTH", settings["masterauth"]], ["SYNC"]].flatMap {
                    RedisValue.list($0.map(RedisValue.word)).encoded
                })
            await replay(master, afterEach: persist)
            master.close()
        } while (try? await process.simulation.sleep(for: .seconds(1))) != nil
    }

    /// Runs a command, and calls `passOn` if the command has changed data.
    private func run(_ command: RedisValue) async -> RedisValue {
        store.value.now = process.simulation.now
        let settings = store.value.settings
        let mayWrite = settings["replicaof"].isEmpty || settings["replica-read-only"] == "no"
        if mayWrite, let refusal = await makeRoom(for: command) { return refusal }
        let needed = settings["replicaof"].isEmpty ? Int(settings["min-replicas-to-write"]) ?? 0 : 0
        let isBlocked = isBlockedByFailedSnapshot()
        let before = mayWrite && !isBlocked && replicas.value.count >= needed ? nil : store.value
        let writes = store.value.writes
        let answer = store.value.answer(command.words)
        guard store.value.writes != writes else {
            // `CONFIG SET` may have changed the rules.
            planSnapshot()
            return answer
        }
        if let before {
            store.value = before
            if mayWrite, isBlocked {
                return .error(
                    "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk."
                )
            }
            return .error(
                mayWrite
                    ? "NOREPLICAS Not enough good replicas to write."
                    : "READONLY You can't write against a read only replica.")
        }
        await passOn(command)
        return answer
    }

    /// Evicts keys while memory use exceeds `maxmemory`. Returns an error if the command still does not fit.
    private func makeRoom(for command: RedisValue) async -> RedisValue? {
        let evicted = store.value.evict()
        for key in evicted { await passOn(.list([.word("DEL"), .word(key)])) }
        guard store.value.isOverLimit,
            RedisStore.growing.contains(command.words.first?.uppercased() ?? "")
        else { return nil }
        return .error("OOM command not allowed when used memory > 'maxmemory'.")
    }

    /// After a write, updates the container's memory use, persists the data and notifies replicas.
    private func passOn(_ command: RedisValue) async {
        let size = store.value.dataSize
        try? process.allocate(size - exchange(&allocated.value, with: size))
        persist()
        for replica in replicas.value { try? await replica.write(command.encoded) }
    }

    /// Saves a write immediately if `appendonly` is on. Otherwise the next snapshot saves the write.
    private func persist() {
        if store.value.settings["appendonly"] == "yes" { save() }
        planSnapshot()
    }

    private func planSnapshot() {
        let last = snapshots.value
        let changes = store.value.writes - last.savedWrites
        let rules = store.value.settings.saveRules.filter { changes >= max($0.changes, 1) }
        let seconds = last.hasFailed ? nil : rules.map(\.seconds).min()
        let next = seconds.map { last.lastTime.advanced(by: .seconds($0)) }
        guard next != last.nextTime else { return }
        snapshots.value.nextTime = next
        snapshotRescheduled.wakeAll()
    }

    /// Saves a snapshot whenever a `save` rule is due. No timer runs while all changes are saved.
    func takeSnapshots() async throws(CancellationError) {
        while true {
            let now = process.simulation.now
            guard let next = snapshots.value.nextTime else {
                try await snapshotRescheduled.wait()
                continue
            }
            guard next <= now else {
                _ = try await snapshotRescheduled.wait(for: now.duration(to: next))
                continue
            }
            let isSaved = save()
            snapshots.value.hasFailed = !isSaved
            planSnapshot()
            await RedisServer.Log(process: process).write(
                "M",
                isSaved ? "Background saving terminated with success" : "Background saving error",
                isSaved ? "*" : "#")
        }
    }

    /// Retries a failed snapshot, and returns whether writes must still be refused.
    private func isBlockedByFailedSnapshot() -> Bool {
        let settings = store.value.settings
        guard snapshots.value.hasFailed, !settings.saveRules.isEmpty else { return false }
        return !save() && settings["stop-writes-on-bgsave-error"] == "yes"
    }

    /// Saves a snapshot at shutdown, unless `save ""` has disabled snapshots.
    func saveAtShutdown() {
        if !store.value.settings["save"].isEmpty { save() }
    }

    /// Writes the dump file, and returns whether that succeeded.
    @discardableResult
    func save() -> Bool {
        store.value.now = process.simulation.now
        guard directoryError == nil, (try? process.writeOwnFile(path, store.value.dump)) != nil
        else { return false }
        snapshots.value = Snapshots(lastTime: store.value.now, savedWrites: store.value.writes)
        return true
    }

    /// Answers one client, command by command.
    func converse(_ connection: Connection) async {
        defer {
            connection.close()
            replicas.value.removeAll { $0 === connection }
        }
        let reader = HTTP1.Reader(process.simulation, connection)
        var lastCommand = process.simulation.now
        var password = store.value.settings["requirepass"]
        let isProtected = store.value.settings["protected-mode"] == "yes" && password.isEmpty
        while let command = try? await RedisValue.read(from: reader) {
            let limit = Int32(store.value.settings["timeout"]) ?? 0
            let idleTime = lastCommand.duration(to: process.simulation.now)
            if limit > 0, idleTime > .seconds(limit) { return }
            lastCommand = process.simulation.now
            let words = command.words
            let answer: RedisValue
            switch words.first?.uppercased() {
            case "QUIT": return
            case _ where isProtected && !connection.remote.address.isLoopback:
                answer = .error(
                    "DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user."
                )
            case "AUTH":
                let isRight = words.last == store.value.settings["requirepass"]
                if isRight { password = "" }
                answer =
                    isRight
                    ? .ok
                    : .error("WRONGPASS invalid username-password pair or user is disabled.")
            case _ where !password.isEmpty: answer = .error("NOAUTH Authentication required.")
            case "SAVE": answer = save() ? .ok : .error("ERR")
            case "SYNC":
                replicas.value.append(connection)
                try? await connection.write(
                    RedisValue.list([.word("FLUSHALL")]).encoded + store.value.dump)
                continue
            case "INFO":
                let role =
                    store.value.settings["replicaof"].halves(at: " ").map { host, port in
                        "slave\r\nmaster_host:\(host)\r\nmaster_port:\(port)\r\nmaster_link_status:"
                            + (isLinked.value ? "up" : "down")
                    } ?? "master"
                answer = .word(
                    "# Server\r\nredis_mode:standalone\r\n# Replication\r\nrole:\(role)\r\nconnected_slaves:\(replicas.value.count)\r\n"
                        + "# Memory\r\nused_memory:\(store.value.usedMemory)\r\nmaxmemory:\(store.value.settings["maxmemory"])\r\n"
                )
            default: answer = await run(command)
            }
            guard (try? await connection.write(answer.encoded)) != nil else { return }
        }
    }
}
