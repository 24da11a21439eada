package import API

/// Finds the `kubectl get` table of a resource. The default table shows name and creation time.
package enum TableDefinitions {
    package static func definition(for resource: GroupResource) -> TableDefinition {
        known["\(resource)"] ?? fallback
    }

    /// Upstream: kubernetes apiserver/pkg/registry/rest/table.go NewDefaultTableConvertor.
    static let fallback = TableDefinition("Name, Created At:date") { object, _ in
        [Cell.name(object), .string(object["metadata"]["creationTimestamp"].string ?? "<unknown>")]
    }

    /// The tables, keyed by resource and group, such as `deployments.apps`.
    private static let known: [String: TableDefinition] = {
        var all: [String: TableDefinition] = [:]
        for family in families { all.merge(family) { first, _ in first } }
        return all
    }()

    private static let families: [[String: TableDefinition]] = [
        PodRows.tables, NodeRows.tables, WorkloadRows.tables, BatchRows.tables,
        ServiceRows.tables, NetworkingRows.tables, StorageRows.tables, ConfigRows.tables,
        RBACRows.tables, EventRows.tables, PolicyRows.tables, AdmissionRows.tables,
        ResourceClaimRows.tables, FlowControlRows.tables,
    ]
}
