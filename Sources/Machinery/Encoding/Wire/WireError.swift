/// Why bytes cannot be decoded as the expected protobuf message.
package enum WireError: Error, Hashable, Sendable, CustomStringConvertible {
    /// A field runs past the end of its message, or a varint is not terminated.
    case truncated
    /// A deprecated (groups) or undefined wire type, with the field's number.
    case illegalWireType(Int)
    /// The field with this number has the wrong wire type.
    case wrongType(Int)
    /// Messages are nested more deeply than any valid message.
    case tooDeep

    /// Upstream: golang protobuf, gogo/protobuf generated code.
    package var description: String {
        switch self {
        case .truncated: "unexpected EOF"
        case .illegalWireType(let number): "proto: illegal wireType for field \(number)"
        case .wrongType(let number): "proto: wrong wireType for field \(number)"
        case .tooDeep: "proto: nesting is too deep"
        }
    }
}
