import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// Stores JSON documents and finds them by their words, on port 9200.
///
/// Differs: Elasticsearch searches only by `?q=` and refuses a search body. All hits have the score 1. It has
/// no mappings, and keeps the newest 100,000 documents of each index in memory. It does not start with security
/// on, which is the default from version 8.
struct Elasticsearch: Sendable {
    private typealias Answer = (status: Int, body: Value)

    private static let securityKey = "xpack.security.enabled"

    private let indices: Confined<[String: SearchIndex]>
    private let random: RandomStream

    init(_ simulation: Simulation) {
        indices = Confined(simulation, [:])
        random = simulation.random("elasticsearch")
    }

    /// - Throws: If security is on, which is the default from version 8.
    static func refuseSecurity(in process: Process) throws(StartFailure) {
        let major = process.environment["ELASTIC_VERSION"].flatMap { Int($0.prefix { $0 != "." }) }
        let isOff = securitySetting(of: process).map { $0 == "false" } ?? ((major ?? 8) < 8)
        if isOff { return }
        throw StartFailure(
            "TLS and authentication are not supported by Kubarium; set \(securityKey) to false")
    }

    /// Looks up the security setting in the `-E` options, then the environment, then `elasticsearch.yml`.
    private static func securitySetting(of process: Process) -> String? {
        for word in process.arguments {
            guard let (key, value) = word.splitOnce("=") else { continue }
            if key == securityKey || key == "-E" + securityKey { return value }
        }
        for name in [securityKey, "ES_SETTING_XPACK_SECURITY_ENABLED"] {
            if let value = process.environment[name] { return value }
        }
        let text: String? = process.files.text("/usr/share/elasticsearch/config/elasticsearch.yml")
        guard let file = try? YAMLParser.parse(text ?? "") else { return nil }
        return setting(securityKey, in: file)
    }

    /// The value of `key`, whether it is written as `a.b: x` or as `a: {b: x}`.
    private static func setting(_ key: String, in settings: Value) -> String? {
        guard let members = settings.object else { return nil }
        for (name, value) in members {
            if name == key { return GoText.plain(value) }
            guard key.hasPrefix(name + ".") else { continue }
            if let found = setting(String(key.dropFirst(name.count + 1)), in: value) {
                return found
            }
        }
        return nil
    }

    func answer(_ request: HTTPRequest) -> HTTPResponse {
        let form = FormFields(request)
        if request.path == "/_cat/indices" {
            let rows = indices.value.sorted { $0.key < $1.key }.map {
                "yellow\topen\t\($0)\t1\t1\t\($1.documents.count)\n"
            }
            return .text(
                TabWriter.align(
                    (form["v"] == nil ? "" : "health\tstatus\tindex\tpri\trep\tdocs.count\n")
                        + rows.joined(), TabWriter(minimumWidth: 0, padding: 1)))
        }
        let answer: Answer
        do { answer = try route(request, form) } catch { answer = (error.status, error.json) }
        var response = HTTPResponse.json(answer.body, status: answer.status)
        response.body = Array(
            (form["pretty"] == nil
                ? JSONWriter.text(answer.body, escapesHTML: false)
                : Self.pretty(answer.body) + "\n").utf8)
        return response
    }

    private func route(_ request: HTTPRequest, _ form: FormFields) throws(SearchError) -> Answer {
        let type = request.headers["Content-Type"] ?? ""
        guard request.body.isEmpty || type.contains("json") else {
            return (
                406,
                ["error": .string("Content-Type header [\(type)] is not supported"), "status": 406]
            )
        }
        var words = request.path.split(separator: "/").map { URLQuery.decode(String($0)) ?? "" }
        let name = words.first?.hasPrefix("_") == false ? words.removeFirst() : "*"
        switch (request.method, words.first, words.dropFirst().first) {
        case ("GET", nil, _) where name == "*":
            return (200, ["cluster_name": "docker-cluster", "version": ["number": "8.19.0"]])
        case ("GET", "_cluster", "health"):
            return (
                200,
                [
                    "cluster_name": "docker-cluster",
                    "status": indices.value.isEmpty ? "green" : "yellow", "number_of_nodes": 1,
                ]
            )
        case (_, "_search", nil), (_, "_count", nil):
            guard request.body.isEmpty else { throw .unsupported("a search body instead of ?q=") }
            return (200, try search(select(name), form, countsOnly: words[0] == "_count"))
        case (_, "_refresh", nil):
            return (200, ["_shards": ["total": 2, "successful": 1, "failed": 0]])
        case ("POST", "_bulk", nil): return (200, try bulk(request.body, into: name))
        case ("POST", "_doc", let id), ("PUT", "_doc", let id):
            return try write(Self.object(request.body[...]), id: id, into: name)
        case ("DELETE", "_doc", let id?):
            return try write(nil, id: id, into: select(name).first?.name ?? name)
        case ("GET", "_doc", let id?):
            guard let document = try select(name).first?.documents[id] else {
                return (404, ["_index": .string(name), "_id": .string(id), "found": false])
            }
            return (
                200,
                [
                    "_index": .string(name), "_id": .string(id), "_version": .int(document.version),
                    "_seq_no": .int(document.sequence), "_primary_term": 1, "found": true,
                    "_source": document.source,
                ]
            )
        case ("PUT", nil, _):
            guard indices.value[name] == nil else {
                throw SearchError(
                    "resource_already_exists_exception", "index [\(name)] already exists")
            }
            indices.value[name] = try SearchIndex(name)
        case ("DELETE", nil, _) where name != "*":
            for index in try select(name) { indices.value[index.name] = nil }
        default: throw .unsupported("\(request.method) \(request.path)")
        }
        return (200, ["acknowledged": true])
    }

