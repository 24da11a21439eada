import CPlatform
import Foundation

/// What this process can do to itself.
package enum OwnProcess {
    /// Copies this process. Returns 0 in the copy, the copy's id in the caller, and -1 on failure.
    ///
    /// - Precondition: The process has a single thread.
    package static func makeCopy() -> Int32 { fork() }

    /// Asks the system to send SIGHUP to this process when its parent exits.
    package static func endWithParent() { cplatform_end_with_parent(SIGHUP) }

    /// Makes this process adopt its orphaned descendants. Returns false on failure.
    package static func adoptOrphans() -> Bool { cplatform_adopt_orphans() == 0 }

    /// The file descriptors that are open now.
    package static var openDescriptors: [Int32] {
        let names = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")
        return (names ?? []).compactMap { Int32($0) }
    }

    // MARK: - Limits

    /// Asks the system to send SIGXCPU after `seconds` of processor time, and SIGKILL `grace` seconds later.
    package static func limitProcessorTime(seconds: UInt, grace: UInt = 0) {
        limit(RLIMIT_CPU, soft: seconds, hard: seconds + grace)
    }

    /// Limits the address space to `bytes`, so that further allocations fail.
    package static func limitAddressSpace(bytes: UInt) {
        limit(RLIMIT_AS, soft: bytes, hard: bytes)
    }

    /// Keeps a crash from writing a core file.
    package static func forbidCoreFiles() { limit(RLIMIT_CORE, soft: 0, hard: 0) }

    private static func limit(_ resource: __rlimit_resource, soft: UInt, hard: UInt) {
        var limit = rlimit(rlim_cur: soft, rlim_max: hard)
        setrlimit(__rlimit_resource_t(resource.rawValue), &limit)
    }

    // MARK: - Signals

    /// Whether the signal `number` is set to be ignored, as `nohup` does with SIGHUP.
    package static func ignores(signal number: Int32) -> Bool {
        var action = sigaction()
        sigaction(number, nil, &action)
        let handler = unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
        return handler == unsafeBitCast(SIG_IGN, to: Int.self)
    }

    /// Blocks `signals`, so that they stay pending until `takeSignal` receives them.
    package static func block(signals: [Int32]) {
        var set = sigset_t(signals)
        sigprocmask(SIG_BLOCK, &set, nil)
    }

    /// Waits for one of the blocked `signals`; nil if none arrives in time.
    package static func takeSignal(of signals: [Int32], withinMillis millis: Int) -> Int32? {
        var set = sigset_t(signals)
        var pause = timespec(tv_sec: millis / 1000, tv_nsec: millis % 1000 * 1_000_000)
        let number = sigtimedwait(&set, nil, &pause)
        return number > 0 ? number : nil
    }
}

extension sigset_t {
    init(_ signals: [Int32]) {
        self.init()
        sigemptyset(&self)
        for number in signals { sigaddset(&self, number) }
    }
}
