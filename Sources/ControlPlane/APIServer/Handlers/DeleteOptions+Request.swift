import API
import Encoding

extension DeleteOptions {
    /// Reads the options from the body or, without a body, from the query.
    ///
    /// - Throws: 500, as upstream does, for a body that is not a `DeleteOptions`; 422 for
    ///   unsupported values.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/handlers/delete.go.
    init(request: APIRequest) throws(Status) {
        self.init()
        let given: Value
        if let body = try Self.body(request) {
            given = body
        } else {
            given = try Self.query(request)
        }
        var errors: FieldErrorList = []
        gracePeriodSeconds = given["gracePeriodSeconds"].int
        preconditionUID = given["preconditions"]["uid"].string
        preconditionResourceVersion = given["preconditions"]["resourceVersion"].string
        let dryRun = given["dryRun"].array?.compactMap(\.string) ?? []
        isDryRun = !dryRun.isEmpty
        if dryRun.contains(where: { $0 != "All" }) {
            errors.append(RequestOptions.dryRunError(dryRun))
        }
        if let text = given["propagationPolicy"].string {
            propagation = Propagation(rawValue: text)
            if propagation == nil {
                errors.append(
                    .notSupported(
                        "propagationPolicy", .string(text),
                        supported: ["Foreground", "Background", "Orphan", "nil"]))
            }
        }
        if let orphan = given["orphanDependents"].bool {
            if propagation != nil {
                errors.append(
                    .invalid(
                        "propagationPolicy", .string(propagation?.rawValue ?? ""),
                        "orphanDependents and deletionPropagation cannot be both set"))
            }
            propagation = orphan ? .orphan : .background
            wantsDependentsGone = !orphan
        }
        if !errors.isEmpty {
            throw .invalid(group: "meta.k8s.io", kind: "DeleteOptions", name: "", errors)
        }
        operationOptions = given
        for name in ["kind", "apiVersion", "dryRun"] { operationOptions[name] = nil }
    }

    private static func query(_ request: APIRequest) throws(Status) -> Value {
        var given: Value = [:]
        if let seconds = try ListOptions.integer(request.parameter("gracePeriodSeconds")) {
            given["gracePeriodSeconds"] = .int(Int64(seconds))
        }
        if let orphan = try ListOptions.flag(request.parameter("orphanDependents")) {
            given["orphanDependents"] = .bool(orphan)
        }
        given["propagationPolicy"] = request.parameter("propagationPolicy").map(Value.string)
        let dryRun = request.parameters("dryRun")
        if !dryRun.isEmpty { given["dryRun"] = .array(dryRun.map(Value.string)) }
        return given
    }

    private static func body(_ request: APIRequest) throws(Status) -> Value? {
        switch request.body {
        case .none: return nil
        case .value(let value): return value
        case .bytes(let bytes):
            if bytes.isEmpty { return nil }
            return try decoded(try BodyDecoder.plain(bytes, media: request.bodyType))
        }
    }

    /// Rejects a body that is not a `DeleteOptions`. The body's API group may be `meta.k8s.io` or
    /// the group of the object being deleted.
    private static func decoded(_ body: Value) throws(Status) -> Value {
        if body.isNull { return [:] }
        guard body.object != nil else {
            throw .plainInternal(BodyDecoder.typelessText(body))
        }
        let kind = body["kind"].string ?? "DeleteOptions"
        guard kind == "DeleteOptions" else {
            throw .plainInternal(
                "no kind \(GoText.quoted(kind)) is registered for version "
                    + "\(GoText.quoted(body["apiVersion"].string ?? "")) in scheme "
                    + "\"pkg/apis/meta/internalversion/scheme/register.go:27\"")
        }
        return try Schema.shared.decodeOptions(body, as: "meta/v1.DeleteOptions")
    }
}

extension BodyDecoder {
    /// Parses a body without checking it against a schema. Used for kinds that are the same in
    /// every group, such as `DeleteOptions`.
    fileprivate static func plain(_ bytes: [UInt8], media: String) throws(Status) -> Value {
        do {
            switch media {
            case "", MediaType.json: return try JSONParser.parse(bytes)
            case MediaType.yaml: return try YAMLParser.parse(String(decoding: bytes, as: UTF8.self))
            case MediaType.protobuf:
                do { return try ProtobufCodec.decode(bytes) } catch {
                    throw Status.plainInternal("\(error)")
                }
            default:
                throw Status.unsupportedMediaType([
                    MediaType.json, MediaType.yaml, MediaType.protobuf,
                ])
            }
        } catch let status as Status {
            throw status
        } catch {
            throw .plainInternal("couldn't get version/kind; json parse error: \(error)")
        }
    }
}
