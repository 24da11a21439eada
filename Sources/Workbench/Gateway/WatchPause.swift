import NIOCore
import Simulation

/// The pause in which busy watches gather events: a write to a socket costs many times as much as
/// the event in it.
///
/// The more watches wait, the longer it lasts, which limits the writes of all together. It is in
/// real time, because the cluster's clock may stand still.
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
