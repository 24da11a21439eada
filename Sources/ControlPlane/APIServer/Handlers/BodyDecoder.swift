import API
import Encoding
import Kinds

/// Decodes a request body into a value tree of the expected kind.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/handlers/rest.go, apimachinery/pkg/runtime/serializer.
struct BodyDecoder: Sendable {
    /// The values of `fieldValidation`, which controls how unknown and duplicate fields are handled.
    enum Validation: String, Sendable, CaseIterable {
        case ignore = "Ignore"
        case strict = "Strict"
        case warn = "Warn"
    }
    let kind: GroupVersionKind
    let validation: Validation
    /// Collects the warnings about unknown and duplicate fields if such fields are not rejected.
    let warnings: WarningRecorder
    /// The custom kind whose schema is used to decode the body; nil for a built-in resource.
    var custom: CustomKind?
    /// A version of the kind that is no longer served but still accepted in bodies.
    var olderVersion: String?

    /// - Throws: 413, 415, and 400 for a body that is not an object of the kind.
    func decode(_ request: APIRequest) throws(Status) -> Value {
        switch request.body {
        case .value(let value): return try canonical(value, duplicates: [])
        case .none: return try decode([], media: request.bodyType)
        case .bytes(let bytes): return try decode(bytes, media: request.bodyType)
        }
    }

    private func decode(_ bytes: [UInt8], media: String) throws(Status) -> Value {
        switch media {
        // No Content-Type means JSON; the Python client relies on it.
        case "", MediaType.json:
            let document: JSONParser.Document
            do { document = try JSONParser.document(bytes) } catch {
                throw unrecognized("couldn't get version/kind; json parse error: \(error)", bytes)
            }
            let value = document.value
            guard value.object != nil || value.isNull else {
                throw unrecognized(Self.typelessText(value), bytes)
            }
            return try canonical(value, duplicates: document.duplicateFields)
        case MediaType.yaml:
            return try canonical(try yaml(bytes), duplicates: [], problems: repeatedKeys(bytes))
        case MediaType.protobuf where custom == nil:
            do { return try canonical(try ProtobufCodec.decode(bytes), duplicates: []) } catch {
                throw unrecognized("\(error)", bytes)
            }
        default:
            let own = custom == nil ? [MediaType.protobuf] : []
            throw .unsupportedMediaType([MediaType.json, MediaType.yaml] + own)
        }
    }

    /// Go's decoding error for a value that is not an object.
    static func typelessText(_ value: Value) -> String {
        "couldn't get version/kind; json parse error: json: cannot unmarshal "
            + "\(value.jsonTypeName) into Go value of type struct { APIVersion string "
            + #""json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }"#
    }

    private func yaml(_ bytes: [UInt8]) throws(Status) -> Value {
        do { return try YAMLParser.parse(String(decoding: bytes, as: UTF8.self)) } catch {
            throw unrecognized("\(error)", bytes)
        }
    }

    /// The YAML errors for duplicate keys, unless `fieldValidation` is `Ignore`.
    private func repeatedKeys(_ bytes: [UInt8]) -> [String] {
        guard validation != .ignore else { return [] }
        do {
            _ = try YAMLParser.parse(
                String(decoding: bytes, as: UTF8.self), rejectsDuplicates: true)
            return []
        } catch { return ["\(error)"] }
    }

    private func unrecognized(_ why: String, _ bytes: [UInt8]) -> Status {
        .badRequest(
            "the object provided is unrecognized (must be of type \(kind.kind)): "
                + "\(why) (\(Self.summary(bytes)))")
    }

    private static func summary(_ bytes: [UInt8]) -> String {
        let limit = 30
        if bytes.isEmpty { return "<empty>" }
        if bytes[0] == 0x7b {
            let text = String(decoding: bytes.prefix(limit), as: UTF8.self)
            return bytes.count > limit ? text + " ..." : text
        }
        let text = Hex.text(bytes.prefix(limit))
        return bytes.count > limit ? text + " ..." : text
    }

    // MARK: - From any tree to the kind's

    /// Checks the version and kind, then orders and validates the fields. `problems` are the strict
    /// decoding errors that were already found in the text.
    func canonical(
        _ value: Value, duplicates: [String], problems: [String] = []
    ) throws(Status) -> Value {
        var decoded: DecodedObject
        if let custom {
            decoded = try custom.decode(value, duplicates: duplicates)
        } else {
            decoded = try Schema.shared.decode(
                try named(value), as: kind, duplicates: duplicates, keepsEmptyLists: true)
        }
        decoded.strictErrors = problems + decoded.strictErrors
        if validation == .strict, let failure = decoded.strictFailure(kind) { throw failure }
        if validation == .warn { warnings.add(decoded.strictErrors) }
        return decoded.value
    }

    /// Adds the kind and version from the request path, because a body may omit them.
    private func named(_ value: Value) throws(Status) -> Value {
        var value = value
        let given = GroupVersionKind(
            apiVersion: value["apiVersion"].string ?? "", kind: value["kind"].string ?? "")
        if given == kind { return value }
        if given.kind == kind.kind, given.apiVersion == olderVersion {
            value["apiVersion"] = .string(kind.apiVersion)
            return value
        }
        let name = given.kind.isEmpty ? kind.kind : given.kind
        if !given.version.isEmpty, given.groupVersion != kind.groupVersion {
            if given.group == kind.group || Schema.shared.type(of: given) == nil {
                throw .badRequest(
                    "\(name) in version \(GoText.quoted(given.version)) cannot be handled as a "
                        + "\(kind.kind): no kind \(GoText.quoted(name)) is registered for version "
                        + "\(GoText.quoted(given.apiVersion)) in scheme \"pkg/runtime/scheme.go:111\""
                )
            }
        }
        guard name == kind.kind, given.group == kind.group || given.version.isEmpty else {
            throw .badRequest(
                "\(name) in version \(GoText.quoted(given.version.isEmpty ? kind.version : given.version)) "
                    + "cannot be handled as a \(kind.kind): converting "
                    + "(\(given.version).\(name)) to (\(GoStruct.package(of: kind.group)).\(kind.kind)): "
                    + "unknown conversion")
        }
        value["apiVersion"] = .string(kind.apiVersion)
        value["kind"] = .string(kind.kind)
        return value
    }
}
