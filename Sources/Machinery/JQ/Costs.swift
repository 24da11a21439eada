import API

/// What jq's operations cost where the size of their result does not show it.
extension WorkBudget {
    /// Counts visits to `items` values, such as the comparisons of a search.
    mutating func charge(items: Int) throws {
        let batch = 1 << 20
        for _ in 0..<items / batch { try charge(bytes: 16, times: batch) }
        try charge(bytes: 16, times: items % batch)
    }

    /// Counts one pass over the bytes of a string or the names of an object.
    mutating func charge(scanning value: Value) throws {
        try charge(bytes: value.string?.utf8.count ?? 4 * (value.object?.count ?? 0))
    }

    /// `value[key]`, counting the search for a name and the copy of a slice.
    mutating func element(_ key: Value, of value: Value) throws -> Value {
        try charge(scanning: value)
        let found = try value.element(key)
        if key.object != nil { try charge(items: found.array?.count ?? 0) }
        return found
    }

    /// jq's `contains`, which may compare each piece of `part` with each piece of `whole`.
    mutating func contains(_ whole: Value, _ part: Value) throws -> Bool {
        switch (whole, part) {
        case (.string(let whole), .string(let part)):
            try charge(items: whole.utf8.count * part.utf8.count / 16)
            return part.isEmpty || Array(whole.utf8).contains(Array(part.utf8))
        case (.array(let whole), .array(let parts)):
            try charge(items: whole.count * parts.count)
            return try parts.allSatisfy { part in try whole.contains { try contains($0, part) } }
        case (.object(let whole), .object(let parts)):
            try charge(items: whole.count * parts.count)
            return try parts.allSatisfy { part in
                try whole[part.name].map { try contains($0, part.value) } ?? false
            }
        default: return whole == part
        }
    }
}
