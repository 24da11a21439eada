import API

/// An error as Elasticsearch reports it.
struct SearchError: Error {
    let cause: Value
    let status: Int

    init(_ type: String, _ reason: String, status: Int = 400) {
        cause = ["type": .string(type), "reason": .string(reason)]
        self.status = status
    }

    static func unsupported(_ what: String) -> SearchError {
        SearchError("illegal_argument_exception", "\(what) is not supported by Kubarium")
    }

    var json: Value {
        [
            "error": [
                "root_cause": [cause], "type": cause["type"] ?? "", "reason": cause["reason"] ?? "",
            ], "status": .int(Int64(status)),
        ]
    }
}

/// The documents of one index.
struct SearchIndex: Sendable {
    struct Document: Sendable {
        let source: Value
        let version: Int64
        let sequence: Int64
    }

    let name: String
    private(set) var documents: [String: Document] = [:]
    private var writes: Int64 = 0

    /// When an index exceeds this number of documents, the oldest 10% are dropped.
    private static let documentsMax = 100_000

    init(_ name: String) throws(SearchError) {
        guard name == name.lowercased(), name.first ?? "_" != "_",
            !name.contains(where: "*, ".contains)
        else {
            throw SearchError(
                "invalid_index_name_exception",
                "Invalid index name [\(name)], must "
                    + (name == name.lowercased()
                        ? "not be empty, start with '_' or contain '*', ',' or ' '"
                        : "be lowercase"))
        }
        self.name = name
    }

    /// The documents as search hits, in the order in which they were written.
    var hits: [Value] {
        documents.sorted { $0.value.sequence < $1.value.sequence }.map {
            ["_index": .string(name), "_id": .string($0), "_score": 1, "_source": $1.source]
        }
    }

    /// Stores a document, or deletes it if `source` is nil. Returns the status and body of the answer.
    mutating func write(_ source: Value?, id: String) -> (status: Int, body: Value) {
        let version = (documents[id]?.version ?? 0) + 1
        documents[id] = source.map { Document(source: $0, version: version, sequence: writes) }
        if documents.count > Self.documentsMax {
            let oldest = documents.values.map(\.sequence).sorted()[Self.documentsMax / 10]
            documents = documents.filter { $1.sequence >= oldest }
        }
        defer { writes += 1 }
        let (status, result): (Int, Value) =
            version == 1
            ? (source == nil ? (404, "not_found") : (201, "created"))
            : (200, source == nil ? "deleted" : "updated")
        return (
            status,
            [
                "_index": .string(name), "_id": .string(id), "_version": .int(version),
                "result": result, "_shards": ["total": 2, "successful": 1, "failed": 0],
                "_seq_no": .int(writes), "_primary_term": 1,
            ]
        )
    }
}
