import API
package import Encoding

/// Checks of IP addresses and CIDRs. Kubernetes accepts some non-canonical forms with a warning.
///
/// ```
///   010.9.8.7  ::ffff:10.9.8.7      both are 10.9.8.7, with a warning
///   2001:DB8:0::1                   2001:db8::1, with a warning
///   10.9.8.7/24                     ambiguous (10.9.8.0/24 or 10.9.8.7/32), with a warning
/// ```
/// The canonical form is required in an object's name and in the cluster's own ranges.
///
/// Upstream: kubernetes apimachinery/pkg/util/validation/ip.go.
extension Field {
    func mustBeAddress() -> [FieldError] {
        NetworkAddress(lenient: text) == nil
            ? [
                invalid(
                    "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",
                    showing: .string(text))
            ] : []
    }

    /// An endpoint address must be routable. For example, it may not be unspecified or loopback.
    @Findings
    func mustBeReachable() -> [FieldError] {
        if let address = NetworkAddress(lenient: text) {
            if address.isUnspecified { invalid("may not be unspecified (\(text))") }
            if address.isLoopback {
                invalid("may not be in the loopback range (127.0.0.0/8, ::1/128)")
            }
            if address.isLinkLocalUnicast {
                invalid("may not be in the link-local range (169.254.0.0/16, fe80::/10)")
            }
            if address.isLinkLocalMulticast {
                invalid("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)")
            }
        }
    }

    func mustBeBlock() -> [FieldError] {
        AddressBlock(lenient: text) == nil
            ? [
                invalid(
                    "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)",
                    showing: .string(text))
            ] : []
    }

    /// The value must be a CIDR in canonical form.
    @Findings
    func mustBeExactBlock() -> [FieldError] {
        if let block = AddressBlock(text) {
            if !block.isStandard {
                invalid("must not have an IPv4-mapped IPv6 address")
            } else if !block.isExact {
                invalid("must not have bits set beyond the prefix length")
            }
        } else if AddressBlock(lenient: text) != nil {
            invalid("must not have leading 0s in IP or prefix length")
        } else {
            mustBeBlock()
        }
    }

    // MARK: - Warnings

    /// Warnings about a non-canonical IP address.
    func addressWarnings() -> [String] {
        guard IPv4Address(text) == nil, let address = NetworkAddress(lenient: text),
            address.text != text
        else { return [] }
        let given = GoText.quoted(text)
        let better = GoText.quoted(address.text)
        return [
            address.isLong
                ? "\(path): IPv6 address \(given) should be in RFC 5952 canonical format (\(better))"
                : "\(path): non-standard IP address \(given) will be considered invalid in a future "
                    + "Kubernetes release: use \(better)"
        ]
    }

    /// Warnings about a non-canonical CIDR: `10.1.2.3/8` may mean one address or many.
    func cidrWarnings() -> [String] {
        guard let block = AddressBlock(lenient: text.trimmed) else { return [] }
        let given = GoText.quoted(text)
        var texts: [String] = []
        if !block.isExact {
            let address = NetworkAddress(lenient: block.address.text) ?? block.address
            let one = "\(address.text)/\(block.address.bytes.count * 8)"
            texts.append(
                "\(path): CIDR value \(given) is ambiguous in this context "
                    + "(should be \(GoText.quoted(block.exact)) or \(GoText.quoted(one))?)")
        }
        if AddressBlock(text.trimmed)?.isStandard != true {
            texts.append(
                "\(path): non-standard CIDR value \(given) will be considered invalid in a future "
                    + "Kubernetes release: use \(GoText.quoted(block.exact))")
        }
        return texts
    }
}

extension NetworkAddress {
    /// Parses an address in any form that Kubernetes has ever accepted.
    package init?(lenient text: String) {
        guard
            let address = NetworkAddress(text)
                ?? (text.contains(":") ? nil : NetworkAddress(Self.withoutZeros(text)))
        else { return nil }
        self = address.isMapped ? NetworkAddress(bytes: Array(address.bytes.suffix(4))) : address
    }

    fileprivate static func withoutZeros(_ text: String) -> String {
        text.split(separator: ".", omittingEmptySubsequences: false).map { part in
            let digits = part.drop { $0 == "0" }
            return digits.isEmpty ? part.suffix(1) : digits
        }.joined(separator: ".")
    }
}

extension AddressBlock {
    /// Parses a CIDR in any form that Kubernetes has ever accepted.
    init?(lenient text: String) {
        let end = text.firstIndex(of: "/") ?? text.endIndex
        let address = String(text[..<end])
        self.init(
            address.contains(":") ? text : NetworkAddress.withoutZeros(address) + text[end...])
    }

    /// Whether the address is in a form that Kubernetes itself would write.
    fileprivate var isStandard: Bool { !address.isMapped }
}
