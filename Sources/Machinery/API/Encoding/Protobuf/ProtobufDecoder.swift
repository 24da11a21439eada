import Encoding
import Simulation

/// Decodes protobuf messages into objects, using the field numbers in the schema.
struct ProtobufDecoder {
    private static let depthMax = 100
    let schema: Schema

    /// Decodes a message of type `type`, and returns its members.
    func object(
        _ bytes: ArraySlice<UInt8>, _ type: TypeSchema, depth: Int
    ) throws(ProtobufError) -> Object {
        var slots = Slots(values: Array(repeating: nil, count: type.fields.count))
        try read(bytes, type, type.wireOrder[...], level: 0, into: &slots, depth: depth)
        var members: [Object.Member] = []
        for index in type.fields.indices {
            if let value = slots.values[index] {
                members.append((type.fields[index].name, value))
            } else if let map = slots.maps[index] {
                let object = Object(uniqueMembers: map.members).sorted
                members.append((type.fields[index].name, .object(object)))
            } else if type.fields[index].isRequired, case .array = type.fields[index].type {
                // Protobuf encodes an empty list as no bytes at all.
                members.append((type.fields[index].name, .array([])))
            }
        }
        return Object(uniqueMembers: members)
    }

    /// The values that have been read so far, indexed by each field's position in the type.
    private struct Slots {
        var values: [Value?]
        var maps: [Int: MemberCollector] = [:]
    }

    /// Reads a message that holds the fields at `positions`. Their protobuf paths share the first `level` numbers. The
    /// contents of an embedded message become fields of the outer type.
    private func read(
        _ bytes: ArraySlice<UInt8>, _ type: TypeSchema, _ positions: ArraySlice<Int>, level: Int,
        into slots: inout Slots, depth: Int
    ) throws(ProtobufError) {
        if depth > Self.depthMax { throw .tooDeep }
        var reader = MessageReader(bytes)
        while let (number, payload) = try reader.next() {
            let first = positions.firstIndex { type.fields[$0].protobufPath[level] == number }
            guard let first else { continue }
            let index = positions[first]
            if type.fields[index].protobufPath.count == level + 1 {
                try add(payload, type.fields[index], at: index, to: &slots, depth: depth + 1)
            } else if case .bytes(let content) = payload {
                let embedded = positions[first...].prefix {
                    type.fields[$0].protobufPath[level] == number
                }
                try read(
                    content, type, embedded, level: level + 1, into: &slots, depth: depth + 1)
            }
        }
    }

    /// Adds a payload to a field. Lists and maps arrive one item at a time, and numbers may be packed.
    private func add(
        _ payload: WireReader.Payload, _ field: FieldSchema, at index: Int, to slots: inout Slots,
        depth: Int
    ) throws(ProtobufError) {
        if let form = field.message {
            guard case .bytes(let content) = payload else { throw .illegalValue(field.name) }
            slots.values[index] = try value(content, as: form, field.name, depth: depth)
            return
        }
        switch field.type {
        case .map(let item):
            guard case .bytes(let content) = payload else { throw .illegalValue(field.name) }
            let (key, value) = try entry(content, item, field.name, depth: depth)
            _ = slots.maps[index, default: MemberCollector()].add(key, value)
        case .array(let item):
            var items = slots.values[index]?.array ?? []
            slots.values[index] = nil
            if case .bytes(let content) = payload, Self.isNumber(item) {
                var packed = MessageReader(content)
                while let number = try packed.nextPacked() {
                    items.append(try value(.varint(number), item, field.name, depth: depth))
                }
            } else {
                items.append(try value(payload, item, field.name, depth: depth))
            }
            slots.values[index] = .array(items)
        default: slots.values[index] = try value(payload, field.type, field.name, depth: depth)
        }
    }

    private static func isNumber(_ type: FieldType) -> Bool {
        type == .int32 || type == .int64 || type == .bool
    }

