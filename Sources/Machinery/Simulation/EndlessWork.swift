/// Reports a livelock: a component whose work keeps creating more work at the same instant.
///
/// The clock moves only when nothing is left to do, so such work would stop the clock: no timer would fire and no
/// request would be answered. The simulation therefore limits the jobs per instant (`Defaults.jobsPerInstant`), then
/// moves the clock in small steps and reports the component.
package struct EndlessWork: Sendable, Hashable, CustomStringConvertible {
    package var instant: SimulatedInstant
    /// The controller, or the name of the task.
    package var component: String
    /// The object that the component works on, such as `default/web`; empty if unknown.
    package var object: String

    /// A one-line report, with the time in the zone that is `secondsFromUTC` east of UTC.
    package func description(secondsFromUTC: Int) -> String {
        let time = CivilTime(instant, secondsFromUTC: secondsFromUTC)
        let clock = [time.hour, time.minute, time.second].map { padded($0, 2) }
            .joined(separator: ":")
        return "the \(component) repeats itself without end at \(clock)"
            + (object.isEmpty ? "" : " (\(object))") + "; the clock moves on"
    }

    package var description: String { description(secondsFromUTC: 0) }
}

/// Counts the jobs of the current instant and the syncs of each component, to detect endless work.
///
/// ```
///   00.000  2,000,000 jobs, and more are ready     the allowance is used up: find the cause
///   00.100     10,000 jobs, and more are ready     a smaller one for each step from now on
///   00.200      7,312 jobs, nothing is ready       over: the next instant is as good as any
/// ```
///
/// - Invariant: Decisions depend only on the jobs, not on how often the driver has paused, so a
///   replay takes the same steps.
struct InstantWork {
    private struct Turn: Hashable {
        var component: String
        var object: String
    }
    /// The most jobs that may run at one instant.
    private let limit: Int
    private var jobs = 0
    /// The highest number of jobs that have run at one instant.
    private(set) var most = 0
    private var isEndless = false
    private var turns: [Turn: Int] = [:]
    /// The causes that have been reported. Each is reported only once.
    private var named: Set<Turn> = []

    init(limit: Int) { self.limit = limit }

    /// How many jobs may still run before the clock has to move.
    var allowance: Int {
        max(0, (isEndless ? Defaults.jobsPerStep : limit) - jobs)
    }

    /// Whether the allowance is used up and the cause has not been identified yet.
    var isSuspicious: Bool { !isEndless && jobs >= limit }

    /// How many more jobs may run before the census of wake-ups ends.
    var censusAllowance: Int { limit + Defaults.jobsOfCensus - jobs }

    mutating func add(jobs count: Int) {
        jobs += count
        most = max(most, jobs)
    }

    /// Counts one more sync of `object` by `component`.
    mutating func addTurn(_ component: String, _ object: String) {
        turns[Turn(component: component, object: object), default: 0] += 1
    }

    /// Resets the allowance. Called after the clock has moved, or when the clock is not allowed to move.
    mutating func renew() {
        jobs = 0
        if !turns.isEmpty { turns.removeAll(keepingCapacity: true) }
    }

    /// Called when all work of this instant is done.
    mutating func end() {
        renew()
        isEndless = false
    }

    /// Names the component with the most syncs, or else the task that woke other tasks most often. Returns nil if that
    /// cause was already reported.
    mutating func findCause(
        at instant: SimulatedInstant, tasks: [String: Int]
    ) -> EndlessWork? {
        isEndless = true
        let busiest = turns.max { ($0.value, $1.key.object) < ($1.value, $0.key.object) }
        var culprit = Turn(component: "cluster", object: "")
        if let busiest, busiest.value >= Defaults.suspiciousTurns {
            culprit = busiest.key
        } else if let task = tasks.max(by: { ($0.value, $1.key) < ($1.value, $0.key) }) {
            culprit.component = "task \"\(task.key)\""
        }
        guard named.count < Defaults.culpritsNamed, named.insert(culprit).inserted else {
            return nil
        }
        return EndlessWork(
            instant: instant, component: culprit.component, object: culprit.object)
    }
}
