import Encoding
import Simulation

/// Encodes objects as protobuf messages, using the field numbers in the schema.
struct ProtobufEncoder {
    let schema: Schema

    /// Writes the fields of an object of this type, each with its field number.
    func write(
        _ object: Object, _ type: TypeSchema, into writer: inout WireWriter
    ) throws(ProtobufError) {
        try write(object, type, type.wireOrder[...], level: 0, into: &writer)
    }

    /// Adds the fields at `positions`. The protobuf paths of these fields share the first `level` numbers, so the
    /// fields form one embedded message.
    private func write(
        _ object: Object, _ type: TypeSchema, _ positions: ArraySlice<Int>, level: Int,
        into writer: inout WireWriter
    ) throws(ProtobufError) {
        var rest = positions
        while let position = rest.first {
            let number = type.fields[position].protobufPath[level]
            if type.fields[position].protobufPath.count == level + 1 {
                if let value = object[type.fields[position].name], !value.isNull {
                    try write(value, of: type.fields[position], number, into: &writer)
                }
                rest.removeFirst()
            } else {
                let embedded = rest.prefix { type.fields[$0].protobufPath[level] == number }
                try writer.message(number, omitsEmpty: true) { writer throws(ProtobufError) in
                    try write(object, type, embedded, level: level + 1, into: &writer)
                }
                rest.removeFirst(embedded.count)
            }
        }
    }

    private func write(
        _ value: Value, of field: FieldSchema, _ number: Int, into writer: inout WireWriter
    ) throws(ProtobufError) {
        guard let form = field.message else {
            return try write(value, field.type, field.name, number, into: &writer)
        }
        try writer.message(number) { message throws(ProtobufError) in
            try write(value, as: form, field.name, into: &message)
        }
    }

    private func write(
        _ value: Value, _ type: FieldType, _ name: String, _ number: Int,
        into writer: inout WireWriter
    ) throws(ProtobufError) {
        switch (type, value) {
        case (.array(let item), .array(let items)):
            for value in items { try write(value, item, name, number, into: &writer) }
        case (.map(let item), .object(let object)):
            for (key, value) in object.sorted {
                try writer.message(number) { entry throws(ProtobufError) in
                    entry.bytes(1, key.utf8)
                    try writeMapValue(value, item, name, into: &entry)
                }
            }
        case (.bool, .bool(let flag)): writer.varint(number, flag ? 1 : 0)
        case (.int32, .int(let given)), (.int64, .int(let given)):
            writer.varint(number, UInt64(bitPattern: given))
        case (.double, .int(let given)): writer.fixed64(number, Double(given).bitPattern)
        case (.double, .double(let given)): writer.fixed64(number, given.bitPattern)
        case (.string, .string(let text)), (.duration, .string(let text)):
            writer.bytes(number, text.utf8)
        case (.bytes, .string(let text)):
            guard let bytes = Base64.decode(text) else { throw .illegalValue(name) }
            writer.bytes(number, bytes)
        default:
            try writer.message(number) { message throws(ProtobufError) in
                try writeContent(value, type, name, into: &message)
            }
        }
    }

    private func writeMapValue(
        _ value: Value, _ type: FieldType, _ name: String, into entry: inout WireWriter
    ) throws(ProtobufError) {
        guard case .array(let item) = type else {
            return try write(value, type, name, 2, into: &entry)
        }
        try entry.message(2) { list throws(ProtobufError) in
            for value in value.array ?? [] { try write(value, item, name, 1, into: &list) }
        }
    }

    /// Writes the fields of a JSON scalar or object that protobuf represents as a message.
    private func writeContent(
        _ value: Value, _ type: FieldType, _ name: String, into message: inout WireWriter
    ) throws(ProtobufError) {
        switch (type, value) {
        case (.object(let typeName), .object(let object)):
            guard let type = schema.type(named: typeName) else { throw .illegalValue(name) }
            try write(object, type, into: &message)
        case (.any, _): message.bytes(1, JSONWriter.compact(value))
        case (.quantity, .string(let text)): message.bytes(1, text.utf8)
        case (.intOrString, .int(let number)):
            message.varint(1, 0)
            message.varint(2, UInt64(bitPattern: number))
            message.bytes(3, [])
        case (.intOrString, .string(let text)):
            message.varint(1, 1)
            message.varint(2, 0)
            message.bytes(3, text.utf8)
        case (.time, .string(let text)), (.microTime, .string(let text)):
            guard let time = CivilTime(rfc3339: text) else { throw .illegalValue(name) }
            message.varint(1, UInt64(bitPattern: time.secondsSinceEpoch))
            message.varint(2, UInt64(time.nanosecond))
        default: throw .illegalValue(name)
        }
    }
}
