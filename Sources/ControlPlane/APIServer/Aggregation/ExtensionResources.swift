import API

/// The resources of an extension API server. They are described like custom resources, but in the
/// server's code instead of by objects in the cluster.
enum ExtensionResources {
    /// `definitions` have the form of CustomResourceDefinitions.
    static func register(_ definitions: [Value], in registry: Registry) {
        let definitions = definitions.map { value in
            var value = value
            // Nobody else is there to claim the names.
            value["status"] = [
                "acceptedNames": value["spec"]["names"] ?? .null,
                "conditions": [["type": "Established", "status": "True"]],
            ]
            return CustomDefinition(value)
        }
        for definition in definitions {
            for kind in definition.kinds {
                registry.add(
                    ServedResource(kind, definition), strategy: CustomStrategy(kind: kind))
            }
        }
        registry.setCustomCatalog(
            CustomCatalog.resources(of: definitions),
            besides: ResourceCatalog(groups: [], resources: []))
    }
}
