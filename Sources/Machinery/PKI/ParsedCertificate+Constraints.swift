import SwiftASN1
import X509

/// The constraints on the certificates that an authority may sign.
///
/// Source: RFC 5280 §4.2.1.9 and §4.2.1.10.
extension ParsedCertificate {
    /// Checks `leaf` against this authority's path length and name constraints. `intermediates` is the number of
    /// authorities between this authority and `leaf`.
    func checkConstraints(on leaf: ParsedCertificate, intermediates: Int)
        throws(CertificateVerifier.Failure)
    {
        if let intermediatesMax, intermediates > intermediatesMax { throw .pathTooLong }
        guard let nameConstraints,
            let names = try? leaf.certificate.extensions.subjectAlternativeNames
        else { return }
        for name in names {
            let permitted = nameConstraints.permittedSubtrees.compactMap { name.isWithin($0) }
            if !permitted.isEmpty, !permitted.contains(true) { throw .nameNotPermitted }
            if nameConstraints.excludedSubtrees.contains(where: { name.isWithin($0) == true }) {
                throw .nameExcluded
            }
        }
    }
}

extension GeneralName {
    /// Whether `subtree` includes this name. Nil if the two are not both DNS names or both IP addresses.
    fileprivate func isWithin(_ subtree: GeneralName) -> Bool? {
        switch (self, subtree) {
        case (.dnsName(let name), .dnsName(let domain)):
            // The constraint `.corp` matches only names below `corp`. The constraint `corp` also matches `corp` itself.
            let isOnlySuffix = domain.isEmpty || domain.hasPrefix(".")
            return isOnlySuffix
                ? name.lowercased().hasSuffix(domain.lowercased())
                : ".\(name)".lowercased().hasSuffix(".\(domain)".lowercased())
        case (.ipAddress(let address), .ipAddress(let range)):
            // A range is an address followed by its mask.
            let size = address.bytes.count
            let bytes = Array(range.bytes)
            return bytes.count == 2 * size
                && address.bytes.enumerated().allSatisfy { index, byte in
                    (byte ^ bytes[index]) & bytes[size + index] == 0
                }
        default: return nil
        }
    }
}
