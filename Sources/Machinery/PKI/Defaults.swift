import Simulation

/// How long certificates and tokens live.
package enum Defaults {
    /// Unit: certificates that stay parsed.
    static let certificatesKept = 256
    /// Unit: bytes; a larger certificate is parsed at each use.
    static let keptCertificateBytes = 8192
    /// Source: kubeadm, ten years.
    package static let authorityLifetime: Duration = .hours(24 * 365 * 10)
    /// Source: kubeadm, one year.
    package static let leafLifetime: Duration = .hours(24 * 365)
    /// How long before its issue a certificate becomes valid. Source: kubeadm and the CSR signers.
    package static let backdating: Duration = .minutes(5)
    /// How far an issuer's clock may be ahead of the cluster's: a busy cluster lags behind the wall
    /// clock, and clients use new certificates at once.
    static let clockSkew: Duration = .minutes(1)
    /// The maximum number of certificates between a leaf and its root.
    static let chainDepthMax = 5
}
