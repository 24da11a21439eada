import API
import Kinds
import Simulation

/// Converts objects and lists to the form that the client accepts: unchanged, a Table, or only metadata.
struct Representer: Sendable {
    let resource: ServedResource
    let representation: Negotiation.Representation
    /// `includeObject` of the query: `None`, `Metadata` or `Object`.
    let includeObject: String
    let simulation: Simulation

    /// - Throws: 406 if the client requests `PartialObjectMetadata` for a list, or `PartialObjectMetadataList` for a
    ///   single object.
    func check(isList: Bool) throws(Status) {
        var type: String { "*\(GoStruct.package(of: resource.resource.group)).\(resource.kind)" }
        switch representation {
        case .metadata where isList:
            throw .notAcceptable(
                text: "you requested PartialObjectMetadata, but the requested object is a list"
                    + " (\(type)List)")
        case .metadataList where !isList:
            throw .notAcceptable(
                text: "you requested PartialObjectMetadataList, but the requested object is not a"
                    + " list (\(type))")
        default: return
        }
    }

    /// Converts the single object that a get or a write returns.
    func object(_ value: Value) -> Value {
        switch representation {
        case .object, .metadataList: return Self.shown(value, resource)
        case .table(let version):
            return table(
                [value],
                listMetadata: ["resourceVersion": value["metadata"]["resourceVersion"] ?? ""],
                version: version, noHeaders: false)
        case .metadata(let version): return TablePrinter.metadataOnly(value, version: version)
        }
    }

    func list(_ items: [Value], metadata: Value) -> Value {
        switch representation {
        case .object, .metadata:
            if let custom = resource.custom { return Self.list(items, of: custom, metadata) }
            return .object(
                Object(uniqueMembers: [
                    (name: "kind", value: .string(resource.kind + "List")),
                    (
                        name: "apiVersion",
                        value: .string(resource.resource.groupVersion.description)
                    ),
                    (name: "metadata", value: metadata), (name: "items", value: .array(items)),
                ]))
        case .table(let version):
            return table(items, listMetadata: metadata, version: version, noHeaders: false)
        case .metadataList(let version):
            return [
                "kind": "PartialObjectMetadataList",
                "apiVersion": .string("meta.k8s.io/\(version)"), "metadata": metadata,
                "items": .array(items.map { TablePrinter.metadataOnly($0, version: version) }),
            ]
        }
    }

    /// The conversion for watch events. Only the first table includes the column definitions.
    func eventTransform() -> (@Sendable (Value) -> Value)? {
        switch representation {
        case .object:
            guard resource.custom != nil else { return nil }
            let resource = resource
            return { Self.shown($0, resource) }
        case .metadata(let version), .metadataList(let version):
            return { TablePrinter.metadataOnly($0, version: version) }
        case .table(let version):
            let isFirst = Confined(simulation, true)
            return { value in
                let headers = isFirst.value
                isFirst.value = false
                return table(
                    [value],
                    listMetadata: [
                        "resourceVersion": value["metadata"]["resourceVersion"] ?? ""
                    ], version: version, noHeaders: !headers)
            }
        }
    }

    private func table(
        _ items: [Value], listMetadata: Value, version: String, noHeaders: Bool
    ) -> Value {
        let include = TableOptions.IncludeObject(rawValue: includeObject) ?? .metadata
        return TablePrinter.table(
            definition(of: items), objects: items, listMetadata: listMetadata,
            options: TableOptions(
                now: simulation.now, noHeaders: noHeaders, includeObject: include,
                version: version))
    }

    /// The table definition for `items`. Scale objects use the same definition for every scaled kind.
    private func definition(of items: [Value]) -> TableDefinition {
        if items.first["kind"].string == "Scale" { return WorkloadRows.scale }
        return resource.custom?.columns.table
            ?? TableDefinitions.definition(for: resource.groupResource)
    }

    /// Sorts the fields of a custom resource by name for output.
    private static func shown(_ value: Value, _ resource: ServedResource) -> Value {
        resource.custom == nil ? value : value.sortedThroughout
    }

    /// A list of custom resources. Its items keep their kind, and `continue` is present even if it is empty.
    private static func list(
        _ items: [Value], of custom: CustomKind, _ metadata: Value
    ) -> Value {
        var metadata = metadata
        if metadata["continue"] == nil { metadata["continue"] = "" }
        return [
            "apiVersion": .string(custom.resource.groupVersion.description),
            "items": .array(items.map(\.sortedThroughout)), "kind": .string(custom.listKind),
            "metadata": metadata.sortedThroughout,
        ]
    }
}
