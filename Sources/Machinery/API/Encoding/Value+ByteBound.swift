extension Value {
    /// More bytes than this value takes in protobuf or, nothing being escaped, in JSON.
    package func byteBound() -> Int {
        switch self {
        case .null, .bool, .int, .double: return 20
        case .string(let text): return 10 + text.utf8.count
        case .array(let items): return items.indices.reduce(10) { $0 + items[$1].byteBound() }
        case .object(let object):
            // By position, which retains no member: every write walks its whole object here.
            return object.members.withUnsafeBufferPointer { members in
                members.indices.reduce(10) {
                    $0 + members[$1].name.utf8.count + 10 + members[$1].value.byteBound()
                }
            }
        }
    }
}
