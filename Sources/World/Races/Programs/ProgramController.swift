package import API
package import Client
import Cluster
import Encoding
package import Phrases
import Simulation

/// An ordinary controller whose decisions come from a learner's program.
///
/// ```
///   informers ──names──▶ work queue ──▶ input ──▶ program ──▶ writes ──▶ API server
///                                         ▲          │          │
///                                         └── note ──┘          │
///                                         └────── results ──────┘
/// ```
/// **Invariants**
/// 1. The input has no time and nothing random of its own, so equal situations give equal bytes.
/// 2. Each event in `heard`, and each entry of `results`, reaches the program in exactly one run that succeeds.
/// 3. Notes are kept only here, so a crash of this controller erases them.
package final class ProgramController: Reconciler {
    /// One run of the program.
    package struct Run: Sendable {
        /// The object that the program was asked about, such as `replicaset/web`.
        package var subject: String
        package var input: [UInt8]
        package var answer: ProgramAnswer
        package var problem: ProgramProblem?
        /// The API server's error for one of the run's writes.
        package var failedWrite: Status?
    }

    /// The `note` and `results` of the program's next input.
    private struct Memory {
        var note = Value.null
        var results: [Value] = []
    }

    private struct State {
        /// The key comes from `memoryKey(of:)`.
        var memories: [NamespacedName?: Memory] = [:]
        /// The events that concern each object, since its last run.
        var heard: [NamespacedName: [Value]] = [:]
        /// When the latest writes for each object were sent.
        var writeTimes: [NamespacedName: [SimulatedInstant]] = [:]
        var hasListed = false
        var lastRun: Run?
        var failedRuns: [NamespacedName: Run] = [:]
        /// The run that exceeded `writesPerMinute`. After that run, the program is not asked again.
        var endlessRun: Run?
    }

    /// The longest pause before a retry. It is short, so that a repaired program is soon asked again.
    private static let retryLimit = Duration.seconds(10)

    private let program: ControllerProgram
    private let client: KubeClient
    private let informers: SharedInformers
    private let subjects: WatchedKind
    private let caches: [WatchedKind]
    private let queue: WorkQueue<NamespacedName>
    private let state: Confined<State>

    /// Creates a controller that has the credentials of `client`, and the program's name as its user agent.
    package init(_ program: ControllerProgram, client: KubeClient) {
        var named = KubeClient(
            transport: client.transport, simulation: client.simulation, userAgent: program.name,
            headers: client.headers)
        named.limiter = client.limiter
        let informers = SharedInformers(named)
        let kinds = program.role.kinds
        let caches = kinds.cached.map { WatchedKind($0, in: informers) }
        self.program = program
        self.client = named
        self.informers = informers
        self.caches = caches
        subjects =
            caches.first { $0.kind == kinds.subject.kind }
            ?? WatchedKind(kinds.subject, in: informers)
        queue = WorkQueue(client.simulation, retryLimit: Self.retryLimit)
        state = Confined(client.simulation, State())
    }

    /// Works until the task is cancelled.
    package func run() async {
        await withTaskGroup(of: Void.self) { group in
            RaceActor.current?.remember { [self] in notes }
            informers.run(in: &group)
            do { try await informers.waitUntilSynced() } catch { return }
            for cache in caches { cache.onChange { [self] in hear($0) } }
            subjects.onChange { [self] in noteChange(ofSubject: $0) }
            state.value.hasListed = true
            await Controller(
                program.name, of: program.role.kinds.subject.kind, simulation: client.simulation,
                reconciler: self, queue: queue
            ).run()
        }
    }

    /// Queues all objects, because the program has changed. A program that was stopped gets a new chance.
    package func syncAllAgain() {
        guard state.value.hasListed else { return }
        state.value.endlessRun = nil
        state.value.writeTimes = [:]
        for subject in subjects.list(nil) where program.role.serves(subject) {
            queue.add(Self.name(of: subject))
        }
    }

    // MARK: - The program's state

    /// The run to show: a failed run whose object has had no successful run since, or else the latest run.
    ///
    /// A failure of the program itself comes before a failed write.
    package var notableRun: Run? {
        let failed = state.value.failedRuns.sorted { $0.key.description < $1.key.description }.map(
            \.value)
        return state.value.endlessRun ?? failed.first { $0.problem != nil } ?? failed.first
            ?? state.value.lastRun
    }

    /// The program's current failure, with its error output; nil if the program works.
    package var problem: Phrase? { notableRun?.problem?.text }

    /// The program's notes, for the board.
    private var notes: [Remark] {
        state.value.memories.sorted { $0.key?.description ?? "" < $1.key?.description ?? "" }
            .compactMap { key, memory in Self.remark(on: memory.note, of: key) }
    }

    private static func remark(on note: Value, of owner: NamespacedName?) -> Remark? {
        let json = String(decoding: JSONWriter.compact(note, escapesHTML: false), as: UTF8.self)
        return note.isNull ? nil : .programNote(json, owner: owner?.name)
    }

    /// The notes, results and events that the next inputs will contain. A search compares positions by them.
    var memory: [Value] {
        let memories = state.value.memories.map { key, memory -> Value in
            [.string(key?.description ?? ""), memory.note, .array(memory.results)]
        }
        let heard = state.value.heard.map { name, events -> Value in
            [.string(name.description), .array(events)]
        }
        return (memories + heard).sorted { $0.precedes($1) }
    }

    // MARK: - Events

    private func noteChange(ofSubject change: WatchedKind.Change) {
        let name = Self.name(of: change.object)
        let uid = change.object["metadata"]["uid"]
        let isReplaced = change.old.map { $0["metadata"]["uid"] != uid } ?? false
        let isServed = change.type != "DELETED" && program.role.serves(change.object)
        if isReplaced || !isServed {
            state.value.memories[name] = nil
            state.value.heard[name] = nil
            state.value.writeTimes[name] = nil
            state.value.failedRuns[name] = nil
        }
        if isServed { queue.add(name) }
    }

    private func hear(_ change: WatchedKind.Change) {
        guard state.value.hasListed else { return }
        let role = program.role
        let versions = [change.object, change.old].compactMap(\.self)
        for subject in subjects.list(scope(of: Self.name(of: change.object)))
        where role.serves(subject) && versions.contains(where: { role.concerns($0, subject) }) {
            let name = Self.name(of: subject)
            state.value.heard[name, default: []].append([
                "type": .string(change.type), "object": change.object,
            ])
            queue.add(name)
        }
    }

    // MARK: - One sync

    /// Asks the program about the object `name`, and sends the writes of its answer.
    package func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let subject = subjects.get(name), program.role.serves(subject) else { return .done }
        if let problem = state.value.endlessRun?.problem {
            client.simulation.history.attach(ProgramReport(problem: problem.sentence))
            return .done
        }
        let input = input(about: subject)
        var run = Run(
            subject: "\(subject.text("kind").lowercased())/\(name.name)", input: input,
            answer: program.ask(input))
        defer { keep(run, for: name) }
        // A move's sentence quotes the first finding, which should not be a piece of a traceback.
        if run.answer.exitCode != 0 {
            client.simulation.history.found("exit code \(run.answer.exitCode)")
        }
        for line in run.answer.errorLines { client.simulation.history.found(line) }
        let plan: ProgramPlan
        do { plan = try ProgramPlan(run.answer, of: program.name, namespace: name.namespace) } catch
        {
            run.problem = error
            throw Status(code: 500, reason: nil, message: error.sentence.text(in: .english))
        }
        let limit = Self.writeLimit(for: subject)
        guard recentWrites(for: name) + plan.writes.count(where: { !$0.isDeletion }) <= limit else {
            run.problem = endlessWrites(for: run.subject, limit: limit)
            state.value.endlessRun = run
            return .done
        }
        state.value.heard[name] = nil
        state.value.memories[memoryKey(of: name)] = Memory(note: plan.note)
        report(run, note: plan.note, about: name)
        guard let failure = await send(plan.writes, for: name) else { return .done }
        run.failedWrite = failure
        throw failure
    }

    private func input(about subject: Value) -> [UInt8] {
        let name = Self.name(of: subject)
        let memory = state.value.memories[memoryKey(of: name)] ?? Memory()
        let cache = caches.map { ($0.resource, Value.array($0.list(scope(of: name)))) }
        return JSONWriter.line([
            "object": subject, "cache": .object(Object(cache)),
            "heard": .array(state.value.heard[name] ?? []), "note": memory.note,
            "results": .array(memory.results),
        ])
    }

    /// Sends `writes` in order, until one fails, and notes the result of each. Returns that failure.
    private func send(_ writes: [ProgramWrite], for name: NamespacedName) async -> Status? {
        var failure: Status?
        for write in writes {
            var result: Value = ["write": write.asPrinted, "outcome": "skipped"]
            if failure == nil {
                if !write.isDeletion {
                    state.value.writeTimes[name, default: []].append(client.simulation.now)
                }
                do {
                    var stored = try await write.send(with: client)
                    stored["metadata"]["managedFields"] = nil
                    result["outcome"] = "done"
                    result["object"] = stored
                } catch {
                    result["outcome"] = Self.isRefusal(error) ? "refused" : "unknown"
                    result["code"] = Value(count: error.code)
                    result["message"] = .string(error.message)
                    failure = error
                }
            }
            state.value.memories[memoryKey(of: name)]?.results.append(result)
        }
        return failure
    }

    /// Whether the write was certainly not stored. After a timeout or a server error, that is unknown.
    package static func isRefusal(_ failure: Status) -> Bool { failure.code < 499 }

    /// In a race, adds the size of the cache, the last error line and the note to the move's sentence.
    private func report(_ run: Run, note: Value, about name: NamespacedName) {
        let cache = caches.first { $0.kind == Pod.kind } ?? caches.first
        guard let actor = RaceActor.current, let cache else { return }
        actor.report(.cached(count: cache.list(scope(of: name)).count, kind: cache.kind))
        if let line = run.answer.errorLines.last { actor.report(.text(line)) }
        if let remark = Self.remark(on: note, of: nil) { actor.report(remark) }
    }

    private func keep(_ run: Run, for name: NamespacedName) {
        state.value.lastRun = run
        state.value.failedRuns[name] = run.problem == nil && run.failedWrite == nil ? nil : run
        client.simulation.history.attach(
            ProgramReport(problem: run.problem?.sentence, writeError: run.failedWrite?.message))
    }

    /// How many writes other than deletions a program may send for `subject` within a minute.
    ///
    /// Each replica needs a creation, and some updates of the status.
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
                "\(program.name) is stopped, because it has asked for more than \(limit) writes for \(subject) within a minute. Check that it recognizes its own earlier writes. Then start it again: controller \(program.role.rawValue) \(program.name)",
                "\(program.name) 已被停止，因为它在一分钟内要为 \(subject) 写入超过 \(limit) 次。请检查它能否认出自己先前的写入，然后重新启动它：controller \(program.role.rawValue) \(program.name)"
            ))
    }

    /// The object to which a note belongs; nil for a note that all objects share.
    private func memoryKey(of name: NamespacedName) -> NamespacedName? {
        program.role.isClusterWide ? nil : name
    }

    /// The namespace whose objects matter for the object `name`; nil for all namespaces.
    private func scope(of name: NamespacedName) -> String? {
        program.role.isClusterWide ? nil : name.namespace
    }

    private static func name(of object: Value) -> NamespacedName {
        let metadata = ObjectMeta(object["metadata"] ?? [:])
        return NamespacedName(namespace: metadata.namespace, name: metadata.name)
    }
}
