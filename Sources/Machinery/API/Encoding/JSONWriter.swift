import Encoding

/// Writes value trees as Go's encoder does.
///
/// The API server stores and streams the `compact` form. The `pretty` form is for curl (two spaces) and for
/// `kubectl -o json` (four spaces, names sorted). Neither form ends in a newline.
package struct JSONWriter: ~Copyable {
    private var output: OutputBytes
    private let indent: Int
    private let sortsKeys: Bool
    private let escapesHTML: Bool
    private var written = WrittenObjects()

    private init(indent: Int, sortsKeys: Bool, escapesHTML: Bool) {
        self.indent = indent
        self.sortsKeys = sortsKeys
        self.escapesHTML = escapesHTML
        output = OutputBytes(capacity: 4096)
    }

    /// Writes one line without spaces. `escapesHTML` writes `<`, `>` and `&` as `\u003c` and so on.
    package static func compact(
        _ value: Value, sortedKeys: Bool = false, escapesHTML: Bool = true
    ) -> [UInt8] {
        pretty(value, indent: 0, sortedKeys: sortedKeys, escapesHTML: escapesHTML)
    }

    /// Like `compact`, but adds a newline. Appending the newline afterwards would copy the bytes.
    package static func line(_ value: Value) -> [UInt8] {
        var writer = JSONWriter(indent: 0, sortsKeys: false, escapesHTML: true)
        writer.write(value, depth: 0)
        writer.output.append(UInt8(ascii: "\n"))
        return writer.output.bytes
    }

    /// Writes each member or item on its own line. Empty objects and lists are written as `{}` and `[]`.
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
            // A buffer pointer avoids retaining each member. A long list has millions of members.
            (sortsKeys ? object.sorted : object).members.withUnsafeBufferPointer { members in
                if let earlier = written[members] { return output.appendAgain(earlier) }
                let start = output.count
                write(members, depth: depth)
                written[members] = start..<output.count
            }
        }
    }

    private mutating func write(_ items: UnsafeBufferPointer<Value>, depth: Int) {
        // Earlier output can be reused only if it is not indented and does not come from a temporary sorted copy.
        if items.count >= WrittenObjects.itemsMin, indent == 0, !sortsKeys { written.start() }
        output.append(UInt8(ascii: "["))
        let start = output.count
        for index in items.indices {
            if index > 0 { output.append(UInt8(ascii: ",")) }
            // Estimate the size from the first items, so that the buffer is not regrown often.
            if index == WrittenObjects.itemsMin {
                output.reserve(min((output.count - start) / index * items.count, 1 << 26))
            }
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

    /// Most strings have nothing to escape, and are copied whole.
    private mutating func write(_ text: String) {
        output.append(UInt8(ascii: "\""))
        text.withBytes { bytes in
            let isPlain = stride(from: 0, to: bytes.count, by: 8).allSatisfy {
                Self.isPlain(bytes.word(at: $0), count: bytes.count - $0)
            }
            if isPlain { output.append(bytes) } else { writeEscaped(bytes) }
        }
        output.append(UInt8(ascii: "\""))
    }

    /// Whether the first `count` bytes of `word` are ASCII that never needs an escape.
    ///
    /// All bytes are tested at once: subtracting a larger value from a byte sets that byte's highest bit.
    private static func isPlain(_ word: UInt64, count: Int) -> Bool {
        let ones: UInt64 = 0x0101_0101_0101_0101
        func equal(_ word: UInt64, _ scalar: Unicode.Scalar) -> UInt64 {
            (word ^ ones &* UInt64(scalar.value)) &- ones
        }
        // Setting one bit turns `"` into `&`, and `<` into `>`, so one test finds both.
        let found =
            word | (word &- ones &* 0x20) | equal(word | ones &* 4, "&")
            | equal(word | ones &* 2, ">")
            | equal(word, "\\")
        return found & (ones &* 0x80) &>> UInt64(64 - 8 * min(8, count)) == 0
    }

    private mutating func writeEscaped(_ bytes: UnsafeBufferPointer<UInt8>) {
        var index = 0
        while index < bytes.count {
            let byte = bytes[index]
            index += 1
            switch Unicode.Scalar(byte) {
            case "\"": output.append(#"\""# as StaticString)
            case "\\": output.append(#"\\"# as StaticString)
            case "\n": output.append(#"\n"# as StaticString)
            case "\r": output.append(#"\r"# as StaticString)
            case "\t": output.append(#"\t"# as StaticString)
            case "\u{08}": output.append(#"\b"# as StaticString)
            case "\u{0C}": output.append(#"\f"# as StaticString)
            case "\u{00}"..<"\u{20}": writeCode(UInt32(byte))
            case "<", ">", "&":
                if escapesHTML { writeCode(UInt32(byte)) } else { output.append(byte) }
            // The UTF-8 of U+2028 and U+2029, which JavaScript treats as line ends.
            case "\u{E2}" where bytes[index] == 0x80 && bytes[index + 1] | 1 == 0xA9:
                writeCode(0x2028 + UInt32(bytes[index + 1] & 1))
                index += 2
            default: output.append(byte)
            }
        }
    }

    private mutating func writeCode(_ code: UInt32) {
        output.append(#"\u"#)
        output.append(Hex.text(code, width: 4))
    }
}
