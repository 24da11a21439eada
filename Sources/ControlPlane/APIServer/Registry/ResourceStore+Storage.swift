import API
import Etcd
import Kinds
import Simulation

/// Reads objects from etcd and writes them to it.
extension ResourceStore {
    /// The newest object at `key`, read from etcd; nil if there is none.
    func read(_ key: String) async throws(Status) -> Current? {
        let response: RangeResponse
        let start = simulation.now
        defer { metrics.askedStorage("get", resource.groupResource, since: start) }
        do { response = try await store.range(RangeRequest(.key(Key(key)))) } catch {
            throw Status(error)
        }
        guard let found = response.keyValues.first else { return nil }
        // The cache almost always has this object already, with its resourceVersion set.
        let cached = cache.entry(for: key).flatMap {
            $0.revision == found.modRevision ? $0.object : nil
        }
        let object =
            cached
            ?? feed.encryption.value(of: found, resource).map {
                StoredObject.served($0, revision: found.modRevision)
            }
        guard let object else {
            throw Status(
                code: 500, reason: .internalError,
                message: "Internal error occurred: "
                    + feed.encryption.problem(with: found, resource))
        }
        var current = try await current(object, revision: found.modRevision, mayBeStale: false)
        if feed.encryption.isStale(found, resource) { current.isOutdated = true }
        return current
    }

    private func current(
        _ stored: Value, revision: Int64, mayBeStale: Bool
    ) async throws(Status) -> Current {
        Current(
            object: try await conversion.served(stored), revision: revision,
            mayBeStale: mayBeStale,
            isOutdated: resource.custom != nil
                && stored["apiVersion"].string != resource.storageVersion.description)
    }

    /// Reads the object at `key` from the cache, or from etcd if the cache lacks it.
    func readCached(_ key: String) async throws(Status) -> Current? {
        if !feed.encryption.covers(resource), let entry = cache.entry(for: key) {
            return try await current(entry.object, revision: entry.revision, mayBeStale: true)
        }
        return try await read(key)
    }

    /// Writes a new object; nil if the key exists already.
    func insert(_ object: Value, key: String) async throws(Status) -> Value? {
        try await put(object, key: key, revision: 0, "create")
    }

    /// Replaces the object if it is still at `revision`; nil if it is not.
    func replace(_ object: Value, key: String, revision: Int64) async throws(Status) -> Value? {
        try await put(object, key: key, revision: revision, "update")
    }

    /// Writes an object. If it is too large for etcd, retries once without `managedFields`. If its
    /// lease no longer exists, retries with a new lease.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/handlers/rest.go `isTooLargeError`.
    private func put(
        _ object: Value, key: String, revision: Int64, _ operation: String
    ) async throws(Status) -> Value? {
        let (stored, served) = try await conversion.written(object)
        let lease = try await lease()
        let payload = try feed.encryption.payload(
            StoredObject(StoredObject.stripped(stored)), of: resource, key: key, random)
        let response: TransactionResponse
        do {
            let key = Key(key)
            let put = TransactionRequest.Operation.put(key, payload, lease: lease)
            response = try await commit(
                operation,
                TransactionRequest(
                    compare: [.modRevision(key, .equal, revision)], success: [put]))
        } catch .requestTooLarge where object["metadata"]["managedFields"] != nil {
            var smaller = object
            smaller["metadata"]["managedFields"] = nil
            return try await put(smaller, key: key, revision: revision, operation)
        } catch .leaseNotFound where lease != 0 {
            eventLease.forget(lease)
            return try await put(object, key: key, revision: revision, operation)
        } catch { throw Status(error) }
        guard response.succeeded else { return nil }
        // A real etcd expires leases by the wall clock, and other clients may watch its keys, so record a change.
        if store.isShared { simulation.noteChange() }
        return StoredObject.served(served, revision: response.revision)
    }

    /// Removes the object if it is still at `revision`. Returns the revision of the removal, or nil
    /// on a conflict.
    func remove(key: String, revision: Int64) async throws(Status) -> Int64? {
        let key = Key(key)
        let request = TransactionRequest(
            compare: [.modRevision(key, .equal, revision)], success: [.delete(.key(key))])
        let response: TransactionResponse
        do { response = try await commit("delete", request) } catch { throw Status(error) }
        return response.succeeded ? response.revision : nil
    }

    /// Records a write in the cluster's history. Also adds the write and the notified watchers to the request's trace.
    ///
    /// `object` is what was written; nil if the key was removed at `revision`.
    func note(
        _ object: Value?, old: Value?, key: String, by user: UserInfo, _ trace: RequestTrace?,
        revision: Int64? = nil
    ) {
        let metadata = (object ?? old)["metadata"]
        let version = revision ?? metadata["resourceVersion"].string.flatMap { Int64($0) } ?? 0
        if !resource.traits.expires {
            simulation.record(
                History.Write(
                    object == nil ? .deleted : old == nil ? .created : .updated,
                    History.Subject(
                        kind: resource.kind, namespace: metadata["namespace"].string ?? "",
                        name: metadata["name"].string ?? ""),
                    revision: version, user: user.username, old: old, new: object
                ) { ChangeSummary.lines(old, object) })
        }
        guard let trace else { return }
        let verb = object == nil ? "delete" : "put"
        trace.recordLazily {
            RequestTrace.Step(stage: "storage", text: "etcd \(verb) \(key) at revision \(version)")
        }
        let clients = cache.clients(selecting: object, or: old, key: key)
        trace.record(
            "watch", clients.isEmpty ? "nobody watches" : "\(clients.count) told",
            details: clients)
    }

    private func commit(
        _ operation: String, _ request: TransactionRequest
    ) async throws(EtcdError) -> TransactionResponse {
        let start = simulation.now
        defer { metrics.askedStorage(operation, resource.groupResource, since: start) }
        return try await store.transaction(request)
    }

    /// The lease for a write. Only Events have one, so that they expire.
    private func lease() async throws(Status) -> Int64 {
        guard resource.traits.expires else { return 0 }
        return try await eventLease.next()
    }
}
