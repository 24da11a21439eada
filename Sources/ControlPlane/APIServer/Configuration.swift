package import API
package import PKI

extension APIServerProcess {
    /// The settings from the server's flags and from the files that those flags refer to.
    package struct Configuration: Sendable {
        /// The DER certificates of the CAs that verify client certificates.
        package var clientAuthorities: [[UInt8]]
        /// The DER certificates of additional client CAs, which are not published in any cluster object.
        package var hiddenAuthorities: [[UInt8]] = []
        /// Whether other API servers may use the same etcd.
        package var hasPeers = false
        /// Signs service-account tokens.
        package var tokenKey: SignedTokenKey
        /// The public keys whose service-account tokens are accepted.
        package var tokenPublicKeys: [[UInt8]]
        /// The `iss` of tokens.
        package var issuer = "https://kubernetes.default.svc.cluster.local"
        /// Whether automatically mounted service account tokens are valid for a year instead of an hour.
        package var extendsTokenExpiration = true
        package var serviceCIDR = "10.96.0.0/12"
        package var nodePorts = 30_000...32_767
        package var advertiseAddress = "192.168.2.204"
        package var port = 6443
        /// The name of the machine that the server runs on.
        package var hostname = "server4-master"
        /// What `/version` shows.
        package var version = Schema.kubernetesVersion
        /// Authenticates users by a static token file.
        package var tokenFile = TokenFileAuthenticator()
        package var acceptsBootstrapTokens = true
        /// Whether a request without credentials goes on to authorization.
        package var acceptsAnonymous = true
        /// The DER certificates of the front proxies' CAs. The server trusts the user headers of these proxies.
        package var frontProxyAuthorities: [[UInt8]] = []
        /// The authorizers, in the order in which they are asked.
        package var authorizationModes: [AuthorizationMode] = [.node, .rbac]
        /// The upstream names of the admission plugins to enable in addition to the default plugins.
        package var enableAdmissionPlugins: [String] = []
        /// Default admission plugins to disable.
        package var disableAdmissionPlugins: [String] = []
        /// How many seconds pods tolerate a not-ready or unreachable node by default.
        package var tolerationSeconds = (notReady: 300, unreachable: 300)
        /// The built-in resources that are served.
        package var catalog = ResourceCatalog.shared
        /// The resources of an extension API server, as CustomResourceDefinitions; nil for
        /// kube-apiserver. An extension API server has no admission plugins.
        package var extensionDefinitions: [Value]?
        /// How long Events are kept (`--event-ttl`); nil for an hour.
        package var eventTimeToLive: Duration?
        /// Which resources are encrypted in etcd.
        package var encryption = StorageEncryption()
        /// The audit log; nil if auditing is off.
        package var audit: AuditLog?
        /// Called with the error when a client certificate is rejected.
        package var onBadCertificate: @Sendable (CertificateVerifier.Failure) async -> Void = { _ in
        }

        package init(clientAuthority: [UInt8]?, tokenKey: SignedTokenKey) {
            clientAuthorities = clientAuthority.map { [$0] } ?? []
            self.tokenKey = tokenKey
            tokenPublicKeys = [tokenKey.publicKey]
        }
    }
}
