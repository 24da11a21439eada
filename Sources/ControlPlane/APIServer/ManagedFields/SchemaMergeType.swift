import Synchronization
import API

/// A built-in type, as `Schema` describes it.
final class SchemaMergeType: MergeType {
    private let name: String
    /// The fields are read on first use, because a cluster needs few of the types and some types are recursive.
    private let found = AtomicLazyReference<Fields>()

    private final class Fields: Sendable {
        let type: TypeSchema
        /// The members, in the order of the type's fields.
        let members: [MergeMember]

        init(_ type: TypeSchema) {
            self.type = type
            members = type.fields.map { SchemaMergeType.member($0, of: type) }
        }
    }

    private init(_ name: String) { self.name = name }

    private static let all = Dictionary(
        uniqueKeysWithValues: Schema.shared.names.map { ($0, SchemaMergeType($0)) })

    /// The shape of a built-in type, given the type's unique name.
    static func shape(named name: String) -> MergeShape {
        all[name].map { .object($0) } ?? .untyped
    }

    private var fields: Fields? {
        found.load() ?? Schema.shared.type(named: name).map { found.storeIfNil(Fields($0)) }
    }

    /// The struct fields that Go serializes even when they are empty.
    private static let alwaysThere: Set<String> = [
        "metadata", "spec", "status", "template", "strategy", "updateStrategy", "jobTemplate",
    ]

    func member(named name: String) -> MergeMember? {
        guard let fields, let position = fields.type.position(of: name) else { return nil }
        return fields.members[position]
    }

    private static func member(_ field: FieldSchema, of type: TypeSchema) -> MergeMember {
        MergeMember(
            Self.shape(field),
            isAlwaysWritten: field.zero.isWritten || field.isRequired && field.zero != .omitted
                || Self.alwaysThere.contains(field.name)
                    // In this type the template is a pointer, so it can be omitted.
                    && type.name != "core/v1.ReplicationControllerSpec"
        )
    }

    /// The default of a list key in upstream's schema. A field that is always serialized defaults
    /// to its zero value.
    func keyDefault(_ name: String) -> Value? {
        guard let type = fields?.type else { return nil }
        switch (type.name, name) {
        case ("core/v1.ContainerPort", "protocol"), ("core/v1.ServicePort", "protocol"):
            return type.field(named: name)?.defaultValue
        case ("core/v1.LocalObjectReference", "name"): return ""
        default: break
        }
        guard let field = type.field(named: name), field.isRequired || field.zero.isWritten else {
            return nil
        }
        switch field.type {
        case .string: return ""
        case .int32, .int64: return 0
        default: return nil
        }
    }

    private static func shape(_ field: FieldSchema) -> MergeShape {
        let shape = shape(field.type, list: field.list)
        if field.isGranular, case .whole(let parts) = shape { return parts }
        return field.isAtomic ? .whole(shape) : shape
    }

    private static func shape(_ type: FieldType, list: FieldSchema.ListKind?) -> MergeShape {
        switch type {
        case .string, .bytes, .duration: return .scalar(.string)
        case .bool: return .scalar(.bool)
        case .int32, .int64, .double: return .scalar(.number)
        case .quantity, .intOrString, .time, .microTime: return .scalar(.any)
        case .any: return .whole(.untyped)
        case .map(let item): return .map(shape(item, list: nil))
        case .array(let item):
            let identity: MergeShape.ItemIdentity =
                switch list {
                case .map(let keys): .keys(keys)
                case .set: .value
                case .atomic, nil: .position
                }
            return .list(identity, shape(item, list: nil))
        case .object(let name):
            guard let schema = Schema.shared.type(named: name) else { return .untyped }
            let shape = Self.shape(named: name)
            return schema.isAtomic ? .whole(shape) : shape
        }
    }
}

extension MergeShape {
    /// The shape of a kind's objects. If the kind has no schema, only the metadata is typed.
    init(of kind: GroupVersionKind) { self.init(of: Schema.shared.type(of: kind)) }

    /// The shape of a built-in type; untyped for nil.
    init(of type: TypeSchema?) {
        self = type.map { SchemaMergeType.shape(named: $0.name) } ?? .object(UntypedObject())
    }
}

/// A custom resource without a schema: only its standard metadata is typed.
struct UntypedObject: MergeType {
    func member(named name: String) -> MergeMember? {
        switch name {
        case "apiVersion", "kind": MergeMember(.scalar(.string))
        case "metadata":
            MergeMember(SchemaMergeType.shape(named: "meta/v1.ObjectMeta"), isAlwaysWritten: true)
        default: MergeMember(.untyped, isNamed: false)
        }
    }

    func keyDefault(_ name: String) -> Value? { nil }
}
