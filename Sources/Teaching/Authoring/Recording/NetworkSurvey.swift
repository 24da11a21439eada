import API
import Encoding
import Labs
import Session

/// Finds out which connections work on the teacher's cluster after a step has changed network
/// policies, and turns the results into goals.
///
/// A subject is a pod that the policies may protect. A peer is the other end of a connection.
/// `PolicyPeers` chooses which of them to test.
struct NetworkSurvey {
    /// The direction of a tested connection, and whether the step's policies restrict that
    /// direction.
    enum Topic: Hashable {
        /// Connections to a pod whose incoming traffic the step's policies restrict.
        case ingress
        /// Connections from a pod whose outgoing traffic the step's policies restrict.
        case egress
        /// No policy of the step restricts these connections, so a solution must leave them open.
        case openIngress, openEgress

        var isOutgoing: Bool { self == .egress || self == .openEgress }
    }

    /// The ports that are allowed and those that are blocked between two pods, or a pod and an
    /// address.
    private struct Observation {
        let topic: Topic
        let subject: Connections.Peer
        let peer: Connections.Peer
        let allowed: [Connections.Port]
        let blocked: [Connections.Port]

        var groups: [Group] {
            let isPartial = !allowed.isEmpty
            return [(allowed, true), (blocked, false)].filter { !$0.0.isEmpty }.map {
                Group(
                    topic: topic, subjects: [subject], peers: [peer], ports: $0.0, areAllowed: $0.1,
                    isAboutOtherPorts: !$0.1 && isPartial)
            }
        }
    }

    /// A set of connections that are all allowed or all blocked. Each group becomes one goal.
    struct Group {
        let topic: Topic
        var subjects: [Connections.Peer]
        var peers: [Connections.Peer]
        let ports: [Connections.Port]
        let areAllowed: Bool
        /// True if these peers may connect on some ports, and this group lists their blocked ports.
        let isAboutOtherPorts: Bool

        var connections: Connections {
            topic.isOutgoing
                ? Connections(from: subjects, to: peers, on: ports, areAllowed: areAllowed)
                : Connections(from: peers, to: subjects, on: ports, areAllowed: areAllowed)
        }

        fileprivate func hasOutcome(of other: Group) -> Bool {
            topic == other.topic && ports == other.ports && areAllowed == other.areAllowed
                && isAboutOtherPorts == other.isAboutOtherPorts
        }
    }

    private var observations: [Observation] = []
    private let peers: PolicyPeers
    /// The ports that the policies name.
    private let namedPorts: [Connections.Port]
    /// A port that no policy names and no workload declares. It shows whether the policies limit
    /// ports.
    private let sparePort: Connections.Port?

    private static let dnsPort = Connections.Port(53, protocolName: "UDP")

    /// - Parameters:
    ///   - policies: The policies that the step has written or deleted.
    ///   - containerPorts: The `ports` of the workloads' containers.
    init(
        of policies: [NetworkPolicy], peers: PolicyPeers, containerPorts: [Value],
        probe: ConnectionProbe
    ) {
        self.peers = peers
        // Omit port 53 of egress rules; DNS is tested separately, against the DNS pods only. A
        // correct policy may open port 53 to just those pods or to all pods, so other targets prove
        // nothing.
        let rulePorts =
            policies.flatMap(\.ingress).flatMap(\.ports)
            + policies.flatMap(\.egress).flatMap(\.ports).filter { $0["port"].int != 53 }
        namedPorts = rulePorts.flatMap { Self.ports(of: $0, among: containerPorts) }.distinct
        let declared = containerPorts.compactMap { Self.port($0["containerPort"], of: $0) }
        let known = (namedPorts + declared).distinct
        let usual = known.isEmpty ? [Connections.Port(80)].compactMap(\.self) : known
        let highest = usual.map(\.number).max() ?? 0
        sparePort = Connections.Port(highest + 1)
        for local in peers.locals {
            let types = policies.filter {
                local.home == .namespace($0.metadata.namespace)
                    && $0.podSelector.matches(local.labels)
            }.flatMap(\.policyTypes)
            survey(local.peer, restrictedBy: types, on: usual, probe)
        }
    }

    /// Returns the ports to test for a rule's port: both ends of a range, or the container ports with that name.
    private static func ports(of rulePort: Value, among containerPorts: [Value])
        -> [Connections.Port]
    {
        let numbers =
            rulePort["port"].string.map { name in
                containerPorts.filter { $0["name"].string == name }.map { $0["containerPort"] }
            } ?? [rulePort["port"], rulePort["endPort"]]
        return numbers.compactMap { port($0, of: rulePort) }
    }

    private static func port(_ number: Value?, of owner: Value) -> Connections.Port? {
        number.int.flatMap { Connections.Port($0, protocolName: owner["protocol"].string ?? "TCP") }
    }

    // MARK: - Observing

