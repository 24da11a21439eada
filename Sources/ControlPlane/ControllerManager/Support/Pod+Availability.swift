import API
import Simulation

/// Properties of a pod that many controllers need.
extension Pod {

    /// When the pod became ready; nil if it is not ready.
    var readySince: SimulatedInstant? {
        guard let ready = status[condition: "Ready"], ready.isTrue else { return nil }
        return ready.lastTransitionTime.flatMap(instant)
    }

    func isAvailable(at now: SimulatedInstant, minReadySeconds: Int) -> Bool {
        guard isReady else { return false }
        if minReadySeconds == 0 { return true }
        guard let since = readySince else { return false }
        return since.duration(to: now) >= .seconds(minReadySeconds)
    }

    var creation: String { metadata.creationTimestamp ?? "" }

    /// The highest restart count among the pod's containers.
    var restarts: Int { status.containerStatuses.map(\.restartCount).max() ?? 0 }
}

/// Parses an RFC 3339 timestamp; nil if it is invalid.
func instant(_ text: String) -> SimulatedInstant? { CivilTime(rfc3339: text)?.instant }
