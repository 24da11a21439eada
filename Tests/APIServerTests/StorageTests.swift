import API
import Etcd
import Simulation
import Synchronization
import TestSupport
import Testing

@testable import APIServer

/// How the API server uses an etcd that is shared, or that reaches its limits.
@Suite("Storage", .contained)
struct StorageTests {
    @Test("in a shared etcd only /registry is watched, and reads are still consistent")
    func sharedEtcd() throws {
        let notes = Notes()
        let server = try TestServer { notes.observed($0, isShared: true) }
        try server.run { server in
            #expect(notes.watched == [.prefix(Key("/registry/"))])
            for round in 0..<3 {
                // These writes create revisions that the server's watch does not report.
                for _ in 0..<5 { try await server.etcd.put(foreign) }
                let path = "/api/v1/namespaces/default/configmaps"
                try await server.create(path, ["metadata": ["name": .string("c\(round)")]])
                for _ in 0..<5 { try await server.etcd.put(foreign) }
                let start = server.simulation.now
                let list = try await server.get(path)
                #expect(list["items"].array?.count == round + 1)
                #expect(start.duration(to: server.simulation.now) < .milliseconds(100))
                let now = try await server.etcd.status().revision
                #expect(list["metadata"]["resourceVersion"].string == "\(now)")
            }
        }
    }

    @Test("a future resourceVersion is rejected after a single write of the progress key")
    func futureVersion() throws {
        let notes = Notes()
        let server = try TestServer { notes.observed($0, isShared: true) }
        try server.run { server in
            let before = notes.marks
            let refusal = try await server.failure(
                "GET", "/api/v1/namespaces/default/configmaps?resourceVersion=99999999")
            #expect(refusal?.code == 504)
            #expect(notes.marks == before + 1)
        }
    }

    @Test("events of the same minute share one lease; a missing lease is replaced")
    func eventLeases() throws {
        let notes = Notes()
        let server = try TestServer { notes.observed($0) }
        try server.run { server in
            let minute = server.simulation.now.secondsSinceEpoch / 60 + 1
            try await server.simulation.sleep(
                until: SimulatedInstant(secondsSinceEpoch: minute * 60))
            let granted = notes.grants
            func event(_ name: String) async throws {
                try await server.create(
                    "/api/v1/namespaces/default/events",
                    [
                        "metadata": ["name": .string(name)], "type": "Normal", "reason": "Tested",
                        "involvedObject": ["kind": "Pod", "name": "p", "namespace": "default"],
                    ])
            }
            for number in 0..<20 { try await event("a\(number)") }
            #expect(notes.grants == granted + 1)
            try await server.simulation.sleep(for: .seconds(60))
            for number in 0..<20 { try await event("b\(number)") }
            #expect(notes.grants == granted + 2)
            for lease in try await server.etcd.leases().ids {
                try await server.etcd.revokeLease(lease)
            }
            try await event("c")
            #expect(notes.grants == granted + 3)
            let events = try await server.get("/api/v1/namespaces/default/events")
            #expect(events["items"].array?.count == 1)
        }
    }

    @Test("an object too large for etcd is retried without managedFields, and then rejected")
    func tooLarge() throws {
        let server = try TestServer { Notes().observed($0, bytesMax: 2000) }
        try server.run { server in
            func map(_ keys: Int) -> Value {
                var data: Value = [:]
                for number in 0..<keys { data["key-\(number)"] = "x" }
                return ["metadata": ["name": .string("c\(keys)")], "data": data]
            }
            let path = "/api/v1/namespaces/default/configmaps"
            let small = try await server.create(path, map(1))
            #expect(small["metadata"]["managedFields"] != nil)
            let large = try await server.create(path, map(80))
            #expect(large["metadata"]["managedFields"] == nil)
            let refusal = try await server.failure("POST", path, map(400))
            #expect(refusal?.code == 500)
            #expect(refusal?.message == "etcdserver: request is too large")
        }
    }
}

private let foreign = PutRequest(Key("/else"), BytesPayload([]))

/// Records the requests that an etcd has received.
private final class Notes: Sendable {
    private struct State {
        var watched: [KeyRange] = []
        var grants = 0
        var marks = 0
    }
    private let state = Mutex(State())

    var watched: [KeyRange] { state.withLock(\.watched) }
    var grants: Int { state.withLock(\.grants) }
    var marks: Int { state.withLock(\.marks) }

    func observed(
        _ etcd: EtcdProcess, isShared: Bool = false, bytesMax: Int = .max
    ) -> any KeyValueStore {
        ObservedStore(etcd: etcd, notes: self, isShared: isShared, bytesMax: bytesMax)
    }

    private struct ObservedStore: KeyValueStore {
        let etcd: EtcdProcess
        let notes: Notes
        let isShared: Bool
        /// The size in bytes of the largest value that is accepted.
        let bytesMax: Int

        func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
            try await etcd.range(request)
        }

        func transaction(
            _ request: TransactionRequest
        ) async throws(EtcdError) -> TransactionResponse {
            for case .put(let put) in request.success where put.key == CacheFeed.progressKey {
                notes.state.withLock { $0.marks += 1 }
            }
            for case .put(let put) in request.success
            where put.key.description.contains("/configmaps/default/c") {
                guard put.value.bytes.count <= bytesMax else { throw .requestTooLarge }
            }
            return try await etcd.transaction(request)
        }

        func watch(_ request: WatchRequest) async throws(EtcdError) -> any KeyValueWatch {
            notes.state.withLock { $0.watched.append(request.range) }
            return try await etcd.watch(request)
        }

        func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader {
            try await etcd.compact(to: revision)
        }

        func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant {
            notes.state.withLock { $0.grants += 1 }
            return try await etcd.grantLease(timeToLive: timeToLive, id: id)
        }
    }
}
