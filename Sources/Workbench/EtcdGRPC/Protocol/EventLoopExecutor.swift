import NIOCore

/// Runs tasks on the thread of an event loop.
///
/// A request passes through about ten tasks between the socket and its handler. On Swift's own thread pool, each task
/// would wake another thread. With this executor, all of them run on the thread that read the socket.
final class EventLoopExecutor: TaskExecutor {
    let loop: any EventLoop

    init(_ loop: any EventLoop) { self.loop = loop }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
