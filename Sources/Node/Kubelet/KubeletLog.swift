import Client
package import Machine
import Simulation

/// The kubelet's log, which `journalctl -u kubelet` shows. Writing a line never suspends the caller.
///
/// Differs: the kubelet logs its start, static pods, failed syncs and evictions, and with `--v=2` its
/// sync loop; upstream logs much more.
package struct KubeletLog: Sendable {
    /// The named values of a structured line.
    package typealias Fields = KeyValuePairs<String, any CustomStringConvertible>

    var verbosity = 0
    private var target: (process: Process, lines: Mailbox<String>)?

    /// Runs `body` with a log that goes to the standard error of `process`.
    package static func writing(to process: Process, _ body: (KubeletLog) async -> Int32) async
        -> Int32
    {
        let lines = Mailbox<String>(process.simulation)
        let writer = process.simulation.spawn("kubelet log") {
            while let line = try? await lines.next() { try? await process.error.write(line + "\n") }
        }
        let code = await body(KubeletLog(target: (process, lines)))
        lines.finish()
        await writer.value
        return code
    }

    static let discarding = KubeletLog()

    /// Logs `message` if `--v` is at least `level`. `source` is upstream's file and line.
    package func info(
        _ source: String, _ message: String, _ fields: @autoclosure () -> Fields = [:],
        level: Int = 0
    ) {
        if level <= verbosity { write(.info, source, Klog.structured(message, fields())) }
    }

    /// Logs an error.
    package func error(_ source: String, _ message: String, _ fields: Fields) {
        write(.error, source, Klog.structured(message, fields))
    }

    func write(_ line: String) {
        target?.lines.send(line)
    }

    private func write(_ severity: Klog.Severity, _ source: String, _ text: String) {
        guard let process = target?.process, !Task.isCancelled else { return }
        write(
            Klog.line(
                severity, at: process.simulation.now, source, text, processID: process.id,
                secondsFromUTC: process.machine.secondsFromUTC))
    }
}
