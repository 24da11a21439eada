/// A CIDR block: `10.96.0.0/12`, `fd00::/64`.
package struct AddressBlock: Hashable, Sendable {
    package let address: NetworkAddress
    /// The prefix length: the number of bits that all addresses of the block share.
    package let length: Int

    /// Accepts an address with host bits set; `isExact` is false in that case.
    package init?(_ text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let length = Int(parts[1]),
            let address = NetworkAddress(String(parts[0])),
            (0...address.bytes.count * 8).contains(length)
        else { return nil }
        self.address = address
        self.length = length
    }

    package var isExact: Bool { address.masked(length) == address }

    /// The block with its host bits cleared: `10.0.0.0/8` for `10.1.2.3/8`.
    package var exact: String { "\(address.masked(length).text)/\(length)" }

    package func contains(_ other: NetworkAddress) -> Bool {
        other.isLong == address.isLong && other.masked(length) == address.masked(length)
    }

    /// Whether `other` lies in this block, and is smaller.
    package func isWider(than other: AddressBlock) -> Bool {
        length < other.length && contains(other.address)
    }
}
