/// A dictionary that evicts entries that were not used recently.
///
/// An entry that is used moves to the young generation. When the young generation is full, it replaces the old
/// generation. So at least `capacity` values are kept, and at most twice as many.
package struct RecentValues<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let capacity: Int
    private var young: [Key: Value] = [:]
    private var old: [Key: Value] = [:]

    package init(capacity: Int) { self.capacity = capacity }

    package subscript(key: Key) -> Value? {
        mutating get {
            if let value = young[key] { return value }
            guard let value = old.removeValue(forKey: key) else { return nil }
            keep(value, key)
            return value
        }
        set {
            if !old.isEmpty { old[key] = nil }
            if let newValue, young.count < capacity { return young[key] = newValue }
            young[key] = nil
            if let newValue { keep(newValue, key) }
        }
    }

    private mutating func keep(_ value: Value, _ key: Key) {
        if young.count == capacity {
            old = young
            young = [:]
        }
        young[key] = value
    }
}
