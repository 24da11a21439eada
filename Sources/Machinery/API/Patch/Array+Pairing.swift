extension [Value] {
    /// Whether both lists have the same unique items in the same order. False for long lists.
    ///
    /// An item is identified by its member `key`, or by its value if `key` is nil. The result is usually true for a
    /// pod's conditions, and the caller can then avoid building dictionaries.
    package func pairsUp(with other: [Value], by key: String?) -> Bool {
        guard count == other.count, count <= 16 else { return false }
        func name(_ item: Value) -> String? {
            guard let key else { return item.string }
            return item[key].string
        }
        let names = map(name)
        return names.indices.allSatisfy {
            names[$0] != nil && names[$0] == name(other[$0]) && !names[..<$0].contains(names[$0])
        }
    }
}
