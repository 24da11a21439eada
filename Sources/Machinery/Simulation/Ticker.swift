/// A timer that fires many times a second, such as the clock of a Raft member, and whose ticks are mostly alike.
///
/// If a tick is due before all timers that are no ticks, the simulation offers it to the `shortcut`. A shortcut
/// that takes the tick applies its effects at once, and the task sleeps on until the next tick.
///
/// ```
///   ticks          ·    ·    ·    ·    ●    ·    ·    ●        · shortcut   ● the task wakes
///   other timers          │            │              │ the driver's target
/// ```
/// A shortcut changes no result, so the cluster need not be steady for it. A steady cluster does not tick at all.
package final class Ticker: Sendable {
    /// Does the tick at `instant` without starting or waking a task; returns false, and changes nothing, if it cannot.
    ///
    /// No task runs during `quiet`, except for ticks that their shortcuts refuse. Such a tick ends the span.
    package typealias Shortcut =
        @Sendable (_ instant: SimulatedInstant, _ quiet: Range<SimulatedInstant>) -> Bool

    let periodNanoseconds: Int64
    let shortcut: Shortcut
    private let simulation: Simulation

    /// A ticker whose first tick is one `period` after the first call of `wait`.
    package init(_ simulation: Simulation, every period: Duration, shortcut: @escaping Shortcut) {
        self.simulation = simulation
        self.shortcut = shortcut
        periodNanoseconds = period.nanoseconds
    }

    /// Waits for the next tick that the shortcut does not take.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func wait() async throws(CancellationError) {
        let next = simulation.now.advanced(byNanoseconds: periodNanoseconds)
        try await simulation.sleep(until: next, .tick(self))
    }
}
