import API
import Client
import Simulation

/// The creations and deletions that a controller has requested but not yet observed.
///
/// A new pod reaches the cache shortly after the create request returns. A controller that counted its pods
/// in between would create one too many, so it waits until it has observed its own changes.
///
/// Upstream: kubernetes pkg/controller/controller_utils.go ControllerExpectations.
final class Expectations: Sendable {
    private struct Entry {
        var creations = 0
        /// `namespace/name/uid` of each pod whose deletion is expected.
        var deletions: Set<String> = []
        var since: SimulatedInstant
    }
    private let simulation: Simulation
    private let entries: Confined<[NamespacedName: Entry]>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        entries = Confined(simulation, [:])
        RaceActor.current?.remember { [self] in entries.value.keys.sorted().compactMap(remark) }
    }

    /// Whether the cache has shown every expected creation and deletion, or the expectations have
    /// expired.
    func areFulfilled(_ owner: NamespacedName) -> Bool {
        guard let open = remark(on: owner) else { return true }
        RaceActor.current?.report(open)
        return false
    }

    /// What the controller still waits for; nil if the expectations are fulfilled.
    private func remark(on owner: NamespacedName) -> Remark? {
        guard let entry = entries.value[owner], entry.creations > 0 || !entry.deletions.isEmpty,
            entry.since.duration(to: simulation.now) <= Defaults.expectationTimeout
        else { return nil }
        return .expects(
            owner: owner.name, creations: max(entry.creations, 0), deletions: entry.deletions.count)
    }

    func expect(_ owner: NamespacedName, creations: Int = 0, deletions: [Pod] = []) {
        guard Safeguard.expectations.isInPlace else { return }
        entries.value[owner] = Entry(
            creations: creations, deletions: Set(deletions.map(\.identity)), since: simulation.now)
    }

    /// Records that a creation was observed, has failed, or was skipped.
    func creationSeen(_ owner: NamespacedName) { entries.value[owner]?.creations -= 1 }

    /// Records that a pod's deletion was observed or has failed.
    func deletionSeen(_ owner: NamespacedName, _ pod: Pod) {
        entries.value[owner]?.deletions.remove(pod.identity)
    }

    func forget(_ owner: NamespacedName) { entries.value[owner] = nil }
}

extension Pod {
    fileprivate var identity: String { "\(namespacedName)/\(metadata.uid)" }
}
