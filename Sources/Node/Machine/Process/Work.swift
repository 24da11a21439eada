import Simulation

/// Accounts for the CPU time of one process by letting simulated time pass.
///
/// The clock stands still while code runs. A program that never waits, such as `cat /dev/zero`,
/// would freeze the cluster and never receive Ctrl-C. Therefore all output of a process goes
/// through `MeteredSink`, and long computations call `count` themselves. After each slice of work a
/// little time passes, and a process that was killed meanwhile ends there. If a program knows that
/// its work has no effect, it calls `spin` instead of doing the work.
package final class Work: Sendable {
    fileprivate let simulation: Simulation
    private let cpu: CPUGroup?
    /// Whether the process runs with no user waiting for it, like a container's main process or a job with `&`.
    package let isInBackground: Bool
    private let state: Confined<State>

    private struct State {
        /// The work done since the clock last advanced, in bytes moved.
        var pending = 0
        /// Set while the process is stopped.
        var resumption: WaitQueue?
        var spinning = 0
        /// The CPU time of computed work during the simulated second `second`, and during the second before it.
        var computed = (second: 0, during: Duration.zero, before: Duration.zero)
        /// CPU seconds. `own` is this process's time when `threadClock` read `upTo`; `children` sums finished children.
        var time = (own: 0.0, upTo: 0.0, children: 0.0)
    }

    init(_ simulation: Simulation, isInBackground: Bool, cpu: CPUGroup?) {
        self.simulation = simulation
        self.isInBackground = isInBackground
        self.cpu = cpu
        state = Confined(simulation, State())
    }

    /// Whether Ctrl-Z has stopped the process.
    ///
    /// Differs: a stopped process runs on until it next writes, starts a command or ends.
    package var isStopped: Bool { state.value.resumption != nil }

    func setStopped(_ isStopped: Bool) {
        settle()
        if isStopped != self.isStopped, state.value.spinning > 0 {
            cpu?.spin(isStopped ? -state.value.spinning : state.value.spinning)
        }
        state.value.resumption?.wakeAll()
        state.value.resumption = isStopped ? WaitQueue(simulation) : nil
    }

    func waitWhileStopped() async throws(CancellationError) {
        while let queue = state.value.resumption { try await queue.wait() }
    }

    /// The process's current CPU use in CPUs, as `top` shows it.
    package var load: Double {
        runningThreads * (cpu?.shareOfThread ?? 1) + computedByNow.before.inSeconds
    }

    /// The processor time of the process so far, in seconds.
    package var used: Double {
        state.value.time.own + runningThreads * (threadClock - state.value.time.upTo)
    }

    /// `used` plus the processor time of finished children.
    package var usedWithChildren: Double { used + state.value.time.children }

    /// The state letter that `ps` and `top` show for a stopped, running or sleeping process.
    package var stateLetter: String {
        isStopped ? "T" : state.value.spinning > 0 || load >= Defaults.noticedCPUs ? "R" : "S"
    }

    /// Adds the time of a child that has ended.
    func collect(_ child: Work) { state.value.time.children += child.usedWithChildren }

    private var runningThreads: Double { isStopped ? 0 : Double(state.value.spinning) }

    /// The processor time of a thread that is always busy. On a host, a thread has a whole CPU.
    private var threadClock: Double {
        cpu?.usedByThread
            ?? SimulatedInstant(secondsSinceEpoch: 0).duration(to: simulation.now).inSeconds
    }

    /// Brings the stored processor time up to date. Call it before `runningThreads` changes.
    private func settle() {
        state.value.time.own = used
        state.value.time.upTo = threadClock
    }

    private var computedByNow: (second: Int, during: Duration, before: Duration) {
        let last = state.value.computed
        let second = Int(simulation.now.secondsSinceEpoch)
        return second == last.second
            ? last : (second, .zero, second == last.second + 1 ? last.during : .zero)
    }

    private func note(_ duration: Duration) {
        state.value.computed = computedByNow
        state.value.computed.during += duration
        state.value.time.own += duration.inSeconds
    }

    /// Uses `duration` of CPU time on one of the container's CPUs.
    package func compute(_ duration: Duration) async throws(CancellationError) {
        try await cpu?.compute(duration)
        note(duration)
    }

    /// Charges `duration` of processor time, and immediately waits for that time to pass.
    package func pass(_ duration: Duration) async throws(CancellationError) {
        note(duration)
        let duration = cpu?.charge(duration) ?? duration
        if isInBackground {
            try await simulation.sleep(for: duration)
        } else {
            try await simulation.work(for: duration)
        }
        try await waitWhileStopped()
    }

    /// Counts the process as `threads` busy threads until `wait` returns.
    package func spin<Failure>(threads: Int = 1, while wait: () async throws(Failure) -> Void)
        async throws(Failure)
    {
        func count(_ threads: Int) {
            settle()
            state.value.spinning += threads
            if !isStopped { cpu?.spin(threads) }
        }
        count(threads)
        defer { count(-threads) }
        try await wait()
    }

    /// Simulates an endless loop without effects: the process appears busy until `wait` returns.
    ///
    /// In the foreground, `Simulation.workTime` grows as if the loop really ran.
    package func spinAsBusyLoop(until wait: () async throws(CancellationError) -> Void)
        async throws(CancellationError)
    {
        let meter =
            isInBackground
            ? nil
            : simulation.spawn("spin") { [self] in
                while (try? await simulation.work(for: Defaults.quotaPeriod)) != nil {
                    try? await waitWhileStopped()
                }
            }
        defer { meter?.cancel() }
        try await spin(while: wait)
    }

    /// Like `spinAsBusyLoop`, until the process is killed.
    package func spinForever() async throws(CancellationError) -> Never {
        try await spinAsBusyLoop(until: simulation.waitUntilCancelled)
        throw CancellationError()
    }

    /// Waits for as long as moving `bytes` would take.
    package func pass(bytes: Int) async throws(CancellationError) {
        var rest = Defaults.workSlice * (Double(bytes) / Double(Defaults.workSliceBytes))
        while rest > .zero {
            try await pass(min(rest, Defaults.quotaPeriod))
            rest -= Defaults.quotaPeriod
        }
    }

    /// Counts bytes that were moved. Simulated time passes whenever the count reaches a full slice.
    package func count(bytes: Int) async throws(CancellationError) {
        state.value.pending += max(1, bytes)
        guard state.value.pending >= Defaults.workSliceBytes else { return }
        state.value.pending = 0
        try await pass(Defaults.workSlice)
    }

    /// Counts steps of a computation. Each step takes as long as moving `Defaults.stepBytes` bytes.
    package func count(steps: Int) async throws(CancellationError) {
        try await count(bytes: steps * Defaults.stepBytes)
    }
}

