import API
import Encoding

/// Validates ServiceCIDRs and IPAddresses.
///
/// Upstream: kubernetes pkg/apis/networking/validation/validation.go ValidateServiceCIDR and
/// ValidateIPAddress.
enum AddressValidation {
    /// A ServiceCIDR must have one range, or one range for each IP family.
    @Findings
    static func ranges(_ object: Value) -> [FieldError] {
        let ranges = Field(object)["spec"]["cidrs"]
        let families = ranges.texts.map { $0.contains(":") }
        let shown: Value = ["CIDRs": ranges.value ?? .null]
        if ranges.isEmpty {
            ranges.required("at least one CIDR required")
        } else if families.count > 2 {
            ranges.invalid("may only hold up to 2 values", showing: shown)
        } else if families.count == 2, families[0] == families[1] {
            ranges.invalid(
                "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and "
                    + "2001:db8::/96", showing: shown)
        } else {
            for range in ranges.items { range.mustBeExactBlock() }
        }
    }

    /// A range of the second IP family may be added. Otherwise the ranges are immutable.
    @Findings
    static func rangeChange(_ new: Value, _ old: Value) -> [FieldError] {
        let ranges = Field(new)["spec"]["cidrs"]
        let before = old["spec"]["cidrs"].array ?? []
        for (index, range) in ranges.items.enumerated() where index < before.count {
            range.mustNotChange(from: before[index])
        }
        if ranges.items.count < before.count { ranges.invalid("field is immutable") }
    }

    /// The name of an IPAddress must be the address in canonical form.
    @Sendable static func name(_ name: String) -> [String] {
        guard let address = NetworkAddress(name) else {
            return NetworkAddress(lenient: name) == nil
                ? ["must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"]
                : ["must not have leading 0s"]
        }
        if address.isMapped { return ["must not be an IPv4-mapped IPv6 address"] }
        return address.text == name
            ? [] : ["must be in canonical form (\(GoText.quoted(address.text)))"]
    }

    /// Validates `parentRef`, the object that holds the address.
    @Findings
    static func parent(_ parent: Field) -> [FieldError] {
        if parent.isSet {
            parent["group"].mayObey(Names.dns1123Subdomain)
            for field in ["resource", "name"] {
                parent[field].mustBeSetAndObey(Names.pathSegment)
            }
            parent["namespace"].mayObey(Names.pathSegment)
        } else {
            parent.required()
        }
    }
}
