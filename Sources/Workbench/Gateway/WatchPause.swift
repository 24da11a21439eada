import NIOCore
import Simulation

/// A pause in which busy watches collect events, because a socket write costs much more than an event.
///
/// The pause grows with the number of waiting watches, which limits their total writes. It is
/// measured in real time, because the cluster's clock may be stopped.
final class WatchPause: Sendable {
    private let watches: WaitQueue
    /// How many watches have joined the present pause.
    private let count: Confined<Int64>

    init(_ simulation: Simulation) {
        watches = WaitQueue(simulation)
        count = Confined(simulation, 0)
    }

    /// Waits until the present pause ends, and begins one if there is none.
    func wait(on loop: any EventLoop) async {
        count.value += 1
        if count.value == 1 { end(pauseFrom: .now(), on: loop) }
        try? await watches.wait()
    }

    private func end(pauseFrom start: NIODeadline, on loop: any EventLoop) {
        let wanted = TimeAmount.nanoseconds(count.value * Defaults.pausePerBusyWatch.nanoseconds)
        let limits = Defaults.watchPause
        let deadline = start + min(max(wanted, limits.lowerBound), limits.upperBound)
        guard deadline <= .now() else {
            loop.scheduleTask(deadline: deadline) { self.end(pauseFrom: start, on: loop) }
            return
        }
        count.value = 0
        watches.wakeAll()
    }
}
