import Foundation
import Platform

/// Handles signals on a dispatch thread, so that handlers need not be async-signal-safe.
enum Signals {
    /// SIGTERM, and SIGHUP unless `nohup` has set it to be ignored.
    static var ending: [Int32] {
        OwnProcess.ignores(signal: SIGHUP) ? [SIGTERM] : [SIGTERM, SIGHUP]
    }

    /// Runs `action` for each signal `number`, until the source is cancelled.
    static func source(for number: Int32, _ action: @escaping @Sendable () -> Void)
        -> any DispatchSourceSignal
    {
        signal(number, SIG_IGN)
        let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
        source.setEventHandler(handler: action)
        // The source begins to listen on another thread, and a signal that comes before that is lost.
        let isListening = DispatchSemaphore(value: 0)
        source.setRegistrationHandler { isListening.signal() }
        source.resume()
        isListening.wait()
        return source
    }
}
