/// Remembers, by memory address, where `JSONWriter` has written each object in its output.
///
/// The items of a long list share most of their parts in memory (`Value.sharing`), and the text of
/// such a part can be copied. An address selects one slot, and a later object evicts an earlier one.
///
/// Rules for the caller: every object must stay alive until the output is complete.
struct WrittenObjects {
    /// The minimum number of list items for which this table pays off.
    static let itemsMin = 32
    private static let slotCount = 509

    private var slots: [(address: UInt, text: Range<Int>)] = []

    /// Enables the table. Before this call, no object is remembered.
    mutating func start() {
        if slots.isEmpty { slots = Array(repeating: (0, 0..<0), count: Self.slotCount) }
    }

    /// The output range that holds the text of the object with these members.
    subscript(members: UnsafeBufferPointer<Object.Member>) -> Range<Int>? {
        get {
            guard let (address, slot) = place(of: members) else { return nil }
            return slots[slot].address == address ? slots[slot].text : nil
        }
        set {
            guard let (address, slot) = place(of: members) else { return }
            slots[slot] = newValue.map { (address, $0) } ?? (0, 0..<0)
        }
    }

    private func place(of members: UnsafeBufferPointer<Object.Member>) -> (UInt, Int)? {
        if slots.isEmpty || members.isEmpty { return nil }
        let address = UInt(bitPattern: members.baseAddress)
        return (address, Int(address % UInt(Self.slotCount)))
    }
}
