import Foundation
import Platform
package import UserFiles

/// Runs jobs in forked processes, so that a job cannot harm other jobs or the caller.
///
/// A child inherits everything built so far, such as a booted cluster, at the cost of copying a page table. A child's
/// time, memory and output are limited. If a child crashes, only its own result is lost.
///
/// - Precondition: The process has a single thread, because a child inherits no other threads.
package struct ForkPool {
    /// What one job may use.
    package struct Limits {
        /// The limit on real time: four times the processor time, to allow for a busy machine.
        var wallClock: Duration
        /// The processor time limit, in seconds.
        var processorSeconds: UInt
        /// How many bytes of memory a job may allocate in addition to the parent's memory.
        var memory: UInt = 2 << 30
        /// The largest result of a job, in bytes.
        package let answer = 4 << 20

        package init(seconds: Int) {
            let seconds = max(1, min(seconds, 3600))
            processorSeconds = UInt(seconds)
            wallClock = .seconds(seconds * 4)
        }
    }

    /// How a job ended.
    package enum Answer: Equatable {
        case bytes([UInt8])
        /// The job exceeded its time limit.
        case late
        /// The job crashed or used too much memory. The value is the signal number, or 0 if there was no signal.
        case crashed(Int32)
    }

    /// A job that runs concurrently with the caller.
    private struct Copy: ProcessCopy {
        let pool: ForkPool
        let child: Child
        let line: ParentLine

        func finish(within patience: Duration?, answering answer: ([UInt8]) -> [UInt8]) -> [UInt8]?
        {
            var children = [child]
            if let patience { children[0].deadline = pool.clock.now + patience }
            while children[0].descriptor >= 0 {
                if pool.wait(&children, orFor: line.descriptor) { line.serve(with: answer) }
            }
            return if case .bytes(let bytes) = pool.reap(children[0]) { bytes } else { nil }
        }
    }

    private struct Child {
        var job: Int
        var process: pid_t
        var descriptor: Int32
        var deadline: ContinuousClock.Instant
        var bytes: [UInt8] = []
        var isLate = false
    }

    private let limits: Limits
    private let width: Int
    private let clock = ContinuousClock()

    /// Whether this process has only one thread. A forked child would lose any other threads, and the locks they hold.
    package static var canFork: Bool { ProcessReport.own.threadCount == 1 }

    /// `width` is the number of jobs that run at the same time.
    package init(limits: Limits, width: Int) {
        self.limits = limits
        self.width = max(1, width)
    }

    /// Runs jobs `0..<count`; calls `finished` for each as it ends, in any order.
    package func run(
        _ count: Int, work: (Int) -> [UInt8], finished: (Int, Answer) -> Void
    ) {
        var next = 0
        var children: [Child] = []
        let memory = UInt(ProcessReport.own.addressSpaceBytes) + limits.memory
        while next < count || !children.isEmpty {
            while next < count, children.count < width {
                if let child = start(next, memory: memory, work) {
                    children.append(child)
                } else {
                    finished(next, .crashed(0))
                }
                next += 1
            }
            wait(&children)
            for child in children.filter({ $0.descriptor < 0 }) {
                finished(child.job, reap(child))
            }
            children.removeAll { $0.descriptor < 0 }
        }
    }

    /// Starts `work`, and returns at once; nil if no process can be started. Ctrl-C and Ctrl-Z do not affect the job.
    package func begin(_ work: (_ ask: @escaping ProcessCopy.Ask) -> [UInt8]) -> (any ProcessCopy)?
    {
        let memory = UInt(ProcessReport.own.addressSpaceBytes) + limits.memory
        let line = ParentLine()
        let started = start(0, memory: memory) { _ in
            for number in [SIGINT, SIGTSTP] { signal(number, SIG_IGN) }
            return work { line.ask($0) }
        }
        return started.map { Copy(pool: self, child: $0, line: line) }
    }

    /// `memory` is the limit for the copy's address space, in bytes.
    private func start(_ job: Int, memory: UInt, _ work: (Int) -> [UInt8]) -> Child? {
        var ends: [Int32] = [0, 0]
        guard pipe(&ends) == 0 else { return nil }
        let parent = getpid()
        let process = OwnProcess.makeCopy()
        if process == 0 {
            close(ends[0])
            end(with: parent)
            limitMyself(to: memory)
            let bytes = work(job)
            Self.write(bytes.prefix(limits.answer), to: ends[1])
            _exit(0)
        }
        close(ends[1])
        guard process > 0 else {
            close(ends[0])
            return nil
        }
        return Child(
            job: job, process: process, descriptor: ends[0], deadline: clock.now + limits.wallClock)
    }

    /// Makes this copy exit when the process `parent` exits, or at once if that process has already exited.
    private func end(with parent: pid_t) {
        signal(SIGHUP, SIG_DFL)
        OwnProcess.endWithParent()
        if getppid() != parent { _exit(1) }
    }

    /// Runs in the child: redirects its streams, and sets its resource limits.
    private func limitMyself(to bytes: UInt) {
        let nowhere = open("/dev/null", O_RDWR)
        for descriptor in 0...2 as ClosedRange<Int32> { dup2(nowhere, descriptor) }
        OwnProcess.limitProcessorTime(seconds: limits.processorSeconds, grace: 1)
        OwnProcess.limitAddressSpace(bytes: bytes)
        OwnProcess.forbidCoreFiles()
        signal(SIGPIPE, SIG_DFL)
        for number in [SIGINT, SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGABRT, SIGFPE] {
            signal(number, SIG_DFL)
        }
    }

    private static func write(_ bytes: some Sequence<UInt8>, to descriptor: Int32) {
        var rest = Array(bytes)[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                Foundation.write(descriptor, $0.baseAddress, $0.count)
            }
            if count <= 0 { return }
            rest = rest.dropFirst(count)
        }
    }

    /// Waits until a child sends data or exceeds its time limit. Sets a child's descriptor to -1 when that child ends.
    ///
    /// - Returns: Whether the descriptor `other` can be read. A negative `other` is ignored.
    @discardableResult
    private func wait(_ children: inout [Child], orFor other: Int32 = -1) -> Bool {
        var polls = (children.map(\.descriptor) + [other]).map {
            pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
        }
        _ = poll(&polls, nfds_t(polls.count), 50)
        for index in children.indices {
            if polls[index].revents != 0 { receive(&children[index]) }
            let isLate = clock.now > children[index].deadline
            if isLate, children[index].descriptor >= 0 {
                kill(children[index].process, SIGKILL)
                children[index].isLate = true
                end(&children[index])
            }
        }
        return polls[children.count].revents != 0
    }

    private func receive(_ child: inout Child) {
        var buffer = [UInt8](repeating: 0, count: 1 << 13)
        let count = read(child.descriptor, &buffer, buffer.count)
        if count > 0, child.bytes.count <= limits.answer {
            child.bytes += buffer[..<count]
        } else if count < 0, errno == EINTR {
            return
        } else {
            end(&child)
        }
    }

    private func end(_ child: inout Child) {
        close(child.descriptor)
        child.descriptor = -1
    }

    /// Waits for the child to exit, and returns how it ended.
    private func reap(_ child: Child) -> Answer {
        var status: Int32 = 0
        while waitpid(child.process, &status, 0) < 0, errno == EINTR {}
        if child.isLate { return .late }
        let signal = status & 0x7f
        if signal == SIGXCPU || signal == SIGKILL { return .late }
        return signal == 0 && status == 0 ? .bytes(child.bytes) : .crashed(signal)
    }
}
