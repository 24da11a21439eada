import API

/// Server-side apply: a manager sends the fields that it wants to set, and then owns exactly those.
///
/// ```
///   live              applied by "a"       then                       owned by "a"
///   replicas: 2       replicas: 3          replicas: 3                replicas
///   (of "scaler")                          or a conflict with "scaler"
///   replicas: 3       image: x             image: x, replicas gone    image
///   (of "a" alone)                         (back to the default)
///   image: x (of b)   image: x             image: x                   image, shared with "b"
/// ```
/// 1. The applied configuration is merged into the live object.
/// 2. Fields that the manager no longer applies are removed, unless another manager owns them.
/// 3. A changed field that another manager owns is a conflict. With `force`, that manager loses it.
///
/// Steps 2 and 3 look at each manager's fields in that manager's API version (`FieldVersions`).
///
/// Upstream: sigs.k8s.io/structured-merge-diff merge/update.go Updater.Apply.
struct ServerSideApply {
    let shape: MergeShape
    var versions = FieldVersions()
    /// Extracts the part of an object that this request may write. The other fields are also merged, but are reset
    /// later. They get no owner and cause no conflicts.
    var part: (Value) -> Value = { $0 }

    struct Outcome {
        var object: Value
        /// The updated `managedFields`, in which the other managers have lost the fields in `conflict`.
        var fields: ManagedFields
        /// The conflicts. If there are any, only a forced request may store the object.
        var conflict: ApplyConflict
        /// Whether the object itself changed; its managers may change even if it did not.
        var hasChanged: Bool
    }

    /// Applies `config` to `live`. `manager` gives the writer and the time; its field set is ignored.
    ///
    /// - Throws: 500 if a conversion webhook fails.
    func apply(
        _ config: Value, to live: Value, _ fields: ManagedFields, as manager: ManagedFields.Entry
    ) async throws(Status) -> Outcome {
        var fields = fields
        let last = fields.remove(manager)
        var object = ObjectMerge.merged(live, config, shape)
        if let last, !last.isEmpty {
            // Use the whole configuration here: it includes the name, which keeps `metadata` from
            // being pruned.
            var applier = manager
            applier.fields = FieldSet(of: config, shape)
            object = try await pruned(
                object, of: manager.apiVersion, last: last, owners: [applier] + fields.entries)
        }
        let comparison = FieldComparison(from: part(live), to: part(object), shape: shape)
        // The name and the resourceVersion have no manager, but a difference in either must still count as a change.
        let hasChanged =
            object["metadata"] != live["metadata"]
            || !FieldComparison(from: live, to: object, shape: shape).isSame
        let inVersions = try await versions.compare(
            live, with: object, of: manager.apiVersion, for: fields, part: part)
        let conflict = takeChanges(from: &fields) { inVersions[$0.apiVersion] ?? comparison }
        var own = manager
        own.fields = Self.fields(of: part(config), shape)
        if !hasChanged { own.time = last?.time ?? "" }
        if !own.isEmpty { fields.entries.append(unchanged(own, last)) }
        return Outcome(object: object, fields: fields, conflict: conflict, hasChanged: hasChanged)
    }

    /// The fields of `config` that can have an owner.
    static func fields(of config: Value, _ shape: MergeShape) -> FieldSet {
        var fields = FieldSet(of: FieldComparison.managed(config), shape)
        guard var metadata = fields["f:metadata"] else { return fields }
        metadata.isMember = false
        fields["f:metadata"] = metadata.isEmpty ? nil : metadata
        return fields
    }

    /// Returns `last` if it equals `own`, so that its serialized value can be reused.
    private func unchanged(
        _ own: ManagedFields.Entry, _ last: ManagedFields.Entry?
    ) -> ManagedFields.Entry {
        if let last, last == own { last } else { own }
    }

