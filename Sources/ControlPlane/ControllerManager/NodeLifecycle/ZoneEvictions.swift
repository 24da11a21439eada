import API
import Simulation

/// Limits the rate at which pods are evicted from not-ready nodes, per zone.
///
/// ```
///   not-ready nodes in the zone         state                eviction rate
///   fewer than 55 %, or at most two     normal               one node per 10 s
///   at least 55 % and at least three    partial disruption   one node per 100 s; none if the zone has 50 or fewer
///   all                                 full disruption      one node per 10 s
///   all, in all zones                   full disruption      none
/// ```
/// If no node is ready, the control plane has probably lost its own network connection, so no pods
/// are evicted.
///
/// Upstream: kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go handleDisruption.
struct ZoneEvictions: Sendable {
    enum ZoneState: Sendable { case normal, partialDisruption, fullDisruption }

    /// Whether a check of all nodes stops or resumes evictions.
    enum Transition: Sendable {
        case none
        /// No node is ready any more.
        case stopsAll
        /// A node is ready again, after a period in which no node was ready.
        case resumes
    }

    private struct Zone {
        /// Nil until the first check of all nodes.
        var state: ZoneState?
        /// The minimum time between two evictions; nil while evictions are stopped.
        var interval: Duration? = Defaults.evictionInterval
        var nextEviction: SimulatedInstant
    }
    private var zones: [String: Zone] = [:]

    /// The node's zone, such as `us-east/a`. Nodes without zone labels share one zone.
    static func zone(of node: Node) -> String {
        let labels = node.metadata.labels
        return ["topology.kubernetes.io/region", "topology.kubernetes.io/zone"]
            .map { labels[$0] ?? "" }.joined(separator: "/")
    }

    static func state(ready: Int, notReady: Int) -> ZoneState {
        if ready == 0, notReady > 0 { return .fullDisruption }
        let part = Double(notReady) / Double(max(ready + notReady, 1))
        return notReady > 2 && part >= Defaults.unhealthyZoneThreshold
            ? .partialDisruption : .normal
    }

    /// Works out the state of each zone from all nodes.
    mutating func judge(_ nodes: [Node], now: SimulatedInstant) -> Transition {
        let counted = nodes.filter {
            $0.metadata.label("node.kubernetes.io/exclude-disruption") == nil
        }
        let members = Dictionary(grouping: counted, by: Self.zone)
        let states = members.mapValues { nodes in
            let ready = nodes.count { $0.status[condition: "Ready"]?.status == "True" }
            return Self.state(ready: ready, notReady: nodes.count - ready)
        }
        zones = zones.filter { members[$0.key] != nil }
        for name in members.keys where zones[name] == nil { zones[name] = Zone(nextEviction: now) }
        if members.isEmpty { return .none }

        let wasStopped = zones.values.allSatisfy { $0.state == .fullDisruption }
        let isStopped = states.values.allSatisfy { $0 == .fullDisruption }
        if wasStopped, isStopped { return .none }
        for (name, state) in states where wasStopped || isStopped || zones[name]?.state != state {
            let interval = Self.interval(in: state, nodeCount: members[name]?.count ?? 0)
            zones[name]?.state = state
            zones[name]?.interval = isStopped ? nil : interval
        }
        return isStopped ? .stopsAll : wasStopped ? .resumes : .none
    }

    private static func interval(in state: ZoneState, nodeCount: Int) -> Duration? {
        switch state {
        case .normal, .fullDisruption: Defaults.evictionInterval
        case .partialDisruption:
            nodeCount > Defaults.largeZoneSize ? Defaults.secondaryEvictionInterval : nil
        }
    }

    /// Whether the rate limit allows evicting from one more node of this zone now. If so, records
    /// the eviction.
    mutating func takeEviction(in zone: String, now: SimulatedInstant) -> Bool {
        guard let interval = zones[zone]?.interval, let next = zones[zone]?.nextEviction,
            next <= now
        else { return false }
        zones[zone]?.nextEviction = now.advanced(by: interval)
        return true
    }
}
