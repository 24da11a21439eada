import API
import Simulation

/// The back-off before a failed daemon pod is replaced, per node.
///
/// Without it, a pod that always fails would be recreated in a tight loop.
final class DaemonBackoff: Sendable {
    private struct Key: Hashable {
        var owner: String
        var hash: String
        var node: String
    }
    private struct Entry {
        var pause: Duration
        /// When the last replacement was made.
        var since: SimulatedInstant
    }
    private let simulation: Simulation
    private let entries: Confined<[Key: Entry]>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        entries = Confined(simulation, [:])
    }

    /// The remaining back-off. If the pod may be replaced now, records the replacement and returns nil.
    func wait(for pod: Pod, of set: DaemonSet, hash: String) -> Duration? {
        let key = Key(owner: set.metadata.uid, hash: hash, node: pod.spec.nodeName ?? "")
        let now = simulation.now
        guard let entry = entries.value[key] else {
            entries.value[key] = Entry(pause: Defaults.daemonBackoff, since: now)
            return nil
        }
        let left = now.duration(to: entry.since.advanced(by: entry.pause))
        if left > .zero { return left }
        // Resets the back-off if the daemon ran for long enough.
        let hasRecovered = left < Defaults.daemonBackoffLimit * -2
        let pause = hasRecovered ? Defaults.daemonBackoff : entry.pause * 2
        entries.value[key] = Entry(pause: min(pause, Defaults.daemonBackoffLimit), since: now)
        return nil
    }
}
