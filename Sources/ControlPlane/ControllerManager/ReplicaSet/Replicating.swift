import API
import Client

/// An object that asks for a number of identical pods: a ReplicaSet or a ReplicationController.
protocol Replicating: APIObject {
    var spec: ReplicaSetSpec { get }
    var status: ReplicaSetStatus { get set }
    /// The controller name that Events about this kind show.
    static var controllerName: String { get }
    /// Whether the status of this kind has a count of terminating pods.
    static var countsTerminating: Bool { get }
    /// Whether the controller skips syncs until its last write has reached its caches.
    static var awaitsOwnWrites: Bool { get }
    static func informer(in informers: Informers) -> Informer<Self>
    static func byController(in informers: Informers) -> ControllerIndex<Self>
}

extension ReplicaSet: Replicating {
    static let controllerName = "replicaset-controller"
    static let countsTerminating = true
    static let awaitsOwnWrites = true
    static func informer(in informers: Informers) -> Informer<Self> { informers.replicaSets }
    static func byController(in informers: Informers) -> ControllerIndex<Self> {
        informers.replicaSetsByController
    }
}

/// The predecessor of ReplicaSet: its selector is a plain map of labels.
struct ReplicationController: Replicating {
    static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "replicationcontrollers")
    static let kind = "ReplicationController"
    static let isNamespaced = true
    static let controllerName = "replication-controller"
    static let countsTerminating = false
    static let awaitsOwnWrites = false

    var value: Value
    init(_ value: Value) { self.value = value }

    /// The spec, converted to the form of a ReplicaSet.
    var spec: ReplicaSetSpec {
        var spec = value["spec"] ?? .object(Object())
        spec["selector"] = ["matchLabels": spec["selector"] ?? .object(Object())]
        return ReplicaSetSpec(spec)
    }
    var status: ReplicaSetStatus {
        get { self["status"] }
        set { self["status"] = newValue }
    }
    static func informer(in informers: Informers) -> Informer<Self> {
        informers.replicationControllers
    }
    static func byController(in informers: Informers) -> ControllerIndex<Self> {
        informers.replicationControllersByController
    }
}
