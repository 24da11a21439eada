/// Writes the fields of one protobuf message.
///
/// Kubernetes uses proto2, which writes every field that is set. etcd uses proto3, which omits zero and empty values;
/// see `WireWriter+Proto3.swift`.
package struct WireWriter: Sendable {
    package private(set) var bytes: [UInt8] = []

    package init() {}

    package mutating func varint(_ field: Int, _ number: UInt64) {
        bytes.appendVarint(UInt64(field) << 3)
        bytes.appendVarint(number)
    }

    package mutating func fixed64(_ field: Int, _ number: UInt64) {
        bytes.appendVarint(UInt64(field) << 3 | 1)
        for shift in stride(from: UInt64(0), to: 64, by: 8) {
            bytes.append(UInt8(truncatingIfNeeded: number >> shift))
        }
    }

    package mutating func bytes(_ field: Int, _ content: some Collection<UInt8>) {
        bytes.appendVarint(UInt64(field) << 3 | 2)
        bytes.appendVarint(UInt64(content.count))
        bytes.append(contentsOf: content)
    }

    /// Writes a nested message with `write`. With `omitsEmpty`, an empty message is omitted.
    package mutating func message<Failure: Error>(
        _ field: Int, omitsEmpty: Bool = false, _ write: (inout WireWriter) throws(Failure) -> Void
    ) throws(Failure) {
        let start = bytes.count
        bytes.appendVarint(UInt64(field) << 3 | 2)
        let content = bytes.count + 1
        // Reserve one byte for the length. A longer message is moved afterwards to make room.
        bytes.append(0)
        try write(&self)
        let length = bytes.count - content
        if length == 0, omitsEmpty {
            bytes.removeSubrange(start...)
        } else if length < 0x80 {
            bytes[content - 1] = UInt8(length)
        } else {
            var prefix: [UInt8] = []
            prefix.appendVarint(UInt64(length))
            bytes.replaceSubrange(content - 1..<content, with: prefix)
        }
    }
}

extension [UInt8] {
    /// Writes seven bits per byte, lowest bits first. Every byte except the last has its highest bit set.
    mutating func appendVarint(_ number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }
}
