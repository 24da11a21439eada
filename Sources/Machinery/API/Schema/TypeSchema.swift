import Encoding

/// One type of the API: its fields in the order in which the API server writes them.
///
/// `SchemaText` parses the types from `SchemaData`. `make generate` derives that data from recordings of a running API
/// server.
package final class TypeSchema: Sendable {
    /// Unique among all types: `core/v1.PodSpec`, `meta/v1.ObjectMeta`.
    package let name: String
    package let fields: [FieldSchema]
    /// Merged as a whole by server-side apply (`map-atomic`).
    package let isAtomic: Bool

    /// The positions of the protobuf fields, sorted by number, so the fields of an embedded message
    /// are adjacent.
    let wireOrder: [Int]

    /// The positions of the fields that are written even if they were not given.
    let alwaysWritten: [Int]

    private let names: [String]
    private let positions: NameTable<Int>

    package init(name: String, fields: [FieldSchema], isAtomic: Bool = false) {
        self.name = name
        self.fields = fields
        self.isAtomic = isAtomic
        positions = fields.indices.reversed().reduce(into: NameTable()) { $0[fields[$1].name] = $1 }
        names = fields.map(\.name)
        alwaysWritten = fields.indices.filter { fields[$0].zero.isWritten }
        wireOrder = fields.indices
            .filter { !fields[$0].protobufPath.isEmpty }
            .sorted { fields[$0].protobufPath.lexicographicallyPrecedes(fields[$1].protobufPath) }
    }

    package func field(named name: String) -> FieldSchema? { positions[name].map { fields[$0] } }

    /// The position of `name` among the fields, for writing them in upstream's order.
    package func position(of name: String) -> Int? { positions[name] }

    /// Searches only the fields at or after `start`, which is faster if `name` comes soon after `start`.
    func position(of name: String, from start: Int) -> Int? {
        names.withUnsafeBufferPointer { names in
            name.position(in: start..<names.count) { names[$0] }
        }
    }
}

/// One field of a type, and how lists and patches treat it.
///
/// This is a class because the decoder passes a field for each member, and a struct would be copied each time.
package final class FieldSchema: Sendable {
    package let name: String
    package let type: FieldType
    /// The protobuf field numbers from the outermost message inward; empty if the field has none. For example, `1/3` in
    /// `schema.txt` (field 3 of the message in field 1) becomes `[1, 3]`.
    package let protobufPath: [Int]
    package let isRequired: Bool
    package let list: ListKind?
    /// The rule for strategic merge patch; if it is nil, a patch replaces the field as a whole.
    package let patch: PatchRule?
    package let allowed: [String]
    /// What the API server fills in when the field is missing.
    package let defaultValue: Value?
    /// A map that server-side apply replaces as a whole (`map-atomic`).
    package let isAtomic: Bool
    /// Whether server-side apply merges this field by member, although its type is atomic
    /// (`map-granular`).
    package let isGranular: Bool
    package let zero: ZeroRule
    /// The protobuf message for a field of type `any`; nil if the field is embedded as JSON.
    package let message: Message?

    package init(
        name: String, type: FieldType, protobufPath: [Int] = [], isRequired: Bool = false,
        list: ListKind? = nil, patch: PatchRule? = nil, allowed: [String] = [],
        defaultValue: Value? = nil, isAtomic: Bool = false, isGranular: Bool = false,
        zero: ZeroRule = .kept, message: Message? = nil
    ) {
        self.defaultValue = defaultValue
        self.message = message
        self.isAtomic = isAtomic
        self.isGranular = isGranular
        self.zero = zero
        self.name = name
        self.type = type
        self.protobufPath = protobufPath
        self.isRequired = isRequired
        self.list = list
        self.patch = patch
        self.allowed = allowed
    }

    /// The protobuf message of a field whose JSON form may be any value.
    package enum Message: String, Hashable, Sendable {
        /// `JSONSchemaPropsOrArray`: one schema for all items of a list, or one per item.
        case schemaOrArray
        /// `JSONSchemaPropsOrBool`: either the schema of additional members, or a Boolean that allows or forbids them.
        case schemaOrBool
        /// A message without fields; only its presence matters.
        case empty = "any"
    }

    /// Whether a zero value (`""`, `0`, `false`, `{}`, no time) is written. In upstream, this depends on Go's
    /// `omitempty` and on whether the field is a pointer.
    package enum ZeroRule: Hashable, Sendable {
        /// The field is a pointer, and is written only if it was given.
        case kept
        /// A zero value is never written, even if the client sent it.
        case omitted
        /// The field is always written, even if the client omitted it. An empty time or list is written as null.
        case written
        /// The field is a pointer that is always written. If it was not given, it is written as null.
        case writtenAsNull

        /// Whether the field is always present, even if a client omits it.
        package var isWritten: Bool { self == .written || self == .writtenAsNull }
    }

    /// How server-side apply merges a list.
    package enum ListKind: Hashable, Sendable {
        case atomic
        case set
        case map(keys: [String])
    }

    /// How strategic merge patch treats a field: `patch(merge:name)`, `patch(merge,retainKeys:name)`.
    package struct PatchRule: Hashable, Sendable {
        package var merges: Bool
        package var retainsKeys: Bool
        /// The key by which list items are told apart; nil for lists of scalars and for objects.
        package var mergeKey: String?

        /// Whether an object replaces the existing one instead of being merged: `patch(replace)`.
        package var replaces: Bool { !merges && !retainsKeys }

        package init(merges: Bool, retainsKeys: Bool, mergeKey: String?) {
            self.merges = merges
            self.retainsKeys = retainsKeys
            self.mergeKey = mergeKey
        }
    }
}

/// What a field holds.
package indirect enum FieldType: Hashable, Sendable {
    case string
    case bool
    case int32
    case int64
    case double
    /// A base64 string in JSON, bytes in protobuf.
    case bytes
    case quantity
    case intOrString
    /// RFC 3339 to the second.
    case time
    /// RFC 3339 to the microsecond.
    case microTime
    /// A duration as Go writes it: `30s`.
    case duration
    /// Anything at all: `RawExtension`, `JSON`, `FieldsV1`, an object without a schema.
    case any
    /// Another type, by its unique name.
    case object(String)
    case array(FieldType)
    /// An object whose members all have this type.
    case map(FieldType)

    /// The named type of the field, or of its items.
    package var objectName: String? {
        switch self {
        case .object(let name): name
        case .array(let inner), .map(let inner): inner.objectName
        default: nil
        }
    }
}