    /// Removes each field in `last` that no entry in `owners` owns. `applied` is the API version of `merged`.
    private func pruned(
        _ merged: Value, of applied: String, last: ManagedFields.Entry,
        owners: [ManagedFields.Entry]
    ) async throws(Status) -> Value {
        func version(of entry: ManagedFields.Entry) -> String {
            versions.shapes[entry.apiVersion] == nil ? applied : entry.apiVersion
        }
        let lastVersion = version(of: last)
        let lastShape = versions.shapes[lastVersion] ?? shape
        let lastFields = last.fields.withStructs(lastShape)
        let whole = try await versions.convert(merged, from: applied, to: lastVersion)
        // 1. Remove all fields that this manager applied last time.
        var rest = whole.removing(lastFields, lastShape)
        var restVersion = lastVersion
        // 2. Add back the fields that have an owner. Start with the API version of the last apply,
        //    so that a conversion webhook gets the most complete object.
        let others = Set(owners.map(version)).subtracting([lastVersion]).sorted()
        for next in [lastVersion] + others {
            let shape = versions.shapes[next] ?? shape
            var owned = FieldSet()
            for owner in owners where version(of: owner) == next { owned.formUnion(owner.fields) }
            let all =
                next == lastVersion
                ? whole : try await versions.convert(merged, from: applied, to: next)
            rest = try await versions.convert(rest, from: restVersion, to: next)
            restVersion = next
            let unowned = Self.fields(of: all, missingIn: rest, shape)
                .subtracting(owned.withStructs(shape))
            if unowned.isEmpty, next == lastVersion { return merged }
            rest = all.removing(unowned, shape)
        }
        // 3. Add back the fields that this manager never owned.
        rest = try await versions.convert(rest, from: restVersion, to: lastVersion)
        let dropped = Self.fields(of: whole, missingIn: rest, lastShape).intersection(lastFields)
        if dropped.isEmpty { return merged }
        return try await versions.convert(
            whole.removing(dropped, lastShape), from: lastVersion, to: applied)
    }

    private static func fields(of whole: Value, missingIn rest: Value, _ shape: MergeShape)
        -> FieldSet
    {
        FieldSet(of: whole, shape).withStructs(shape)
            .subtracting(FieldSet(of: rest, shape).withStructs(shape))
    }

    /// Removes changed and deleted fields from the managers in `others`. Returns the changed fields as conflicts.
    private func takeChanges(
        from others: inout ManagedFields, _ comparison: (ManagedFields.Entry) -> FieldComparison
    ) -> ApplyConflict {
        var conflict = ApplyConflict()
        for (index, entry) in others.entries.enumerated() {
            let change = comparison(entry)
            let contested = entry.fields.intersection(change.changed)
            conflict.add(contested, of: entry)
            var left = entry.fields.subtracting(contested)
            left.subtractWhole(change.removed)
            others.entries[index].fields = left
        }
        others.entries.removeAll(where: \.isEmpty)
        return conflict
    }
}

/// The applied fields that another manager owns and has set to a different value.
///
/// Upstream: kubernetes apimachinery/pkg/util/managedfields/internal/conflict.go.
struct ApplyConflict {
    private(set) var parts: [(manager: String, fields: FieldSet)] = []

    var isEmpty: Bool { parts.isEmpty }

    mutating func add(_ fields: FieldSet, of entry: ManagedFields.Entry) {
        if !fields.isEmpty { parts.append((entry.text, fields)) }
    }

    /// The conflicts that remain when `fields` are ignored.
    func subtracting(_ fields: FieldSet) -> ApplyConflict {
        var result = ApplyConflict()
        result.parts = parts.map { ($0.manager, $0.fields.subtracting(fields)) }
            .filter { !$0.1.isEmpty }
        return result
    }

    /// The 409 error, which has one cause for each conflicting field.
    var status: Status {
        let parts = parts.sorted { $0.manager < $1.manager }
        let causes = parts.flatMap { part in
            part.fields.paths.map {
                Status.Cause(
                    reason: "FieldManagerConflict", message: "conflict with \(part.manager)",
                    field: $0)
            }
        }
        var text: String
        if causes.count == 1 {
            text = "1 conflict: \(causes[0].message): \(causes[0].field ?? "")"
        } else {
            text = "\(causes.count) conflicts: "
            text += parts.map { part in
                "conflicts with \(part.manager):"
                    + part.fields.paths.map { "\n- \($0)" }.joined()
            }.joined(separator: "\n")
        }
        return Status(
            code: 409, reason: .conflict, message: "Apply failed with \(text)",
            details: Status.Details(causes: causes))
    }
}
