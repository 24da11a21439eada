package import API

/// Per-resource settings for storing and serving objects, such as the etcd path and expiry.
package struct ResourceTraits: Sendable {
    /// The resource's path in etcd keys, after `/registry/`.
    package let storagePath: String
    /// Whether a delete answers with the object instead of a Status.
    package let returnsDeletedObject: Bool
    /// Whether etcd removes the resource's objects after a time to live.
    package let expires: Bool
    /// The warning for every request to a deprecated resource.
    package let deprecation: String?
    /// The warning to send if a delete specifies no propagation policy and therefore orphans the dependents.
    package let orphanWarning: String?
    /// The label by which the watch cache indexes objects, because controllers list the resource by that label.
    package let indexedLabel: String?

    /// The traits of a built-in or custom resource.
    package init(_ resource: GroupResource) {
        let name = resource.description
        storagePath = StoragePrefix.path(of: resource)
        returnsDeletedObject = Self.shown.contains(name)
        expires = storagePath == "events"
        deprecation = Self.deprecations[name]
        orphanWarning = Self.orphanWarnings[name]
        indexedLabel =
            name == "endpointslices.discovery.k8s.io" ? "kubernetes.io/service-name" : nil
    }

    /// The kinds for which a delete returns the deleted object.
    ///
    /// Upstream: kubernetes pkg/registry, `ReturnDeletedObject`.
    private static let shown: Set<String> = [
        "pods", "podtemplates", "services", "serviceaccounts", "persistentvolumes",
        "persistentvolumeclaims", "resourcequotas", "csidrivers.storage.k8s.io",
        "csinodes.storage.k8s.io", "storageclasses.storage.k8s.io",
        "volumeattachments.storage.k8s.io", "volumeattributesclasses.storage.k8s.io",
        "deviceclasses.resource.k8s.io", "resourceclaims.resource.k8s.io",
        "resourceclaimtemplates.resource.k8s.io", "resourceslices.resource.k8s.io",
    ]
    private static let deprecations = [
        "endpoints": "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"
    ]
    private static let orphanWarnings = [
        "jobs.batch": "child pods are preserved by default when jobs are deleted; set "
            + "propagationPolicy=Background to remove them or set propagationPolicy=Orphan "
            + "to suppress this warning"
    ]
}

/// The etcd key prefix of a resource under `/registry`.
///
/// Most use their plural name; the exceptions are historical.
/// Source: a recording of Kubernetes 1.36. Upstream: kubernetes
/// pkg/kubeapiserver/default_storage_factory_builder.go.
private enum StoragePrefix {
    private static let exceptions: [GroupResource: String] = [
        GroupResource(group: "", resource: "nodes"): "minions",
        GroupResource(group: "", resource: "services"): "services/specs",
        GroupResource(group: "", resource: "endpoints"): "services/endpoints",
        GroupResource(group: "", resource: "replicationcontrollers"): "controllers",
        GroupResource(group: "events.k8s.io", resource: "events"): "events",
        GroupResource(group: "networking.k8s.io", resource: "ingresses"): "ingress",
    ]
    /// The groups whose name is omitted from the key. For all other groups, including custom
    /// resource groups, the key includes the group name.
    private static let builtInGroups: Set<String> = [
        "", "apps", "batch", "autoscaling", "policy", "events.k8s.io", "rbac.authorization.k8s.io",
        "networking.k8s.io", "storage.k8s.io", "coordination.k8s.io", "discovery.k8s.io",
        "node.k8s.io", "scheduling.k8s.io", "certificates.k8s.io", "admissionregistration.k8s.io",
        "flowcontrol.apiserver.k8s.io", "resource.k8s.io", "internal.apiserver.k8s.io",
        "storagemigration.k8s.io", "authentication.k8s.io", "authorization.k8s.io",
    ]

    static func path(of resource: GroupResource) -> String {
        if let path = exceptions[resource] { return path }
        return builtInGroups.contains(resource.group)
            ? resource.resource : "\(resource.group)/\(resource.resource)"
    }
}
