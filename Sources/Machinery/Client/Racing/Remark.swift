/// Something that an actor has found in a sync, or remembers between syncs.
///
/// A component reports the facts, and the module `Races` puts them into words.
package enum Remark: Hashable, Sendable {
    /// The owner wants `wanted` pods, and the actor's cache has `found` of its pods.
    case pods(found: Int, wanted: Int)
    /// The controller has not yet heard of all the pods that it has created or deleted for `owner`.
    case expects(owner: String, creations: Int, deletions: Int)
    /// The controller's caches of `resources`, such as `pods`, are older than its last write for `owner`.
    case cacheIsBehind(owner: String, resources: [String])
    /// The API server no longer has this owner, such as `deployment/web`.
    case ownerIsGone(String)
    /// The collector has re-read an object from the API server, and found that its UID or its owners have changed.
    case objectDiffers
    /// A Deployment wants `wanted` pods, and the ReplicaSet for its template is scaled to `current` replicas.
    case replicas(wanted: Int, current: Int)
    /// The scheduler counts `pod` on `node`, although its cache does not show the binding.
    case assumes(pod: String, node: String)
    /// The pod garbage collector does not remove a terminating pod, because the pod's node is not known to be switched
    /// off.
    case leavesToKubelet(pod: String, node: String)
    /// The pod garbage collector removes a terminating pod, because the pod's node is not Ready.
    case silentNode(pod: String, node: String)
    /// The provisioner has made the CSI driver create the storage of a volume.
    case createdStorage
    /// The provisioner has made the CSI driver delete the storage of a volume.
    case deletedStorage
    /// The actor takes part in a leader election.
    case candidate(believesItLeads: Bool)
    /// A learner's program receives a cache of `count` objects of one kind, such as `Pod`.
    case cached(count: Int, kind: String)
    /// A learner's program has this note, as JSON. `owner` is nil if all objects share the note.
    case programNote(String, owner: String?)
    /// A learner's program has asked to run again later.
    case timer
    /// A text that is shown as it is, in every language.
    case text(String)
}
