/// One lexical token of an expression.
struct Token: Sendable {
    enum Kind: Hashable, Sendable {
        case identifier(String)
        /// A field's name between backticks.
        case quotedIdentifier(String)
        case int(Int64)
        /// The magnitude of `Int64.min`, which is valid only after a minus sign.
        case minInt
        case uint(UInt64)
        case double(Double)
        case string(String)
        case bytes([UInt8])
        /// An operator or a keyword, such as `+`, `&&`, `in` or `true`.
        case symbol(String)
        case end
    }
    var kind: Kind
    var text: String
    var place: Int
}