/// Wraps a process's output: splits large writes into slices and counts each slice as work.
struct MeteredSink: ByteSink {
    private let sink: any ByteSink
    private let work: Work
    /// The machine that records refusals, even if the output is discarded. Nil unless this sink is standard error.
    private let machine: SimulatedMachine?

    /// If `sink` is inherited from a parent process, writes are charged to `work` and not to the parent.
    init(_ sink: any ByteSink, _ work: Work, errorsOf machine: SimulatedMachine? = nil) {
        self.sink = Self.unwrapping(sink)
        self.work = work
        self.machine = machine
    }

    /// `sink` without its `MeteredSink` wrapper.
    static func unwrapping(_ sink: any ByteSink) -> any ByteSink {
        (sink as? MeteredSink)?.sink ?? sink
    }

    /// Drops the header of a klog error, such as `E0316 06:18:32.748244 1 run.go:72] `. The header has
    /// the time, so each retry of a refused program would otherwise count as a new gap.
    private static func withoutLogHeader(_ bytes: [UInt8]) -> [UInt8] {
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        guard bytes.first == UInt8(ascii: "E"),
            bytes.dropFirst().prefix(4).allSatisfy(digits.contains),
            let end = bytes.firstIndex(of: UInt8(ascii: "]"))
        else { return bytes }
        return Array(bytes.dropFirst(end + 2))
    }

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        if let machine {
            machine.simulation.gaps.noteRefusals(
                in: Self.withoutLogHeader(bytes), on: machine.hostname)
        }
        work.simulation.noteWrite(.output)
        var rest = bytes[...]
        repeat {
            let slice = rest.prefix(Defaults.workSliceBytes)
            rest = rest.dropFirst(slice.count)
            do { try await work.waitWhileStopped() } catch { throw .cancelled }
            try await sink.write(slice.count == bytes.count ? bytes : Array(slice))
            do { try await work.count(bytes: slice.count) } catch { throw .cancelled }
        } while !rest.isEmpty
    }

    func closeWriting() { sink.closeWriting() }

    var discards: Bool { sink.discards }

    func countEndless(writers: Int) { sink.countEndless(writers: writers) }
}
