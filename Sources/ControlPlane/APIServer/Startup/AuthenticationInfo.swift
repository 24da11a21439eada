import API
import PKI

/// Publishes the CAs that extension API servers need to authenticate requests from this server.
///
/// An extension API server reads the ConfigMap `extension-apiserver-authentication` in kube-system
/// when it starts.
///
/// Upstream: kubernetes pkg/controlplane/controller/clusterauthenticationtrust.
enum AuthenticationInfo {
    /// Nil for a server that has no front proxy.
    static func configMap(_ configuration: APIServerProcess.Configuration) -> Value? {
        guard let authority = configuration.frontProxyAuthority else { return nil }
        func certificate(_ der: [UInt8]) -> Value { .string(PEM.encode(der, as: "CERTIFICATE")) }
        return [
            "kind": "ConfigMap", "apiVersion": "v1",
            "metadata": ["name": "extension-apiserver-authentication", "namespace": "kube-system"],
            "data": [
                "client-ca-file": certificate(configuration.clientAuthority),
                "requestheader-allowed-names":
                    .string("[\"\(RequestHeaderAuthenticator.clientName)\"]"),
                "requestheader-client-ca-file": certificate(authority),
                "requestheader-extra-headers-prefix": "[\"X-Remote-Extra-\"]",
                "requestheader-group-headers": "[\"X-Remote-Group\"]",
                "requestheader-uid-headers": "[\"X-Remote-Uid\"]",
                "requestheader-username-headers": "[\"X-Remote-User\"]",
            ],
        ]
    }
}
