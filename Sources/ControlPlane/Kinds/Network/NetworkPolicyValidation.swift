import API
import Encoding

/// Validates a NetworkPolicy: selectors, ports and IP blocks.
///
/// Upstream: kubernetes pkg/apis/networking/validation/validation.go ValidateNetworkPolicySpec.
enum NetworkPolicyValidation {
    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        spec["podSelector"].mustBeSelector()
        for (direction, peers) in [("ingress", "from"), ("egress", "to")] {
            for rule in spec[direction].items {
                for port in rule["ports"].items { Self.port(port) }
                for peer in rule[peers].items { Self.peer(peer) }
            }
        }
        let types = spec["policyTypes"]
        if types.items.count > 2 {
            types.invalid("may not specify more than two policyTypes")
        } else {
            for type in types.items where !["Egress", "Ingress"].contains(type.text) {
                type.notSupported(["Egress", "Ingress"])
            }
        }
    }

    @Findings
    private static func port(_ item: Field) -> [FieldError] {
        let port = item["port"]
        let end = item["endPort"]
        item["protocol"].mayBeOneOf(Allowed.NetworkPolicyPort.protocol)
        if let number = port.number {
            port.mustBePortNumber()
            if let last = end.number {
                if last < number {
                    // Upstream's error shows `port`, not `endPort`.
                    end.invalid("must be greater than or equal to `port`", showing: port.value)
                }
                end.mustBePortNumber()
            }
        } else if port.isSet {
            if end.isSet { end.invalid("may not be specified when `port` is non-numeric") }
            port.mustObey(Names.portName)
        } else if end.isSet {
            end.invalid("may not be specified when `port` is not specified")
        }
    }

    @Findings
    private static func peer(_ peer: Field) -> [FieldError] {
        let pods = peer["podSelector"]
        let namespaces = peer["namespaceSelector"]
        pods.mustBeSelector()
        namespaces.mustBeSelector()
        if peer["ipBlock"].isSet {
            block(peer["ipBlock"])
            if pods.isSet || namespaces.isSet {
                peer.forbidden("may not specify both ipBlock and another peer")
            }
        } else if !pods.isSet, !namespaces.isSet {
            peer.required("must specify a peer")
        }
    }

    /// Validates an `ipBlock`: its CIDR and its `except` list.
    @Findings
    private static func block(_ block: Field) -> [FieldError] {
        let range = block["cidr"]
        if range.isEmpty { range.required() } else { range.mustBeBlock() }
        for (index, item) in block["except"].items.enumerated() {
            let found = item.mustBeBlock()
            found
            if found.isEmpty, !isInside(item.text, range.text) {
                block["except"].items[index].invalid("must be a strict subset of `cidr`")
            }
        }
    }

    private static func isInside(_ inner: String, _ outer: String) -> Bool {
        guard let inner = AddressBlock(inner), let outer = AddressBlock(outer) else { return true }
        return outer.isWider(than: inner)
    }
}
