import API
import Encoding
import Kinds
import Simulation

extension ResourceStore {
    /// Computes the updated object from the current one. It is called again after a conflict. The
    /// argument is nil if the object does not exist yet.
    typealias Change = @Sendable (Value?) async throws(Status) -> Value

    /// Replaces the object `name` with the result of `change`.
    ///
    /// For PATCH and the server's own writes, a concurrent write causes a retry. It causes a
    /// conflict only if `change` itself sets an older resourceVersion.
    ///
    /// - Throws: 404, 409 Conflict, 422 Invalid, or an admission plugin's rejection.
    func update(
        namespace: String, name: String, subresource: String = "", options: WriteOptions,
        _ change: Change
    ) async throws(Status) -> WriteResult {
        let key = resource.key(namespace: namespace, name: name)
        var current = try await readCached(key)
        for _ in 0..<APIServerDefaults.updateAttemptsMax {
            let attempt: WriteResult?
            do throws(Status) {
                attempt = try await tryUpdate(
                    current, key: key, namespace: namespace, name: name, subresource: subresource,
                    options: options, change)
            } catch {
                // The cached object may be stale, so report a failure only if the object was read from etcd.
                guard current?.mayBeStale == true else { throw error }
                current = try await read(key)
                continue
            }
            if let attempt { return attempt }
            current = try await read(key)
        }
        throw modified(name)
    }

    /// Makes one attempt to update. Returns nil if the object has changed since it was read.
    private func tryUpdate(
        _ current: Current?, key: String, namespace: String, name: String, subresource: String,
        options: WriteOptions, _ change: Change
    ) async throws(Status) -> WriteResult? {
        guard let current else {
            guard strategy.allowsCreateOnUpdate || options.isApply, subresource.isEmpty else {
                throw notFound(name)
            }
            var object = try await change(nil)
            try checkNew(object, namespace: namespace, name: name)
            object["metadata"]["resourceVersion"] = nil
            try await options.mayCreate()
            return try await create(object, namespace: namespace, options: options)
        }
        let old = current.object
        let wanted = try await change(old)
        try checkIdentity(wanted, old: old, namespace: namespace, name: name)
        var object = wanted
        carryOver(&object, old: old, subresource: subresource)
        strategy.setDefaults(&object)
        DuplicateOwners.remove(from: &object, warning: options.warnings)
        let inVersions = await FieldTracking.changesInOtherVersions(
            object, old: old, options: options, resource: resource, subresource: subresource)
        FieldTracking.record(
            &object, old: old, options: options, resource: resource, subresource: subresource,
            now: timestamp, inVersions: inVersions)
        var request = AdmissionRequest(
            operation: .update, resource: resource, subresource: subresource,
            namespace: namespace, name: name, object: object, oldObject: old, options: options,
            now: simulation.now)
        if subresource == "scale" { request.bodyKind = ScaleHandler.kind }
        try await admission.mutate(&request)
        try checkVersion(wanted, current: current, name: name, trace: options.trace)
        object = request.object ?? object
        DuplicateOwners.remove(
            from: &object, when: DuplicateOwners.afterAdmission, warning: options.warnings)
        try prepare(&object, old: old, options, subresource)
        object = arranged(object, like: old)
        keepTimes(&object, of: old)
        request.object = object
        try await admission.validate(&request)
        return try await storeUpdate(object, current: current, key: key, options: options)
    }

    /// Ignores updates that change only timestamps in `managedFields`.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/handlers/fieldmanager/equality.go.
    private func keepTimes(_ object: inout Value, of old: Value) {
        let before = old["metadata"]["managedFields"]
        // Most updates change the spec or the status, so compare those first.
        guard object["spec"] == old["spec"], object["status"] == old["status"],
            ManagedFields.areSame(object["metadata"]["managedFields"], before)
        else { return }
        var other = object
        other["metadata"]["managedFields"] = before
        if other == old { object = other }
    }

    /// Runs the kind's preparation and validation, between mutating and validating admission.
    private func prepare(
        _ object: inout Value, old: Value, _ options: WriteOptions, _ subresource: String
    ) throws(Status) {
        let context = context(options, subresource: subresource)
        strategy.prepareForUpdate(&object, old: old, context)
        raiseGeneration(&object, old: old, subresource: subresource)
        let problems =
            MetadataRules.updateProblems(object, old: old, strategy: strategy)
            + strategy.validateUpdate(object, old: old, context)
        try throwIfInvalid(problems, object, options.trace)
        options.warnings?.add(strategy.warnings(for: object, old: old, context))
    }

