import API
import APIServer
import Client
import Encoding
import Etcd
import PKI
import Phrases
import Simulation

/// Runs the API server's code as a pure function. Given stored objects and a write, returns new objects and a response.
///
/// The server runs alone in a separate simulation, whose clock does not advance.
final class HuntServer {
    /// What one write has done.
    struct Effect {
        var stored: StoredObjects
        var events: [WatchEvent]
        var answer: Result<Value, Status>
    }

    private let simulation = Simulation(seed: 1)
    private let store: PositionStore
    private let server: APIServerProcess
    private let administrator: KubeClient
    /// The client of the learner's program.
    let client: KubeClient
    /// Cached results, keyed by a hash of the objects, the write and its sender.
    private var effects: [Int: Effect] = [:]

    /// Starts a server that has the custom kinds of `puzzle`, and gives `program` the permissions of its role.
    init(for puzzle: Puzzle, program: ControllerProgram) throws(PuzzleError) {
        let simulation = simulation
        let administratorLine = "administrator,kubernetes-admin,1,system:masters"
        let programLine =
            "program," + (program.role.user.map { $0 + ",2" } ?? "program,2,system:masters")
        do {
            store = PositionStore(simulation, base: try EtcdProcess.open(simulation: simulation))
            var configuration = APIServerProcess.Configuration(
                clientAuthority: nil, tokenKey: try SignedTokenKey(simulation: simulation))
            configuration.tokenFile = try TokenFileAuthenticator(
                administratorLine + "\n" + programLine)
            server = APIServerProcess(
                simulation: simulation, store: store, configuration: configuration)
        } catch { throw PuzzleError(Phrase("\(error)")) }
        administrator = Self.client(of: server, token: "administrator", userAgent: "kubectl")
        client = Self.client(of: server, token: "program", userAgent: program.name)
        let failure = try run { [server, administrator] () -> PuzzleError? in
            simulation.spawn("apiserver") { await server.run() }
            try await server.waitUntilReady()
            for namespace in [Defaults.namespace, "kube-system"] {
                let named: Value = [
                    "apiVersion": "v1", "kind": "Namespace",
                    "metadata": ["name": .string(namespace)],
                ]
                try await server.registry.ensure(named)
                try await server.registry.ensure([
                    "apiVersion": "v1", "kind": "ServiceAccount",
                    "metadata": ["name": "default", "namespace": .string(namespace)],
                ])
            }
            try await simulation.sleep(for: .seconds(1))
            return await puzzle.defineKinds(with: administrator)
        }
        if let failure {
            shutDown()
            throw failure
        }
    }

    private static func client(of server: APIServerProcess, token: String, userAgent: String)
        -> KubeClient
    {
        var client = KubeClient(
            transport: server, simulation: server.simulation, userAgent: userAgent)
        client.headers["Authorization"] = "Bearer " + token
        return client
    }

    func shutDown() { simulation.shutDown() }

    var catalog: ResourceCatalog { server.registry.catalog }

    var now: SimulatedInstant { simulation.now }

    /// Returns the effect of `write` on `stored`. Unless `byProgram` is true, an administrator sends the write.
    func send(_ write: ProgramWrite, to stored: StoredObjects, byProgram: Bool) throws(PuzzleError)
        -> Effect
    {
        var hasher = Hasher()
        hasher.combine(stored.fingerprint)
        hasher.combine(write.asPrinted)
        hasher.combine(byProgram)
        let key = hasher.finalize()
        if let known = effects[key] { return known }
        let table = stored.tables[write.changedResource] ?? StoredObjects.Table()
        if write.isCreation { simulation.restartRandomStreams(seed: table.creations) }
        store.beginWrite(to: table)
        let sender = byProgram ? client : administrator
        var effect = Effect(
            stored: stored, events: [], answer: try run { await write.send(with: sender) })
        if let (table, events) = store.endWrite(), !events.isEmpty {
            effect.stored.set(table, of: write.changedResource)
            effect.events = events
        }
        effects[key] = effect
        return effect
    }

    /// If `failure` is a denial of permission, returns a problem that says what `program` may write.
    func missingPermission(
        for write: ProgramWrite, in failure: Status, of program: ControllerProgram
    )
        throws(PuzzleError) -> ProgramProblem?
    {
        guard failure.code == 403 else { return nil }
        return try run { [client] in
            await write.missingPermission(in: failure, of: program, with: client)
        }
    }

    private func run<Answer: Sendable>(_ body: @escaping @Sendable () async throws -> Answer)
        throws(PuzzleError) -> Answer
    {
        do { return try simulation.run(limit: Defaults.choiceLimit, body) } catch {
            throw PuzzleError(Phrase("\(error)"))
        }
    }
}
