import Encoding

/// The scheduler's metrics.
///
/// Differs: the scheduler has no duration metrics, because a cycle takes no simulated time.
/// Upstream: kubernetes pkg/scheduler/metrics/metrics.go.
struct SchedulerMetrics: Sendable {
    enum Result: String {
        case scheduled
        case unschedulable
        case error
    }
    private var attempts = MetricFamily(
        "scheduler_schedule_attempts_total", .counter, labels: ["profile", "result"],
        help: "[STABLE] Attempts to give a pod a node, by what came of them.")
    private var preemptions = MetricFamily(
        "scheduler_preemption_attempts_total", .counter,
        help: "[STABLE] How often pods had to make room for a more important one.")
    private var victims = MetricFamily(
        "scheduler_preemption_victims", .histogram(bounds: [1, 2, 4, 8, 16, 32, 64]),
        help: "[STABLE] How many pods went each time.")

    mutating func attempted(by profile: String, _ result: Result) {
        attempts.add(1, [profile, result.rawValue])
    }

    mutating func preempted(_ count: Int) {
        preemptions.add()
        victims.observe(Double(count))
    }

    /// `pending` is how many pods wait in each queue, by its name.
    func families(pending: [(queue: String, count: Int)]) -> [MetricFamily] {
        var waiting = MetricFamily(
            "scheduler_pending_pods", .gauge, labels: ["queue"],
            help: "[STABLE] Pods that have no node yet, by where they wait.")
        for (queue, count) in pending { waiting.set(Double(count), [queue]) }
        return [attempts, preemptions, victims, waiting]
    }
}
