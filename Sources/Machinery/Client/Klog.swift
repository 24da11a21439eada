package import Simulation

/// The log line format of Kubernetes components.
///
/// ```
/// I0315 22:10:07.512034       1 leaderelection.go:271] successfully acquired lease ...
/// ```
/// Upstream: klog's header.
/// Differs: the process id in klog lines is always 1, as in a container.
package enum Klog {
    package enum Severity: String, Sendable {
        case info = "I"
        case error = "E"
    }

    /// `source` is upstream's file and line.
    package static func line(
        _ severity: Severity, at instant: SimulatedInstant, _ source: String, _ text: String
    ) -> String {
        let now = CivilTime(instant)
        let micros = Int(instant.nanosecondsSinceEpoch / 1_000 % 1_000_000)
        return "\(severity.rawValue)\(padded(now.month, 2))\(padded(now.day, 2)) "
            + "\(padded(now.hour, 2)):\(padded(now.minute, 2)):\(padded(now.second, 2))."
            + "\(padded(micros, 6))       1 \(source)] \(text)"
    }
}
