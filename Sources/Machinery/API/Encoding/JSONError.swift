import Encoding

/// A JSON syntax error. The message is copied from Go's decoder, so it matches what learners see on real clusters.
package struct JSONError: Error, Hashable, CustomStringConvertible {
    /// The message without a prefix, such as `invalid character 'x' looking for beginning of value`.
    package var message: String
    /// How many bytes were read before the offending one.
    package var offset: Int

    package init(_ message: String, at offset: Int) {
        self.message = message
        self.offset = offset
    }

    package var description: String { message }

    /// The input ended inside a value.
    static func unexpectedEnd(at offset: Int) -> JSONError {
        JSONError("unexpected end of JSON input", at: offset)
    }

    /// An unexpected byte. As in Go, `context` says what was expected.
    static func invalid(_ byte: UInt8, _ context: String, at offset: Int) -> JSONError {
        JSONError("invalid character \(quoted(byte)) \(context)", at: offset)
    }

    private static func quoted(_ byte: UInt8) -> String {
        switch byte {
        case UInt8(ascii: "'"): return #"'\''"#
        case UInt8(ascii: "\""): return #"'"'"#
        case UInt8(ascii: "\\"): return #"'\\'"#
        case 0x07: return #"'\a'"#
        case 0x08: return #"'\b'"#
        case 0x09: return #"'\t'"#
        case 0x0A: return #"'\n'"#
        case 0x0B: return #"'\v'"#
        case 0x0C: return #"'\f'"#
        case 0x0D: return #"'\r'"#
        case 0x20..<0x7F: return "'\(Character(Unicode.Scalar(byte)))'"
        default:
            return "'\\x" + Hex.text(byte, width: 2) + "'"
        }
    }
}
