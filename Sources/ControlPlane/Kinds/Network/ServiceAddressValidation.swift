package import API
import Encoding

/// Validates the cluster IPs of a Service: their order, and at most one per IP family.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go
/// ValidateServiceClusterIPsRelatedFields, validateUpgradeDowngradeClusterIPs.
package enum ServiceAddressValidation {
    @Findings
    static func problems(_ spec: Field) -> [FieldError] {
        if spec["type"].text != "ExternalName" {
            pair(spec["clusterIP"].text, with: spec["clusterIPs"])
            families(spec)
            let found = list(spec["clusterIPs"])
            found
            // IP families are compared only if the addresses are valid.
            if found.isEmpty { compared(spec["clusterIPs"], with: spec["ipFamilies"]) }
        }
    }

    /// `clusterIP` must be the first of `clusterIPs`.
    @Findings
    private static func pair(_ address: String, with all: Field) -> [FieldError] {
        if address.isEmpty {
            if !all.isEmpty { all.invalid("must be empty when `clusterIP` is not specified") }
        } else if all.isEmpty {
            all.required()
        } else if all.texts[0] != address {
            all.invalid("first value must match `clusterIP`")
        }
    }

    @Findings
    private static func families(_ spec: Field) -> [FieldError] {
        let isFree = spec.value.object.map(ServiceDefaults.isListedByHand) ?? false
        let seen = Seen()
        for family in spec["ipFamilies"].items {
            if ["IPv4", "IPv6"].contains(family.text) {
                // This cluster is single-stack IPv4.
                if family.text == "IPv6", !isFree {
                    family.invalid("not configured on this cluster")
                }
            } else {
                family.notSupported(["IPv4", "IPv6"])
            }
            seen.mustBeNew(family)
        }
        let policy = spec["ipFamilyPolicy"]
        policy.mayBeOneOf(Allowed.ServiceSpec.ipFamilyPolicy)
        if policy.text == "RequireDualStack", !isFree {
            policy.invalid("this cluster is not configured for dual-stack services")
        }
    }

    @Findings
    private static func list(_ addresses: Field) -> [FieldError] {
        for (index, address) in addresses.items.enumerated() {
            if index == 0, address.text == "None" {
                if addresses.items.count > 1 {
                    addresses.invalid("'None' must be the first and only value")
                }
            } else {
                address.mustBeAddress()
            }
        }
        if addresses.items.count > 2 { addresses.invalid("may only hold up to 2 values") }
    }

    @Findings
    private static func compared(_ addresses: Field, with families: Field) -> [FieldError] {
        let known = addresses.texts.compactMap { NetworkAddress(lenient: $0) }
        if known.count > 1, Set(known.map(\.isLong)).count == 1 {
            addresses.invalid("may specify no more than one IP for each IP family")
        }
        for (index, address) in known.enumerated() where index < families.items.count {
            let family = families.texts[index]
            if family != (address.isLong ? "IPv6" : "IPv4") {
                addresses.items[index].invalid(
                    "expected an \(family) value as indicated by `ipFamilies[\(index)]`")
            }
        }
    }

    @Findings
    package static func change(_ service: Value, old: Value) -> [FieldError] {
        address(service, old: old)
        balancer(Field(service)["spec"], old["spec"])
    }

    /// Checks the fields that are immutable while the Service has a load balancer.
    @Findings
    private static func balancer(_ spec: Field, _ before: Value?) -> [FieldError] {
        if spec["type"].text == "LoadBalancer", before["type"].string == "LoadBalancer" {
            if spec["loadBalancerClass"].value != before["loadBalancerClass"] {
                spec["loadBalancerClass"].invalid("may not change once set")
            }
            if spec["externalTrafficPolicy"].text == "Local",
                before["externalTrafficPolicy"].string == "Local",
                spec["healthCheckNodePort"].value != before["healthCheckNodePort"]
            {
                spec["healthCheckNodePort"].forbidden("field is immutable")
            }
        }
    }

    /// An allocated cluster IP is immutable as long as the Service's type needs one.
    private static func address(_ service: Value, old: Value) -> [FieldError] {
        let external = "ExternalName"
        guard service["spec"]["type"].string != external, old["spec"]["type"].string != external,
            let before = old["spec"]["clusterIPs"].array?.first, before.string != "",
            let now = service["spec"]["clusterIPs"], let first = now.array?.first, first != before,
            first == "None" || NetworkAddress(lenient: first.string ?? "") != nil
        else { return [] }
        return [.invalid("spec.clusterIPs[0]", now, "may not change once set")]
    }
}
