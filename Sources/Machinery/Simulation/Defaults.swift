/// The limits and defaults of the simulated world.
package enum Defaults {
    /// Where every cluster's clock starts: 2023-03-15T22:10:00Z.
    ///
    /// Chosen for the labs, so that `ls` in a Downward API volume shows times such as "Mar 15
    /// 22:12". Containers run on UTC.
    package static let start = CivilTime(year: 2023, month: 3, day: 15, hour: 22, minute: 10)
        .instant
    /// How many bytes a pipe holds before its writer must wait. Source: Linux pipe(7).
    package static let pipeCapacityBytes = 65_536
    /// The most events that a trace keeps. Older events are dropped.
    package static let traceCapacityEvents = 10_000
    /// If more jobs than this run at one instant, the simulation treats them as endless work.
    package static let jobsPerInstant = 2_000_000
    /// During endless work, the size of a clock step, and the number of jobs per step.
    static let endlessStep = Duration.milliseconds(100)
    static let jobsPerStep = 10_000
    /// A controller is blamed for endless work only if it has at least this many syncs at one instant.
    static let suspiciousTurns = 50
    /// How many jobs the census covers. The census counts wake-ups to find the busiest task.
    static let jobsOfCensus = 1_000
    /// The most reports of endless work. Further causes are not reported.
    static let culpritsNamed = 100
    /// The number of jobs between checkpoints. That many jobs take about a tenth of a second of processor time.
    static let jobsPerCheckpoint = 10_000

    /// The number of jobs that a shutdown allows for each task, including its child tasks.
    static let shutdownJobsPerTask = 10_000
    /// How many times a shutdown waits for an answer from the outside world. Each wait lasts at most 50 ms.
    static let shutdownWaits = 100
    /// The `Inventory` removes freed boxes only when it lists more than this many boxes.
    static let boxesBeforeSweep = 1_024

    /// For this long after a user's last input, the cluster can become steady only during a jump.
    static let attentionTime = Duration.minutes(15)
    /// How long polls wait for the renewals during a catch-up. A renewal's request takes only a few milliseconds.
    static let catchUpTime = Duration.seconds(1)
    /// Suspended checks resume this long before the next timer fires. Their requests take far less time.
    static let checkLead = Duration.milliseconds(250)
    /// The jitter of a `Routine` repeats after this many pauses.
    static let pausesPerCycle = 1_024
    /// The least time between two passes of a `Routine`.
    static let shortestPeriod = Duration.milliseconds(1)

    /// The most entries that the `History` keeps. Starting a pod adds about twenty.
    static let historyEntries = 12_000

    /// The most events that the `Trail` keeps.
    static let trailEntries = 800
    /// The maximum number of distinct effects that are kept between two commands.
    static let effectsPerCommand = 20_000
    /// The most lines that one reconcile may record.
    static let findingsPerReconcile = 12
}
