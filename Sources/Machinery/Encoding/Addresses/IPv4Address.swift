/// An IPv4 address, ordered as a number.
package struct IPv4Address: Hashable, Comparable, Sendable, CustomStringConvertible {
    package var bits: UInt32

    package init(bits: UInt32) { self.bits = bits }

    package init(_ a: UInt8, _ b: UInt8, _ c: UInt8, _ d: UInt8) {
        bits = UInt32(a) << 24 | UInt32(b) << 16 | UInt32(c) << 8 | UInt32(d)
    }

    /// Parses dotted-quad text; nil for anything else, including leading zeros.
    package init?(_ text: String) {
        var bits = UInt32(0)
        var octet = UInt32?.none
        var dots = 0
        for byte in text.utf8 {
            if byte == UInt8(ascii: "."), let whole = octet.take() {
                bits = bits << 8 | whole
                dots += 1
            } else {
                let next = (octet ?? 0) * 10 + UInt32(byte &- 48)
                guard (48...57).contains(byte), octet != 0, next < 256 else { return nil }
                octet = next
            }
        }
        guard dots == 3, let octet else { return nil }
        self.bits = bits << 8 | octet
    }

    package static let loopback = IPv4Address(127, 0, 0, 1)
    /// The wildcard address, for listening on every address of the namespace.
    package static let any = IPv4Address(0, 0, 0, 0)

    /// The four bytes, in network order.
    package var bytes: [UInt8] { [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: bits >> $0) } }

    package var isLoopback: Bool { bits >> 24 == 127 }

    package var description: String {
        // Built from bytes: every request needs this text, and interpolation is much slower.
        String(unsafeUninitializedCapacity: 15) { text in
            var end = 0
            func append(_ byte: UInt8) {
                text[end] = byte
                end += 1
            }
            for shift in stride(from: 24, through: 0, by: -8) {
                let number = UInt8(truncatingIfNeeded: bits >> shift)
                if number >= 100 { append(UInt8(ascii: "0") + number / 100) }
                if number >= 10 { append(UInt8(ascii: "0") + number / 10 % 10) }
                append(UInt8(ascii: "0") + number % 10)
                if shift > 0 { append(UInt8(ascii: ".")) }
            }
            return end
        }
    }

    package static func < (left: IPv4Address, right: IPv4Address) -> Bool { left.bits < right.bits }
}

/// A block of addresses: `10.244.0.0/16`.
package struct IPv4Block: Hashable, Sendable, CustomStringConvertible {
    /// The first address of the block.
    package let base: IPv4Address
    /// 0 to 32.
    package let prefixLength: Int

    package init(_ address: IPv4Address, prefixLength: Int) {
        precondition((0...32).contains(prefixLength), "a prefix has 0 to 32 bits")
        self.prefixLength = prefixLength
        base = IPv4Address(bits: address.bits & Self.mask(prefixLength))
    }

    /// Reads CIDR notation.
    package init?(_ text: String) {
        let parts = text.split(separator: "/")
        guard parts.count == 2, let address = IPv4Address(String(parts[0])),
            let length = Int(parts[1]), (0...32).contains(length)
        else { return nil }
        self.init(address, prefixLength: length)
    }

    package var count: Int { 1 << (32 - prefixLength) }

    package func contains(_ address: IPv4Address) -> Bool {
        address.bits & Self.mask(prefixLength) == base.bits
    }

    /// The address `offset` places after the first.
    package subscript(offset: Int) -> IPv4Address {
        IPv4Address(bits: base.bits &+ UInt32(truncatingIfNeeded: offset))
    }

    package var description: String { "\(base)/\(prefixLength)" }

    private static func mask(_ length: Int) -> UInt32 {
        length == 0 ? 0 : ~UInt32(0) << UInt32(32 - length)
    }
}
