/// Fields as proto3 writes them: a value that is zero, false or empty is omitted.
extension WireWriter {
    package mutating func int(_ field: Int, _ number: Int64) {
        if number != 0 { varint(field, UInt64(bitPattern: number)) }
    }

    package mutating func int(_ field: Int, _ number: Int) { int(field, Int64(number)) }

    package mutating func uint(_ field: Int, _ number: UInt64) {
        if number != 0 { varint(field, number) }
    }

    package mutating func bool(_ field: Int, _ flag: Bool) {
        if flag { varint(field, 1) }
    }

    package mutating func text(_ field: Int, _ text: String) {
        if !text.isEmpty { bytes(field, text.utf8) }
    }

    package mutating func content(_ field: Int, _ content: [UInt8]) {
        if !content.isEmpty { bytes(field, content) }
    }

    /// A list of strings or byte strings. Every item is written, even an empty one.
    package mutating func texts(_ field: Int, _ texts: [String]) {
        for text in texts { bytes(field, text.utf8) }
    }

    /// A nested message. An empty message is written; nil is omitted.
    package mutating func message(_ field: Int, _ message: (some WireMessage)?) {
        if let message { self.message(field) { message.write(to: &$0) } }
    }

    package mutating func messages(_ field: Int, _ messages: [some WireMessage]) {
        for message in messages { self.message(field, message) }
    }

    /// A list of numbers, as one field.
    package mutating func packed(_ field: Int, _ numbers: [UInt64]) {
        guard !numbers.isEmpty else { return }
        var list: [UInt8] = []
        for number in numbers { list.appendVarint(number) }
        bytes(field, list)
    }
}
