import API

/// Updates `metadata.managedFields`, the owner of each field, when an object is created or updated.
///
/// ```
///   kubectl create cm lock --from-literal=n=0     kubectl-create: data, data.n
///   curl -X PUT ... {"n": "1"}                    kubectl-create: data
///                                                 curl:           data.n
/// ```
/// A writer becomes the manager of what it changes, and the previous manager loses those fields.
/// Server-side apply follows different rules (`ServerSideApply`).
///
/// An object that was created without any ownable field has no managers until its first apply.
///
/// Upstream: sigs.k8s.io/structured-merge-diff merge/update.go;
/// apimachinery/pkg/util/managedfields.
enum FieldTracking {
    /// Updates `managedFields` with the writer's changes. `object` is the request's object after
    /// defaulting and before admission, so fields that admission adds have no manager.
    ///
    /// `inVersions` is the result of `changesInOtherVersions`.
    static func record(
        _ object: inout Value, old: Value?, options: WriteOptions, resource: ServedResource,
        subresource: String = "", now: String, inVersions: [String: FieldComparison] = [:]
    ) {
        // Server-side apply has already updated `managedFields`.
        if options.isApply { return }
        let live = old["metadata"]["managedFields"]
        guard let manager = options.fieldManager else {
            object["metadata"]["managedFields"] = live
            return
        }
        let before = ManagedFields.beforeChange(
            object["metadata"]["managedFields"], live: live, isSubresource: !subresource.isEmpty)
        if old != nil, before.isEmpty {
            object["metadata"]["managedFields"] = nil
            return
        }
        let comparison = FieldComparison(
            from: part(of: old ?? resource.emptyObject, resource, subresource),
            to: part(of: object, resource, subresource), shape: resource.mergeShape)
        // If a list item cannot be identified, the object loses all its `managedFields`.
        if comparison.hasNamelessItem {
            object["metadata"]["managedFields"] = nil
            return
        }
        let writer = ManagedFields.Entry(
            manager, "Update", resource, subresource: subresource, now: now, comparison.changed)
        var fields = before
        if subresource == "scale" {
            let path = (resource.custom?.scale ?? .builtIn).specReplicas
            fields.scale(
                by: comparison.isSame ? nil : writer, path,
                to: ScalePaths.find(path, in: object)?.int ?? 0)
        } else if !comparison.isSame {
            fields = updated(before, by: writer, comparison, inVersions)
        }
        fields.capUpdaters()
        object["metadata"]["managedFields"] = fields.value
    }

    /// Computes the changes that an update makes, as seen in each other API version that the object's managers use.
    ///
    /// As in upstream, a failed conversion does not fail the update.
    static func changesInOtherVersions(
        _ object: Value, old: Value, options: WriteOptions, resource: ServedResource,
        subresource: String
    ) async -> [String: FieldComparison] {
        guard !resource.fieldVersions.shapes.isEmpty, !options.isApply,
            let managers = ManagedFields(old["metadata"]["managedFields"])
        else { return [:] }
        let comparisons = try? await resource.fieldVersions.compare(
            old, with: object, of: resource.groupVersionKind.apiVersion, for: managers
        ) { part(of: $0, resource, subresource) }
        return comparisons ?? [:]
    }

    /// The part of an object that can be written through `subresource`.
    ///
    /// Upstream: kubernetes, `GetResetFields` of the strategies.
    static func part(
        of object: Value, _ resource: ServedResource, _ subresource: String
    ) -> Value {
        guard resource.hasStatus, let members = object.object else { return object }
        let kept = members.keeping { name in
            switch name {
            case "apiVersion", "kind", "metadata": true
            default:
                (name == "status") == (subresource == "status")
                    && !resource.unmanagedMembers.contains(name)
            }
        }
        return .object(kept)
    }

    private static func updated(
        _ before: ManagedFields, by writer: ManagedFields.Entry, _ comparison: FieldComparison,
        _ inVersions: [String: FieldComparison]
    ) -> ManagedFields {
        var result = before
        var writer = writer
        // Events are served by two groups with different fields, so drop the entries of the other group.
        let group = writer.group
        result.entries.removeAll { $0.group != group }
        if !writer.isEmpty, let own = result.remove(writer) {
            writer = own.writing(comparison.changed, at: writer.time)
            writer.lose(changed: FieldSet(), removed: comparison.removed)
        }
        for index in result.entries.indices {
            // The writer has changed or removed these fields, so their previous manager loses them.
            let change = inVersions[result.entries[index].apiVersion] ?? comparison
            result.entries[index].lose(changed: change.changed, removed: change.removed)
        }
        result.entries.append(writer)
        result.entries.removeAll { $0.isEmpty }
        return result
    }
}
