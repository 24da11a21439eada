import Synchronization

/// A compact form of a type for `CanonicalCheck`: an array of fields whose type references are resolved.
///
/// `TypeSchema` describes each field in full. Checking a pod visits about three hundred fields, and needs only the
/// name, the zero rule and the type of each.
final class CanonicalForm: Sendable {
    struct Field: Sendable {
        let name: String
        let zero: FieldSchema.ZeroRule
        let type: FieldForm
    }

    let schema: TypeSchema
    let fields: [Field]

    init(of schema: TypeSchema) {
        self.schema = schema
        fields = schema.fields.map {
            Field(name: $0.name, zero: $0.zero, type: FieldForm($0))
        }
    }
}

/// What a field holds.
indirect enum FieldForm: Sendable {
    case scalar(FieldType)
    case string
    case bool
    case object(FormReference)
    case array(FieldForm)
    case map(FieldForm)
    /// A JSON schema, or an alternative to one.
    case schema(FormReference)

    init(_ field: FieldSchema) {
        self =
            switch field.message {
            case .schemaOrArray, .schemaOrBool: .schema(FormReference(SchemaChoice.type))
            case .empty, nil: FieldForm(field.type)
            }
    }

    private init(_ type: FieldType) {
        self =
            switch type {
            case .string: .string
            case .bool: .bool
            case .object(let name): .object(FormReference(name))
            case .array(let item): .array(FieldForm(item))
            case .map(let item): .map(FieldForm(item))
            default: .scalar(type)
            }
    }
}

/// A reference to a type by name, which is resolved once. Types may contain themselves, as JSONSchemaProps does.
final class FormReference: Sendable {
    private let name: String
    private let found = AtomicLazyReference<CanonicalForm>()

    init(_ name: String) { self.name = name }

    /// Nil if `schema` has no such type. Always pass the same schema to one reference.
    func form(in schema: Schema) -> CanonicalForm? {
        if let form = found.load() { return form }
        return schema.entry(named: name).map { found.storeIfNil($0.canonicalForm) }
    }
}
