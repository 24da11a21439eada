package import API
import APIServer

/// Reads the API server's cache. No request is sent, so reading does not affect a session's replay.
extension Cluster {
    /// Returns an object from the cache.
    package func cachedObject(_ resource: APIResource, namespace: String, name: String) -> Value? {
        apiServer?.registry.cached(resource.groupVersionResource, namespace: namespace, name: name)
    }

    /// Returns the cached objects of a resource, sorted by key.
    package func cachedObjects(_ resource: APIResource, namespace: String = "") -> [Value] {
        apiServer?.registry.cachedList(resource.groupVersionResource, namespace: namespace) ?? []
    }
}
