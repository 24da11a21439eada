package import Encoding

/// An error in decoding or encoding Kubernetes protobuf.
package enum ProtobufError: Error, Hashable, CustomStringConvertible {
    /// The four bytes `k8s\0` are missing.
    case noMagic
    /// The bytes are not a valid protobuf message.
    case wire(WireError)
    /// Messages are nested more deeply than in any valid object.
    case tooDeep
    /// The kind has no protobuf form. Examples are custom resources and Table.
    case noType(GroupVersionKind)
    /// The named field holds a value that its type does not allow.
    case illegalValue(String)

    package var description: String {
        switch self {
        case .noMagic:
            "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]"
        case .wire(let error): error.description
        case .tooDeep: "proto: nesting is too deep"
        case .noType(let kind):
            "no protobuf form is registered for kind \"\(kind.kind)\" in version \"\(kind.apiVersion)\""
        case .illegalValue(let field): "proto: wrong type of value for field \(field)"
        }
    }
}
