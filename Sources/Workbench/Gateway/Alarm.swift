import NIOCore

/// Runs an action at a deadline that every request moves. Used on its event loop only.
///
/// Scheduling and cancelling a task costs about as much as parsing a request. So a later deadline
/// leaves the task in place, and the task schedules its successor.
final class Alarm {
    private let loop: any EventLoop
    private let action: () -> Void
    private var deadline: NIODeadline?
    private var task: (handle: Scheduled<Void>, due: NIODeadline)?

    init(on loop: any EventLoop, _ action: @escaping () -> Void) {
        self.loop = loop
        self.action = action
    }

    /// Runs the action after `time`, unless the alarm is set again or suspended before.
    func set(_ time: Duration) {
        let deadline = NIODeadline.now() + TimeAmount(time)
        self.deadline = deadline
        if let task, task.due <= deadline { return }
        schedule(deadline)
    }

    /// Lifts the deadline until the next `set`.
    func suspend() { deadline = nil }

    /// Lifts the deadline, and releases the task with its reference to the action.
    func cancel() {
        suspend()
        task.take()?.handle.cancel()
    }

    private func schedule(_ due: NIODeadline) {
        task?.handle.cancel()
        task = (loop.assumeIsolated().scheduleTask(deadline: due) { self.fire() }, due)
    }

    private func fire() {
        task = nil
        guard let deadline else { return }
        if deadline > .now() { schedule(deadline) } else { action() }
    }
}
