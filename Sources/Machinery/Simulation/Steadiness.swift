/// Decides when a cluster is steady, so that the simulation skips all periodic work.
///
/// While the cluster is steady, the timers of routines, polls and tickers do not fire. All other timers do, so the
/// clock goes straight to the next one. This is `clock advance 24h`:
///
/// ```
///    settleTime                                                          leadTime
///   │── all runs ──│─── steady ───●─── steady ───│── settleTime ──│── steady ──│── all runs ──│
///                            a catch-up     a stir, such as
///                          after a program  a CronJob's run
/// ```
/// Periodic work goes on with a *catch-up*: each loop that is overdue takes one turn, the heartbeats first.
///
/// Differs: a skipped renewal makes no revision in etcd, and a skipped probe no line in its pod's log. While a program
/// loops in a steady cluster, probes over the network, Prometheus, Fluentd, metrics-server and the autoscaler look at
/// it only every five minutes.
///
/// **Invariants**
/// 1. Only the cluster's tasks and recorded input change this value. It does not depend on the steps in which the
///    driver moves the clock, so a replay skips the same turns.
/// 2. A cluster that has had neither input nor a jump is never steady.
struct Steadiness {
    /// Until then a person may be watching.
    var attendedUntil = SimulatedInstant.distantFuture
    /// Until then the cluster may still be reacting to a change.
    private var busyUntil = SimulatedInstant(nanosecondsSinceEpoch: .min)
    /// The end of the latest catch-up.
    private(set) var caughtUpAt = SimulatedInstant(nanosecondsSinceEpoch: .min)
    /// The earliest change that a routine expects, such as the end of a certificate.
    private var nextChange = SimulatedInstant.distantFuture
    /// When the routines look at what programs have done in a steady cluster.
    private var nextCatchUp = SimulatedInstant.distantFuture
    private var lastWork = SimulatedInstant.distantFuture
    var isEnabled = true

    /// The last instant at which a periodic timer fires.
    var horizon: SimulatedInstant { isEnabled ? max(attendedUntil, busyUntil) : .distantFuture }

    /// When `takeAlarm` is due.
    var alarm: SimulatedInstant { min(nextChange, nextCatchUp) }

    /// Keeps the periodic work running until `end`. Returns true if a catch-up has to begin now.
    mutating func stayBusy(until end: SimulatedInstant, now: SimulatedInstant) -> Bool {
        let isSteady = now > horizon
        if isSteady {
            caughtUpAt = now.advanced(by: Defaults.catchUpTime)
            nextCatchUp = .distantFuture
        }
        busyUntil = max(busyUntil, end, caughtUpAt)
        return isSteady
    }

    /// Schedules a catch-up that ends at `instant`, so that the heartbeats are fresh when the change comes.
    mutating func expectChange(at instant: SimulatedInstant) {
        nextChange = min(nextChange, instant.advanced(by: .zero - Defaults.catchUpTime))
    }

    /// Schedules a catch-up if a program starts in a steady cluster. Returns true if the start ends a long calm.
    mutating func noteWork(at now: SimulatedInstant) -> Bool {
        if now > horizon {
            nextCatchUp = min(nextCatchUp, max(now, horizon.advanced(by: Defaults.catchUpPeriod)))
        }
        return exchange(&lastWork, with: now).advanced(by: Defaults.calmTime) < now
    }

    /// Clears the alarm that is due at `now`, and returns until when the periodic work has to run.
    mutating func takeAlarm(at now: SimulatedInstant) -> SimulatedInstant {
        nextCatchUp = .distantFuture
        guard nextChange <= now else { return now }
        nextChange = .distantFuture
        return now.advanced(by: Defaults.settleTime)
    }
}
