import Encoding

/// Writes value trees as Go's encoder does.
///
/// `compact` is what the API server stores and streams, `pretty` what it sends to curl (two
/// spaces) and what `kubectl -o json` prints (four spaces, names sorted). Neither ends in a newline.
package struct JSONWriter: ~Copyable {
    private var output: OutputBytes
    private let indent: Int
    private let sortsKeys: Bool
    private let escapesHTML: Bool
    /// A bit for each character below `@` that stands in a string only as an escape.
    private let escapes: UInt64

    private init(indent: Int, sortsKeys: Bool, escapesHTML: Bool) {
        (self.indent, self.sortsKeys, self.escapesHTML) = (indent, sortsKeys, escapesHTML)
        output = OutputBytes(capacity: 4096)
        let control: UInt64 = 0xFFFF_FFFF
        escapes = (escapesHTML ? "\"<>&" : "\"").utf8.reduce(control) { $0 | 1 << UInt64($1) }
    }

    /// One line without spaces. `escapesHTML` writes `<`, `>` and `&` as `\u003c` and so on.
    package static func compact(
        _ value: Value, sortedKeys: Bool = false, escapesHTML: Bool = true
    ) -> [UInt8] {
        pretty(value, indent: 0, sortedKeys: sortedKeys, escapesHTML: escapesHTML)
    }

    /// `compact` and a newline, without the copy that appending one would make.
    package static func line(_ value: Value) -> [UInt8] {
        var writer = JSONWriter(indent: 0, sortsKeys: false, escapesHTML: true)
        writer.write(value, depth: 0)
        writer.output.append(UInt8(ascii: "\n"))
        return writer.output.bytes
    }

    /// One member or item a line; empty objects and lists are `{}` and `[]`.
    package static func pretty(
        _ value: Value, indent: Int = 2, sortedKeys: Bool = false, escapesHTML: Bool = true
    ) -> [UInt8] {
        var writer = JSONWriter(indent: indent, sortsKeys: sortedKeys, escapesHTML: escapesHTML)
        writer.write(value, depth: 0)
        return writer.output.bytes
    }

    /// `compact` as text, for messages and annotations.
    package static func text(
        _ value: Value, sortedKeys: Bool = false, escapesHTML: Bool = true
    ) -> String {
        String(
            decoding: compact(value, sortedKeys: sortedKeys, escapesHTML: escapesHTML),
            as: UTF8.self)
    }

    private mutating func write(_ value: Value, depth: Int) {
        switch value {
        case .null: output.append("null" as StaticString)
        case .bool(let flag): output.append((flag ? "true" : "false") as StaticString)
        case .int(let number): output.append(String(number))
        case .double(let number): output.append(GoNumber.json(number))
        case .string(let text): write(text)
        case .array(let items): items.withUnsafeBufferPointer { write($0, depth: depth) }
        case .object(let object):
            // Through buffers, which retain no member: a list has millions.
            (sortsKeys ? object.sorted : object).members.withUnsafeBufferPointer {
                write($0, depth: depth)
            }
        }
    }

    private mutating func write(_ items: UnsafeBufferPointer<Value>, depth: Int) {
        output.append(UInt8(ascii: "["))
        for index in items.indices {
            if index > 0 { output.append(UInt8(ascii: ",")) }
            newLine(depth + 1)
            write(items[index], depth: depth + 1)
        }
        if !items.isEmpty { newLine(depth) }
        output.append(UInt8(ascii: "]"))
    }

    private mutating func write(_ members: UnsafeBufferPointer<Object.Member>, depth: Int) {
        output.append(UInt8(ascii: "{"))
        for index in members.indices {
            if index > 0 { output.append(UInt8(ascii: ",")) }
            newLine(depth + 1)
            write(members[index].name)
            output.append(UInt8(ascii: ":"))
            if indent > 0 { output.append(UInt8(ascii: " ")) }
            write(members[index].value, depth: depth + 1)
        }
        if !members.isEmpty { newLine(depth) }
        output.append(UInt8(ascii: "}"))
    }

    private mutating func newLine(_ depth: Int) {
        guard indent > 0 else { return }
        output.append(UInt8(ascii: "\n"))
        output.append(UInt8(ascii: " "), times: depth * indent)
    }

    /// Most strings have nothing to escape: they are copied whole, and looked at afterwards.
    private mutating func write(_ text: String) {
        output.append(UInt8(ascii: "\""))
        let start = output.count
        let wasPlain = text.utf8.withContiguousStorageIfAvailable { bytes in
            output.append(bytes)
            return isPlain(bytes)
        }
        if wasPlain != true {
            output.cut(to: start)
            writeEscaped(text)
        }
        output.append(UInt8(ascii: "\""))
    }

    /// 0xE2 begins U+2028 and U+2029, which JavaScript takes for line ends.
    private func isPlain(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        var found: UInt64 = 0
        for byte in bytes {
            found |= byte < 64 ? escapes &>> UInt64(byte) : byte == 0x5C || byte == 0xE2 ? 1 : 0
        }
        return found & 1 == 0
    }

    private mutating func writeEscaped(_ text: String) {
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"": output.append(#"\""#)
            case "\\": output.append(#"\\"#)
            case "\n": output.append(#"\n"#)
            case "\r": output.append(#"\r"#)
            case "\t": output.append(#"\t"#)
            case "\u{08}": output.append(#"\b"#)
            case "\u{0C}": output.append(#"\f"#)
            case "\u{00}"..<"\u{20}", "\u{2028}", "\u{2029}": writeCode(scalar.value)
            case "<", ">", "&":
                if escapesHTML { writeCode(scalar.value) } else { output.append(String(scalar)) }
            default: output.append(String(scalar))
            }
        }
    }

    private mutating func writeCode(_ code: UInt32) {
        output.append(#"\u"#)
        output.append(Hex.text(code, width: 4))
    }
}
