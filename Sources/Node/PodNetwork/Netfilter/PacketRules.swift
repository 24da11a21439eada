package import Encoding
package import Simulation

/// The packet filter of one host: its rule tables, its IPVS services and its pods' policies.
///
/// kube-proxy, CNI plugins and administrators write the tables, and each new connection runs through
/// them (`RuleWalk`). kube-proxy's changes are applied only when a packet or a reader needs them.
package final class PacketRules: Sendable {
    /// A transport protocol, as the API spells it.
    package enum Transport: String, Hashable, Sendable {
        case tcp = "TCP"
        case udp = "UDP"

        /// The name as Linux tools spell it.
        package var name: String { self == .tcp ? "tcp" : "udp" }
    }

    /// A connection whose addresses this host has translated, as `conntrack` lists it.
    package struct Flow: Sendable {
        package let original: Packet
        package let translated: Packet
        package let expiry: SimulatedInstant
    }

    private struct State {
        var tables = RuleSet()
        var pending: (@Sendable (inout RuleSet) -> Void)?
        /// The destination ports that kube-proxy's rules act on; nil if the rules can act on any port.
        var ports: Set<Int>? = []
        var hasOtherRules = false
        var virtualServices: [VirtualService] = []
        var policy: @Sendable (IPv4Address) -> PodPolicy? = { _ in nil }
        var policyAgents: Set<ObjectIdentifier> = []
        var recent: [String: [IPv4Address: SimulatedInstant]] = [:]
        var flows: [Flow] = []
    }

    private let simulation: Simulation
    private let state: Confined<State>
    private let changes: WaitQueue

    init(_ simulation: Simulation, changes: WaitQueue) {
        self.simulation = simulation
        self.changes = changes
        state = Confined(simulation, State())
    }

    /// `Routine` passes use a separate random stream, so that skipping a pass does not affect other clients.
    var random: RandomStream {
        simulation.random(Routine.pass == nil ? "packet rules" : "packet rules for passes")
    }

    /// The rule tables that apply to the host's traffic.
    package var tables: RuleSet {
        get {
            if let rewrite = state.value.pending.take() { rewrite(&state.value.tables) }
            return state.value.tables
        }
        set {
            state.value.tables = newValue
            state.value.hasOtherRules = true
            simulation.noteChange()
            changes.wakeAll()
        }
    }

    /// Calls `rewrite` to replace kube-proxy's rules. If `ports` is set, the rules act only on those destination ports.
    package func sync(ports: Set<Int>?, _ rewrite: @escaping @Sendable (inout RuleSet) -> Void) {
        state.value.pending = rewrite
        state.value.ports = ports
    }

    /// The services that the kernel balances with IPVS.
    package var virtualServices: [VirtualService] {
        get { state.value.virtualServices }
        _modify { yield &state.value.virtualServices }
    }

    /// Returns the ingress and egress rules of the local pod with this address; nil if the pod is unrestricted.
    package var policy: @Sendable (IPv4Address) -> PodPolicy? {
        get { state.value.policy }
        set {
            state.value.policy = newValue
            simulation.noteChange()
            changes.wakeAll()
        }
    }

    /// The running agents that keep `policy` up to date.
    package var policyAgents: Set<ObjectIdentifier> {
        get { state.value.policyAgents }
        set { state.value.policyAgents = newValue }
    }

    /// The translated connections that started within `Defaults.flowLifetime`, oldest first.
    package var flows: [Flow] {
        state.value.flows.filter { $0.expiry > simulation.now }
    }

    /// Whether anything other than kube-proxy has written to the tables.
    package var hasOtherWriters: Bool { state.value.hasOtherRules }

    /// Forgets everything, as a reboot does.
    func reset() { state.value = State() }

    /// Whether any rule could act on a packet to `port`.
    func inspects(_ port: Int) -> Bool {
        state.value.hasOtherRules || state.value.ports?.contains(port) ?? true
    }

    func track(_ original: Packet, as translated: Packet) {
        if state.value.flows.count >= Defaults.flowsMax {
            state.value.flows.removeFirst(Defaults.flowsMax / 2)
        }
        state.value.flows.append(
            Flow(
                original: original, translated: translated,
                expiry: simulation.now.advanced(by: Defaults.flowLifetime)))
    }

    func remember(_ address: IPv4Address, in list: String) {
        state.value.recent[list, default: [:]][address] = simulation.now
    }

    func isRecent(_ address: IPv4Address, in list: String, seconds: Int) -> Bool {
        state.value.recent[list]?[address].map {
            $0.duration(to: simulation.now) < .seconds(seconds)
        } ?? false
    }
}
