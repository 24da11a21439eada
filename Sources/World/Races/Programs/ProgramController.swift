package import API
package import Client
package import Cluster
import Encoding
package import Phrases
import Simulation

/// An ordinary controller whose decisions come from a learner's program.
///
/// ```
///   watches ──names──▶ work queue ──▶ input ──▶ program ──▶ writes ──▶ API server
///                                       ▲          │          │
///                                       └── note ──┘          │
///                                       └────── results ──────┘
/// ```
package final class ProgramController: Reconciler {
    /// One run of the program.
    package struct Run: Sendable {
        /// The object that the program was asked about, such as `replicaset/web`.
        package var subject: String
        package var input: ProgramInput
        package var answer: ProgramAnswer
        package var problem: ProgramProblem?
        /// The API server's error for one of the run's writes.
        package var failedWrite: Status?
    }

    private struct State {
        /// Holds each resource's objects temporarily, until every watch has sent its first list.
        var firstLists: [APIResource: [Value]] = [:]
        /// Nil until every watch has sent its first list.
        var program: ProgramState?
        /// For each object, the times at which its latest writes were sent.
        var writeTimes: [NamespacedName: [SimulatedInstant]] = [:]
        /// The tasks that requeue an object at the time that the program requested.
        var wakeUps: [NamespacedName: Task<Void, Never>] = [:]
        var lastRun: Run?
        var failedRuns: [NamespacedName: Run] = [:]
        /// The run that exceeded `writeLimit(for:)`. After that run, the program is not asked again.
        var endlessRun: Run?
    }

    /// The longest pause before a retry. The pause is short, so that a repaired program runs again soon.
    private static let retryLimit = Duration.seconds(10)

    private let program: ControllerProgram
    private let cluster: Cluster
    private let client: KubeClient
    private let queue: WorkQueue<NamespacedName>
    private let state: Confined<State>

    /// Makes `program` replace the component of its role. `onStart` is called for each new instance.
    package static func install(
        _ program: ControllerProgram, on cluster: Cluster,
        onStart: @escaping @Sendable (ProgramController) -> Void
    ) {
        let role = program.role
        if role.user == nil, cluster.actors.host(of: role.name) == nil {
            cluster.actors.offerPlace(role.name, client: cluster.admin)
        }
        cluster.actors.substitute(role.name, title: program.name) { client in
            let controller = ProgramController(
                program, on: cluster, client: role.user == nil ? cluster.admin : client)
            onStart(controller)
            await controller.run()
        }
    }

    /// Creates a controller that has the credentials of `client`, and the program's name as its user agent.
    private init(_ program: ControllerProgram, on cluster: Cluster, client: KubeClient) {
        var named = KubeClient(
            transport: client.transport, simulation: client.simulation, userAgent: program.name,
            headers: client.headers)
        named.limiter = client.limiter
        self.program = program
        self.cluster = cluster
        self.client = named
        queue = WorkQueue(client.simulation, retryLimit: Self.retryLimit)
        state = Confined(client.simulation, State())
    }

    /// Works until the task is cancelled.
    private func run() async {
        RaceActor.current?.remember { [self] in state.value.program?.remarks ?? [] }
        await withTaskGroup(of: Void.self) { group in
            for resource in program.role.watched {
                group.addTask { [self] in
                    await ResourceMonitor(client: client, resource: resource).run { [self] change in
                        apply(change, of: resource)
                    }
                }
            }
            await Controller(
                program.name, of: program.role.subject.kind, simulation: client.simulation,
                reconciler: self, queue: queue
            ).run()
        }
        for wakeUp in state.value.wakeUps.sorted(by: { $0.key < $1.key }) { wakeUp.value.cancel() }
    }

    /// Queues all objects after the program has changed. This also resets the write limit.
    package func syncAllAgain() {
        state.value.endlessRun = nil
        state.value.writeTimes = [:]
        for name in state.value.program?.subjects ?? [] { queue.add(name) }
    }

    // MARK: - The program's state

    /// The run to show. A failed run is shown until its object syncs successfully. Otherwise the latest run is shown.
    ///
    /// A failure of the program itself is preferred to a failed write.
    package var notableRun: Run? {
        let failed = state.value.failedRuns.sorted { $0.key.description < $1.key.description }.map(
            \.value)
        return state.value.endlessRun ?? failed.first { $0.problem != nil } ?? failed.first
            ?? state.value.lastRun
    }

    /// The program's current failure, with its error output; nil if the program works.
    package var problem: Phrase? { notableRun?.problem?.text }

    /// The notes, results and events that the next inputs will contain. A search uses this data to compare positions.
    var memory: [Value] { state.value.program?.memory ?? [] }

    // MARK: - Events

    private func apply(
        _ change: ResourceMonitor.Change, of resource: APIResource
    ) {
        switch change {
        case .put(let object):
            hear(WatchEvent(type: .modified, object: object), of: resource)
        case .remove(let object): hear(WatchEvent(type: .deleted, object: object), of: resource)
        case .replace(let objects):
            Cause.$current.withValue(.list) { take(list: objects, of: resource) }
        }
    }

    private func take(list: [Value], of resource: APIResource) {
        if let events = state.value.program?.changes(to: list, of: resource) {
            for event in events { hear(event, of: resource) }
            return
        }
        state.value.firstLists[resource] = list
        guard state.value.firstLists.count == program.role.watched.count else { return }
        let lists = exchange(&state.value.firstLists, with: [:])
        state.value.program = ProgramState(program.role) { lists[$0] ?? [] }
        syncAllAgain()
    }

    private func hear(_ event: WatchEvent, of resource: APIResource) {
        let name = NamespacedName(of: event.object)
        guard let due = state.value.program?.hear(event, of: resource) else {
            state.value.firstLists[resource]?.removeAll { NamespacedName(of: $0) == name }
            if event.type != .deleted { state.value.firstLists[resource]?.append(event.object) }
            return
        }
        if resource == program.role.subject, state.value.program?.subject(name) == nil {
            state.value.writeTimes[name] = nil
            state.value.failedRuns[name] = nil
        }
        for name in due { queue.add(name) }
    }

    // MARK: - One sync

    /// Asks the program about the object `name`, and sends the writes of its answer.
    package func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        let simulation = client.simulation
        guard let subject = state.value.program?.subject(name),
            let input = state.value.program?.input(about: subject, at: simulation.now)
        else { return .done }
        if let problem = state.value.endlessRun?.problem {
            simulation.history.attach(ProgramReport(problem: problem.sentence))
            return .done
        }
        var run = Run(
            subject: "\(subject.text("kind").lowercased())/\(name.name)", input: input,
            answer: program.ask(input))
        defer { keep(run, for: name) }
        // A move's description quotes the first finding, so record the exit code before any traceback.
        if run.answer.exitCode != 0 { simulation.history.found("exit code \(run.answer.exitCode)") }
        for line in run.answer.errorLines { simulation.history.found(line) }
        let plan: ProgramPlan
        do {
            plan = try ProgramPlan(
                run.answer, of: program.name, namespace: name.namespace, catalog: cluster.catalog)
        } catch {
            run.problem = error
            throw Status(code: 500, reason: nil, message: error.sentence.text(in: .english))
        }
        let limit = Self.writeLimit(for: subject)
        guard recentWrites(for: name) + plan.writes.count(where: { !$0.isDeletion }) <= limit else {
            run.problem = endlessWrites(for: run.subject, limit: limit)
            state.value.endlessRun = run
            return .done
        }
        state.value.program?.accept(plan, about: name, at: simulation.now)
        wakeUp(name, after: plan.delay)
        if let actor = RaceActor.current {
            for remark in state.value.program?.remarks(on: run.answer, about: name) ?? [] {
                actor.report(remark)
            }
        }
        // In a race, each write waits for a move. Store the run now, so that `controller` can show it.
        state.value.lastRun = run
        guard let (write, failure) = await send(plan.writes, for: name) else { return .done }
        run.failedWrite = failure
        run.problem = await write.missingPermission(in: failure, of: program, with: client)
        throw failure
    }

    /// Replaces the object's timer. If `delay` is nil, only cancels the existing timer.
    private func wakeUp(_ name: NamespacedName, after delay: Duration?) {
        state.value.wakeUps.removeValue(forKey: name)?.cancel()
        guard let delay else { return }
        client.simulation.history.waits(for: "its timer of \(delay.components.seconds) s")
        state.value.wakeUps[name] = client.simulation.spawn("timer of \(program.name)") {
            [self, cause = Cause.current] in
            guard (try? await client.simulation.sleep(for: delay)) != nil else { return }
            Cause.$current.withValue(cause) { queue.add(name) }
        }
    }

    /// Sends `writes` in order until one fails, and records each result. Returns the failed write
    /// and its error.
    private func send(_ writes: [ProgramWrite], for name: NamespacedName) async
        -> (ProgramWrite, Status)?
    {
        var failure: (ProgramWrite, Status)?
        for write in writes {
            if failure == nil, !write.isDeletion {
                state.value.writeTimes[name, default: []].append(client.simulation.now)
            }
            let result = failure == nil ? await write.send(with: client) : nil
            state.value.program?.note(result, of: write, for: name)
            if case .failure(let status)? = result { failure = (write, status) }
        }
        return failure
    }

    private func keep(_ run: Run, for name: NamespacedName) {
        state.value.lastRun = run
        state.value.failedRuns[name] = run.problem == nil && run.failedWrite == nil ? nil : run
        client.simulation.history.attach(
            ProgramReport(problem: run.problem?.sentence, writeError: run.failedWrite?.message))
    }

    /// How many writes other than deletions a program may send for `subject` within a minute.
    ///
    /// The limit allows one creation and several status updates for each replica.
    private static func writeLimit(for subject: Value) -> Int {
        200 + 5 * (subject["spec"]["replicas"].int ?? 0)
    }

    private func recentWrites(for name: NamespacedName) -> Int {
        let now = client.simulation.now
        state.value.writeTimes[name]?.removeAll { $0.duration(to: now) > .seconds(60) }
        return state.value.writeTimes[name]?.count ?? 0
    }

    private func endlessWrites(for subject: String, limit: Int) -> ProgramProblem {
        ProgramProblem(
            Phrase(
                "\(program.name) is stopped, because it has asked for more than \(limit) writes for \(subject) within a minute. Check that it recognizes its own earlier writes. Then start it again: controller \(program.role.name) \(program.name)",
                "\(program.name) 已被停止，因为它在一分钟内要为 \(subject) 写入超过 \(limit) 次。请检查它能否认出自己先前的写入，然后重新启动它：controller \(program.role.name) \(program.name)"
            ))
    }
}
