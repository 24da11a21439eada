import NIOCore

/// Closes a channel at a deadline that every request moves. Used on the channel's thread only.
///
/// Scheduling and cancelling a task costs about as much as parsing a request. So a later deadline
/// leaves the task in place, and the task schedules its successor.
final class CloseTimer {
    private let channel: any Channel
    private var deadline: NIODeadline?
    private var task: (handle: Scheduled<Void>, due: NIODeadline)?

    init(_ channel: any Channel) { self.channel = channel }

    /// Closes the channel after `time`, unless the timer is set again or suspended before.
    func set(_ time: Duration) {
        let deadline = NIODeadline.now() + TimeAmount(time)
        self.deadline = deadline
        if let task, task.due <= deadline { return }
        schedule(deadline)
    }

    /// Lifts the deadline until the next `set`.
    func suspend() { deadline = nil }

    /// Lifts the deadline, and releases the task with its reference to the channel.
    func cancel() {
        suspend()
        task.take()?.handle.cancel()
    }

    private func schedule(_ due: NIODeadline) {
        task?.handle.cancel()
        task = (channel.eventLoop.assumeIsolated().scheduleTask(deadline: due) { self.fire() }, due)
    }

    private func fire() {
        task = nil
        guard let deadline else { return }
        if deadline > .now() { schedule(deadline) } else { channel.close(promise: nil) }
    }
}
