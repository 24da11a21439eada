import Encoding

/// Fields of a custom resource's JSON schema that hold either a schema or another value. Protobuf
/// has a separate field for each alternative.
///
/// ```
/// items: {type: string}          JSONSchemaPropsOrArray{schema=1}
/// additionalProperties: false    JSONSchemaPropsOrBool{allows=1, schema=2}
/// status: {}                     CustomResourceSubresourceStatus{}
/// ```
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/v1/generated.proto.
enum SchemaChoice {
    static let type = "apiextensions/v1.JSONSchemaProps"
}

extension ProtobufEncoder {
    /// Adds the fields of the message that holds `value`.
    func write(
        _ value: Value, as form: FieldSchema.Message, _ name: String,
        into message: inout WireWriter
    ) throws(ProtobufError) {
        switch (form, value) {
        case (.empty, _): break
        case (.schemaOrArray, .array(let items)):
            for item in items { try write(schema: item, 2, name, into: &message) }
        case (.schemaOrArray, _): try write(schema: value, 1, name, into: &message)
        case (.schemaOrBool, .bool(let isAllowed)): message.varint(1, isAllowed ? 1 : 0)
        case (.schemaOrBool, _):
            message.varint(1, 1)
            try write(schema: value, 2, name, into: &message)
        }
    }

    private func write(
        schema value: Value, _ number: Int, _ name: String, into writer: inout WireWriter
    ) throws(ProtobufError) {
        guard let object = value.object, let type = schema.type(named: SchemaChoice.type) else {
            throw .illegalValue(name)
        }
        try writer.message(number) { message throws(ProtobufError) in
            try write(object, type, into: &message)
        }
    }
}

extension ProtobufDecoder {
    func value(
        _ bytes: ArraySlice<UInt8>, as form: FieldSchema.Message, _ name: String, depth: Int
    ) throws(ProtobufError) -> Value {
        guard form != .empty, let type = schema.type(named: SchemaChoice.type) else {
            return .object(Object())
        }
        var isAllowed = false
        var single: Value?
        var several: [Value] = []
        var reader = MessageReader(bytes)
        while let (number, payload) = try reader.next() {
            switch payload {
            case .varint(let flag): isAllowed = flag != 0
            case .bytes(let content):
                let schema = Value.object(try object(content, type, depth: depth + 1))
                if form == .schemaOrArray, number == 2 {
                    several.append(schema)
                } else {
                    single = schema
                }
            default: throw .illegalValue(name)
            }
        }
        if let single, several.isEmpty { return single }
        return form == .schemaOrBool ? .bool(isAllowed) : .array(several)
    }
}
