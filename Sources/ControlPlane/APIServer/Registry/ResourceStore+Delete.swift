import API
import Kinds
import Simulation

extension ResourceStore {
    /// The response to a delete. The response is normally a success Status. It is the object
    /// instead if the object still exists or if the kind returns deleted objects.
    enum DeleteResult: Sendable {
        case object(Value)
        case success(Status.Details)
    }

    /// Deletes an object, or marks it for deletion if it has finalizers or a grace period.
    ///
    /// - Throws: 404, 409 when a precondition does not hold, or an admission plugin's rejection.
    func delete(
        namespace: String, name: String, options: DeleteOptions, user: UserInfo
    ) async throws(Status) -> DeleteResult {
        let key = resource.key(namespace: namespace, name: name)
        guard var current = try await read(key) else { throw notFound(name) }
        try checkPreconditions(current.object, options, name: name)
        if !options.isAdmitted {
            var request = AdmissionRequest(
                operation: .delete, resource: resource, namespace: namespace, name: name,
                oldObject: current.object, options: options.write(by: user), now: simulation.now)
            if let grace = strategy.gracePeriodSeconds(
                for: current.object, requested: options.gracePeriodSeconds)
            {
                request.operationOptions["gracePeriodSeconds"] = .int(Int64(grace))
            }
            try await admission.mutate(&request)
            try await admission.validate(&request)
        }
        for _ in 0..<APIServerDefaults.updateAttemptsMax {
            if let result = try await tryDelete(
                current, key: key, name: name, options: options, user: user)
            {
                return result
            }
            guard let newer = try await read(key) else { throw notFound(name) }
            current = newer
            try checkPreconditions(current.object, options, name: name)
        }
        throw modified(name)
    }

    /// Makes one attempt to delete. Returns nil if the object has changed since it was read.
    private func tryDelete(
        _ current: Current, key: String, name: String, options: DeleteOptions, user: UserInfo
    ) async throws(Status) -> DeleteResult? {
        var object = current.object
        let grace = Deletion.mark(
            &object, options: options, strategy: strategy, now: simulation.now)
        if case .pending = grace { return .object(object) }
        strategy.prepareForDelete(&object, now: simulation.now)
        let present = object["metadata"]["finalizers"].array?.compactMap(\.string) ?? []
        let finalizers = Deletion.finalizers(
            present, options.propagation, orphansByDefault: strategy.orphansByDefault)
        if finalizers != present {
            object["metadata"]["finalizers"] =
                finalizers.isEmpty ? nil : .array(finalizers.map(Value.string))
        }
        let isHeld = !finalizers.isEmpty || strategy.isHeld(object)
        if case .none = grace, isHeld, !strategy.markDeleted(&object, at: timestamp) {
            Deletion.markAsDeleting(&object, now: simulation.now)
        }
        object = arranged(object, like: current.object)
        var revision = current.revision
        let mustWait = isHeld || object["metadata"]["deletionGracePeriodSeconds"].int ?? 0 > 0
        if object != current.object, mustWait || isMarked(grace) {
            if options.isDryRun { return .object(object) }
            guard let written = try await replace(object, key: key, revision: revision) else {
                return nil
            }
            note(written, old: current.object, key: key, by: user, options.trace)
            object = written
            revision = Int64(written["metadata"]["resourceVersion"].string ?? "") ?? revision
        }
        if mustWait { return .object(object) }
        return try await finish(object, key: key, revision: revision, options: options, user: user)
    }

    private func isMarked(_ grace: Deletion.Grace) -> Bool {
        if case .marked = grace { true } else { false }
    }

    private func finish(
        _ object: Value, key: String, revision: Int64, options: DeleteOptions, user: UserInfo
    ) async throws(Status) -> DeleteResult? {
        var object = object
        if !options.isDryRun {
            guard let removed = try await remove(key: key, revision: revision) else { return nil }
            note(nil, old: object, key: key, by: user, options.trace, revision: removed)
            object = StoredObject.served(object, revision: removed)
        }
        if resource.traits.returnsDeletedObject {
            return .object(object)
        }
        return .success(
            Status.Details(
                name: object["metadata"]["name"].string,
                group: resource.resource.group.isEmpty ? nil : resource.resource.group,
                kind: resource.resource.resource, uid: object["metadata"]["uid"].string))
    }

    private func checkPreconditions(
        _ object: Value, _ options: DeleteOptions, name: String
    ) throws(Status) {
        // These error messages show the kind, although most other messages show the resource.
        let kind = GroupResource(group: resource.resource.group, resource: resource.kind)
        let uid = object["metadata"]["uid"].string ?? ""
        if let wanted = options.preconditionUID, wanted != uid {
            throw .conflict(
                kind, name,
                "the UID in the precondition (\(wanted)) does not match the UID in record (\(uid))."
                    + " The object might have been deleted and then recreated")
        }
        let version = object["metadata"]["resourceVersion"].string ?? ""
        if let wanted = options.preconditionResourceVersion, wanted != version {
            throw .conflict(
                kind, name,
                "the ResourceVersion in the precondition (\(wanted)) does not match the"
                    + " ResourceVersion in record (\(version)). The object might have been modified"
            )
        }
    }

    /// Deletes all objects that `list` selects, and returns them.
    func deleteCollection(
        namespace: String, list: ListOptions, options: DeleteOptions, user: UserInfo
    ) async throws(Status) -> ListResult {
        let found = try await self.list(namespace: namespace, options: list)
        for object in found.items {
            let name = object["metadata"]["name"].string ?? ""
            let home = object["metadata"]["namespace"].string ?? ""
            do throws(Status) {
                _ = try await delete(namespace: home, name: name, options: options, user: user)
            } catch {
                // Another client may have deleted the object already.
                guard error.reason == .notFound else { throw error }
            }
        }
        return found
    }
}
