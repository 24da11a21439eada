import Foundation
import NIOCore
import NIOPosix
package import Simulation
import Synchronization

/// Drives a simulation at the pace of the wall clock, on the event loop that also serves the sockets.
///
/// ```
///   poll the sockets ─▶ read requests ─▶ a turn of the simulation ─▶ write answers ─┐
///          ▲                                                                        │
///          └──── sleep until a socket, the next timer or another thread has work ◀──┘
/// ```
/// The thread that calls `run` becomes that event loop, so a request never changes threads. If something
/// else has advanced the simulation, `run` continues from that time. After the machine has slept, or when
/// the cluster is too busy, the cluster catches up in steps and serves requests in between.
package final class RealTimeDriver: Sendable {
    private let simulation: Simulation
    private let clock: @Sendable () -> ContinuousClock.Instant
    private let doorbell = Doorbell()
    /// Whether a turn of the simulation has been requested and has not started yet.
    private let isWoken = Atomic<Bool>(false)
    private let isStopped = Atomic<Bool>(false)
    private let starts = Mutex<[@Sendable (any EventLoop) -> Void]>([])
    /// Runs one turn of the simulation in the current `run`. Use it only on the event loop.
    private let turn = Mutex<NIOLoopBound<() -> Void>?>(nil)

    /// `clock` is the wall clock. It must keep counting while the machine sleeps.
    package init(
        _ simulation: Simulation,
        clock: @escaping @Sendable () -> ContinuousClock.Instant = { ContinuousClock().now }
    ) {
        self.simulation = simulation
        self.clock = clock
    }

    /// The current real time. A cluster for real clients starts at this time, because they verify
    /// certificates against their own clock.
    package static var wallClock: SimulatedInstant {
        SimulatedInstant(
            nanosecondsSinceEpoch: Int64(Date().timeIntervalSince1970 * 1_000) * 1_000_000)
    }

    /// Calls `start` on the event loop when `run` begins, to open sockets there.
    func whenRunning(_ start: @escaping @Sendable (any EventLoop) -> Void) {
        starts.withLock { $0.append(start) }
    }

    /// Drives the simulation until `stop` is called or `isDone` returns true, and then closes the connections.
    ///
    /// `isDone` is called on this thread after every step of the simulation. `onSlow` is called
    /// when the cluster is too busy to keep up with real time.
    package func run(
        until isDone: @escaping () -> Bool = { false }, onSlow: @escaping () -> Void = {}
    ) {
        simulation.onForeignWork { [weak self] in self?.wake() }
        defer { simulation.onForeignWork(nil) }
        var pace = WallPace(simulation, clock: clock, onSlow: onSlow)
        MultiThreadedEventLoopGroup.withCurrentThreadAsEventLoop { [self] loop in
            let alarm = Alarm(on: loop, wake)
            let isOver = { self.isStopped.load(ordering: .acquiring) || isDone() }
            let takeTurn = { [self] in
                // Acquire ordering makes queued work visible, even if the queuing thread found the flag already set.
                _ = isWoken.exchange(false, ordering: .acquiringAndReleasing)
                let pause = isOver() ? .zero : pace.takeTurn(until: isOver)
                if isOver() { return end(loop) }
                if pause > .zero { alarm.set(pause) } else { wake() }
            }
            turn.withLock { $0 = NIOLoopBound(takeTurn, eventLoop: loop) }
            doorbell.listen(on: loop, takeTurn)
            for start in starts.withLock({ exchange(&$0, with: []) }) { start(loop) }
            wake()
        }
    }

    /// Starts a task of the cluster from any thread, and wakes the event loop to run it.
    package func inject(_ operation: @escaping @Sendable () async -> Void) {
        simulation.inject(operation)
    }

    /// Like `inject`, for data that the event loop has just read from a socket. It needs no system
    /// call, because the simulation runs as soon as the other sockets have been read.
    func admit(_ operation: @escaping @Sendable () async -> Void) {
        if let turn = turn.withLock({ $0 }),
            !isWoken.exchange(true, ordering: .acquiringAndReleasing)
        {
            turn.eventLoop.assumeIsolated().execute(turn.value)
        }
        simulation.inject(operation)
    }

    /// Ends `run`, from any thread; a later `run` returns at once.
    package func stop() {
        isStopped.store(true, ordering: .releasing)
        doorbell.ring()
    }

    private func wake() {
        if !isWoken.exchange(true, ordering: .acquiringAndReleasing) { doorbell.ring() }
    }

    private func end(_ loop: any EventLoop) {
        guard turn.withLock({ $0.take() }) != nil else { return }
        loop.shutdownGracefully { _ in }
    }
}
