import API

/// Warnings about valid but probably unintended settings in Services and NetworkPolicies.
///
/// Upstream: kubernetes pkg/api/service/warnings.go and pkg/api/networkpolicy/warnings.go.
enum ServiceWarnings {
    static func problems(_ service: Value) -> [String] {
        let spec = Field(service)["spec"]
        if spec["type"].text == "ExternalName" { return [] }
        var texts: [String] = []
        if !spec["externalName"].isEmpty {
            texts.append(
                "\(spec["externalName"].path) is ignored when spec.type is not \"ExternalName\"")
        }
        if spec["clusterIP"].text == "None", spec["sessionAffinity"].text != "None" {
            texts.append("spec.SessionAffinity is ignored for headless services")
        }
        let addresses =
            spec["clusterIPs"].items + spec["externalIPs"].items + [spec["loadBalancerIP"]]
        return texts + addresses.flatMap { $0.addressWarnings() }
            + spec["loadBalancerSourceRanges"].items.flatMap { $0.cidrWarnings() }
    }

    /// Returns warnings about non-canonical CIDRs in a NetworkPolicy.
    static func blocks(ofPolicy policy: Value) -> [String] {
        [("ingress", "from"), ("egress", "to")].flatMap { direction, peers in
            Field(policy)["spec"][direction].items.flatMap { $0[peers].items }.flatMap { peer in
                let block = peer["ipBlock"]
                return ([block["cidr"]] + block["except"].items).flatMap { $0.cidrWarnings() }
            }
        }
    }
}
