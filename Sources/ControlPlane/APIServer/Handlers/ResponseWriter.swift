import API
import Encoding
import Simulation

/// Encodes a handler's result, or passes it on as a value tree to an in-process caller.
///
/// Long responses are compressed by the gateway, for clients that accept gzip.
struct ResponseWriter: Sendable {
    let simulation: Simulation
    let random: RandomStream

    /// Writes an object, a list or a Status as the response.
    func object(
        _ value: Value, status: Int = 200, negotiation: Negotiation
    ) -> APIResponse {
        if case .tree = negotiation.encoding {
            return APIResponse(status: status, body: .value(value))
        }
        let type: String
        let bytes: [UInt8]
        switch negotiation.encoding {
        case .tree, .json:
            type = MediaType.json
            bytes = Self.json(Self.wireForm(value), isPretty: negotiation.isPretty)
        case .yaml:
            type = MediaType.yaml
            bytes = Array(YAMLWriter.write(Self.wireForm(value), sortedKeys: true).utf8)
        case .protobuf:
            let kind = GroupVersionKind(
                apiVersion: value["apiVersion"].string ?? "", kind: value["kind"].string ?? "")
            if let encoded = try? ProtobufCodec.encode(Self.wireForm(value), as: kind) {
                type = MediaType.protobuf
                bytes = encoded
            } else {
                type = MediaType.json
                bytes = Self.json(Self.wireForm(value), isPretty: false)
            }
        }
        return APIResponse(
            status: status, headers: headers(contentType: type), body: .bytes(bytes))
    }

    func error(_ error: Status, for request: APIRequest) -> APIResponse {
        var response = object(
            error.value, status: error.code, negotiation: .forError(request))
        if let seconds = error.details?.retryAfterSeconds, seconds > 0 {
            response.headers["Retry-After"] = String(seconds)
        }
        return response
    }

    func text(_ text: String, status: Int = 200) -> APIResponse {
        var headers = headers(contentType: "text/plain; charset=utf-8")
        headers.append("X-Content-Type-Options", "nosniff")
        return APIResponse(status: status, headers: headers, body: .bytes(Array(text.utf8)))
    }

    func nothing(status: Int = 204) -> APIResponse {
        var headers = headers(contentType: "")
        headers["Content-Type"] = nil
        return APIResponse(status: status, headers: headers, body: .bytes([]))
    }

    func watch(_ stream: WatchStream, negotiation: Negotiation) -> APIResponse {
        var type = MediaType.json
        if case .protobuf = negotiation.encoding {
            type = MediaType.protobuf + ";stream=watch"
        }
        return APIResponse(
            status: 200, headers: headers(contentType: type), body: .watch(stream))
    }

    private func headers(contentType: String) -> HTTPHeaders {
        HTTPHeaders([
            ("Audit-Id", random.uuid()), ("Cache-Control", "no-cache, private"),
            ("Content-Type", contentType),
        ])
    }

    /// Only compact JSON ends in a newline.
    static func json(_ value: Value, isPretty: Bool) -> [UInt8] {
        isPretty ? JSONWriter.pretty(value) : JSONWriter.line(value)
    }

    /// The form that is sent to clients: kind and apiVersion come first, and list items omit them.
    static func wireForm(_ value: Value) -> Value {
        guard let object = value.object else { return value }
        if let items = object["items"]?.array, object["kind"].string?.hasSuffix("List") == true,
            object["kind"].string?.hasSuffix("ResourceList") != true
        {
            // Custom resources have no Go type, so they keep their kind inside a list.
            if let first = items.first, isCustom(first) { return value }
            // Items of a metadata-only list also keep their kind.
            if object["kind"].string == "PartialObjectMetadataList" { return value }
            var list = value
            list["items"] = .array(items.map(withoutKind))
            return list
        }
        return isCustom(value) ? value : value.withKindFirst
    }

    private static func isCustom(_ object: Value) -> Bool {
        guard let version = object["apiVersion"].string, let kind = object["kind"].string,
            version.utf8.contains(UInt8(ascii: "/")), !version.hasPrefix("meta.k8s.io/")
        else { return false }
        return Schema.shared.type(of: GroupVersionKind(apiVersion: version, kind: kind)) == nil
    }

    private static func withoutKind(_ item: Value) -> Value {
        guard let object = item.object, object["kind"] != nil else { return item }
        return .object(object.keeping { $0 != "kind" && $0 != "apiVersion" })
    }
}
