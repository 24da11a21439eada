package import API
import APIServer

/// Reads the API server's cache. No request is sent, so reading does not affect a session's replay.
extension Cluster {
    /// An object as the cache has it.
    package func cachedObject(_ resource: APIResource, namespace: String, name: String) -> Value? {
        apiServer?.registry.cached(resource.groupVersionResource, namespace: namespace, name: name)
    }

    /// The objects of a resource as the cache has them, in the order of their keys.
    package func cachedObjects(_ resource: APIResource, namespace: String = "") -> [Value] {
        apiServer?.registry.cachedList(resource.groupVersionResource, namespace: namespace) ?? []
    }
}
