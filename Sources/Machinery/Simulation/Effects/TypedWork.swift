import Synchronization

/// Marks a task that works for a typed command. Its effects go to the simulation's `EffectLog`.
///
/// It also tracks the `Origin` of output. Work is *informed* once it has read data that the learner did not type. Work
/// also becomes informed if it reads a pipe, file or variable that informed work wrote.
///
/// ```
/// IP=$(kubectl get ...); echo $IP      kubectl looks, so the variable and echo are informed
/// echo 2918 | rev > a; cat a           nothing is: the output is invented
/// ```
package struct TypedWork: Sendable {
    /// Nil for the cluster's own work, and for the checks of a lab.
    @TaskLocal package static var current: TypedWork?

    private let log: EffectLog
    private let trail: Trail
    /// The command's id in the `History`; a later command has a larger one.
    package let command: Int
    private let terminal: String
    private var place: RunPlace
    private var program = ""
    private var start: Effect.Run?
    private var circumstances: [String] = []
    /// The `Effect.position` of `start`.
    private var position = 0
    /// Identifies this run of a program.
    package private(set) var run = 0
    /// The host of the proxy that has passed the work on.
    package private(set) var proxy: String?
    /// For a message delivered without a connection, the servers that it passed through; otherwise nil.
    private var messageRoute: [String]?
    /// Whether the API server is doing the work. Its calls are not effects of the command.
    package private(set) var isInServer = false
    /// Whether a proxy is doing the work. Its connection is in the trail, but is not an effect of the command.
    private var isRelayed = false
    /// Whether the program reads the machine or the cluster by itself.
    private var readsStateItself = false
    private var isFromOutside = false
    private var knowledge = Knowledge(.nothing)

    /// Shared by the tasks of one simple command.
    private final class Knowledge: Sendable {
        /// The origin of everything that the work has read.
        let origin: Locked<Origin>
        let isVerified = Atomic(false)
        let subcommand = Locked("")
        /// The run to which reads are attributed. Before the command starts, the value is 0. The shell sets it when it
        /// first reads something on the command's behalf.
        let reader = Atomic(0)

        init(_ origin: Origin) { self.origin = Locked(origin) }
    }

    init(command: Int, on place: RunPlace, at terminal: String, log: EffectLog, trail: Trail) {
        self.command = command
        self.place = place
        self.terminal = terminal
        self.log = log
        self.trail = trail
        log.begin(command: command, on: place.hostname)
    }

    /// The work of the outside client `program`. It does not belong to any terminal.
    init(visit: Int, by program: String, log: EffectLog, trail: Trail) {
        command = visit
        place = RunPlace(hostname: Visit.host)
        terminal = ""
        self.log = log
        self.trail = trail
        self.program = program
        run = log.nextRun()
        readsStateItself = true
        isFromOutside = true
        circumstances = log.circumstances.value?() ?? []
    }

    // MARK: - Effects

    /// The current work. Nil inside the API server or a proxy, because their actions are not recorded as effects.
    static var own: TypedWork? {
        guard let work = current, !work.isInServer, !work.isRelayed else { return nil }
        return work
    }

    /// Adds an effect, if the current task works for a typed command.
    package static func report(_ action: @autoclosure () -> Effect.Action) { own?.add(action()) }

    /// Records that the shell starts the next command of the typed line, after `;`, `&`, `&&` or `||`.
    package static func noteNextCommand() { own?.log.beginNextCommand() }

    /// Records that the kernel of `place` refused to run the file `name`, because it is not a program for that machine.
    package static func noteRefusedStart(of name: String, arguments: [String], on place: RunPlace) {
        guard var work = own else { return }
        work.place = place
        work.program = name
        work.run = work.log.nextRun()
        work.position = work.log.position
        work.add(
            .run(Effect.Run(kind: .text, arguments: arguments, areTyped: true, isRefused: true)))
    }

    func add(_ action: Effect.Action) { log.add(effect(action), by: run) }

    private func effect(_ action: Effect.Action) -> Effect {
        var effect = Effect(command: command, host: place.hostname, program: program, action)
        effect.container = place.container
        effect.isFromOutside = isFromOutside
        effect.circumstances = circumstances
        effect.subcommand = knowledge.subcommand.withLock { $0 }
        effect.position = if case .run = action { position } else { log.position }
        if case .request = action { effect.arguments = Array(start?.arguments.dropFirst() ?? []) }
        return effect
    }

    /// Records the current program's subcommand, such as `["rollout", "undo"]`. Only the first call
    /// counts, because one program may call another's code, as helm calls kubectl's.
    package static func noteSubcommand(_ words: some Sequence<String>) {
        guard let work = current, !work.isInServer, let start = work.start,
            work.knowledge.subcommand.withLock({ $0.isEmpty })
        else { return }
        let before = work.effect(.run(start))
        work.knowledge.subcommand.withLock { $0 = words.joined(separator: "/") }
        work.log.replace(before, with: work.effect(.run(start)), by: work.run)
    }

    /// Records that the current task has read a file or a variable. The task's later output has this read as a source.
    package static func noteRead(_ reading: @autoclosure () -> Effect.Reading) {
        guard let work = own else { return }
        if work.knowledge.reader.load(ordering: .relaxed) == 0 {
            let run = work.log.nextRun()
            work.knowledge.reader.store(run, ordering: .relaxed)
            work.knowledge.origin.withLock { $0.add(run: run) }
        }
        work.log.add(
            work.effect(.read(reading())), by: work.knowledge.reader.load(ordering: .relaxed))
    }

    /// Records that the current task has written a file. The write is an effect of every run that the text came from.
    package static func noteWrite(to path: @autoclosure () -> String) {
        guard let work = own else { return }
        work.log.add(work.effect(.write(path: path())), from: work.known)
    }

    /// Whether the current task belongs to a proxy that forwards a connection of a typed command.
    package static var isRelaying: Bool { current?.isRelayed ?? false }

    /// Adds an event to the `Trail`, if the current task works for a typed command.
    package static func note(_ event: @autoclosure () -> Trail.Event) {
        guard let work = current, !work.isInServer else { return }
        work.trail.add { mark in
            Trail.Entry(
                command: work.command, run: work.run, terminal: work.terminal,
                host: work.place.hostname,
                program: work.program, historyMark: mark, event: event())
        }
    }

    /// Records that the current program has checked a server's certificate.
    package static func noteVerified() {
        current?.knowledge.isVerified.store(true, ordering: .relaxed)
    }

    /// Whether the program has checked a server's certificate.
    package var isVerified: Bool { knowledge.isVerified.load(ordering: .relaxed) }

    // MARK: - Where output comes from

    /// The origin of everything that the work has read.
    package var known: Origin { knowledge.origin.withLock { $0 } }

    /// The origin of the text that the current task writes.
    package static var origin: Origin {
        guard let work = current else { return .world }
        var origin = work.known
        if work.readsStateItself { origin.isInvented = false }
        return origin
    }

    /// Records that the current task has written `bytes` to a pipe, a file, a variable or the terminal.
    package static func noteOutput(_ bytes: @autoclosure () -> [UInt8]) {
        guard let work = own else { return }
        work.log.note(passed: bytes(), from: PassedText.Source(origin: origin, writer: work.run))
    }

    /// Records that the current task has read `bytes` from a file.
    package static func noteInput(_ bytes: [UInt8]) {
        own?.log.note(passed: bytes, from: PassedText.Source(origin: origin, writer: nil))
    }

    /// Records that the work has read text from `origin`.
    package func learn(from origin: Origin) {
        var origin = origin
        // If kubectl reads data for its own use and then starts a program in a pod, that program is not informed.
        if readsStateItself { origin.isInvented = true }
        knowledge.origin.withLock { $0.add(origin) }
    }

    // MARK: - Scopes

    /// Runs one simple shell command. Later commands are not informed by the data that this command reads.
    package static func simpleCommand<Result>(_ body: () async throws -> Result) async rethrows
        -> Result
    {
        guard var work = current else { return try await body() }
        work.knowledge = Knowledge(work.known)
        work.readsStateItself = false
        work.isInServer = false
        return try await $current.withValue(work) { try await body() }
    }

    /// Runs the program or builtin `name`, and records the run. `hasFailed` interprets its result.
    package static func running<Result>(
        _ name: String, _ kind: ProgramKind, arguments: [String], on place: RunPlace,
        hasFailed: (Result) -> Bool = { _ in false }, _ body: () async throws -> Result
    ) async rethrows -> Result {
        guard var work = current else { return try await body() }
        work.place = place
        work.program = name
        work.run = work.log.nextRun()
        work.proxy = nil
        work.isInServer = false
        work.messageRoute = nil
        work.position = work.log.position
        work.readsStateItself = [.looks, .waits, .acts].contains(kind)
        if work.readsStateItself { work.circumstances = work.log.circumstances.value?() ?? [] }
        var origin = work.known
        // In `kubectl logs $(kubectl get ...)`, the inner command only tells the outer one where to look.
        if kind == .looks { origin = Origin(isInvented: origin.isInvented) }
        origin.add(run: work.run)
        work.knowledge = Knowledge(origin)
        work.knowledge.reader.store(work.run, ordering: .relaxed)
        let start = Effect.Run(kind: kind, arguments: arguments, areTyped: origin.isInvented)
        work.start = start
        work.add(.run(start))
        work.log.noteLive(work.run, true)
        defer { work.log.noteLive(work.run, false) }
        let result = try await $current.withValue(work) { try await body() }
        work.log.noteEnd(of: work.effect(.run(start)), hasFailed: hasFailed(result))
        return result
    }

    /// Serves a connection that `client` has opened. If `proxy` is set, the server is a proxy on that host.
    package static func serving<Result>(
        _ client: TypedWork?, asProxyOn proxy: String? = nil, _ body: () async -> Result
    ) async -> Result {
        var work = client
        if let proxy { work?.proxy = proxy }
        return await $current.withValue(work) { await body() }
    }

    /// Runs `body`, in which a proxy opens its own connection on behalf of `client`.
    package static func relaying<Result>(_ client: TypedWork?, _ body: () async -> Result) async
        -> Result
    {
        var work = client
        work?.isRelayed = true
        return await $current.withValue(work) { await body() }
    }

    /// Runs `body`, which handles a message sent without a connection. `servers` is its route, and the last server answers.
    package static func delivering<Result>(
        through servers: @autoclosure () -> [String], _ body: () async -> Result
    ) async -> Result {
        guard var work = own else { return await body() }
        work.messageRoute = servers()
        return await $current.withValue(work) { await body() }
    }

    /// `ADDRESS:PORT` of each server that the current request has passed.
    package var servers: [String] { messageRoute ?? Passage.servers }

    /// Runs the API server's part of the work.
    package func inServer<Result>(_ body: () async -> Result) async -> Result {
        var work = self
        work.isInServer = true
        work.readsStateItself = true
        return await Self.$current.withValue(work) { await body() }
    }

    /// Runs `body` as the machine's own work, so that its actions are not recorded as effects of the typed command.
    package static func apart<Result, Failure>(_ body: () throws(Failure) -> Result)
        throws(Failure) -> Result
    {
        guard current != nil else { return try body() }
        return try $current.withValue(nil) { Swift.Result(catching: body) }.get()
    }
}
