import Encoding

/// All types of the API. Decoding, patches, protobuf and `explain` all use this schema.
///
/// Types are named by the first label of their group: `core/v1.Pod`, `rbac/v1.Role`,
/// `meta/v1.ObjectMeta`. A type is parsed when it is first asked for.
package struct Schema: SchemaLookup {
    /// The release of Kubernetes that the cluster reports.
    package static let kubernetesVersion = "v1.36.2"

    /// The built-in types of Kubernetes 1.36.
    package static let shared = Schema(
        entries: SchemaData.groups.flatMap {
            SchemaText.entries(group: $0, text: SchemaData.text(of: $0) ?? "")
        })

    private var byName = NameTable<SchemaEntry>()
    /// The types by kind name. Here, a group is the first label of a type's name, such as `core` or `rbac`.
    private var byKind = NameTable<[(place: GroupVersion, entry: SchemaEntry)]>()

    /// A schema with only these types, for tests.
    package init(types: [TypeSchema]) {
        self.init(entries: types.map { type in SchemaEntry(type.name) { type } })
    }

    /// The types of one group, in the form that `SchemaText` reads. Used for files that are typed
    /// like API objects but are not served by the API.
    package init(group: String, text: String) {
        self.init(entries: SchemaText.entries(group: group, text: text))
    }

    private init(entries: [SchemaEntry]) {
        for entry in entries {
            byName[entry.name] = entry
            let parts = entry.name.parts(between: ".")
            if parts.count == 2 {
                let place = GroupVersionKind(apiVersion: parts[0], kind: "").groupVersion
                byKind[parts[1]] = [(place, entry)] + (byKind[parts[1]] ?? [])
            }
        }
    }

    /// The type with this unique name; nil if there is none.
    package func type(named name: String) -> TypeSchema? { entry(named: name)?.schema }

    /// The entry of the type with this unique name. An entry also holds data derived from the type.
    func entry(named name: String) -> SchemaEntry? { byName[name] }

    /// The type of objects of this kind; nil for custom resources.
    ///
    /// `Status`, `DeleteOptions` and the other apimachinery kinds exist in every group.
    package func type(of kind: GroupVersionKind) -> TypeSchema? { entry(of: kind)?.schema }

    /// The entry of the type for this kind. An entry also holds data derived from the type.
    func entry(of kind: GroupVersionKind) -> SchemaEntry? {
        guard kind.group.isEmpty || Self.isBuiltIn(kind.group) else { return nil }
        let label =
            kind.group.isEmpty ? "core" : String(Substring(kind.group.utf8.prefix { $0 != 0x2e }))
        for (place, entry) in byKind[kind.kind] ?? []
        where place.group.hasSameBytes(as: label) && place.version.hasSameBytes(as: kind.version) {
            return entry
        }
        return Self.machineryKinds.contains(kind.kind) ? entry(named: "meta/v1.\(kind.kind)") : nil
    }

    private static let machineryKinds: Set<String> = [
        "Status", "DeleteOptions", "WatchEvent", "APIGroup", "APIGroupList", "APIResourceList",
        "APIVersions", "PartialObjectMetadata", "PartialObjectMetadataList",
    ]

    /// Whether `group` is built in. `apps.example.com` is not, although its first label is `apps`.
    private static func isBuiltIn(_ group: String) -> Bool {
        !group.utf8.contains(UInt8(ascii: ".")) || group.hasSuffix(".k8s.io")
    }

    /// The unique names of all types, sorted.
    package var names: [String] { byName.names.sorted() }
}
