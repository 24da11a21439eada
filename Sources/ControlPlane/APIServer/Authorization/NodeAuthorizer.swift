import API
import Simulation

/// Authorizes each kubelet to read the objects that its pods need, and to write its own objects.
///
/// Upstream: kubernetes plugin/pkg/auth/authorizer/node/node_authorizer.go.
///
/// The node authorizer searches the node's pods on each request; upstream keeps a graph.
struct NodeAuthorizer: Authorizer {
    /// An index of pods by node.
    private let pods: CacheIndex
    private let registry: Registry

    private static let claims = GroupVersionResource(
        group: "", version: "v1", resource: "persistentvolumeclaims")
    private static let persistentVolumes = GroupVersionResource(
        group: "", version: "v1", resource: "persistentvolumes")
    private static let slices = GroupVersionResource(
        group: "resource.k8s.io", version: "v1", resource: "resourceslices")

    init(registry: Registry) {
        pods = CacheIndex(Pod.resource, in: registry) {
            $0["spec"]["nodeName"].string.map { [$0] } ?? []
        }
        self.registry = registry
    }

    func decide(_ request: AccessRequest) -> AccessDecision {
        guard let node = Self.nodeName(request.user) else { return AccessDecision(.noOpinion) }
        guard request.isResourceRequest else { return AccessDecision(.noOpinion) }
        switch (request.group, request.resource) {
        case ("", "secrets"), ("", "configmaps"), ("", "persistentvolumeclaims"),
            ("resource.k8s.io", "resourceclaims"):
            return related(request, node: node)
        case ("resource.k8s.io", "resourceslices"): return slice(request, node: node)
        case ("", "persistentvolumes"): return volume(request, node: node)
        case ("", "serviceaccounts"): return token(request, node: node)
        case ("", "nodes"): return ownNode(request, node: node)
        case ("", "pods"): return pod(request, node: node)
        case ("coordination.k8s.io", "leases"): return lease(request, node: node)
        default: return general(request)
        }
    }

    /// The node of a user in `system:nodes`; nil for anybody else.
    static func nodeName(_ user: UserInfo) -> String? {
        guard user.groups.contains("system:nodes"), user.username.hasPrefix("system:node:") else {
            return nil
        }
        return String(user.username.utf8.dropFirst("system:node:".utf8.count))
    }

    private func related(_ request: AccessRequest, node: String) -> AccessDecision {
        guard ["get", "list", "watch"].contains(request.verb), request.subresource.isEmpty else {
            return AccessDecision(.noOpinion, "can only read resources of this type")
        }
        guard !request.namespace.isEmpty else {
            return AccessDecision(
                .noOpinion, "can only read namespaced object of this type")
        }
        guard !request.name.isEmpty else {
            return AccessDecision(.noOpinion, "No Object name found")
        }
        let isRelated = pods.contains(node) {
            $0["metadata"]["namespace"].string == request.namespace
                && PodReferences.contains($0, request.resource, request.name)
        }
        if isRelated { return AccessDecision(.allow) }
        if request.resource == "secrets", isNeededByVolume(request, node: node) {
            return AccessDecision(.allow)
        }
        return Self.unrelated(to: node)
    }

    private static func unrelated(to node: String) -> AccessDecision {
        AccessDecision(.noOpinion, "no relationship found between node '\(node)' and this object")
    }

    /// Whether a pod on the node has a volume that cannot be mounted without the secret.
    private func isNeededByVolume(_ request: AccessRequest, node: String) -> Bool {
        pods.contains(node) { pod in
            volumes(of: pod).contains {
                let claim = $0["spec"]["claimRef"]["namespace"].string ?? ""
                return VolumeSecrets.contains(
                    $0, request.name, namespace: request.namespace, claimNamespace: claim)
            }
        }
    }

    private func volumes(of pod: Value) -> [Value] {
        let view = Pod(pod)
        return view.spec.volumes.compactMap { volume in
            guard let name = volume.claimName(inPod: view.metadata.name),
                let claim = registry.cached(
                    Self.claims, namespace: view.metadata.namespace, name: name),
                let bound = claim["spec"]["volumeName"].string
            else { return nil }
            return registry.cached(Self.persistentVolumes, name: bound)
        }
    }

