import API
import Encoding

/// A pool of addresses that can be assigned to Services of type LoadBalancer.
struct IPAddressPool: APIObject {
    static let resource = GroupVersionResource(
        group: "metallb.io", version: "v1beta1", resource: "ipaddresspools")
    static let kind = "IPAddressPool"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }

    /// The address ranges, parsed from entries such as `192.168.2.240-192.168.2.250` and
    /// `192.168.2.240/28`. An invalid entry is nil.
    var ranges: [ClosedRange<UInt32>?] {
        (value["spec"]["addresses"].array ?? []).map { entry in
            let text = entry.string ?? ""
            if let block = IPv4Block(text) { return block[0].bits...block[block.count - 1].bits }
            let ends = text.split(separator: "-").compactMap {
                IPv4Address(String($0).trimmed)?.bits
            }
            return ends.count == 2 && ends[0] <= ends[1] ? ends[0]...ends[1] : nil
        }
    }

    func contains(_ address: IPv4Address) -> Bool {
        if value["spec"]["avoidBuggyIPs"] == true, [0, 255].contains(address.bits & 255) {
            return false
        }
        return ranges.contains { $0?.contains(address.bits) == true }
    }
}

/// Asks the speakers to answer ARP requests for the addresses of the selected pools, or of all pools.
struct L2Advertisement: APIObject {
    static let resource = GroupVersionResource(
        group: "metallb.io", version: "v1beta1", resource: "l2advertisements")
    static let kind = "L2Advertisement"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }

    func covers(_ pool: IPAddressPool) -> Bool {
        let names = value["spec"]["ipAddressPools"].array ?? []
        let selectors = selectors("ipAddressPoolSelectors")
        if names.isEmpty, selectors.isEmpty { return true }
        return names.contains(.string(pool.metadata.name))
            || selectors.contains { $0.matches(pool.metadata.labels) }
    }

    /// Whether the speaker of `node` may answer.
    func allows(_ node: Node) -> Bool {
        let selectors = selectors("nodeSelectors")
        return selectors.isEmpty || selectors.contains { $0.matches(node.metadata.labels) }
    }

    private func selectors(_ field: String) -> [LabelSelector] {
        (value["spec"][field].array ?? []).map { LabelSelector($0) }
    }
}

extension Service {
    var wantsBalancer: Bool {
        spec.type == "LoadBalancer" && value["spec"]["loadBalancerClass"] == nil
    }

    /// The value of a MetalLB annotation, which may have MetalLB's current or former prefix.
    func balancerAnnotation(_ name: String) -> String? {
        metadata.annotations["metallb.io/" + name]
            ?? metadata.annotations["metallb.universe.tf/" + name]
    }

    var balancerAddress: IPv4Address? {
        (status["loadBalancer"]["ingress"].array?.first)["ip"].string.flatMap { IPv4Address($0) }
    }
}