    /// The index `name`. If `name` ends in `*`, selects all indexes that begin with the text before the `*`.
    private func select(_ name: String) throws(SearchError) -> [SearchIndex] {
        if name.hasSuffix("*") {
            return indices.value.values.filter { $0.name.hasPrefix(name.dropLast()) }.sorted {
                $0.name < $1.name
            }
        }
        guard let index = indices.value[name] else {
            throw SearchError("index_not_found_exception", "no such index [\(name)]", status: 404)
        }
        return [index]
    }

    private static func object(_ bytes: ArraySlice<UInt8>) throws(SearchError) -> Value {
        guard let value = try? JSONParser.parse(Array(bytes)), value.object != nil else {
            throw SearchError("mapper_parsing_exception", "failed to parse")
        }
        return value
    }

    private func write(_ source: Value?, id: String?, into name: String) throws(SearchError)
        -> Answer
    {
        let empty = try SearchIndex(name)
        let id = id ?? Base64.encodeURL(random.bytes(15))
        return indices.value[name, default: empty].write(source, id: id)
    }

    /// Handles a bulk request, in which an action line precedes each document line.
    private func bulk(_ body: [UInt8], into name: String) throws(SearchError) -> Value {
        var lines = body.split(separator: 10)[...]
        var items = [Value]()
        var hasErrors = false
        while let line = lines.popFirst() {
            guard let (action, target) = try Self.object(line).object?.first,
                ["index", "create", "delete"].contains(action)
            else { throw .unsupported("another action than index, create and delete") }
            let source = action == "delete" ? nil : try Self.object(lines.popFirst() ?? [])
            let name = target["_index"].string ?? name
            let id = target["_id"].string
            var answer: Answer
            if action == "create", let id, let old = indices.value[name]?.documents[id] {
                let error = SearchError(
                    "version_conflict_engine_exception",
                    "[\(id)]: version conflict, document already exists (current version [\(old.version)])"
                )
                answer = (409, ["_index": .string(name), "_id": .string(id), "error": error.cause])
                hasErrors = true
            } else {
                answer = try write(source, id: id, into: name)
            }
            answer.body["status"] = .int(Int64(answer.status))
            items.append([action: answer.body])
        }
        return ["took": 0, "errors": .bool(hasErrors), "items": .array(items)]
    }

    private func search(_ indices: [SearchIndex], _ form: FormFields, countsOnly: Bool)
        throws(SearchError) -> Value
    {
        let query = try SearchQuery(form["q"] ?? "*")
        var hits = indices.flatMap(\.hits).filter { query.matches($0["_source"] ?? .null) }
        let total = Value.int(Int64(hits.count))
        let shardCount = Value.int(Int64(indices.count))
        let shards: Value = [
            "total": shardCount, "successful": shardCount, "skipped": 0, "failed": 0,
        ]
        if countsOnly { return ["count": total, "_shards": shards] }
        if let order = form["sort"]?.split(separator: ":"), let field = order.first {
            let keys = hits.map { $0["_source"]?.texts(at: String(field)).first ?? "" }.map {
                (Double($0) ?? 0, $0)
            }
            hits = zip(keys, hits).sorted { order.last == "desc" ? $0.0 > $1.0 : $0.0 < $1.0 }.map(
                \.1)
        }
        guard let from = UInt16(form["from"] ?? "0"), let size = UInt16(form["size"] ?? "10"),
            Int(from) + Int(size) <= 10_000
        else {
            throw SearchError(
                "illegal_argument_exception", "from + size must be a number from 0 to 10000")
        }
        return [
            "took": 0, "timed_out": false, "_shards": shards,
            "hits": [
                "total": ["value": total, "relation": "eq"], "max_score": hits.isEmpty ? .null : 1,
                "hits": .array(Array(hits.dropFirst(Int(from)).prefix(Int(size)))),
            ],
        ]
    }

    /// Formats JSON as `?pretty` does, with a space before each colon.
    private static func pretty(_ value: Value, indent: String = "") -> String {
        let inner = indent + "  "
        let members = value.object?.map { "\(pretty(.string($0))) : \(pretty($1, indent: inner))" }
        guard let lines = members ?? value.array?.map({ pretty($0, indent: inner) }) else {
            return JSONWriter.text(value, escapesHTML: false)
        }
        let body =
            lines.isEmpty ? " " : "\n\(inner)\(lines.joined(separator: ",\n" + inner))\n\(indent)"
        return members == nil ? "[\(body)]" : "{\(body)}"
    }
}
