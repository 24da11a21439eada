import Etcd

/// The context of one case: a service, and a key prefix reserved for the case.
struct CaseContext: Sendable {
    let etcd: any EtcdService
    /// The prefix of all keys that the case uses, so that other keys do not interfere.
    let prefix: String
    let pause: @Sendable (Duration) async throws -> Void

    var corner: KeyRange { .prefix(Key(prefix)) }

    func key(_ name: String) -> Key { Key(prefix + name) }

    func clear() async throws { try await etcd.deleteRange(DeleteRangeRequest(corner)) }

    /// The same context, with requests made as `caller`.
    func acting(as caller: EtcdCaller) -> CaseContext {
        CaseContext(etcd: etcd.acting(as: caller), prefix: prefix, pause: pause)
    }

    // MARK: - Writing and reading

    /// Returns the revision of the write.
    @discardableResult
    func put(_ name: String, _ value: String, lease: Int64 = 0) async throws -> Int64 {
        let request = PutRequest(key(name), BytesPayload(Array(value.utf8)), lease: lease)
        return try await etcd.put(request).header.revision
    }

    @discardableResult
    func delete(_ name: String) async throws -> Int64 {
        try await etcd.deleteRange(DeleteRangeRequest(.key(key(name)))).header.revision
    }

    func operation(put name: String, _ value: String) -> TransactionRequest.Operation {
        .put(key(name), BytesPayload(Array(value.utf8)), lease: 0)
    }

    /// The keys and values under the prefix, in the form `a=1`.
    func texts(
        _ range: KeyRange? = nil, _ change: (inout RangeRequest) -> Void = { _ in }
    ) async throws -> [String] {
        var request = RangeRequest(range ?? corner)
        change(&request)
        return texts(try await etcd.range(request).keyValues)
    }

    func texts(_ keyValues: [KeyValue]) -> [String] { keyValues.map(text) }

    func text(_ keyValue: KeyValue) -> String {
        let name = keyValue.key.description.dropFirst(prefix.count)
        return "\(name)=\(String(decoding: keyValue.value.bytes, as: UTF8.self))"
    }

    func revision() async throws -> Int64 {
        try await etcd.range(RangeRequest(.key(key("nothing")))).revision
    }

    // MARK: - Expecting

    func expect<Found: Equatable>(
        _ found: Found, is wanted: Found, _ what: String, line: Int = #line
    ) throws {
        guard found != wanted else { return }
        throw Discrepancy(description: "\(what): \(found), not \(wanted) (line \(line))")
    }

    func expect(_ holds: Bool, _ what: String, line: Int = #line) throws {
        if !holds { throw Discrepancy(description: "\(what) (line \(line))") }
    }

    /// Expects `body` to fail with etcd's error message.
    func expect(
        _ wanted: EtcdError, line: Int = #line, _ body: () async throws -> Void
    ) async throws {
        do { try await body() } catch let error as EtcdError {
            return try expect(
                error.description, is: wanted.description, "the error", line: line)
        }
        throw Discrepancy(description: "no error, but \(wanted.description) (line \(line))")
    }
}