    /// A node may access a volume if the volume is bound to a claim and a pod on the node uses that claim.
    private func volume(_ request: AccessRequest, node: String) -> AccessDecision {
        guard request.verb == "get", request.subresource.isEmpty else {
            return AccessDecision(
                .noOpinion, "can only get individual resources of this type")
        }
        let isRelated = pods.contains(node) { pod in
            volumes(of: pod).contains { $0["metadata"]["name"].string == request.name }
        }
        return isRelated ? AccessDecision(.allow) : Self.unrelated(to: node)
    }

    /// Only a node's own kubelet may write its ResourceSlices.
    private func slice(_ request: AccessRequest, node: String) -> AccessDecision {
        switch request.verb {
        case "create": return AccessDecision(.allow)
        case "list", "watch", "deletecollection":
            return Self.limited(request, to: node, by: "spec.nodeName")
                ?? AccessDecision(
                    .noOpinion,
                    "can only list/watch/deletecollection resourceslices with nodeName field selector"
                )
        case "get", "update", "patch", "delete":
            let slice = registry.cached(Self.slices, name: request.name)
            return slice["spec"]["nodeName"].string == node
                ? AccessDecision(.allow) : Self.unrelated(to: node)
        default: return AccessDecision(.noOpinion)
        }
    }

    private func token(_ request: AccessRequest, node: String) -> AccessDecision {
        let isAboutOne =
            request.subresource == "token"
            ? request.verb == "create" : request.subresource.isEmpty && request.verb == "get"
        guard isAboutOne else {
            return AccessDecision(
                .noOpinion, "can only create tokens for individual service accounts")
        }
        let isUsed = pods.contains(node) {
            $0["metadata"]["namespace"].string == request.namespace
                && $0["spec"]["serviceAccountName"].string ?? "default" == request.name
        }
        return isUsed ? AccessDecision(.allow) : Self.unrelated(to: node)
    }

    /// A kubelet may read only its own Node. `NodeRestriction` limits its writes.
    private func ownNode(_ request: AccessRequest, node: String) -> AccessDecision {
        switch (request.subresource, request.verb) {
        case ("", "create"), ("", "update"), ("", "patch"), ("status", "update"),
            ("status", "patch"):
            return AccessDecision(.allow)
        case ("", "get"), ("", "list"), ("", "watch"):
            if request.name == node { return AccessDecision(.allow) }
            let asked = request.name.isEmpty ? "all nodes" : "'\(request.name)'"
            return AccessDecision(
                .noOpinion, "node '\(node)' cannot read \(asked), only its own Node object")
        default: return AccessDecision(.noOpinion)
        }
    }

    /// A kubelet may read only the pods on its node. `NodeRestriction` limits its writes.
    private func pod(_ request: AccessRequest, node: String) -> AccessDecision {
        switch (request.subresource, request.verb) {
        case ("", "get"), ("", "list"), ("", "watch"):
            if !request.name.isEmpty {
                let pod = registry.cached(
                    Pod.self, namespace: request.namespace, name: request.name)
                return pod?.spec.nodeName == node
                    ? AccessDecision(.allow) : Self.unrelated(to: node)
            }
            return Self.limited(request, to: node, by: "spec.nodeName")
                ?? AccessDecision(
                    .noOpinion, "can only list/watch pods with spec.nodeName field selector")
        default: return general(request)
        }
    }

    /// Allows the request if its field selector selects only the kubelet's own node; otherwise returns nil.
    private static func limited(
        _ request: AccessRequest, to node: String, by field: String
    ) -> AccessDecision? {
        let selector = try? FieldSelector(parsing: request.fieldSelector)
        return selector?.exactValue(of: field) == node ? AccessDecision(.allow) : nil
    }

    private func lease(_ request: AccessRequest, node: String) -> AccessDecision {
        guard request.namespace == "kube-node-lease" else {
            return AccessDecision(
                .noOpinion, "can only access leases in the \"kube-node-lease\" system namespace")
        }
        if request.verb != "create", request.name != node {
            return AccessDecision(
                .noOpinion, "can only access node lease with the same name as the requesting node")
        }
        return AccessDecision(
            ["get", "create", "update", "patch", "delete"].contains(request.verb)
                ? .allow : .noOpinion)
    }

