/// One kind of object as the API server serves it: its names, verbs and subresources.
package struct APIResource: Hashable, Sendable {
    package var group: String
    package var version: String
    /// The plural in URLs: `pods`.
    package var name: String
    package var singularName: String
    package var kind: String
    package var isNamespaced: Bool
    package var shortNames: [String]
    package var categories: [String]
    package var verbs: [String]
    /// Empty for resources that are not stored.
    package var storageVersionHash: String
    package var subresources: [Subresource]

    package init(
        group: String, version: String, name: String, singularName: String, kind: String,
        isNamespaced: Bool, shortNames: [String] = [], categories: [String] = [],
        verbs: [String], storageVersionHash: String = "", subresources: [Subresource] = []
    ) {
        self.group = group
        self.version = version
        self.name = name
        self.singularName = singularName
        self.kind = kind
        self.isNamespaced = isNamespaced
        self.shortNames = shortNames
        self.categories = categories
        self.verbs = verbs
        self.storageVersionHash = storageVersionHash
        self.subresources = subresources
    }

    package var groupVersionResource: GroupVersionResource {
        GroupVersionResource(group: group, version: version, resource: name)
    }
    package var groupVersionKind: GroupVersionKind {
        GroupVersionKind(group: group, version: version, kind: kind)
    }
    package func subresource(named name: String) -> Subresource? {
        subresources.first { $0.name == name }
    }

    /// A part of a resource with a path of its own: `pods/eviction`.
    package struct Subresource: Hashable, Sendable {
        /// `status`, `scale`, `exec`...
        package var name: String
        /// The kind of the request and response bodies: `policy/v1, Kind=Eviction`.
        package var kind: GroupVersionKind
        /// Whether discovery lists the API group of `kind`. That group is listed only if it is not the resource's
        /// group.
        package var hasOwnGroup: Bool
        package var verbs: [String]

        package init(name: String, kind: GroupVersionKind, hasOwnGroup: Bool, verbs: [String]) {
            self.name = name
            self.kind = kind
            self.hasOwnGroup = hasOwnGroup
            self.verbs = verbs
        }
    }
}
