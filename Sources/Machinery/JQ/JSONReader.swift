/// Reads a stream of JSON values from bytes that arrive in pieces. Errors use jq's messages.
package struct JSONReader {
    private struct Open {
        var isObject: Bool
        var items: [JQValue] = []
        var names: [String] = []
    }

    private var open: [Open] = []
    /// A value that is waiting for the comma or bracket after it.
    private var pending: JQValue?
    private var token: [UInt8] = []
    private var isInString = false
    private var isEscaped = false
    private var column = 0
    package private(set) var line = 1

    package init() {}

    /// The only value in `text`.
    package static func value(of text: String) throws(JQError) -> JQValue {
        var reader = JSONReader()
        var values = [JQValue]()
        do {
            for byte in text.utf8.map(Optional.some) + [nil] { values += try reader.take(byte) }
        } catch { throw JQError("\(error) (while parsing '\(text)')") }
        guard values.count == 1 else {
            throw JQError(
                (values.isEmpty ? "Expected JSON value" : "Unexpected extra JSON values")
                    + " (while parsing '\(text)')")
        }
        return values[0]
    }

    /// Consumes one byte and returns the values that it completes. A nil `byte` marks the end of the input.
    package mutating func take(_ byte: UInt8?) throws(JQError) -> [JQValue] {
        if byte == 10 {
            line += 1
            column = 0
        } else if byte != nil {
            column += 1
        }
        var done: [JQValue] = []
        do {
            if let byte { try scan(byte, &done) } else { try finish(&done) }
        } catch {
            throw JQError(
                "\(error)\(byte == nil ? " at EOF" : "") at line \(line), column \(column)")
        }
        return done
    }

    /// Consumes `bytes`, starting at `index`, until a byte completes one or more values. Returns those values, and
    /// moves `index` past that byte.
    package mutating func take(_ bytes: [UInt8], from index: inout Int) throws(JQError) -> [JQValue]
    {
        while index < bytes.count {
            index += 1
            let values = try take(bytes[index - 1])
            if !values.isEmpty { return values }
        }
        return []
    }

    private mutating func finish(_ done: inout [JQValue]) throws(JQError) {
        if isInString { throw JQError("Unfinished string") }
        try endToken(&done)
        if !open.isEmpty { throw JQError("Unfinished JSON term") }
    }

    private mutating func scan(_ byte: UInt8, _ done: inout [JQValue]) throws(JQError) {
        if isInString {
            guard byte == 34, !isEscaped else {
                isEscaped = byte == 92 && !isEscaped
                return token.append(byte)
            }
            isInString = false
            guard !token.contains(where: { $0 < 32 }) else {
                throw JQError(
                    "Invalid string: control characters from U+0000 through U+001F must be escaped")
            }
            return try add(.string(Self.unescaped(exchange(&token, with: []))), &done)
        }
        switch byte {
        case 32, 9, 10, 13: try endToken(&done)
        case 34, 44, 58, 91, 93, 123, 125:
            try endToken(&done)
            try structure(Character(Unicode.Scalar(byte)), &done)
        default: token.append(byte)
        }
    }

    private mutating func structure(_ sign: Character, _ done: inout [JQValue]) throws(JQError) {
        let last = open.count - 1
        let hasName = last >= 0 && open[last].names.count > open[last].items.count
        switch sign {
        case "\"": isInString = true
        case "[", "{":
            guard pending == nil else { throw JQError("Expected separator between values") }
            guard open.count < Evaluator.deepestValue else {
                throw JQError("Exceeds depth limit for parsing")
            }
            open.append(Open(isObject: sign == "{"))
        case ":":
            guard let name = pending.take() else { throw JQError("Expected string key before ':'") }
            guard open[last].isObject, !hasName else {
                throw JQError("':' not as part of an object")
            }
            guard let text = name.text else { throw JQError("Object keys must be strings") }
            open[last].names.append(text)
        case ",":
            guard let value = pending.take() else { throw JQError("Expected value before ','") }
            guard open[last].isObject == hasName else {
                throw JQError("Objects must consist of key:value pairs")
            }
            open[last].items.append(value)
        default:
            guard last >= 0, open[last].isObject == (sign == "}") else {
                throw JQError("Unmatched '\(sign)'")
            }
            if pending != nil {
                try structure(",", &done)
            } else if !open[last].items.isEmpty || hasName {
                throw JQError(
                    sign == "]"
                        ? "Expected another array element" : "Expected another key-value pair")
            }
            let closed = open.removeLast()
            try add(
                closed.isObject
                    ? JQValue(JQValue.Members(Array(zip(closed.names, closed.items))))
                    : JQValue(closed.items), &done)
        }
    }

    private mutating func add(_ value: JQValue, _ done: inout [JQValue]) throws(JQError) {
        guard pending == nil else { throw JQError("Expected separator between values") }
        if open.isEmpty { done.append(value) } else { pending = value }
    }

    private mutating func endToken(_ done: inout [JQValue]) throws(JQError) {
        guard !token.isEmpty else { return }
        let text = String(decoding: exchange(&token, with: []), as: UTF8.self)
        guard
            let value = ["true": .bool(true), "false": .bool(false), "null": .null][text]
                ?? JQValue(literal: text)
        else {
            if text.hasPrefix("'") {
                throw JQError("Invalid string literal; expected \", but got '")
            }
            throw JQError(
                ["t", "f", "nu"].contains(where: text.hasPrefix)
                    ? "Invalid literal" : "Invalid numeric literal")
        }
        try add(value, &done)
    }

    /// The text between the quotes of a JSON string.
    static func unescaped(_ bytes: [UInt8]) throws(JQError) -> String {
        guard bytes.contains(92) else { return String(decoding: bytes, as: UTF8.self) }
        var rest = bytes[...]
        var result = [UInt8]()
        while let byte = rest.first {
            var units: [UInt16] = []
            while rest.starts(with: "\\u".utf8) {
                guard rest.count >= 6,
                    let unit = UInt16(
                        String(decoding: rest.prefix(6).suffix(4), as: UTF8.self), radix: 16)
                else { throw JQError("Invalid characters in \\uXXXX escape") }
                units.append(unit)
                rest.removeFirst(6)
            }
            guard units.isEmpty else {
                result += String(decoding: units, as: UTF16.self).utf8
                continue
            }
            rest.removeFirst()
            guard let meant = byte != 92 ? byte : Self.escapes[rest.popFirst() ?? 0] else {
                throw JQError("Invalid escape")
            }
            result.append(meant)
        }
        return String(decoding: result, as: UTF8.self)
    }

    /// The byte that each character after a backslash stands for.
    private static let escapes: [UInt8: UInt8] = [
        34: 34, 92: 92, 47: 47, 98: 8, 102: 12, 110: 10, 114: 13, 116: 9,
    ]
}

extension JQValue {
    /// Parses the decimal number `literal`.
    init?(literal: String) {
        guard
            literal.lowercased() == "nan" || literal.allSatisfy({ "0123456789+-.eE".contains($0) }),
            let number = Double(literal)
        else { return nil }
        self = .number(number, literal: number.isNaN ? nil : literal)
    }
}
