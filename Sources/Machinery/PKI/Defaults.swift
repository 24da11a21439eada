import Simulation

/// How long certificates and tokens live.
package enum Defaults {
    /// The most parsed certificates that are cached.
    static let certificatesKept = 256
    /// A certificate larger than this many bytes is not cached, and is parsed at each use.
    static let keptCertificateBytes = 8192
    /// An authority is valid for ten years. Source: kubeadm.
    package static let authorityLifetime: Duration = .hours(24 * 365 * 10)
    /// A leaf certificate is valid for one year. Source: kubeadm.
    package static let leafLifetime: Duration = .hours(24 * 365)
    /// How far a certificate's start of validity is backdated. Source: kubeadm and the CSR signers.
    package static let backdating: Duration = .minutes(5)
    /// How far an issuer's clock may be ahead of the cluster's clock. This tolerance is needed because a busy cluster
    /// lags behind the wall clock, and clients use new certificates at once.
    static let clockSkew: Duration = .minutes(1)
    /// The maximum number of certificates between a leaf and its root.
    static let chainDepthMax = 5
}
