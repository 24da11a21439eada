package import API
package import Simulation

/// Server-side printing: objects as the `Table` that `kubectl get` asks for.
///
/// Columns and their types are data in `TableDefinitions`; the code that computes the cells is in
/// one file per family (`PodRows`, `NodeRows`, ...).
///
/// Upstream: kubernetes pkg/printers/internalversion/printers.go.
package enum TablePrinter {
    /// A `Table` with a row per object.
    ///
    /// `listMetadata` becomes the table's metadata. For a single object, that metadata has only `resourceVersion`.
    package static func table(
        resource: GroupVersionResource, objects: [Value], listMetadata: Value, options: TableOptions
    ) -> Value {
        let definition = TableDefinitions.definition(for: resource.groupResource)
        return table(
            definition, objects: objects, listMetadata: listMetadata, options: options)
    }

    /// A `Table` with a row per object and the columns of `definition`.
    package static func table(
        _ definition: TableDefinition, objects: [Value], listMetadata: Value, options: TableOptions
    ) -> Value {
        let ordered = definition.areInOrder.map { objects.sorted(by: $0) } ?? objects
        let rows = ordered.map { object -> Value in
            var row = Object()
            row["cells"] = .array(definition.cells(object, options.now))
            row["object"] = embedded(object, options)
            return .object(row)
        }
        var table: Value = [
            "kind": "Table", "apiVersion": .string("meta.k8s.io/\(options.version)"),
        ]
        table["metadata"] = listMetadata
        table["columnDefinitions"] =
            options.noHeaders ? .null : .array(definition.columns.map(\.value))
        table["rows"] = .array(rows)
        return table
    }

    private static func embedded(_ object: Value, _ options: TableOptions) -> Value {
        switch options.includeObject {
        case .none: .null
        case .object: object
        case .metadata: TablePrinter.metadataOnly(object, version: options.version)
        }
    }

    /// The object as a `PartialObjectMetadata`.
    package static func metadataOnly(_ value: Value, version: String) -> Value {
        [
            "kind": "PartialObjectMetadata", "apiVersion": .string("meta.k8s.io/\(version)"),
            "metadata": value["metadata"] ?? .object(Object()),
        ]
    }
}

/// The options that a client can set when it requests objects as a table.
package struct TableOptions: Sendable {
    /// How much of each object is included in the object's row.
    package enum IncludeObject: String, Sendable {
        case none = "None"
        case metadata = "Metadata"
        case object = "Object"
    }

    /// The current time, from which ages are computed.
    package var now: SimulatedInstant
    /// Whether to omit the column definitions. A watch omits them after its first event.
    package var noHeaders: Bool
    package var includeObject: IncludeObject
    /// The version of `meta.k8s.io` to use.
    package var version: String

    package init(
        now: SimulatedInstant, noHeaders: Bool = false, includeObject: IncludeObject = .metadata,
        version: String = "v1"
    ) {
        self.now = now
        self.noHeaders = noHeaders
        self.includeObject = includeObject
        self.version = version
    }
}
