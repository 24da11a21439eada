package import API
import APIServer
package import Client
package import Cluster
import ControllerManager
package import Phrases
package import Simulation

/// A race on one cluster: some components are actors, which do nothing until a move is made.
///
/// ```swift
/// try await race.begin(Race.Setup(actors: ["replicaset"], removedSafeguards: [.expectations]))
/// try await race.play(Move("replicaset", .proceed))  // finds 0 of 1 pods in its cache
/// try await race.play(Move("replicaset", .proceed))  // has created pod/web-7x9p6
/// await race.end()
/// ```
/// **Invariants**
/// 1. Each call returns after the cluster has reacted, so the same moves give the same result.
/// 2. ``board`` and ``moves`` send no request and take no time.
///
/// The caller must be a task of the simulation, and must let no other time pass between moves.
package final class Race: Sendable {
    /// The actors, resources and options of a race.
    package struct Setup: Sendable {
        /// Names such as `replicaset`, `scheduler-2` and `kubelet-server5-node1`.
        package var actors: [String]
        package var removedSafeguards: Set<Safeguard>
        /// Whether the instances of a component compete for a Lease, so that only the Lease's holder is active.
        package var electsLeaders: Bool
        package var namespace: String
        /// The plural names of the resources that the race controls and shows. Empty means all.
        package var resources: [String]
        /// Whether the components that are not actors run freely, even at the pace `step`.
        package var freesOthers = true
        /// The objects of a closed puzzle. They are removed when the race ends.
        var enclosure: Enclosure?

        package init(
            actors: [String], removedSafeguards: Set<Safeguard> = [], electsLeaders: Bool = false,
            namespace: String = "default", resources: [String] = []
        ) {
            self.actors = actors
            self.removedSafeguards = removedSafeguards
            self.electsLeaders = electsLeaders
            self.namespace = namespace
            self.resources = resources
        }
    }

    private struct State {
        var setup: Setup?
        var story: [Phrase] = []
        var isMoving = false
        var historyIDAtEnd = 0
        /// Keeps the gate `Simulation.reconciles` open, so that the other components do not wait
        /// for `step`.
        var opener: Task<Void, Never>?
    }

    /// The cluster counts as settled after this long without a write or a sync. Every move takes at least this long.
    package static let quietTime = Duration.milliseconds(10)
    /// How long a move waits for a cluster that does not become quiet.
    private static let settleLimit = Duration.milliseconds(200)
    /// How long a move waits for a busy actor, such as a kubelet that is pulling an image.
    private static let workLimit = Duration.seconds(5)
    /// The time that an instance gets to connect, before it sends its first request.
    private static let startTime = Duration.milliseconds(50)

    let cluster: Cluster
    private let state: Confined<State>

    package init(_ cluster: Cluster) {
        self.cluster = cluster
        state = Confined(cluster.simulation, State())
    }

    private var simulation: Simulation { cluster.simulation }
    var registry: ActorRegistry { cluster.actors }

    /// Nil unless a race is running.
    package var setup: Setup? { state.value.setup }
    package var isRunning: Bool { setup != nil }
    /// What each move has done.
    package var story: [Phrase] { state.value.story }

    /// The ID of the first history entry after the last race ended; 0 if no race has ended.
    package var historyIDAtEnd: Int { state.value.historyIDAtEnd }

    // MARK: - Beginning and end

    /// Ends the running race, if any, and starts each actor with a new list of the objects.
    ///
    /// - Throws: If `setup` is not possible. The running race then goes on.
    package func begin(_ setup: Setup) async throws(RaceError) {
        let roles = try roles(for: setup)
        await clearAway()
        state.value.setup = setup
        state.value.setup?.actors = roles.map(\.name)
        if setup.freesOthers { state.value.opener = openGate() }
        // Start each component's first instance before the others, so that it gets the Lease.
        await start(roles.filter { $0.name == $0.component })
        await start(roles.filter { $0.name != $0.component })
    }

    /// Adds an actor to the running race.
    package func add(_ name: String) async throws(RaceError) {
        guard var setup else { throw .noRace }
        setup.actors.append(name)
        let roles = try roles(for: setup)
        state.value.setup?.actors = roles.map(\.name)
        await start(Array(roles.suffix(1)))
    }

    /// Ends the actors. The built-in instances resume their work.
    package func end() async {
        guard isRunning else { return }
        await clearAway()
        state.value.historyIDAtEnd = simulation.history.nextID
        await settle()
    }

    private func start(_ roles: [RaceActor.Role]) async {
        if roles.isEmpty { return }
        for role in roles { registry.add(role) }
        let actors = roles.compactMap { registry.actor(named: $0.name) }
        for actor in actors { actor.isSettingUp = true }
        await awaitStart(of: actors)
        for actor in actors { actor.isSettingUp = false }
    }

    private func clearAway() async {
        await deleteLeases()
        await setup?.enclosure?.remove()
        registry.removeRoles()
        state.value.opener?.cancel()
        state.value = State()
    }

    private func openGate() -> Task<Void, Never> {
        TypedWork.apart {
            simulation.spawn("race") { [simulation] in
                await simulation.reconciles.whileOpen { await simulation.waitUntilCancelled() }
            }
        }
    }

    private func deleteLeases() async {
        await TypedWork.$current.withValue(nil) {
            for role in registry.roles {
                try? await role.leaseClient?.delete(
                    Lease.self, namespace: role.scope.namespace, name: role.component)
            }
        }
    }

    // MARK: - Roles

    /// Converts a name that `why` prints, such as `replicaset-controller`, into the name in moves.
    package static func actorName(for word: String) -> String {
        if word == "default-scheduler" || word == "kube-scheduler" { return "scheduler" }
        return word.hasSuffix("-controller") ? String(word.dropLast("-controller".count)) : word
    }

    private func roles(for setup: Setup) throws(RaceError) -> [RaceActor.Role] {
        let names = setup.actors.map(Self.actorName)
        var components: [String] = []
        for name in names { components.append(try component(of: name)) }
        if let twice = names.first(where: { name in names.count { $0 == name } > 1 }) {
            throw .namedTwice(twice)
        }
        for safeguard in Safeguard.allCases where setup.removedSafeguards.contains(safeguard) {
            guard safeguard.actors.contains(where: components.contains) else {
                throw .nobodyHas(safeguard)
            }
        }
        for component in components where setup.electsLeaders {
            if registry.host(of: component)?.isUnique == true { throw .hasNoElection(component) }
            if !names.contains(component) { throw .lacksFirstCandidate(component) }
        }
        let scope = try scope(of: setup, includesNamespace: components.contains("namespace"))
        return zip(names, components).map { name, component in
            var role = RaceActor.Role(name: name, component: component, scope: scope)
            role.removedSafeguards = setup.removedSafeguards.filter {
                $0.actors.contains(component)
            }
            if setup.electsLeaders {
                role.leaseClient = cluster.client("owner", userAgent: name)
            }
            return role
        }
    }

    /// The component of which `name` is an instance: `scheduler` for `scheduler-2`.
    private func component(of name: String) throws(RaceError) -> String {
        if registry.host(of: name) != nil { return name }
        let component = name.hasSuffix("-2") ? String(name.dropLast(2)) : name
        if let host = registry.host(of: component) {
            if host.isUnique { throw .hasOneInstance(component) }
            return component
        }
        if let controller = ControllerName(rawValue: component) {
            throw ControllerName.actors.contains(controller)
                ? .isNotRunning(component) : .cannotAct(component)
        }
        let node =
            component.hasPrefix("kubelet-") ? cluster.node(String(component.dropFirst(8))) : nil
        let isKnown = node != nil || ["scheduler", "provisioner"].contains(component)
        throw isKnown ? .isNotRunning(component) : .unknownComponent(name)
    }

    private func scope(of setup: Setup, includesNamespace: Bool) throws(RaceError) -> RaceScope {
        var resources: [APIResource] = []
        let needsLeases = setup.electsLeaders && !setup.resources.isEmpty
        for word in setup.resources + (needsLeases ? ["leases"] : []) {
            guard let resource = resource(called: word) else { throw .unknownResource(word) }
            if !resources.contains(resource) { resources.append(resource) }
        }
        let namespace = cluster.apiServer?.registry.cached(
            Namespace.resource, namespace: "", name: setup.namespace)
        guard namespace != nil else { throw .unknownNamespace(setup.namespace) }
        // A race in a system namespace would block the Leases and tokens of the control plane.
        if setup.namespace.hasPrefix("kube-") { throw .systemNamespace(setup.namespace) }
        var scope = RaceScope(
            namespace: setup.namespace, resources: resources, includesNamespace: includesNamespace)
        scope.hiddenUIDs = setup.enclosure?.hiddenUIDs ?? []
        return scope
    }

    /// The resource that `word` names in a kubectl command, such as `po` or `pods`.
    func resource(called word: String) -> APIResource? {
        cluster.catalog.resource(called: word.lowercased())
    }

    // MARK: - Moves

    /// The actors whose components are running.
    var actors: [RaceActor] { registry.roles.compactMap { registry.actor(named: $0.name) } }

    /// The moves that are possible now.
    package var moves: [Move] {
        actors.flatMap { actor -> [Move] in
            let hasWrite = if case .write? = actor.nextStep { true } else { false }
            return Move.Action.possible(
                hasWork: actor.nextStep != nil, hasWrite: hasWrite,
                lanes: actor.pendingEvents.map(\.watch.lane)
            ).map { Move(actor.role.name, $0) }
        }
    }

    /// What one of ``moves`` would do, such as "create a pod".
    package func preview(of move: Move) -> Phrase {
        registry.actor(named: move.actor).map {
            Narrator($0, history: simulation.history).preview(of: move.action)
        } ?? ""
    }

    /// The components that are not actors and are waiting for `step`. Each has its next key in the `default` namespace.
    package var dueComponents: [(name: String, key: History.Subject)] {
        let scope = RaceScope(namespace: "default", resources: [], includesNamespace: false)
        return registry.components.filter { setup?.actors.contains($0) != true }.compactMap {
            name in
            let key = registry.host(of: name)?.dueKeys().first { scope.contains($0) }
            return key.map { (name: name, key: $0) }
        }
    }

    /// Makes a move. Returns a description of what the actor did and will do next, without the actor's name.
    @discardableResult
    package func play(_ move: Move) async throws(RaceError) -> Phrase {
        let move = spelledOut(move)
        let actor = try actor(named: move.actor)
        guard !state.value.isMoving else { throw .moveInProgress }
        state.value.isMoving = true
        let account: MoveAccount
        do {
            defer { state.value.isMoving = false }
            account = try await perform(move.action, by: actor)
        }
        state.value.story.append(Phrase(title(of: move.actor) + " ") + account.deed)
        return account.text
    }

    /// Returns `move` with the names that ``moves`` uses. For example, `po` becomes `pods`.
    package func spelledOut(_ move: Move) -> Move {
        var move = move
        move.actor = Self.actorName(for: move.actor)
        switch move.action {
        case .hear(let word): move.action = .hear(resource: resource(called: word)?.name ?? word)
        case .expire(let word):
            move.action = .expire(resource: resource(called: word)?.name ?? word)
        default: break
        }
        return move
    }

    /// The actor's name in the story: `name`, or the name of the learner's program that plays it.
    package func title(of name: String) -> String { registry.title(of: name) ?? name }

    private func actor(named name: String) throws(RaceError) -> RaceActor {
        guard let setup else { throw .noRace }
        guard setup.actors.contains(name) else { throw .isNoActor(name, actors: setup.actors) }
        guard let actor = registry.actor(named: name) else { throw .isNotRunning(name) }
        return actor
    }

    private func perform(_ action: Move.Action, by actor: RaceActor) async throws(RaceError)
        -> MoveAccount
    {
        let name = actor.role.name
        let narrator = Narrator(actor, history: simulation.history)
        switch action {
        case .proceed, .loseAnswer, .loseRequest, .refuse:
            let fault = action.writeFault
            if fault != nil, narrator.nextWrite == nil { throw .hasNoWrite(name) }
            guard let step = actor.nextStep else { throw .hasNothingToDo(name, moves: moves) }
            _ = actor.takeActivities()
            actor.proceed(with: fault)
            await settle(waitingFor: [actor])
            return narrator.account(of: step, actor.takeActivities(), fault: fault)
        case .hear(let resource), .expire(let resource):
            let pending = actor.pendingEvents.first { $0.watch.resource.resource == resource }
            guard let pending else { throw .hasNoEvent(name, resource: resource, moves: moves) }
            let lane = pending.watch.lane
            let queue = actor.queue
            actor.hear(pending.watch, asNewList: action.fault != nil)
            await settle()
            return action.fault == nil
                ? narrator.account(ofHearingFrom: lane, queueBefore: queue)
                : MoveAccount(deed: MoveWording.expiry(of: lane))
        case .crash:
            let account = narrator.accountOfCrash
            registry.restart(actor.role)
            await awaitStart(of: [registry.actor(named: name)].compactMap(\.self))
            return account
        }
    }

    // MARK: - Settling

    /// Lets a few milliseconds pass, until the components that run freely have reacted.
    package func settle() async { await settle(waitingFor: []) }

    private func awaitStart(of actors: [RaceActor]) async {
        try? await simulation.sleep(for: Self.startTime)
        await settle(waitingFor: actors)
    }

    private func settle(waitingFor workers: [RaceActor]) async {
        let start = simulation.now
        while true {
            let entries = simulation.history.nextID
            for actor in actors { actor.review() }
            do { try await simulation.sleep(for: Self.quietTime) } catch { return }
            let elapsed = start.duration(to: simulation.now)
            let isReacting = simulation.history.nextID != entries && elapsed < Self.settleLimit
            let isWorking = workers.contains(where: \.isBusy) && elapsed < Self.workLimit
            if !isReacting, !isWorking { return }
        }
    }
}

extension Cluster {
    /// The resources that the API server serves now, custom ones included.
    package var catalog: ResourceCatalog { apiServer?.registry.catalog ?? .shared }
}
