package import API
import Kinds

/// One resource as it is served: what discovery says of it, and where its objects are kept.
package struct ServedResource: Sendable {
    package var resource: GroupVersionResource
    package var kind: String
    package var isNamespaced: Bool
    package var verbs: [String]
    /// By name, without the resource's: `status`, `scale`, `log`.
    package var subresources: [String: ServedSubresource]
    /// The version in which objects are stored; others are converted on the way.
    package var storageVersion: GroupVersion
    /// `/registry/pods/`: begins the key of every object. Ends in a slash.
    package var keyPrefix: String
    /// What an object of the kind is before anything is set: only what is always written.
    let emptyObject: Value
    let traits: ResourceTraits
    /// The strategy's `unmanagedMembers`.
    var unmanagedMembers: [String] = []
    /// The schema of a custom resource, for server-side apply; nil for a built-in kind.
    package var mergeType: (any MergeType)?
    /// What a definition says of a custom resource; nil for built-in ones.
    var custom: CustomKind?
    /// Converts between the versions of a custom resource; nil where they differ in name only.
    var conversionWebhook: ConversionWebhook?

    package init(
        resource: GroupVersionResource, kind: String, isNamespaced: Bool, verbs: [String],
        subresources: [String: ServedSubresource] = [:], storageVersion: GroupVersion? = nil,
        mergeType: (any MergeType)? = nil
    ) {
        (self.resource, self.kind, self.isNamespaced) = (resource, kind, isNamespaced)
        (self.verbs, self.subresources) = (verbs, subresources)
        self.storageVersion = storageVersion ?? resource.groupVersion
        self.mergeType = mergeType
        let type = GroupVersionKind(resource.groupVersion, kind: kind)
        emptyObject = (try? Schema.shared.decode([:], as: type))?.value ?? [:]
        traits = ResourceTraits(resource.groupResource)
        keyPrefix = "/registry/\(traits.storagePath)/"
    }

    package var groupVersionKind: GroupVersionKind {
        GroupVersionKind(resource.groupVersion, kind: kind)
    }
    package var groupResource: GroupResource { resource.groupResource }
    /// How server-side apply takes objects apart.
    var mergeShape: MergeShape {
        mergeType.map { .object($0) } ?? MergeShape(of: groupVersionKind)
    }
    package var hasStatus: Bool { subresources["status"] != nil }

    /// The key of one object: `/registry/pods/default/web`.
    package func key(namespace: String, name: String) -> String {
        isNamespaced ? "\(keyPrefix)\(namespace)/\(name)" : keyPrefix + name
    }

    /// What the keys of a namespace's objects, or of all objects, begin with.
    package func keyPrefix(namespace: String) -> String {
        isNamespaced && !namespace.isEmpty ? "\(keyPrefix)\(namespace)/" : keyPrefix
    }
}

/// A subresource: `pods/log`, `deployments/scale`.
package struct ServedSubresource: Sendable {
    /// The kind of its body: `autoscaling/v1, Kind=Scale` of `deployments/scale`.
    package var kind: GroupVersionKind
    package var verbs: [String]

    package init(kind: GroupVersionKind, verbs: [String]) {
        (self.kind, self.verbs) = (kind, verbs)
    }
}
