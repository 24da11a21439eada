import API
import Client
import Encoding
import Simulation

/// Holds the Endpoints and EndpointSlice entries for one revision of a pod. The pod must have an address.
///
/// Each reconcile lists all pods of a Service, but few of them have changed. The entries of unchanged pods
/// are reused, so comparing them with the stored entries is only a pointer comparison.
final class Backend: Sendable {
    let pod: Pod
    let name: String
    let uid: String
    let ip: String
    let node: String?
    /// Nil if the pod has no `spec.hostname`.
    let hostname: String?
    let isReady: Bool
    let isTerminating: Bool
    /// The entry for Endpoints, without the fields that depend on the Service.
    let address: EndpointAddress
    /// The entry for an EndpointSlice, without the fields that depend on the Service or the node.
    let endpoint: Endpoint

    /// Nil for a pod without an address.
    init?(_ pod: Pod) {
        guard let ip = pod.status.podIP else { return nil }
        let metadata = pod.metadata
        self.pod = pod
        self.ip = ip
        name = metadata.name
        uid = metadata.uid
        node = pod.spec.nodeName
        hostname = pod.spec.hostname == "" ? nil : pod.spec.hostname
        let isReady = pod.isReady
        let isTerminating = metadata.isBeingDeleted
        self.isReady = isReady
        self.isTerminating = isTerminating
        let reference: Value = [
            "kind": "Pod", "namespace": .string(metadata.namespace), "name": .string(name),
            "uid": .string(uid),
        ]
        var address = EndpointAddress(["ip": .string(ip)])
        address.nodeName = node
        address.value["targetRef"] = reference
        var endpoint = Endpoint([
            "addresses": [.string(ip)],
            "conditions": [
                "ready": .bool(isReady && !isTerminating), "serving": .bool(isReady),
                "terminating": .bool(isTerminating),
            ],
            "targetRef": reference,
        ])
        endpoint.nodeName = node
        self.address = address
        self.endpoint = endpoint
    }
}

/// Keeps the `Backend` of each pod until the pod changes.
struct BackendCache: Sendable {
    /// The backends, keyed by pod uid.
    private let known: Confined<NameTable<Backend>>

    init(_ pods: Informer<Pod>, _ simulation: Simulation) {
        known = Confined(simulation, NameTable())
        pods.observe { [known] change in
            switch change {
            case .added: break
            case .updated(let old, _), .deleted(let old): known.value[old.metadata.uid] = nil
            }
        }
    }

    /// `pod` must be the informer's current object.
    func backend(of pod: Pod) -> Backend? {
        let uid = pod.metadata.uid
        if let backend = known.value[uid] { return backend }
        let backend = Backend(pod)
        known.value[uid] = backend
        return backend
    }
}
