/// Finds list items by name. An item's name is the value of its merge key, or the item itself if there is no merge key.
///
/// The first few names are searched one by one, which is faster than hashing for a pod's conditions.
package struct ItemPlaces {
    private static let walkedMax = 16

    private var walked: [(name: Value, place: Int)] = []
    private var hashed: [Value: Int] = [:]

    /// The positions of `items`, each named by its member `key`.
    package init(_ items: [Value], key: String?) {
        walked.reserveCapacity(min(items.count, Self.walkedMax))
        for (index, item) in items.enumerated() {
            if let name = Self.name(of: item, key: key) { add(name, at: index) }
        }
    }

    /// Nil for an item that lacks the key.
    static func name(of item: Value, key: String?) -> Value? {
        guard let key else { return item }
        return item[key]
    }

    /// The position of the first item with this name.
    package func place(of name: Value) -> Int? {
        walked.first { $0.name == name }?.place ?? hashed[name]
    }

    /// Records another item. If its name is a duplicate, the earlier position is kept.
    package mutating func add(_ name: Value, at place: Int) {
        if walked.count < Self.walkedMax {
            walked.append((name, place))
        } else if hashed[name] == nil {
            hashed[name] = place
        }
    }
}
