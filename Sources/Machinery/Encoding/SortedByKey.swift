extension Array {
    /// Sorts by `key`, which is computed once for each element. The method sorts positions instead of elements, because
    /// each comparison would otherwise copy two possibly large elements.
    @inlinable
    package func sorted<Key>(on key: (Element) -> Key, by isBefore: (Key, Key) -> Bool) -> [Element]
    {
        let keys = map(key)
        return indices.sorted { isBefore(keys[$0], keys[$1]) }.map { self[$0] }
    }
}
