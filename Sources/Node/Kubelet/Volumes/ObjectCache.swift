import API
import Client

/// ConfigMaps and Secrets as the kubelet last read them from the API server.
///
/// Upstream: kubernetes pkg/kubelet/util/manager.
/// Differs: the kubelet fetches ConfigMaps and Secrets when it syncs a pod (upstream's strategy
/// `Get`); by default upstream watches them.
struct ObjectCache: Sendable {
    let client: KubeClient

    /// Nil if the ConfigMap does not exist.
    func configMap(_ namespace: String, _ name: String) async throws(KubeletFailure) -> ConfigMap? {
        try await get(namespace, name, "configmap")
    }

    /// Nil if the Secret does not exist.
    func secret(_ namespace: String, _ name: String) async throws(KubeletFailure) -> Secret? {
        try await get(namespace, name, "secret")
    }

    private func get<Kind: APIObject>(
        _ namespace: String, _ name: String, _ kind: String
    ) async throws(KubeletFailure) -> Kind? {
        do {
            return try await client.get(Kind.self, namespace: namespace, name: name)
        } catch {
            if error.reason == .notFound { return nil }
            throw .config("failed to sync \(kind) cache: \(error.message)")
        }
    }
}
