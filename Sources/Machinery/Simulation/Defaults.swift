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
    /// Unit: jobs; what one instant may hold before its work counts as endless.
    package static let jobsPerInstant = 2_000_000
    /// How far the clock moves in the middle of endless work, and how many jobs run between.
    static let endlessStep = Duration.milliseconds(100)
    static let jobsPerStep = 10_000
    /// Unit: turns at one instant; a controller with fewer is not blamed for endless work.
    static let suspiciousTurns = 50
    /// Unit: jobs; for how long wake-ups are counted to find the busiest task.
    static let jobsOfCensus = 1_000
    /// Unit: names; beyond it endless work goes on unnamed.
    static let culpritsNamed = 100
    /// Unit: jobs; about a tenth of a second of processor time.
    static let jobsPerCheckpoint = 10_000

    /// Unit: jobs; what a shutdown allows for each task, with all its child tasks.
    static let shutdownJobsPerTask = 10_000
    /// How often a shutdown waits for an answer of the outside world, 50 ms at most each time.
    static let shutdownWaits = 100
    /// Unit: boxes; with fewer, the `Inventory` does not look for freed ones.
    static let boxesBeforeSweep = 1_024

    /// How long nothing must have changed before a cluster is steady. It covers a kubelet's longest period between
    /// two syncs of a pod, and a reload by the program in the pod.
    static let settleTime = Duration.seconds(150)
    /// How long after a person's last input a cluster does not become steady, except in a jump.
    static let attentionTime = Duration.minutes(15)
    /// How long before the end of a typed wait all periodic work runs again. It covers two of etcd's compactions,
    /// and a rate over five minutes.
    static let leadTime = Duration.seconds(310)
    /// How long a catch-up lasts. It covers `heartbeatTime`, and the five ticks after which etcd ends expired leases.
    static let catchUpTime = Duration.seconds(1)
    /// How long the polls of a catch-up wait for its heartbeats.
    static let heartbeatTime = Duration.milliseconds(250)
    /// After this time without the start of a program, the next start is a change. It covers a kubelet's longest back-off.
    static let calmTime = Duration.minutes(6)
    /// The time between two catch-ups while programs run in a steady cluster.
    static let catchUpPeriod = Duration.minutes(5)

    /// Unit: entries of the `History`; starting a pod takes about twenty.
    static let historyEntries = 12_000

    /// Unit: events that the `Trail` keeps.
    static let trailEntries = 800
    /// How many different effects are kept between two commands.
    static let effectsPerCommand = 20_000
    /// Unit: lines that one reconcile may record.
    static let findingsPerReconcile = 12
}
