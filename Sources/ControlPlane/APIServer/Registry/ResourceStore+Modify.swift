import API
import Simulation

extension ResourceStore {
    /// Applies `change` to an object, for updates that have their own rules, such as binding a pod or changing
    /// finalizers. Skips the kind's validation, and retries after a conflict.
    ///
    /// If `subresource` is set, the field manager in `options` becomes the owner of the changed fields.
    ///
    /// - Throws: 404, any error of `change`, and 409 if `change` sets an older resourceVersion.
    func modify(
        namespace: String, name: String, options: WriteOptions, subresource: String? = nil,
        _ change: @Sendable (Value) async throws(Status) -> Value
    ) async throws(Status) -> Value {
        let key = resource.key(namespace: namespace, name: name)
        for _ in 0..<APIServerDefaults.updateAttemptsMax {
            guard let current = try await read(key) else { throw notFound(name) }
            var object = arranged(try await change(current.object), like: current.object)
            if let subresource {
                FieldTracking.record(
                    &object, old: current.object, options: options, resource: resource,
                    subresource: subresource, now: timestamp)
            }
            let version = object["metadata"]["resourceVersion"].string ?? ""
            guard version.isEmpty || version == String(current.revision) else {
                throw modified(name)
            }
            if options.isDryRun { return object }
            if Deletion.isFinished(object, old: current.object, strategy: strategy) {
                guard let removed = try await remove(key: key, revision: current.revision) else {
                    continue
                }
                note(nil, old: object, key: key, by: options.user, options.trace, revision: removed)
                return object
            }
            if StoredObject.areSame(object, current.object) {
                return current.object
            }
            if let written = try await replace(object, key: key, revision: current.revision) {
                note(written, old: current.object, key: key, by: options.user, options.trace)
                return written
            }
        }
        throw modified(name)
    }
}
