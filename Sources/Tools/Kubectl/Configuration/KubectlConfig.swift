import Encoding

/// The identity that requests impersonate.
package struct Impersonation: Hashable, Sendable {
    package var user: String?
    package var uid: String?
    package var groups: [String] = []
    /// The extra fields, each as `key=value`. A key may be repeated.
    package var extra: [String] = []
}

/// The resolved kubeconfig: which server kubectl talks to, and with which credentials.
package struct KubectlConfig: Hashable, Sendable {
    /// `https://192.168.2.204:6443`.
    package var server: String
    /// PEM. If nil, no CA is trusted, because there is no system trust store here.
    package var certificateAuthority: [UInt8]?
    package var insecureSkipTLSVerify: Bool
    package var tlsServerName: String?
    /// PEM.
    package var clientCertificate: [UInt8]?
    /// PEM.
    package var clientKey: [UInt8]?
    package var token: String?
    /// The absolute path of the file that `token` was read from.
    package var tokenFile: String?
    /// `user:password`. Current API servers ignore basic authentication.
    package var basicAuthentication: String?
    package var impersonation = Impersonation()
    /// How long a request may take; nil for no limit.
    package var requestTimeout: Duration?
    /// The namespace, which is never empty.
    package var namespace: String

    package init(
        server: String, certificateAuthority: [UInt8]? = nil, insecureSkipTLSVerify: Bool = false,
        tlsServerName: String? = nil, clientCertificate: [UInt8]? = nil,
        clientKey: [UInt8]? = nil, token: String? = nil, namespace: String = "default"
    ) {
        self.server = server
        self.certificateAuthority = certificateAuthority
        self.insecureSkipTLSVerify = insecureSkipTLSVerify
        self.tlsServerName = tlsServerName
        self.clientCertificate = clientCertificate
        self.clientKey = clientKey
        self.token = token
        self.namespace = namespace
    }

    /// The token for the next request. A token file is read again, because the kubelet replaces it.
    ///
    /// Upstream: client-go transport/token_source.go.
    ///
    /// Differs: kubectl reads a token file before each request; client-go reads it once a minute.
    package func currentToken(in files: any KubectlFiles) -> String? {
        guard let tokenFile, let bytes = try? files.read(tokenFile) else { return token }
        return Formats.text(bytes).trimmed
    }

    /// `192.168.2.204:6443`, as errors name the server.
    package var host: String {
        var rest = server[...]
        if let scheme = rest.firstRange(of: "://") { rest = rest[scheme.upperBound...] }
        let host = String(rest.prefix { $0 != "/" })
        if host.hasSuffix("]") || !host.contains(":") {
            return host + (server.hasPrefix("https") ? ":443" : ":80")
        }
        return host
    }
}
