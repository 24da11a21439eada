import API
import PKI

/// Publishes the CAs that extension API servers need to authenticate requests from this server.
///
/// An extension API server reads the ConfigMap `extension-apiserver-authentication` in kube-system
/// when it starts.
///
/// Upstream: kubernetes pkg/controlplane/controller/clusterauthenticationtrust.
enum AuthenticationInfo {
    /// Builds the ConfigMap; nil if the server has no front proxy.
    static func configMap(_ configuration: APIServerProcess.Configuration) -> Value? {
        if configuration.frontProxyAuthorities.isEmpty { return nil }
        func certificate(_ authorities: [[UInt8]]) -> Value {
            .string(authorities.map { PEM.encode($0, as: "CERTIFICATE") }.joined())
        }
        return [
            "kind": "ConfigMap", "apiVersion": "v1",
            "metadata": ["name": "extension-apiserver-authentication", "namespace": "kube-system"],
            "data": [
                "client-ca-file": certificate(configuration.clientAuthorities),
                "requestheader-allowed-names":
                    .string("[\"\(RequestHeaderAuthenticator.clientName)\"]"),
                "requestheader-client-ca-file": certificate(configuration.frontProxyAuthorities),
                "requestheader-extra-headers-prefix": "[\"X-Remote-Extra-\"]",
                "requestheader-group-headers": "[\"X-Remote-Group\"]",
                "requestheader-uid-headers": "[\"X-Remote-Uid\"]",
                "requestheader-username-headers": "[\"X-Remote-User\"]",
            ],
        ]
    }
}