    private func storeUpdate(
        _ object: Value, current: Current, key: String, options: WriteOptions
    ) async throws(Status) -> WriteResult? {
        let old = current.object
        let isDryRun = options.isDryRun
        if Deletion.isFinished(object, old: old, strategy: strategy) {
            if isDryRun { return WriteResult(object: object) }
            guard let removed = try await remove(key: key, revision: current.revision) else {
                return nil
            }
            note(nil, old: old, key: key, by: options.user, options.trace, revision: removed)
            return WriteResult(object: object)
        }
        if !current.isOutdated, StoredObject.areSame(object, old) {
            // The update is a no-op, but only if the cached object is still the newest.
            if current.mayBeStale {
                guard let newest = try await read(key), newest.revision == current.revision else {
                    return nil
                }
            }
            return WriteResult(object: old)
        }
        if isDryRun {
            let served = try await conversion.written(object).served
            return WriteResult(object: StoredObject.served(served, revision: current.revision))
        }
        guard let written = try await replace(object, key: key, revision: current.revision) else {
            return nil
        }
        note(written, old: old, key: key, by: options.user, options.trace)
        return WriteResult(object: written)
    }

    // MARK: - The steps

    /// Checks an object that a PUT or an apply would create. Its name must match the path. It must not have a uid,
    /// because a uid would refer to a deleted object.
    private func checkNew(
        _ object: Value, namespace: String, name: String
    ) throws(Status) {
        let metadata = object["metadata"]
        if let uid = metadata["uid"].string, !uid.isEmpty {
            throw .conflict(
                resource.groupResource, name,
                "uid mismatch: the provided object specified uid \(uid), and no existing object was"
                    + " found")
        }
        try checkIdentity(object, old: object, namespace: namespace, name: name)
    }

    private func checkIdentity(
        _ object: Value, old: Value, namespace: String, name: String
    ) throws(Status) {
        let metadata = object["metadata"]
        let given = metadata["name"].string ?? ""
        if given != name {
            if given.isEmpty {
                throw .badRequest(
                    "the name of the object (\(name) based on URL) was undeterminable: "
                        + "name must be provided")
            }
            throw .badRequest(
                "the name of the object (\(given)) does not match the name on the URL (\(name))")
        }
        if resource.isNamespaced {
            try MetadataRules.requireNamespace(metadata["namespace"].string ?? "", is: namespace)
        }
    }

    /// Implements optimistic locking: if the new object has a resourceVersion, it must equal the stored one.
    private func checkVersion(
        _ object: Value, current: Current, name: String, trace: RequestTrace?
    ) throws(Status) {
        let given = object["metadata"]["resourceVersion"].string ?? ""
        if given.isEmpty || given == "0" {
            guard strategy.allowsUnconditionalUpdate else {
                throw .invalid(
                    group: resource.resource.group, kind: resource.resource.resource, name: name,
                    [
                        .invalid(
                            "metadata.resourceVersion", 0, "must be specified for an update")
                    ])
            }
        } else {
            guard let version = UInt64(given) else {
                throw .plainInternal(
                    "strconv.ParseUint: parsing \(GoText.quoted(given)): invalid syntax")
            }
            trace?.compared(offered: version, stored: current.revision)
            guard version == UInt64(current.revision) else { throw modified(name) }
        }
    }

    /// The UID in the body of a PUT is a precondition, which is checked before the version.
    func checkUID(of object: Value, replacing old: Value, name: String) throws(Status) {
        let uid = object["metadata"]["uid"].string ?? ""
        let stored = old["metadata"]["uid"].string ?? ""
        if !uid.isEmpty, uid != stored {
            let key = resource.key(namespace: old["metadata"]["namespace"].string ?? "", name: name)
            throw .conflict(
                resource.groupResource, name,
                "StorageError: invalid object, Code: 4, Key: \(key), ResourceVersion: 0, "
                    + "AdditionalErrorMsg: Precondition failed: UID in precondition: \(uid), "
                    + "UID in object meta: \(stored)")
        }
    }

    /// Copies the fields that an update cannot change from the old object.
    ///
    /// An update of the object keeps the old status. A status update may change only the status and
    /// those metadata fields that the kind permits.
    private func carryOver(_ object: inout Value, old: Value, subresource: String) {
        var metadata = object["metadata"] ?? .object(Object())
        let before = old["metadata"]
        for name in ["generation", "creationTimestamp"] { metadata[name] = before[name] }
        for name in ["uid", "namespace", "deletionTimestamp", "deletionGracePeriodSeconds"]
        where metadata[name].string ?? "" == "" && metadata[name].int == nil {
            metadata[name] = before[name]
        }
        if !resource.isNamespaced { metadata["namespace"] = nil }
        metadata["resourceVersion"] = before["resourceVersion"]
        object["metadata"] = metadata
        if subresource.isEmpty, resource.hasStatus, strategy.hasStatus {
            object["status"] = old["status"]
        } else if subresource == "status" {
            var kept = old
            kept["status"] = object["status"]
            for name in strategy.metadataKeptByStatus { metadata[name] = before[name] }
            kept["metadata"] = metadata
            object = kept
        }
    }

    /// Increases the generation if the object's desired state has changed.
    private func raiseGeneration(_ object: inout Value, old: Value, subresource: String) {
        guard subresource != "status",
            !strategy.generationMembers.isEmpty, strategy.makesNewGeneration(object, old: old)
        else { return }
        object["metadata"]["generation"] =
            .int(Int64((old["metadata"]["generation"].int ?? 0).addingOrClamped(1)))
    }
}
