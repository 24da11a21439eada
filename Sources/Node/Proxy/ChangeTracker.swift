import API
import Client

/// Tracks one kind of object: the objects already in kube-proxy's rules, and the changes not yet synced.
///
/// A sync takes only the changes, so its cost does not grow with the number of objects.
///
/// Upstream: kubernetes pkg/proxy/servicechangetracker.go.
struct ChangeTracker<Kind: APIObject> {
    /// The latest state of each changed object; nil for one that was deleted.
    typealias Changes = [NamespacedName: Kind?]

    private var pending: Changes = [:]
    private var applied: [NamespacedName: Kind] = [:]

    /// The objects after all applied changes, in the order of their names.
    var objects: [Kind] { applied.sorted { $0.key < $1.key }.map(\.value) }

    mutating func record(_ change: Informer<Kind>.Change) {
        let object: Kind? = if case .deleted = change { nil } else { change.object }
        pending.updateValue(object, forKey: change.object.namespacedName)
    }

    mutating func takeChanges() -> Changes {
        defer { pending = [:] }
        return pending
    }

    mutating func apply(_ changes: Changes) {
        for (name, object) in changes { applied[name] = object }
    }
}
