import API
import Synchronization

/// A built-in type, as `Schema` describes it.
final class SchemaMergeType: MergeType {
    private let type: TypeSchema
    /// Made on first use: types may contain themselves.
    private let members = AtomicLazyReference<Members>()

    /// In the order of the type's fields.
    private final class Members: Sendable {
        let all: [MergeMember]

        init(_ all: [MergeMember]) { self.all = all }
    }

    init(type: TypeSchema) { self.type = type }

    /// Structs without a tag that would leave them out when empty.
    private static let alwaysThere: Set<String> = [
        "metadata", "spec", "status", "template", "strategy", "updateStrategy", "jobTemplate",
    ]

    func member(named name: String) -> MergeMember? {
        guard let position = type.position(of: name) else { return nil }
        return (members.load() ?? members.storeIfNil(Members(type.fields.map(member(of:))))).all[
            position]
    }

    private func member(of field: FieldSchema) -> MergeMember {
        MergeMember(
            Self.shape(field),
            isAlwaysWritten: field.zero.isWritten || field.isRequired && field.zero != .omitted
                || Self.alwaysThere.contains(field.name)
                    // The one template that is a pointer.
                    && type.name != "core/v1.ReplicationControllerSpec"
        )
    }

    /// The defaults that upstream's schema gives to fields which are keys of lists: a field that is
    /// always written has its type's zero.
    func keyDefault(_ name: String) -> Value? {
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
            let shape = MergeShape.object(SchemaMergeType(type: schema))
            return schema.isAtomic ? .whole(shape) : shape
        }
    }
}

extension MergeShape {
    /// The shape of objects of a kind; of one without a schema only the metadata is known.
    init(of kind: GroupVersionKind) {
        if let type = Schema.shared.type(of: kind) {
            self = .object(SchemaMergeType(type: type))
        } else {
            self = .object(UntypedObject())
        }
    }
}

/// A custom resource without a schema: only its standard metadata is typed.
struct UntypedObject: MergeType {
    func member(named name: String) -> MergeMember? {
        switch name {
        case "apiVersion", "kind": MergeMember(.scalar(.string))
        case "metadata":
            MergeMember(
                Schema.shared.type(named: "meta/v1.ObjectMeta").map {
                    .object(SchemaMergeType(type: $0))
                } ?? .untyped, isAlwaysWritten: true)
        default: MergeMember(.untyped, isNamed: false)
        }
    }

    func keyDefault(_ name: String) -> Value? { nil }
}