    private mutating func survey(
        _ subject: Connections.Peer, restrictedBy policyTypes: [String],
        on usualPorts: [Connections.Port], _ probe: ConnectionProbe
    ) {
        func observe(_ topic: Topic, _ peer: Connections.Peer, on ports: [Connections.Port])
            -> Observation
        {
            let allowed = ports.filter { port in
                let group = Group(
                    topic: topic, subjects: [subject], peers: [peer], ports: [port],
                    areAllowed: true, isAboutOtherPorts: false)
                return probe.check(group.connections) == .holds
            }
            return Observation(
                topic: topic, subject: subject, peer: peer, allowed: allowed,
                blocked: ports.filter { !allowed.contains($0) })
        }
        func observeIfOpen(_ topic: Topic) -> [Observation] {
            [observe(topic, PolicyPeers.outsider, on: usualPorts)].filter(\.blocked.isEmpty)
        }
        let ports = usualPorts + [sparePort].compactMap(\.self)
        let others = peers.all.filter { $0 != subject || !subject.isWorkload }
        observations +=
            policyTypes.contains("Ingress")
            ? others.map { observe(.ingress, $0, on: ports) } : observeIfOpen(.openIngress)
        guard policyTypes.contains("Egress") else {
            observations += observeIfOpen(.openEgress)
            return
        }
        let outgoing = (others + [.address(PolicyPeers.internet)]).distinct.map {
            observe(.egress, $0, on: ports)
        }
        observations += outgoing
        // If DNS works on the teacher's cluster, require DNS to work. A learner may reasonably
        // allow DNS, so require it to be blocked only if all egress is blocked.
        let dns = observe(.egress, PolicyPeers.dns, on: [Self.dnsPort].compactMap(\.self))
        if dns.blocked.isEmpty || outgoing.allSatisfy(\.allowed.isEmpty) {
            observations.append(dns)
        }
    }

    /// Removes the test results that no longer hold after a later step, so that a learner may write
    /// the policies of both steps in any order.
    ///
    /// If that would leave no blocked connection to check, nothing is removed.
    mutating func forgetChanges(foundBy probe: ConnectionProbe) {
        let unchanged = observations.filter { observation in
            observation.groups.allSatisfy { probe.check($0.connections) == .holds }
        }
        if unchanged.contains(where: { !$0.blocked.isEmpty }) { observations = unchanged }
    }

    // MARK: - Goals

    /// The test results, merged into as few groups as possible. First, results with the same pod
    /// and outcome are merged. Then groups are merged if their pods have the same peers.
    private var groups: [Group] {
        var bySubject: [Group] = []
        for group in observations.flatMap(\.groups) {
            if let index = bySubject.firstIndex(where: {
                $0.hasOutcome(of: group) && $0.subjects == group.subjects
            }) {
                bySubject[index].peers += group.peers
            } else {
                bySubject.append(group)
            }
        }
        var groups: [Group] = []
        for group in bySubject {
            if let index = groups.firstIndex(where: { Self.canMerge($0, group) }) {
                groups[index].subjects += group.subjects
                groups[index].peers = (groups[index].peers + group.peers).distinct
            } else {
                groups.append(group)
            }
        }
        return groups
    }

    /// Whether two groups can become one goal without requiring a connection that neither of them
    /// tests.
    private static func canMerge(_ first: Group, _ second: Group) -> Bool {
        first.hasOutcome(of: second)
            && [(first, second), (second, first)].allSatisfy { own, other in
                other.peers.allSatisfy {
                    own.peers.contains($0) || $0.isWorkload && own.subjects == [$0]
                }
            }
    }

    /// Returns the goals in this order: allowed connections, blocked connections, and unrestricted connections.
    func goals(_ texts: Texts) -> [DraftGoal] {
        let all = groups
        let restricted = all.filter { [.ingress, .egress].contains($0.topic) }
        let open = all.filter { ![.ingress, .egress].contains($0.topic) }
        let allowed = restricted.filter(\.areAllowed)
        let blocked = restricted.filter { !$0.areAllowed && !$0.isAboutOtherPorts }
        return (allowed + blocked + restricted.filter(\.isAboutOtherPorts) + open).map { group in
            let hasExceptions = allowed.contains {
                $0.topic == group.topic && $0.subjects.contains(where: group.subjects.contains)
            }
            let isLimited =
                allowed.contains { $0.hasOutcome(of: group) }
                && !group.ports.contains { $0 == sparePort }
            let ports = isLimited ? group.ports.filter(namedPorts.contains) : []
            return DraftGoal(
                rule: .state(StateCondition(test: .connections(group.connections))),
                name: texts.name(of: group, hasExceptions: hasExceptions, selected: peers.selected)
                    + texts.on(ports))
        }
    }
}

extension Connections.Peer {
    fileprivate var isWorkload: Bool { if case .workload = self { true } else { false } }
}
