import API
import APIServer
import Etcd
import Simulation

/// An etcd that stores writes in one table of a position. The caller selects the table for each request.
///
/// These writes are not sent to watches, so the API server's caches keep no data from one position to the next. The
/// store `base` is used between requests, and for keys that are not in the table.
final class PositionStore: KeyValueStore {
    private struct OpenWrite {
        var table: StoredObjects.Table
        var events: [WatchEvent] = []
    }

    private let base: any KeyValueStore
    private let write: Confined<OpenWrite?>

    init(_ simulation: Simulation, base: any KeyValueStore) {
        self.base = base
        write = Confined(simulation, nil)
    }

    func beginWrite(to table: StoredObjects.Table) { write.value = OpenWrite(table: table) }

    /// Returns the table as it is now, and the events of its changes.
    func endWrite() -> (table: StoredObjects.Table, events: [WatchEvent])? {
        write.value.take().map { ($0.table, $0.events) }
    }

    func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
        guard case .key(let key) = request.range, let record = write.value?.table.records[key]
        else {
            return try await base.range(request)
        }
        return RangeResponse(
            header: ResponseHeader(revision: record.modRevision), keyValues: [record], count: 1,
            hasMore: false)
    }

    /// Supports the API server's transactions, which compare one key's revision and then put or delete that key.
    func transaction(_ request: TransactionRequest) async throws(EtcdError) -> TransactionResponse {
        guard var current = write.value, let compare = request.compare.first,
            case .key(let key) = compare.range, case .modRevision(let expected) = compare.target
        else { return try await base.transaction(request) }
        let old = current.table.records[key]
        let succeeds = (old?.modRevision ?? 0) == expected
        if succeeds {
            current.table.revision += 1
            var record = old
            if case .put(let put)? = request.success.first {
                record = KeyValue(
                    key: key, value: put.value, createRevision: 0, modRevision: 0, version: 0)
            }
            record?.modRevision = current.table.revision
            let isDeletion = if case .deleteRange? = request.success.first { true } else { false }
            var object = record.flatMap(Registry.object(in:)) ?? .null
            object["metadata"]["managedFields"] = nil
            current.table.records[key] = isDeletion ? nil : record
            current.table.objects[key] = isDeletion ? nil : object
            if old == nil { current.table.creations += 1 }
            current.events.append(
                WatchEvent(
                    type: isDeletion ? .deleted : old == nil ? .added : .modified, object: object))
            write.value = current
        }
        return TransactionResponse(
            header: ResponseHeader(revision: current.table.revision), succeeded: succeeds,
            results: [])
    }

    func watch(_ request: WatchRequest) async throws(EtcdError) -> any KeyValueWatch {
        try await base.watch(request)
    }

    func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader {
        try await base.compact(to: revision)
    }

    func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant {
        try await base.grantLease(timeToLive: timeToLive, id: id)
    }
}
