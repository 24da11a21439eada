extension Value {
    /// An upper bound on this value's size in protobuf, or in JSON without escapes.
    package func byteBound() -> Int { bound }

    /// Inlined, so that a traversal retains only lists and objects. Every write traverses the whole object.
    @inline(__always) private var bound: Int {
        switch self {
        case .null, .bool, .int, .double: 20
        case .string(let text): 10 + text.utf8.count
        case .array(let items): Self.bound(of: items)
        case .object(let object): Self.bound(of: object.members)
        }
    }

    private static func bound(of items: [Value]) -> Int {
        items.indices.reduce(10) { $0 + items[$1].bound }
    }

    private static func bound(of members: [Object.Member]) -> Int {
        members.indices.reduce(10) {
            $0 + members[$1].name.utf8.count + 10 + members[$1].value.bound
        }
    }
}
