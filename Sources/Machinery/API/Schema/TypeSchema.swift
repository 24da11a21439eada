import Encoding

/// One type of the API: its fields in the order in which the API server writes them.
///
/// Read by `SchemaText` from `SchemaData`, which `make generate` writes from facts read off a running
/// API server.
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

    /// Searches only the fields from `start` on, which is faster if `name` is one of the next.
    func position(of name: String, from start: Int) -> Int? {
        names.withUnsafeBufferPointer { names in
            name.position(in: start..<names.count) { names[$0] }
        }
    }
}

/// One field of a type, and how lists and patches treat it.
///
/// A class, because decoding passes a field along for each member, and a struct would be copied.
package final class FieldSchema: Sendable {
    package let name: String
    package let type: FieldType
    /// The path of protobuf field numbers, outermost first as in `schema.txt` (`1/3`: field 3 of
    /// the message in field 1 is `[1, 3]`); empty if the field has none.
    package let protobufPath: [Int]
    package let isRequired: Bool
    package let list: ListKind?
    /// The rule for strategic merge patch; nil replaces the field as a whole.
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

    /// The protobuf message of a field that may hold any value in JSON.
    package enum Message: String, Hashable, Sendable {
        /// `JSONSchemaPropsOrArray`: one schema for all items of a list, or one per item.
        case schemaOrArray
        /// `JSONSchemaPropsOrBool`: the schema of additional members, or whether they are allowed.
        case schemaOrBool
        /// A message without fields; only its presence matters.
        case empty = "any"
    }

    /// Whether a zero value (`""`, `0`, `false`, `{}`, no time) is written. Upstream this depends
    /// on Go's `omitempty` and pointers.
    package enum ZeroRule: Hashable, Sendable {
        /// A pointer: written if and only if it was given.
        case kept
        /// Not written, whether given or not.
        case omitted
        /// Always written, even if not given. An empty time or list is written as null.
        case written
        /// A pointer that is always written: as null if it was not given.
        case writtenAsNull

        /// Whether the field is always present, whatever a client sends.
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

        /// Whether an object is not merged with what was there: `patch(replace)`.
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
