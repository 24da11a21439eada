import NIOCore

/// Runs an action at a deadline. Every request moves the deadline. Use an alarm only on its event loop.
///
/// Scheduling and cancelling a task costs about as much as parsing a request. Therefore, when the deadline is
/// postponed, the alarm keeps its task, which fires early and then reschedules itself.
final class Alarm {
    private let loop: any EventLoop
    private let action: () -> Void
    private var deadline: NIODeadline?
    private var task: (handle: Scheduled<Void>, due: NIODeadline)?

    init(on loop: any EventLoop, _ action: @escaping () -> Void) {
        self.loop = loop
        self.action = action
    }

    /// Runs the action after `time`, unless the alarm is first set again or suspended.
    func set(_ time: Duration) {
        let deadline = NIODeadline.now() + TimeAmount(time)
        self.deadline = deadline
        if let task, task.due <= deadline { return }
        schedule(deadline)
    }

    /// Clears the deadline until the next `set`.
    func suspend() { deadline = nil }

    /// Clears the deadline, and cancels the task, which holds a reference to the action.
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
