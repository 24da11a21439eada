/// A change to an object, in one of the three forms that a PATCH request may send.
///
/// Server-side apply is not handled here: it needs the field managers of the live object.
package enum Patch: Sendable {
    case json(JSONPatch)
    case merge(Object)
    case strategic(Object)

    /// Reads a decoded body. `mediaType` is one of `MediaType`'s patch types, without parameters.
    ///
    /// - Throws: A bad request with Go's error message if the body has the wrong shape.
    package init(mediaType: String, body: Value) throws(Status) {
        switch mediaType {
        case MediaType.jsonPatch: self = .json(try JSONPatch(body))
        case MediaType.mergePatch:
            if body.isNull { throw .badRequest("Invalid JSON Patch") }
            guard let object = body.object else {
                throw .badRequest("error decoding patch: " + Self.notAnObject(body))
            }
            self = .merge(object)
        case MediaType.strategicMergePatch:
            guard let object = body.isNull ? Object() : body.object else {
                throw .badRequest(Self.notAnObject(body))
            }
            self = .strategic(object)
        default:
            throw .unsupportedMediaType([
                MediaType.jsonPatch, MediaType.mergePatch, MediaType.strategicMergePatch,
                MediaType.applyPatch,
            ])
        }
    }

    /// The patched object; `type` is the kind's schema, nil for custom resources.
    ///
    /// - Throws: The API server's error if the patch cannot be applied.
    package func apply(
        to object: Value, type: TypeSchema?, in schema: some SchemaLookup
    ) throws(Status) -> Value {
        func shallow(_ value: Value) throws(Status) -> Value {
            if ValueDepth.exceeds(value, limit: PatchLimits.depth) { throw .unprocessable }
            return value
        }
        // The result of a merge patch is no deeper than the patch or the object, so check only the patch. A JSON patch
        // can copy a value into itself, so check the result of a JSON patch.
        switch self {
        case .json(let patch): return try shallow(patch.apply(to: object))
        case .merge(let patch): return MergePatch.apply(try shallow(.object(patch)), to: object)
        case .strategic(let patch):
            guard let original = object.object else { throw .unprocessable }
            _ = try shallow(.object(patch))
            let merger = StrategicMergePatch(schema: schema)
            return .object(try merger.apply(patch, to: original, type: type))
        }
    }

    private static func notAnObject(_ body: Value) -> String {
        "json: cannot unmarshal \(body.jsonTypeName) into Go value of type map[string]interface {}"
    }
}

extension Value {
    /// The type as Go's JSON decoder names it in errors.
    package var jsonTypeName: String {
        switch self {
        case .null: "null"
        case .bool: "bool"
        case .int, .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }
}

/// Size limits for patches.
enum PatchLimits {
    /// The most operations in one JSON patch. Upstream: apiserver/pkg/endpoints/handlers/patch.go.
    static let operations = 10_000
    /// The most values that the `copy` operations of one JSON patch may create.
    static let copiedValues = 300_000
    /// The maximum depth of a patched object. Real objects are far shallower.
    static let depth = 400
}

enum ValueDepth {
    /// Whether `value` has more than `limit` levels; looks no deeper than that.
    static func exceeds(_ value: Value, limit: Int) -> Bool {
        switch value {
        case .array(let items): limit == 0 || items.contains { exceeds($0, limit: limit - 1) }
        case .object(let object):
            limit == 0 || object.contains { exceeds($0.value, limit: limit - 1) }
        default: false
        }
    }
}
