import API
import Kinds

/// The other API versions of a resource, in which the same field can have another name.
///
/// ```
///   manager   apiVersion       owns
///   a         tea.example/v1   spec.cups      the webhook converts `cups` to `size`,
///   b         tea.example/v2   spec.size      so a change of `size` conflicts with "a"
/// ```
/// An entry of `managedFields` names its fields in the version that its manager used. To find the fields that this
/// manager loses in a write, the server converts the old and the new object to that version, and compares them there.
///
/// Upstream: kubernetes apimachinery/pkg/util/managedfields/internal/versionconverter.go.
struct FieldVersions: Sendable {
    /// The shape of each other version, by `apiVersion`. Empty if the versions differ only in name.
    private(set) var shapes: [String: MergeShape] = [:]
    /// The conversion webhook; nil for a built-in kind.
    private var webhook: ConversionWebhook?

    /// Describes a resource that has no other versions.
    init() {}

    init(besides kind: GroupVersionKind) {
        guard AutoscalerConversion.kinds.contains(kind) else { return }
        for other in AutoscalerConversion.kinds where other != kind {
            shapes[other.apiVersion] = MergeShape(of: other)
        }
    }

    /// Collects a custom resource's other versions. Unserved versions are included, because managers may use them.
    init(besides kind: CustomKind, of definition: CustomDefinition, webhook: ConversionWebhook) {
        self.webhook = webhook
        for version in definition.versions {
            guard let name = version["name"].string, name != kind.resource.version else { continue }
            let schema = StructuralSchema(version["schema"]["openAPIV3Schema"] ?? .object(Object()))
            shapes["\(definition.group)/\(name)"] = .object(
                CustomMergeType(schema, isResource: true))
        }
    }

    /// Converts `object` from one `apiVersion` to another.
    ///
    /// - Throws: 500 if the webhook fails.
    func convert(_ object: Value, from source: String, to target: String) async throws(Status)
        -> Value
    {
        if source == target { return object }
        let version = GroupVersion(apiVersion: target)
        guard let webhook else { return AutoscalerConversion.convert(object, to: version) }
        return try await webhook.convert([object], to: version)[0]
    }

    /// Compares `part` of the old and the new object in each other API version that is used by one of `managers`.
    ///
    /// - Returns: The comparisons by `apiVersion`.
    /// - Throws: 500 if the webhook fails.
    func compare(
        _ old: Value, with new: Value, of source: String, for managers: ManagedFields,
        part: (Value) -> Value
    ) async throws(Status) -> [String: FieldComparison] {
        var comparisons: [String: FieldComparison] = [:]
        for version in managers.entries.map(\.apiVersion) where comparisons[version] == nil {
            guard let shape = shapes[version] else { continue }
            let before = try await convert(old, from: source, to: version)
            let after = try await convert(new, from: source, to: version)
            comparisons[version] = FieldComparison(
                from: part(before), to: part(after), shape: shape)
        }
        return comparisons
    }
}