    /// The permissions of every kubelet, regardless of its pods.
    ///
    /// Upstream: kubernetes plugin/pkg/auth/authorizer/rbac/bootstrappolicy NodeRules.
    private static let rules: [String: [String]] = [
        "services": read, "pods": ["create", "delete"],
        "pods/status": ["update", "patch"], "pods/eviction": ["create"],
        "events": ["create", "update", "patch"], "endpoints": ["get"],
        "csidrivers.storage.k8s.io": read,
        "events.events.k8s.io": ["create", "update", "patch"],
        "csinodes.storage.k8s.io": ["create", "delete", "get", "patch", "update"],
        "runtimeclasses.node.k8s.io": read, "volumeattachments.storage.k8s.io": ["get"],
        "tokenreviews.authentication.k8s.io": ["create"],
        "subjectaccessreviews.authorization.k8s.io": ["create"],
        "localsubjectaccessreviews.authorization.k8s.io": ["create"],
        "certificatesigningrequests.certificates.k8s.io": ["create", "get", "list", "watch"],
    ]
    private static let read = ["get", "list", "watch"]

    private func general(_ request: AccessRequest) -> AccessDecision {
        var name = request.resource
        if !request.group.isEmpty { name += "." + request.group }
        if !request.subresource.isEmpty { name += "/" + request.subresource }
        let allowed = Self.rules[name]?.contains(request.verb) ?? false
        return AccessDecision(allowed ? .allow : .noOpinion)
    }
}

/// Finds the Secrets that are needed to mount a PersistentVolume.
///
/// Upstream: kubernetes pkg/api/v1/persistentvolume/util.go VisitPVSecretNames.
enum VolumeSecrets {
    /// Whether `volume` refers to the secret. A reference without a namespace uses the claim's namespace.
    static func contains(
        _ volume: Value, _ name: String, namespace: String, claimNamespace: String
    ) -> Bool {
        (volume["spec"].object ?? Object()).contains { _, source in
            if source["secretName"].string == name {
                return source["secretNamespace"].string ?? claimNamespace == namespace
            }
            return (source.object ?? Object()).contains { member, reference in
                guard member.lowercased().hasSuffix("secretref") else { return false }
                return reference["name"].string == name
                    && reference["namespace"].string ?? claimNamespace == namespace
            }
        }
    }
}

/// Finds the objects that a pod's spec refers to.
enum PodReferences {
    /// Whether `pod` names the secret, config map or claim called `name`.
    static func contains(_ pod: Value, _ resource: String, _ name: String) -> Bool {
        if resource == "persistentvolumeclaims" {
            let pod = Pod(pod)
            return pod.spec.volumes.contains { $0.claimName(inPod: pod.metadata.name) == name }
        }
        if resource == "resourceclaims" {
            let own = (pod["spec"]["resourceClaims"].array ?? []).contains {
                $0["resourceClaimName"].string == name
            }
            return own
                || (pod["status"]["resourceClaimStatuses"].array ?? []).contains {
                    $0["resourceClaimName"].string == name
                }
        }
        return names(in: pod["spec"], resource).contains(name)
    }

    private static func names(in spec: Value?, _ resource: String) -> Set<String> {
        var names: Set<String> = []
        let (volume, source, keyRef, envFrom) = members(of: resource)
        for item in spec["volumes"].array ?? [] {
            if let name = item[volume][nameMember(of: resource)].string { names.insert(name) }
            for projected in item["projected"]["sources"].array ?? [] {
                if let name = projected[source]["name"].string { names.insert(name) }
            }
        }
        let containers =
            (spec["containers"].array ?? []) + (spec["initContainers"].array ?? [])
            + (spec["ephemeralContainers"].array ?? [])
        for container in containers {
            for variable in container["env"].array ?? [] {
                if let name = variable["valueFrom"][keyRef]["name"].string { names.insert(name) }
            }
            for group in container["envFrom"].array ?? [] {
                if let name = group[envFrom]["name"].string { names.insert(name) }
            }
        }
        if resource == "secrets" {
            for pull in spec["imagePullSecrets"].array ?? [] {
                if let name = pull["name"].string { names.insert(name) }
            }
        }
        return names
    }

    private static func members(of resource: String) -> (String, String, String, String) {
        switch resource {
        case "secrets": ("secret", "secret", "secretKeyRef", "secretRef")
        default: ("configMap", "configMap", "configMapKeyRef", "configMapRef")
        }
    }

    private static func nameMember(of resource: String) -> String {
        resource == "secrets" ? "secretName" : "name"
    }
}
