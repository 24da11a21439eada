/// A protection against one race condition. A race can disable the protection for its actors.
///
/// A component checks ``isInPlace`` in one line, where the protection takes effect:
///
/// ```swift
/// if Safeguard.assumedPods.isInPlace { state.value.cache.assume(info, on: node) }
/// ```
/// Labs 43 to 48 show what goes wrong without each safeguard.
package enum Safeguard: String, CaseIterable, Sendable {
    /// A controller creates or deletes no more pods until it has observed its previous creations and deletions.
    case expectations
    /// A controller skips a sync while its cache is older than the resourceVersion of its last write.
    case ownWrites = "own-writes"
    /// The scheduler counts a pod on the chosen node before its cache shows the binding.
    case assumedPods = "assumed-pods"
    /// The garbage collector deletes an object only if the object still has the same UID.
    case uidPrecondition = "uid-precondition"
    /// A PersistentVolume stays until its provisioner has deleted the storage.
    case finalizer
    /// The Deployment controller scales a ReplicaSet only if the ReplicaSet has not changed since it was read.
    case resourceVersion = "resource-version"
    /// A pod on an unreachable node is deleted by force only if the node is marked out of service.
    case fencing

    /// The safeguards that the current task's component lacks; empty outside a race.
    @TaskLocal package static var removed: Set<Safeguard> = []

    /// Whether the current task's component has this safeguard.
    package var isInPlace: Bool { !Self.removed.contains(self) }

    /// The names of the actors that have this safeguard.
    package var actors: [String] {
        switch self {
        case .expectations: ["replicaset", "replicationcontroller", "daemonset", "job"]
        case .ownWrites: ["replicaset", "daemonset", "job", "statefulset"]
        case .assumedPods: ["scheduler"]
        case .uidPrecondition: ["garbage-collector"]
        case .finalizer: ["provisioner"]
        case .resourceVersion: ["deployment"]
        case .fencing: ["pod-garbage-collector"]
        }
    }
}
