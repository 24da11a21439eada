import Encoding
package import PKI

/// The text of a kubeconfig: a cluster's address and a user's credentials.
package struct KubeconfigText: Sendable {
    package var server: String
    /// PEM of the cluster's authority.
    package var authorityPEM: String
    package var user: String
    package var identity: Identity
    package var cluster = "kubernetes"
    /// The context's name; nil means `user@cluster`.
    package var context: String?

    package init(server: String, authorityPEM: String, user: String, identity: Identity) {
        self.server = server
        self.authorityPEM = authorityPEM
        self.user = user
        self.identity = identity
    }

    /// The YAML as `kubeadm` writes `admin.conf`, with sorted keys.
    package var yaml: String {
        let credentials = [
            "client-certificate-data": identity.certificatePEM,
            "client-key-data": identity.privateKeyPEM,
        ]
        return Self.yaml(
            server: server, authority: Array(authorityPEM.utf8), user: user,
            credentials: credentials.mapValues { Base64.encode(Array($0.utf8)) }, cluster: cluster,
            context: context)
    }

    /// A kubeconfig whose user has the fields `credentials`; `authority` is PEM.
    static func yaml(
        server: String, authority: [UInt8], user: String, credentials: [String: String],
        cluster: String = "kubernetes", context: String? = nil
    ) -> String {
        let context = context ?? "\(user)@\(cluster)"
        let fields = credentials.map { "    \($0.key): \($0.value)" }.sorted().joined(
            separator: "\n")
        return """
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: \(Base64.encode(authority))
                server: \(server)
              name: \(cluster)
            contexts:
            - context:
                cluster: \(cluster)
                user: \(user)
              name: \(context)
            current-context: \(context)
            kind: Config
            preferences: {}
            users:
            - name: \(user)
              user:
            \(fields)

            """
    }
}
