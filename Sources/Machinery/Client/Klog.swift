package import API
import Encoding
package import Simulation

/// The log line format of Kubernetes components.
///
/// ```
/// I0315 22:10:07.512034       1 leaderelection.go:271] successfully acquired lease ...
/// ```
/// Upstream: klog's header.
package enum Klog {
    package enum Severity: String, Sendable {
        case info = "I"
        case warning = "W"
        case error = "E"
    }

    /// `source` is upstream's file and line.
    package static func line(
        _ severity: Severity, at instant: SimulatedInstant, _ source: String, _ text: String,
        processID: Int = 1, secondsFromUTC: Int = 0
    ) -> String {
        let now = CivilTime(instant, secondsFromUTC: secondsFromUTC)
        let process =
            String(repeating: " ", count: max(0, 7 - String(processID).count)) + String(processID)
        let micros = Int(instant.nanosecondsSinceEpoch / 1_000 % 1_000_000)
        return "\(severity.rawValue)\(padded(now.month, 2))\(padded(now.day, 2)) "
            + "\(padded(now.hour, 2)):\(padded(now.minute, 2)):\(padded(now.second, 2))."
            + "\(padded(micros, 6)) \(process) \(source)] \(text)"
    }

    /// Where a component's log goes, and how much of it is written.
    package struct Output: Sendable {
        let verbosity: Int
        let simulation: Simulation
        let sink: any ByteSink

        /// `verbosity` is the value of `--v`.
        package init(verbosity: Int, _ simulation: Simulation, to sink: any ByteSink) {
            self.verbosity = verbosity
            self.simulation = simulation
            self.sink = sink
        }
    }

    /// The log of the component that the current task belongs to. Upstream: `klog.FromContext`.
    @TaskLocal package static var output: Output?

    /// Whether the current component logs messages of `level`.
    package static func isEnabled(_ level: Int) -> Bool {
        output.map { level <= $0.verbosity } ?? false
    }

    /// Writes `"message" key="value" ...` if `--v` is at least `level`.
    package static func info(
        _ level: Int, _ source: String, _ message: String,
        _ fields: @autoclosure () -> KeyValuePairs<String, any CustomStringConvertible>
    ) async {
        guard isEnabled(level), let output else { return }
        let text = line(.info, at: output.simulation.now, source, structured(message, fields()))
        try? await output.sink.write(text + "\n")
    }

    /// Logs a failure. If the API server denied authentication or authorization, `message` is logged as an error at any
    /// `--v`. Other failures are logged only if `--v` is at least 2.
    package static func failure(
        _ status: Status, _ source: String, _ message: String,
        _ fields: @autoclosure () -> KeyValuePairs<String, any CustomStringConvertible>
    ) async {
        guard status.isDenial, let output else { return await info(2, source, message, fields()) }
        let text = line(.error, at: output.simulation.now, source, structured(message, fields()))
        try? await output.sink.write(text + "\n")
    }

    /// A message with its fields; all values but integers are quoted.
    package static func structured(
        _ message: String, _ fields: KeyValuePairs<String, any CustomStringConvertible>
    ) -> String {
        fields.reduce(GoText.quoted(message)) { text, field in
            let value = field.value.description
            return text + " \(field.key)=" + (field.value is Int ? value : GoText.quoted(value))
        }
    }
}

extension Status {
    /// Whether the API server could not authenticate the caller, or its authorizer denied the request.
    var isDenial: Bool { code == 401 || code == 403 && message.hasPart(" cannot ") }
}
