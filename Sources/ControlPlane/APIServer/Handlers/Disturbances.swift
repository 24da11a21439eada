package import API
import Simulation

/// Triggers, on demand, situations that clients rarely encounter on a real cluster.
package final class Disturbances: Sendable {
    /// Writes an object just before a client's write, to cause a conflict.
    package typealias Rival = @Sendable () async -> Void

    private struct Target: Hashable {
        let resource: GroupResource
        let namespace: String
        let name: String
    }

    private let registry: Registry
    private let rivals: Confined<[Target: Rival]>

    init(_ registry: Registry) {
        self.registry = registry
        rivals = Confined(registry.simulation, [:])
    }

    /// The served resource that kubectl would select for the name `word`.
    package func resource(called word: String) -> APIResource? {
        registry.catalog.resource(called: word)
    }

    /// Ends the watches of `resource` with 410 Gone, as if they had fallen too far behind. Returns the number of
    /// watches that were ended.
    package func expireWatches(of resource: APIResource) -> Int {
        registry.store(resource.groupVersionResource)?.cache.expireWatches(
            at: registry.feed.revision) ?? 0
    }

    /// Runs `rival` once, before the next update or patch of the object.
    package func beforeNextWrite(
        to resource: APIResource, namespace: String, name: String, run rival: @escaping Rival
    ) {
        let resource = resource.groupVersionResource.groupResource
        rivals.value[Target(resource: resource, namespace: namespace, name: name)] = rival
    }

    func takeRival(of request: RequestInfo) -> Rival? {
        guard !rivals.value.isEmpty, request.verb == "update" || request.verb == "patch" else {
            return nil
        }
        let namespace = request.resource == "namespaces" ? "" : request.namespace
        return rivals.value.removeValue(
            forKey: Target(
                resource: request.groupResource, namespace: namespace, name: request.name))
    }
}
