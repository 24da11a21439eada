package import API
package import Simulation

/// An object of any kind, with the common fields that explanations and drawings use.
package struct Item: Sendable {
    package let value: Value
    /// The kind as the API spells it, such as `ReplicaSet`.
    package let kindName: String

    /// The kinds that have their own explanation or drawing.
    package enum Kind: String, Sendable, CaseIterable {
        case pod = "Pod", node = "Node", namespace = "Namespace", event = "Event"
        case deployment = "Deployment", replicaSet = "ReplicaSet", replicationController =
            "ReplicationController"
        case statefulSet = "StatefulSet", daemonSet = "DaemonSet", job = "Job", cronJob = "CronJob"
        case service = "Service", endpointSlice = "EndpointSlice", networkPolicy = "NetworkPolicy"
        case ingress = "Ingress", ingressClass = "IngressClass", secret = "Secret"
        case configMap = "ConfigMap"
        case claim = "PersistentVolumeClaim", volume = "PersistentVolume", storageClass =
            "StorageClass"
        case budget = "PodDisruptionBudget"
        case role = "Role", clusterRole = "ClusterRole"
        case roleBinding = "RoleBinding", clusterRoleBinding = "ClusterRoleBinding"
    }

    package init(_ value: Value, kind: String) {
        self.value = value
        kindName = kind
    }

    package var kind: Kind? { Kind(rawValue: kindName) }
    package var metadata: ObjectMeta { ObjectMeta(value["metadata"] ?? [:]) }
    package var name: String { metadata.name }
    package var namespace: String { metadata.namespace }
    package var spec: Value { value["spec"] ?? [:] }
    package var status: Value { value["status"] ?? [:] }
    package var subject: History.Subject {
        History.Subject(kind: kindName, namespace: namespace, name: name)
    }

    /// The object's title, such as `pod/web`. Long kind names use kubectl's short form, as in `pvc/data`.
    package var title: String {
        switch kind {
        case .claim: "pvc/\(name)"
        case .volume: "pv/\(name)"
        case .budget: "pdb/\(name)"
        default: subject.description
        }
    }

    /// The arguments that select this object in a kubectl command.
    package var argument: String {
        title + (["", "default"].contains(namespace) ? "" : " -n \(namespace)")
    }

    /// A counter in the object's status; 0 if absent, because the API omits zero values.
    package func count(_ field: String) -> Int { status[field].int ?? 0 }

    package func condition(_ type: String) -> Value? {
        status["conditions"]?.item(where: "type", is: type)
    }

    package func holds(_ type: String) -> Bool { condition(type)?.text("status") == "True" }

    package var ownerUIDs: [String] {
        metadata.value.list("ownerReferences").map { $0.text("uid") }
    }

    package func isOwned(by owner: Item) -> Bool { ownerUIDs.contains(owner.metadata.uid) }

    /// Whether it has every label of `selector`.
    package func has(labels selector: [String: String]) -> Bool {
        selector.allSatisfy { metadata.label($0.key) == $0.value }
    }

    // MARK: - Of one kind

    /// A Deployment's or ReplicaSet's revision.
    package var revision: Int {
        metadata.annotation("deployment.kubernetes.io/revision").flatMap { Int($0) } ?? 0
    }

    /// The claims that a pod mounts.
    package var claimNames: [String] {
        spec.list("volumes").compactMap { $0["persistentVolumeClaim"]["claimName"].string }
    }

    /// A pod's init containers and containers.
    package var containers: [Value] { spec.list("initContainers") + spec.list("containers") }

    /// A Service's selector.
    package var selector: [String: String] { spec["selector"].stringMap ?? [:] }

    /// The Service that an EndpointSlice belongs to. Its name is empty if the slice names none.
    package var serviceOfSlice: NamespacedName {
        NamespacedName(
            namespace: namespace, name: metadata.label("kubernetes.io/service-name") ?? "")
    }

    /// Whether a Service has a port with this name or number.
    package func has(port: String) -> Bool {
        spec.list("ports").contains { $0.text("name") == port || $0["port"].int == Int(port) }
    }

    /// An Ingress's hosts and paths, each with the Service and the port behind it.
    package var backends: [(route: String, service: String, port: String)] {
        let paths = spec.list("rules").flatMap { rule in
            (rule["http"]?.list("paths") ?? []).map {
                (rule.text("host") + $0.text("path"), $0["backend"])
            }
        }
        return (paths + [("*", spec["defaultBackend"])]).compactMap { route, backend in
            backend["service"].map { service in
                let port =
                    service["port"]["number"].int.map(String.init) ?? service["port"]?.text("name")
                return (route, service.text("name"), port ?? "")
            }
        }
    }
}

extension [String: String] {
    /// The labels as selector text, such as `app=web,tier=shop`.
    package var selectorText: String {
        map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ",")
    }
}
