/// The limits and defaults of the simulated world.
package enum Defaults {
    /// Where every cluster's clock starts: 2023-03-15T22:10:00Z.
    ///
    /// Chosen for the labs, so that `ls` in a Downward API volume shows times such as "Mar 15
    /// 22:12". Containers run on UTC.
    package static let start = CivilTime(year: 2023, month: 3, day: 15, hour: 22, minute: 10)
        .instant
    /// Unit: bytes; what a pipe holds before its writer waits. Source: Linux pipe(7).
    package static let pipeCapacityBytes = 65_536
    /// Unit: events; older ones are dropped from a trace.
    package static let traceCapacityEvents = 10_000
    /// Unit: jobs; an instant with more jobs than this counts as endless work.
    package static let jobsPerInstant = 2_000_000
    /// During endless work, the size of a clock step, and the number of jobs per step.
    static let endlessStep = Duration.milliseconds(100)
    static let jobsPerStep = 10_000
    /// Unit: syncs at one instant; a controller with fewer is not blamed for endless work.
    static let suspiciousTurns = 50
    /// Unit: jobs during which wake-ups are counted to find the busiest task.
    static let jobsOfCensus = 1_000
    /// Unit: reports of endless work; further causes are not reported.
    static let culpritsNamed = 100
    /// Unit: jobs; about a tenth of a second of processor time.
    static let jobsPerCheckpoint = 10_000

    /// Unit: jobs; what a shutdown allows for each task, with all its child tasks.
    static let shutdownJobsPerTask = 10_000
    /// How often a shutdown waits for an answer of the outside world, 50 ms at most each time.
    static let shutdownWaits = 100
    /// Unit: boxes; the `Inventory` removes freed boxes only above this count.
    static let boxesBeforeSweep = 1_024

    /// After a user's last input, the cluster cannot become steady for this long, except in a jump.
    static let attentionTime = Duration.minutes(15)
    /// How long the polls of a catch-up wait for its renewals. A request takes a few milliseconds.
    static let catchUpTime = Duration.seconds(1)
    /// How long before a timer the suspended checks resume. Their requests take far less time.
    static let checkLead = Duration.milliseconds(250)
    /// Unit: pauses; after so many, the jitter of a `Routine` repeats.
    static let pausesPerCycle = 1_024
    /// The least time between two passes of a `Routine`.
    static let shortestPeriod = Duration.milliseconds(1)

    /// Unit: entries of the `History`; starting a pod takes about twenty.
    static let historyEntries = 12_000

    /// Unit: events that the `Trail` keeps.
    static let trailEntries = 800
    /// How many different effects are kept between two commands.
    static let effectsPerCommand = 20_000
    /// Unit: lines that one reconcile may record.
    static let findingsPerReconcile = 12
}
