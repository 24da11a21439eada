/// The state that the simulation uses to decide whether to skip the passes of a `Routine`.
///
/// A *change* is an input, a write, a process's start or end, or the firing of a timer set at the instant of a change.
/// Only settled routines are skipped, and each change unsettles them all. The cluster is *steady* while it skips
/// renewals and polls. That happens only while nobody is watching, and ends before the next required timer or pass:
///
/// ```
///   change                                                                         next timer
///     │── each loop has a pass ──│──────── steady ────────│── renewals ──│── all loops ──│
///                                                           two periods       the lead
/// ```
/// Only input can interrupt a steady cluster. A *catch-up* follows: each overdue renewal has a pass at once, and the
/// polls wait for those passes.
///
/// Differs: a renewal that a jump skips makes no revision in etcd, and a skipped probe no line in its pod's log. After a
/// jump, a pod's default service account token may have another time of issue. If Ctrl-C ends a jump, Prometheus may
/// lack points of the last hours.
///
/// **Invariants**
/// 1. Only the cluster's tasks and recorded input change this value. It does not depend on the steps in which the
///    driver moves the clock, so a replay skips the same passes.
/// 2. A cluster that has had neither input nor a jump is never steady.
struct Steadiness {
    /// The timer of a routine whose passes are being skipped. It is not in the `TimerQueue`.
    struct Suspension {
        let timer: Timer
        let routine: Routine
        /// When the timer returns to the queue, unless a change comes first.
        var resumeAt: SimulatedInstant
    }

    var isEnabled = true
    /// Until this instant, a user may be watching the cluster.
    var attendedUntil = SimulatedInstant.distantFuture
    /// How many tasks wait in `Simulation.jump`.
    var jumps = 0
    var lastChange = SimulatedInstant.distantPast
    /// The end of the latest catch-up.
    var caughtUpAt = SimulatedInstant.distantPast
    /// Before this instant the cluster cannot become steady.
    var nextReview = SimulatedInstant.distantPast
    /// Whether timers have fired since the simulation last tried to become steady.
    var needsReview = false
    var routines: UInt64 = 0
    var skippedPasses = 0
    private(set) var suspensions: [Suspension] = []
    /// The earliest `resumeAt` of the `suspensions`.
    private(set) var resumeAt = SimulatedInstant.distantFuture

    mutating func add(_ suspension: Suspension) {
        suspensions.append(suspension)
        resumeAt = min(resumeAt, suspension.resumeAt)
    }

    /// Removes all suspensions, and returns those whose tasks still wait.
    mutating func takeSuspensions() -> [Suspension] {
        resumeAt = .distantFuture
        return exchange(&suspensions, with: []).filter { !$0.timer.isCancelled }
    }
}
