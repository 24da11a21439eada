/// FNV-1a of 32 bits: a short hash that is the same in every process.
///
/// Source: draft-eastlake-fnv. `value` is the hash of all bytes passed to `combine`.
package struct FNV1a32: Sendable {
    private static let prime: UInt32 = 0x0100_0193
    /// The hash of the bytes fed so far.
    package private(set) var value: UInt32 = 0x811c_9dc5

    /// Starts with the hash of empty input.
    package init() {}

    /// Adds `bytes` to the hash, in order.
    package mutating func combine(_ bytes: [UInt8]) {
        for byte in bytes { value = (value ^ UInt32(byte)) &* Self.prime }
    }
}

/// FNV-1a of 64 bits: a short hash that is the same in every process.
///
/// Source: draft-eastlake-fnv. `value` is the hash of all bytes passed to `combine`.
package struct FNV1a64: Sendable {
    private static let prime: UInt64 = 0x100_0000_01b3
    /// The hash of the bytes fed so far.
    package private(set) var value: UInt64 = 0xcbf2_9ce4_8422_2325

    /// Starts with the hash of empty input.
    package init() {}

    /// Adds `bytes` to the hash, in order.
    package mutating func combine(_ bytes: [UInt8]) {
        for byte in bytes { value = (value ^ UInt64(byte)) &* Self.prime }
    }

    /// Adds an integer to the hash in one step. This is faster than adding each byte, but is not standard FNV.
    package mutating func combine(number: UInt64) { value = (value ^ number) &* Self.prime }
}
