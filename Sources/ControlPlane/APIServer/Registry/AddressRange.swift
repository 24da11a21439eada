import Encoding
import Simulation

/// The addresses of one CIDR, such as `10.96.0.0/12`.
struct AddressRange: Hashable, Sendable {
    private let block: IPv4Block

    /// Nil unless `cidr` is an IPv4 network that is large enough for Services.
    init?(cidr: String) {
        guard let block = IPv4Block(cidr), (8...30).contains(block.prefixLength) else { return nil }
        self.block = block
    }

    private var network: UInt32 { block.base.bits }
    private var size: UInt32 { UInt32(block.count) }

    /// The first address. In the cluster's first range, this address belongs to the `kubernetes` Service.
    var first: String { block[1].description }

    func contains(_ address: UInt32) -> Bool { address > network && address < network + size - 1 }

    /// The offset at which the dynamically allocated part of the range begins.
    ///
    /// Upstream: ipallocator `calculateRangeOffset`: a sixteenth of the range, but at least 16 and at most 256.
    private var offset: UInt32 { size < 16 ? 0 : min(256, max(16, size / 16)) }

    /// An unallocated address; nil if the range is full.
    func free(besides isTaken: (UInt32) -> Bool, _ random: RandomStream) -> UInt32? {
        let last = size - 2
        let upper = offset < last ? last - offset : 0
        if upper > 0 {
            let start = UInt32(random.int(in: 0..<Int(upper)))
            for step in 0..<upper {
                let candidate = network + 1 + offset + (start + step) % upper
                if !isTaken(candidate) { return candidate }
            }
        }
        return (1...max(1, offset)).map { network + $0 }.first { !isTaken($0) }
    }
}

extension NetworkAddress {
    init(number: UInt32) {
        self.init(bytes: IPv4Address(bits: number).bytes)
    }

    /// An IPv4 address as a number; nil for an IPv6 address.
    var number: UInt32? { isLong ? nil : bytes.reduce(0) { $0 << 8 | UInt32($1) } }
}
