package import PKI
import Simulation

/// The certificate authority (CA) for servers outside the cluster; hosts and images trust it.
///
/// This CA is separate from the cluster's CA, so a client that trusts only the public CA rejects the API server's
/// certificate.
package enum PublicAuthority {
    /// The path of the CA bundle on hosts of the CentOS family.
    package static let hostBundle = "/etc/pki/tls/certs/ca-bundle.crt"

    /// Creates the CA, which is the same for every cluster.
    package static func make() throws(PKIError) -> CertificateAuthority {
        // A separate simulation generates the key, so that the cluster's random numbers are not consumed.
        try CertificateAuthority(
            commonName: "Public Example Root X1", simulation: Simulation(seed: 1))
    }
}
