import Simulation

/// A way in which an application fails before or during an event.
enum Problem: String, Codable, CaseIterable {
    /// A mistake in the manifests keeps the Service or workload from working, even without an
    /// event.
    case notServing
    /// In a rollout, the old pod still holds a disk that the new pod needs.
    case diskInUse
    /// A rollout runs two database servers on one volume.
    case twoServers
    case stuckRollout
    case blockedDrain
    /// The Service has no endpoint.
    case noReadyPod
    /// A kube-proxy rule leads to a pod whose server does not listen yet.
    case notListening
    /// A kube-proxy rule leads to a pod whose server has ended.
    case podEnded
    /// A kube-proxy rule leads to a pod on a node that is off.
    case nodeDown
}

/// The effect of one event, such as a rollout, on one Service or workload.
struct Impact: Codable {
    /// The name of the Service or workload, as in `Target.name`.
    let target: String
    /// The simulated event. Nil if the target did not work even before any event.
    let event: TrialEvent?
    /// A problem other than a temporary outage: the target never starts, the event gets stuck, or
    /// the event endangers data.
    var obstacle: Problem?
    /// A sentence that explains `obstacle` for this target.
    var diagnosis: String?
    /// The causes of the Service's outages, in the order of `Problem.allCases`.
    var causes: [Problem] = []
    /// The total time during which a request to the Service could fail.
    var outage = Duration.zero
    var longestOutage = Duration.zero
    /// How many test requests have failed. This can be 0 despite an outage, if the outage fell
    /// between two requests.
    var failed = 0
    /// Whether the Service had not recovered when the simulation ended.
    var isLasting = false
    /// Why no patch can safely prevent the outage; nil if there is no such reason.
    var restriction: Restriction?
    /// Whether the target had several pods before the event, and all were on one node.
    var isPacked = false
    /// The node that was powered off, if the event is `nodeLoss`.
    var node: String?
    /// The simulated time at which the problem first shows. `--open` shows the cluster at this
    /// time.
    var moment: SimulatedInstant?

    /// The problems that better manifests could prevent. This excludes requests that fail before
    /// Kubernetes has noticed a dead node.
    var faults: [Problem] {
        if let obstacle { return [obstacle] }
        return restriction != nil ? [] : causes.filter { $0 != .nodeDown || isLasting }
    }

    /// Whether the report counts this result as a finding. Any finding makes `what-if` exit with
    /// code 1.
    var isFinding: Bool { !faults.isEmpty }

    var hasTrouble: Bool { obstacle != nil || !causes.isEmpty }

    /// Why the outage is not reported as a finding; nil if there is no outage or no restriction.
    var outageRestriction: Restriction? { hasTrouble ? restriction : nil }

    /// The value of `--open` that shows this impact, such as `web:rollout`.
    var place: String { target + (event.map { ":" + $0.rawValue } ?? "") }
}
