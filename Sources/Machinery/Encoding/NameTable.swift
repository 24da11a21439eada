/// A dictionary whose keys are names, compared by their bytes.
///
/// A lookup is cheaper than in `Dictionary`, which hashes with SipHash. Use it where
/// every request looks up many names: the fields of a type, the entries of a directory.
///
/// **Invariants**
/// 1. The number of slots is zero or a power of two, and at most three quarters are taken.
/// 2. There is no empty slot between the slot that a name's hash selects and the slot that holds the name.
@usableFromInline
package struct NameTable<Value> {
    /// Hash 0 marks an empty slot. With `Slot?`, reading a name would also copy its value.
    @usableFromInline struct Slot {
        /// The hash of `name`, which is never 0.
        @usableFromInline var hash = 0
        @usableFromInline var name = ""
        @usableFromInline var value: Value?

        @inlinable init() {}
    }

    @usableFromInline var slots: [Slot] = []
    @usableFromInline var taken = 0

    /// An empty table.
    @inlinable package init() {}

    @inlinable package var count: Int { taken }
    @inlinable package var isEmpty: Bool { taken == 0 }
    /// The names in an unspecified order, which matches the order of `values`.
    @inlinable package var names: [String] { slots.compactMap { $0.hash == 0 ? nil : $0.name } }
    @inlinable package var values: [Value] { slots.compactMap { $0.value } }

    /// Whether one table is a copy of the other, and neither was changed since. O(1).
    @inlinable package func sharesStorage(with other: NameTable) -> Bool {
        slots.withUnsafeBufferPointer { own in
            other.slots.withUnsafeBufferPointer { own.baseAddress == $0.baseAddress }
        }
    }

    /// The value called `name`; assigning nil removes it.
    @inlinable package subscript(name: String) -> Value? {
        get {
            guard let place = place(of: name) else { return nil }
            return slots[place].value
        }
        _modify {
            let place = place(of: name)
            var value = place.flatMap { slots[$0].value.take() }
            defer { put(value, name, at: place) }
            yield &value
        }
    }

    @inlinable static func hash(_ name: String) -> Int {
        Int(truncatingIfNeeded: name.byteHash) | .min
    }

    /// `number` modulo the number of slots.
    @inlinable func wrapped(_ number: Int) -> Int { number & (slots.count &- 1) }

    @inlinable func place(of name: String) -> Int? {
        if isEmpty { return nil }
        let hash = Self.hash(name)
        var place = wrapped(hash)
        while slots[place].hash != 0 {
            if slots[place].hash == hash, slots[place].name.hasSameBytes(as: name) { return place }
            place = wrapped(place &+ 1)
        }
        return nil
    }

    /// Stores or removes a value. `place` is the name's slot, whose old value was moved out; nil for a new name.
    @inlinable mutating func put(_ value: Value?, _ name: String, at place: Int?) {
        if let place {
            if let value { slots[place].value = value } else { empty(place) }
        } else if let value {
            taken += 1
            if 4 * taken > 3 * slots.count {
                let old = slots
                slots = Array(repeating: Slot(), count: max(4, 2 * old.count))
                for slot in old where slot.hash != 0 { insert(slot) }
            }
            var slot = Slot()
            slot.hash = Self.hash(name)
            slot.name = name
            slot.value = value
            insert(slot)
        }
    }

    @inlinable mutating func insert(_ slot: Slot) {
        var place = wrapped(slot.hash)
        while slots[place].hash != 0 { place = wrapped(place &+ 1) }
        slots[place] = slot
    }

    /// Empties a slot, and reinserts the names that follow it to keep invariant 2.
    @inlinable mutating func empty(_ gap: Int) {
        taken -= 1
        slots[gap] = Slot()
        var place = wrapped(gap + 1)
        while slots[place].hash != 0 {
            let slot = exchange(&slots[place], with: Slot())
            insert(slot)
            place = wrapped(place + 1)
        }
    }
}

extension NameTable: Sendable where Value: Sendable {}
extension NameTable.Slot: Sendable where Value: Sendable {}
