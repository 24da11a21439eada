import API
import Kinds

/// The resources of this server: the built-in catalog with each kind's rules, and the initial
/// objects.
///
/// This is the only place that connects the generic registry to kind-specific code.
enum ServedResources {
    static func register(_ catalog: ResourceCatalog = .shared, in registry: Registry) {
        registry.setBuiltIn(catalog)
        for entry in catalog.resources {
            let strategy = strategy(for: entry.groupVersionResource)
            let resource = ServedResource(
                resource: entry.groupVersionResource, kind: entry.kind,
                isNamespaced: entry.isNamespaced, verbs: entry.verbs,
                subresources: entry.subresources,
                storageVersion: KindConversion(serving: entry.groupVersionResource)?.storageVersion,
                unmanagedMembers: strategy.unmanagedMembers)
            registry.add(resource, strategy: strategy)
        }
    }

    /// The strategy for definitions is chosen here, because it needs this server's code for custom resources.
    static func strategy(for resource: GroupVersionResource) -> any Strategy {
        resource.group == "apiextensions.k8s.io"
            ? DefinitionStrategy() : BuiltInKinds.strategy(for: resource)
    }

    static var bootstrapObjects: [Value] { BootstrapPolicy.objects }
}