    private func entry(
        _ bytes: ArraySlice<UInt8>, _ type: FieldType, _ name: String, depth: Int
    ) throws(ProtobufError) -> (String, Value) {
        var key = ""
        var content: Value?
        var reader = MessageReader(bytes)
        while let (number, payload) = try reader.next() {
            if number == 1, case .bytes(let text) = payload {
                key = String(decoding: text, as: UTF8.self)
            } else if number == 2 {
                content = try value(payload, type, name, depth: depth)
            }
        }
        return (key, content ?? (type == .string ? .string("") : .null))
    }

    private func value(
        _ payload: WireReader.Payload, _ type: FieldType, _ name: String, depth: Int
    ) throws(ProtobufError) -> Value {
        switch (payload, type) {
        case (.varint(let number), .bool): return .bool(number != 0)
        case (.varint(let number), .int32): return .int(Int64(Int32(truncatingIfNeeded: number)))
        case (.varint(let number), .int64): return .int(Int64(bitPattern: number))
        case (.fixed64(let bits), .double):
            let number = Double(bitPattern: bits)
            guard number.isFinite else { throw .illegalValue(name) }
            return Int64(exactly: number).map { .int($0) } ?? .double(number)
        case (.bytes(let content), _): return try value(content, type, name, depth: depth)
        default: throw .illegalValue(name)
        }
    }

    private func value(
        _ bytes: ArraySlice<UInt8>, _ type: FieldType, _ name: String, depth: Int
    ) throws(ProtobufError) -> Value {
        switch type {
        case .string, .duration: return .string(String(decoding: bytes, as: UTF8.self))
        case .bytes: return .string(Base64.encode(Array(bytes)))
        case .quantity:
            let text = try Parts(bytes).text(1)
            return .string(text.isEmpty ? "0" : text)
        case .intOrString:
            let parts = try Parts(bytes)
            if parts.number(1) == 1 { return .string(parts.text(3)) }
            return .int(Int64(Int32(truncatingIfNeeded: parts.number(2))))
        case .time, .microTime: return try time(bytes, fractionDigits: type == .time ? 0 : 6)
        case .any:
            guard let raw = try Parts(bytes).fields[1], case .bytes(let json) = raw, !json.isEmpty
            else { return .null }
            guard let value = try? JSONParser.parse(Array(json)) else { throw .illegalValue(name) }
            return value
        case .object(let typeName):
            guard let type = schema.type(named: typeName) else { throw .illegalValue(name) }
            return .object(try object(bytes, type, depth: depth))
        case .array(let item):
            // A list that is a map's value is wrapped in its own message: `ExtraValue{items=1}`.
            var items: [Value] = []
            var reader = MessageReader(bytes)
            while let (number, payload) = try reader.next() {
                if number == 1 { items.append(try value(payload, item, name, depth: depth + 1)) }
            }
            return .array(items)
        default: throw .illegalValue(name)
        }
    }

    /// An empty message is Go's zero time, which is null in JSON.
    private func time(
        _ bytes: ArraySlice<UInt8>, fractionDigits: Int
    ) throws(ProtobufError) -> Value {
        let parts = try Parts(bytes)
        let seconds = Int64(bitPattern: parts.number(1))
        let nanoseconds = Int64(bitPattern: parts.number(2))
        if seconds == 0, nanoseconds == 0 { return .null }
        // RFC 3339 can represent only the years 1 to 9999.
        guard -62_135_596_800..<253_402_300_800 ~= seconds, 0..<1_000_000_000 ~= nanoseconds
        else { throw .illegalValue("seconds") }
        let time = CivilTime(secondsSinceEpoch: seconds, nanosecond: Int(nanoseconds))
        return time.isGoZero ? .null : .string(time.rfc3339(fractionDigits: fractionDigits))
    }

    /// The fields of a small message. If a number repeats, the last value wins.
    private struct Parts {
        var fields: [Int: WireReader.Payload] = [:]

        init(_ bytes: ArraySlice<UInt8>) throws(ProtobufError) {
            var reader = MessageReader(bytes)
            while let (number, payload) = try reader.next() { fields[number] = payload }
        }

        func number(_ field: Int) -> UInt64 {
            if case .varint(let number) = fields[field] { number } else { 0 }
        }

        func text(_ field: Int) -> String {
            guard case .bytes(let text) = fields[field] else { return "" }
            return String(decoding: text, as: UTF8.self)
        }
    }
}
