extension [Value] {
    /// Whether both lists name the same items in the same order, each once; false for long lists.
    ///
    /// An item is named by its member `key`, or by itself without one. This is the usual case for
    /// a pod's conditions, and lets a caller do without dictionaries.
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
