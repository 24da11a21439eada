package import Simulation

/// Starts and stops the instances that replace a cluster's components: actors and substitutes.
///
/// | the component `replicaset` has | the built-in instance | its replacement |
/// | --- | --- | --- |
/// | no role and no substitute | works | nothing |
/// | a substitute | stands by | the substitute, without waiting for moves |
/// | the role `replicaset` | stands by | a new instance or the substitute, as an actor |
///
/// The role `replicaset-2` adds an instance. A process *offers* a component while the process runs that component. A
/// replacement ends when that process ends, and starts again at the next offer.
package final class ActorRegistry: Sendable {
    /// Runs instead of a built-in component, with that component's client, until it is cancelled.
    package typealias Substitute = @Sendable (KubeClient) async -> Void

    private struct Offer {
        var host: RaceHost
        /// The log of the process that has made the offer.
        var log: Klog.Output?
        var needsSubstitute = false
    }

    private struct Instance {
        var name: String
        var component: String
        /// Identifies the offer. The instance ends when that offer ends.
        var standby: Standby
        /// Nil for a substitute outside a race.
        var actor: RaceActor?
        var task: Task<Void, Never>
    }

    private struct State {
        /// The offers by component. Several processes can offer the same component.
        var offers: [String: [Offer]] = [:]
        var substitutes: [String: (title: String?, run: Substitute)] = [:]
        var roles: [RaceActor.Role] = []
        var instances: [Instance] = []
    }

    private let simulation: Simulation
    private let state: Confined<State>

    package init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    // MARK: - For components

    /// Offers `hosts` until `body` returns. `body` runs the built-in instances.
    package func offer(_ hosts: [RaceHost], while body: () async -> Void) async {
        for host in hosts {
            state.value.offers[host.name, default: []].append(Offer(host: host, log: Klog.output))
            update(host.name)
        }
        await body()
        for host in hosts {
            state.value.offers[host.name]?.removeAll { $0.host.standby === host.standby }
            stop { $0.standby === host.standby }
            update(host.name)
        }
    }

    /// Offers a component that has no built-in instance. Such a component works only through a substitute.
    ///
    /// The offer ends when that substitute is removed.
    package func offerPlace(_ name: String, client: KubeClient) {
        let host = RaceHost(name, standby: Standby(simulation), client: { client }, runInstance: {})
        state.value.offers[name] = [Offer(host: host, log: nil, needsSubstitute: true)]
    }

    /// Offers and runs a component whose built-in instance cannot stand by, such as a kubelet.
    ///
    /// The built-in instance is cancelled when a replacement starts. A new built-in instance starts when the
    /// replacement ends.
    package func run(_ host: RaceHost) async {
        let standby = host.standby
        let hasReturned = Confined(simulation, false)
        await offer([host]) {
            while !hasReturned.value, !Task.isCancelled, (try? await standby.waitUntilOff()) != nil
            {
                await withTaskGroup(of: Void.self) { group in
                    group.addTask {
                        await host.runInstance()
                        hasReturned.value = !Task.isCancelled
                        standby.changes.wakeAll()
                    }
                    while !standby.isOn, !hasReturned.value,
                        (try? await standby.changes.wait()) != nil
                    {}
                    group.cancelAll()
                }
            }
        }
    }

    // MARK: - For races

    /// The names of the running components that can be actors, in alphabetical order.
    package var components: [String] {
        state.value.offers.filter { !$0.value.isEmpty }.keys.sorted()
    }

    /// The offer of a component; nil if the component does not run.
    package func host(of component: String) -> RaceHost? {
        state.value.offers[component]?.first?.host
    }

    /// Whether a process offers a built-in instance of `component`.
    package func hasBuiltIn(_ component: String) -> Bool {
        state.value.offers[component]?.contains { !$0.needsSubstitute } == true
    }

    /// The roles of the race, in the order in which they have joined.
    package var roles: [RaceActor.Role] { state.value.roles }

    /// The actor that plays the role `name` now; nil while the role's component does not run.
    package func actor(named name: String) -> RaceActor? {
        state.value.instances.first { $0.name == name }?.actor
    }

    /// The name that was given to the substitute of `component`, such as `rs.py`.
    package func title(of component: String) -> String? {
        state.value.substitutes[component]?.title
    }

    /// Adds `role` to the race, and starts its actor.
    package func add(_ role: RaceActor.Role) {
        state.value.roles.append(role)
        restart(role)
    }

    /// Ends the actor of `role` at once, as a crash would, and starts a new one.
    package func restart(_ role: RaceActor.Role) {
        stop { $0.name == role.name }
        update(role.component)
    }

    /// Ends all actors, so that the built-in instances or their substitutes work again.
    package func removeRoles() {
        let roles = exchange(&state.value.roles, with: [])
        stop { $0.actor != nil }
        for role in roles { update(role.component) }
    }

    /// Replaces `component` with `substitute`, also in races. Nil restores the built-in component.
    package func substitute(_ component: String, title: String? = nil, by substitute: Substitute?) {
        state.value.substitutes[component] = substitute.map { (title: title, run: $0) }
        if substitute == nil { state.value.offers[component]?.removeAll(where: \.needsSubstitute) }
        stop { $0.component == component }
        update(component)
    }

    // MARK: - Instances

    /// Starts any replacement of `component` that is not running yet, and turns the standby of the component's built-in
    /// instances on or off.
    private func update(_ component: String) {
        let offers = state.value.offers[component] ?? []
        let roles = state.value.roles.filter { $0.component == component }
        let hasFirstRole = roles.contains { $0.name == component }
        let hasSubstitute = state.value.substitutes[component] != nil
        for offer in offers { offer.host.standby.isOn = hasFirstRole || hasSubstitute }
        guard let offer = offers.first else { return }
        if hasSubstitute, !hasFirstRole { start(nil, under: offer) }
        for role in roles { start(role, under: offer) }
    }

    private func stop(where matches: (Instance) -> Bool) {
        let stopped = state.value.instances.filter(matches)
        state.value.instances.removeAll(where: matches)
        for instance in stopped {
            instance.actor?.end()
            instance.task.cancel()
        }
    }

    /// Starts the actor for `role`, unless it runs already. If `role` is nil, starts the substitute outside a race.
    private func start(_ role: RaceActor.Role?, under offer: Offer) {
        let host = offer.host
        let name = role?.name ?? host.name
        guard !state.value.instances.contains(where: { $0.name == name }) else { return }
        var work = host.runInstance
        if let substitute = state.value.substitutes[host.name]?.run {
            work = { await substitute(host.client()) }
        }
        let actor = role.map { RaceActor($0, simulation) }
        let task = spawn(name, as: actor, log: offer.log) { [self, work] in
            guard let actor, let client = actor.role.leaseClient else { return await work() }
            // A process that has lost its Lease exits, and its kubelet starts it again.
            if await actor.lead(with: client, work) == .lost, !actor.hasEnded {
                restart(actor.role)
            }
        }
        state.value.instances.append(
            Instance(
                name: name, component: host.name, standby: host.standby, actor: actor, task: task))
    }

    /// Starts a task that inherits no task-local value from the calling command.
    private func spawn(
        _ name: String, as actor: RaceActor?, log: Klog.Output?,
        _ operation: @escaping @Sendable () async -> Void
    ) -> Task<Void, Never> {
        func with<Local: Sendable>(
            _ local: TaskLocal<Local>, _ value: Local, _ inner: @escaping () -> Task<Void, Never>
        ) -> () -> Task<Void, Never> {
            { local.withValue(value, operation: inner) }
        }
        var start = { [simulation] in simulation.spawn(name, operation) }
        start = with(RaceActor.$current, actor, start)
        start = with(Safeguard.$removed, actor?.role.removedSafeguards ?? [], start)
        start = with(Klog.$output, log, start)
        start = with(TypedWork.$current, nil, start)
        start = with(Cause.$current, nil, start)
        start = with(GapLog.$script, nil, start)
        start = with(Peek.$current, nil, start)
        return start()
    }
}

extension RaceActor {
    /// Runs `work` while the actor holds the Lease that is named after its component.
    fileprivate func lead(with client: KubeClient, _ work: @escaping @Sendable () async -> Void)
        async -> LeaderElector.Ending?
    {
        var configuration = LeaderElector.Configuration(
            lease: role.component, component: role.component, host: role.name, releasesLease: false)
        configuration.namespace = role.scope.namespace
        let elector = LeaderElector(configuration, client: client)
        // A leader that has lost its Lease keeps working until it notices the loss.
        let isWorking = Confined(simulation, false)
        remember { [.candidate(believesItLeads: isWorking.value)] }
        return await elector.run {
            isWorking.value = true
            await work()
        }
    }
}
