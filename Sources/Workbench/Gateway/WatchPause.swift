import NIOCore
import Simulation

/// A pause that lets busy watches batch their events, because a socket write costs much more than an event.
///
/// The more watches are waiting, the longer the pause, so that their total rate of writes is limited. The pause is
/// measured in real time, because the cluster's clock may be stopped.
final class WatchPause: Sendable {
    private let watches: WaitQueue
    /// How many watches have joined the current pause.
    private let count: Confined<Int64>

    init(_ simulation: Simulation) {
        watches = WaitQueue(simulation)
        count = Confined(simulation, 0)
    }

    /// Waits until the current pause ends. Starts a pause if none is in progress.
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
