package import API
import Encoding
import Kinds

/// A served resource: its discovery information and where its objects are stored.
///
/// A class, because every request passes it on several times, and a struct would be copied.
package final class ServedResource: Sendable {
    package let resource: GroupVersionResource
    package let kind: String
    package let isNamespaced: Bool
    package let verbs: [String]
    /// The subresources by name, such as `status`, `scale` and `log`.
    package let subresources: [String: ServedSubresource]
    /// Whether `status` is one of the subresources.
    package let hasStatus: Bool
    /// The version in which objects are stored. A read or write in another version converts the object.
    package let storageVersion: GroupVersion
    /// The prefix of every object's key, such as `/registry/pods/`. It ends in a slash.
    package let keyPrefix: String
    /// An empty object of the kind, which has only the fields that are always serialized.
    let emptyObject: Value
    let traits: ResourceTraits
    let unmanagedMembers: [String]
    /// The built-in type of its objects; nil for most custom resources.
    let type: TypeSchema?
    /// The structure that server-side apply uses to merge objects.
    let mergeShape: MergeShape
    /// The compiled definition of a custom resource; nil for a built-in resource.
    let custom: CustomKind?
    /// Converts between the versions of a custom resource; nil if the versions differ only in name.
    let conversionWebhook: ConversionWebhook?
    /// The resource's other API versions. A manager that uses one of them may have different names for the same fields.
    let fieldVersions: FieldVersions

    init(
        resource: GroupVersionResource, kind: String, isNamespaced: Bool, verbs: [String],
        subresources: [APIResource.Subresource] = [], storageVersion: GroupVersion? = nil,
        unmanagedMembers: [String] = [], custom: CustomKind? = nil,
        conversionWebhook: ConversionWebhook? = nil, fieldVersions: FieldVersions? = nil
    ) {
        self.resource = resource
        self.kind = kind
        self.isNamespaced = isNamespaced
        self.verbs = verbs
        self.unmanagedMembers = unmanagedMembers
        self.subresources = Dictionary(
            subresources.map { ($0.name, ServedSubresource(kind: $0.kind, verbs: $0.verbs)) }
        ) { $1 }
        hasStatus = subresources.contains { $0.name == "status" }
        self.storageVersion = storageVersion ?? resource.groupVersion
        self.custom = custom
        self.conversionWebhook = conversionWebhook
        let named = GroupVersionKind(resource.groupVersion, kind: kind)
        type = Schema.shared.type(of: named)
        mergeShape =
            custom.map { .object(CustomMergeType($0.schema, isResource: true)) }
            ?? MergeShape(of: type)
        self.fieldVersions = fieldVersions ?? FieldVersions(besides: named)
        emptyObject = (try? Schema.shared.decode([:], as: named))?.value ?? [:]
        traits = ResourceTraits(resource.groupResource)
        keyPrefix = "/registry/\(traits.storagePath)/"
    }

    package var groupVersionKind: GroupVersionKind {
        GroupVersionKind(resource.groupVersion, kind: kind)
    }
    package var groupResource: GroupResource { resource.groupResource }

    /// The key of one object: `/registry/pods/default/web`.
    package func key(namespace: String, name: String) -> String {
        String(joining: isNamespaced ? [keyPrefix, namespace, "/", name] : [keyPrefix, name])
    }

    /// The key prefix of a namespace's objects, or of all objects if `namespace` is empty.
    package func keyPrefix(namespace: String) -> String {
        isNamespaced && !namespace.isEmpty ? "\(keyPrefix)\(namespace)/" : keyPrefix
    }
}

/// A subresource: `pods/log`, `deployments/scale`.
package struct ServedSubresource: Sendable {
    /// The kind of the subresource's body, such as `autoscaling/v1, Kind=Scale` for `deployments/scale`.
    package var kind: GroupVersionKind
    package var verbs: [String]

    package init(kind: GroupVersionKind, verbs: [String]) {
        self.kind = kind
        self.verbs = verbs
    }
}
