package import API
package import Simulation

/// The objects that take part in a race. Events, keys and writes for other objects need no move.
package struct RaceScope: Sendable {
    package let namespace: String
    /// If this list is not empty, the race covers only these resources.
    package let resources: [APIResource]
    /// The UIDs of the objects that a closed puzzle hides. They predate the puzzle and are not part of it.
    package var hiddenUIDs: Set<String> = []
    /// The plural names of the cluster-scoped resources that the race is about.
    private let clusterResources: Set<String>

    /// The names of the objects that Kubernetes itself creates in a namespace, by resource.
    private static let standardObjects = [
        "configmaps": "kube-root-ca.crt", "endpoints": "kubernetes", "endpointslices": "kubernetes",
        "serviceaccounts": "default", "services": "kubernetes",
    ]

    /// If `resources` is empty, the scope contains the objects in `namespace` and all volumes. If `includesNamespace`
    /// is true, the scope also contains the Namespace object itself.
    package init(namespace: String, resources: [APIResource], includesNamespace: Bool) {
        self.namespace = namespace
        self.resources = resources
        let usual =
            ["persistentvolumes", "volumeattachments"] + (includesNamespace ? ["namespaces"] : [])
        clusterResources = Set(resources.isEmpty ? usual : resources.map(\.name))
    }

    /// Whether objects of a resource, such as `pods`, can be in the scope.
    package func covers(_ resource: String, isNamespaced: Bool) -> Bool {
        guard isNamespaced else { return clusterResources.contains(resource) }
        return resources.isEmpty ? resource != "events" : resources.contains { $0.name == resource }
    }

    /// Whether the object `name` of `resource` is in the scope.
    package func contains(_ name: NamespacedName, of resource: String) -> Bool {
        if resource == "namespaces" {
            return clusterResources.contains(resource) && name.name == namespace
        }
        return covers(resource, isNamespaced: !name.namespace.isEmpty)
            && (name.namespace.isEmpty || name.namespace == namespace)
            && Self.standardObjects[resource] != name.name
    }

    /// Whether `object` is hidden from the race's board and from the actor's cache.
    package func hides(_ object: Value) -> Bool {
        !hiddenUIDs.isEmpty && hiddenUIDs.contains(object["metadata"]["uid"].string ?? "")
    }

    /// Whether the object that a work queue key refers to is in the scope.
    package func contains(_ subject: History.Subject) -> Bool {
        let resource =
            resources.first { $0.kind == subject.kind }
            ?? ResourceCatalog.shared.resources.first { $0.kind == subject.kind }
        let name = NamespacedName(namespace: subject.namespace, name: subject.name)
        return contains(name, of: resource?.name ?? subject.kind)
    }
}

extension NamespacedName {
    /// The name of an object of any kind.
    package init(of object: Value) {
        self.init(
            namespace: object["metadata"]["namespace"].string ?? "",
            name: object["metadata"]["name"].string ?? "")
    }
}
