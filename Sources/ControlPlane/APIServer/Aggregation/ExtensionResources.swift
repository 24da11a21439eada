import API

/// The resources of an extension API server. They are described like custom resources, but in the
/// server's code instead of by objects in the cluster.
enum ExtensionResources {
    /// `definitions` have the form of CustomResourceDefinitions.
    static func register(_ definitions: [Value], in registry: Registry) {
        let definitions = definitions.map { value in
            var value = value
            // No other definition can conflict with these names, so they are accepted immediately.
            value["status"] = [
                "acceptedNames": value["spec"]["names"] ?? .null,
                "conditions": [["type": "Established", "status": "True"]],
            ]
            return CustomDefinition(value)
        }
        var listed: [APIResource] = []
        for definition in definitions {
            for kind in definition.kinds {
                registry.add(
                    ServedResource(kind, definition), strategy: CustomStrategy(kind: kind))
                listed.append(CustomCatalog.resource(kind, definition))
            }
        }
        registry.setCustomCatalog(
            CustomCatalog.sorted(listed),
            besides: ResourceCatalog(groups: [], resources: []))
    }
}
