import API
import Encoding
package import Etcd
package import PodNetwork
import Userland

/// Serves etcd's plain HTTP endpoints: health, version, metrics, and the JSON API for keys.
///
/// Upstream: etcd server/etcdserver/api/etcdhttp.
/// Differs: of etcd's JSON gateway there are only `/v3/kv/range`, `/v3/kv/put` and `/v3/kv/deleterange`,
/// without options and without users; `/metrics` has four gauges.
package struct EtcdHTTP: Sendable {
    private let service: any EtcdService
    private let hasKeys: Bool
    private let needsQuorum: Bool

    /// Set `hasKeys` for a client port, and `needsQuorum` for a member that can have peers.
    package init(service: any EtcdService, hasKeys: Bool, needsQuorum: Bool = false) {
        self.service = service
        self.hasKeys = hasKeys
        self.needsQuorum = needsQuorum
    }

    package func answer(_ method: String, _ path: String, body: [UInt8]) async -> HTTPResponse {
        do {
            switch path {
            case "/readyz" where try await lacksLeader():
                return .text(
                    "[-]linearizable_read failed: etcdserver: request timed out\n", status: 503)
            case "/health" where try await lacksLeader():
                return .json(["health": "false", "reason": "RAFT NO LEADER"], status: 503)
            case "/livez", "/readyz": return .text("ok\n")
            case "/health": return try await health()
            case "/metrics": return try await metrics()
            case "/version":
                let storage = Value.string(Etcd.Defaults.storageVersion)
                return .json(
                    [
                        "etcdserver": .string(Etcd.Defaults.version), "etcdcluster": storage,
                        "storage": storage,
                    ])
            case _ where hasKeys && path.hasPrefix("/v3/"):
                guard method == "POST" else { return Self.refusal("Method Not Allowed", 12, 405) }
                guard let request = try? JSONParser.parse(body), request.object != nil else {
                    return Self.refusal("the body is no JSON object", 3, 400)
                }
                return try await keys(path, request)
            default: return .text("404 page not found\n", status: 404)
            }
        } catch { return Self.refusal(error.description, 14, 503) }
    }

    private func lacksLeader() async throws(EtcdError) -> Bool {
        needsQuorum ? try await service.status().leader == 0 : false
    }

    private func health() async throws(EtcdError) -> HTTPResponse {
        guard let alarm = try await service.alarm(AlarmRequest(.get)).alarms.first else {
            return .json(["health": "true", "reason": ""])
        }
        let reason: Value = alarm.kind == .noSpace ? "ALARM NOSPACE" : "ALARM CORRUPT"
        return .json(["health": "false", "reason": reason], status: 503)
    }

    private func metrics() async throws(EtcdError) -> HTTPResponse {
        let status = try await service.status()
        let gauges = [
            (
                "etcd_debugging_mvcc_current_revision", status.header.revision,
                "The store's revision."
            ),
            ("etcd_mvcc_db_total_size_in_bytes", status.databaseSize, "The size of the database."),
            (
                "etcd_server_has_leader", status.leader == 0 ? 0 : 1,
                "1 if the member knows a leader."
            ),
            ("etcd_server_quota_backend_bytes", status.databaseQuota, "The limit of the database."),
        ]
        return .text(
            gauges.map { name, value, help in
                var family = MetricFamily(name, .gauge, help: help)
                family.set(Double(value))
                return family.text
            }.joined())
    }

    private func keys(_ path: String, _ request: Value) async throws(EtcdError) -> HTTPResponse {
        let known = ["key", "value", "range_end"]
        if let other = request.object?.names.first(where: { !known.contains($0) }) {
            return Self.refusal("the field \(other) is not supported by Kubarium", 12, 501)
        }
        let bytes = known.compactMap { Base64.decode(request[$0].string ?? "") }
        guard bytes.count == known.count else { return Self.refusal("illegal base64 data", 3, 400) }
        guard !bytes[0].isEmpty else {
            return Self.refusal("etcdserver: key is not provided", 3, 400)
        }
        let range = KeyRange(key: bytes[0], rangeEnd: bytes[2])
        switch path {
        case "/v3/kv/put":
            let put = PutRequest(Key(bytes[0]), BytesPayload(bytes[1]))
            return .json(Self.answer(try await service.put(put).header))
        case "/v3/kv/deleterange":
            let response = try await service.deleteRange(DeleteRangeRequest(range))
            var answer = Self.answer(response.header)
            if response.deleted > 0 { answer["deleted"] = .string("\(response.deleted)") }
            return .json(answer)
        case "/v3/kv/range":
            let response = try await service.range(RangeRequest(range))
            var answer = Self.answer(response.header)
            if response.count > 0 {
                answer["kvs"] = .array(response.keyValues.map(Self.entry))
                answer["count"] = .string("\(response.count)")
            }
            return .json(answer)
        default: return Self.refusal("\(path) is not supported by Kubarium", 12, 501)
        }
    }

    private static func answer(_ header: ResponseHeader) -> Value {
        [
            "header": [
                "cluster_id": .string("\(header.clusterID)"),
                "member_id": .string("\(header.memberID)"),
                "revision": .string("\(header.revision)"),
                "raft_term": .string("\(header.raftTerm)"),
            ]
        ]
    }

    private static func entry(_ entry: KeyValue) -> Value {
        [
            "key": .string(Base64.encode(entry.key.bytes)),
            "create_revision": .string("\(entry.createRevision)"),
            "mod_revision": .string("\(entry.modRevision)"), "version": .string("\(entry.version)"),
            "value": .string(Base64.encode(entry.value.bytes)),
        ]
    }

    /// `code` is the gRPC status code, and `status` the HTTP status.
    private static func refusal(_ message: String, _ code: Int64, _ status: Int) -> HTTPResponse {
        .json(["code": .int(code), "message": .string(message)], status: status)
    }
}
