/// Why bytes cannot be decoded as the expected protobuf message.
package enum WireError: Error, Hashable, Sendable, CustomStringConvertible {
    /// A field runs past the end of its message, or a varint is not terminated.
    case truncated
    /// The field with this number has an undefined wire type, or one of the deprecated group wire types.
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
