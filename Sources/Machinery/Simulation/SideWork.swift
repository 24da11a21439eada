/// Marks work that goes on and on, but beside which a cluster still counts as idle: a pod's back-off, its
/// probes, its `sleep` loop, a scrape. Its own steps all run; the turns of `Routine`s are skipped between them.
///
/// ```
///   side timer ──▶ status write ──▶ controllers react ──▶ ...      their timers are side timers too,
///        │──────────────── Defaults.sideEcho ────────────────│      as long as they end in this span
/// ```
/// Side work must neither read a heartbeat nor change what a routine does. What does so calls
/// `Simulation.stir`, which ends the idle span at once. That is in time for a change. A read has seen a stale
/// timestamp by then, so `watched` work counts as side work only after `Defaults.calmTime` without a stir:
/// a loop that reads heartbeats is found out while nothing is skipped yet.
package enum SideWork: Equatable, Sendable {
    /// Users' programs, and what the kubelet does for them.
    case watched
    /// Our own code, which uses no heartbeat of the nodes that it reads.
    case declared
    /// The wait for work that was last done at `last`, such as the next run of a CronJob. The work itself ends the
    /// idle span. But if nobody has looked at a heartbeat since `last` (`Simulation.noteLook`), this run will not
    /// look either, so the routines need not overwrite their timestamps before it.
    case repetition(last: SimulatedInstant)

    @TaskLocal package static var current: SideWork?

    /// Runs `body`, and the tasks that it starts, as such work.
    package func run<Result>(_ body: () async -> Result) async -> Result {
        await Self.$current.withValue(self) { await body() }
    }
}
