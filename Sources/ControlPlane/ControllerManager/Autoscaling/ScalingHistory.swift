import API
import Simulation

/// Stabilizes an autoscaler, so that it does not follow every fluctuation of its metrics.
///
/// | | without `behavior` | with `behavior` |
/// | --- | --- | --- |
/// | follows | the highest proposal of five minutes | the lowest proposal of the scale-up window, or the highest of the scale-down window |
/// | grows to at most | twice the pods, or four pods | what the policies allow |
///
/// The workload's initial size counts as a proposal. So a new autoscaler, or one whose controller
/// has restarted, waits for a whole window before it scales down.
///
/// Upstream: kubernetes pkg/controller/podautoscaler/horizontal.go recordInitialRecommendation,
/// normalizeDesiredReplicas, normalizeDesiredReplicasWithBehaviors.
struct ScalingHistory: Sendable {
    private struct Entry {
        var time: SimulatedInstant
        var replicas: Int
    }

    /// The result of stabilizing and limiting a proposal.
    struct Decision {
        /// The replica count after the stabilization windows are applied.
        var stable: Int
        /// The replica count after the rate limits and the autoscaler's bounds are also applied.
        var replicas: Int
        /// Whether a rate limit has postponed part of the change.
        var isRateLimited: Bool
    }

    /// The default for an autoscaler that sets no `stabilizationWindowSeconds` for scaling down.
    private let downscaleWindow: Duration
    private var proposals: [Entry]
    /// The past changes of the replica count (negative for a decrease), with their times.
    private var changes: [Entry] = []

    /// How long the history is kept. No rule can look back more than an hour.
    private static let memory = Duration.hours(1)

    /// Starts the history with the workload's size at the time `now`.
    init(replicas: Int, now: SimulatedInstant, downscaleWindow: Duration = Defaults.downscaleWindow)
    {
        self.downscaleWindow = downscaleWindow
        proposals = [Entry(time: now, replicas: replicas)]
    }

    mutating func note(change: Int, at now: SimulatedInstant) {
        changes.append(Entry(time: now, replicas: change))
    }

    mutating func note(proposal: Int, at now: SimulatedInstant) {
        proposals.append(Entry(time: now, replicas: proposal))
    }

    /// Records a proposal, and decides how far to follow it.
    mutating func settle(
        _ proposed: Int, current: Int, _ autoscaler: HorizontalPodAutoscaler, now: SimulatedInstant
    ) -> Decision {
        let isRecent = { (entry: Entry) in entry.time.duration(to: now) <= Self.memory }
        proposals = proposals.filter(isRecent)
        changes = changes.filter(isRecent)
        let stable = stabilized(proposed, current: current, autoscaler, now: now)
        note(proposal: proposed, at: now)
        var replicas = stable
        if !autoscaler.hasBehavior {
            replicas = min(stable, max(2 * current, 4))
        } else if stable > current {
            let limit = limit(autoscaler.rules("scaleUp"), current: current, sign: 1, now: now)
            replicas = min(stable, max(current, limit))
        } else if stable < current {
            let limit = limit(autoscaler.rules("scaleDown"), current: current, sign: -1, now: now)
            replicas = max(stable, min(current, limit))
        }
        func bounded(_ size: Int) -> Int {
            min(max(size, autoscaler.minReplicas), autoscaler.maxReplicas)
        }
        let rules = autoscaler.rules(stable > current ? "scaleUp" : "scaleDown")
        let isDisabled = rules["selectPolicy"].string == "Disabled"
        return Decision(
            stable: stable, replicas: bounded(replicas),
            isRateLimited: !isDisabled && bounded(replicas) != bounded(stable))
    }

    private func stabilized(
        _ proposed: Int, current: Int, _ autoscaler: HorizontalPodAutoscaler, now: SimulatedInstant
    ) -> Int {
        func recent(_ direction: String, _ fallback: Duration) -> [Int] {
            let seconds = autoscaler.rules(direction)["stabilizationWindowSeconds"].int
            let window = seconds.map { Duration.seconds($0) } ?? fallback
            return proposals.filter { $0.time.duration(to: now) < window }.map(\.replicas)
        }
        let most = recent("scaleDown", downscaleWindow).reduce(proposed, max)
        guard autoscaler.hasBehavior else { return most }
        let least = recent("scaleUp", .zero).reduce(proposed, min)
        return min(max(current, least), most)
    }

    /// The replica limit of the most permissive policy. `selectPolicy` can choose the least permissive one instead.
    private func limit(
        _ rules: Value?, current: Int, sign: Int, now: SimulatedInstant
    ) -> Int {
        let choice = rules["selectPolicy"].string ?? "Max"
        if choice == "Disabled" { return current }
        let limits = (rules["policies"].array ?? []).map { policy -> Int in
            let period = Duration.seconds(policy["periodSeconds"].int ?? 15)
            let done = changes.filter { $0.time.duration(to: now) < period }
            let start = current - done.reduce(0) { $0 + $1.replicas }
            let amount = policy["value"].int ?? 0
            if policy["type"].string == "Pods" { return start + sign * amount }
            let share = Double(start) * (1 + Double(sign * amount) / 100)
            return Int(sign > 0 ? share.rounded(.up) : share)
        }
        let isFurthest = (choice == "Max") == (sign > 0)
        return (isFurthest ? limits.max() : limits.min()) ?? current
    }
}
