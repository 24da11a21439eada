import Digests
import Encoding
import API

/// Builds one document that lists all groups and resources, so that kubectl does not need a request per group.
///
/// Upstream: kubernetes api/apidiscovery/v2.
enum AggregatedDiscovery {
    static func list(_ groups: [ResourceCatalog.Group], _ catalog: ResourceCatalog) -> Value {
        [
            "kind": "APIGroupDiscoveryList", "apiVersion": "apidiscovery.k8s.io/v2",
            "metadata": [:], "items": .array(groups.map { group($0, catalog) }),
        ]
    }

    private static func group(
        _ group: ResourceCatalog.Group, _ catalog: ResourceCatalog
    ) -> Value {
        let versions = group.versions.map { version -> Value in
            let resources = catalog.resources(in: GroupVersion(group: group.name, version: version))
            // A version has no resources if the server behind its APIService does not answer.
            if resources.isEmpty { return ["version": .string(version), "freshness": "Stale"] }
            return [
                "version": .string(version), "resources": .array(resources.map(resource)),
                "freshness": "Current",
            ]
        }
        let metadata: Value = group.name.isEmpty ? [:] : ["name": .string(group.name)]
        return ["metadata": metadata, "versions": .array(versions)]
    }

    private static func resource(_ resource: APIResource) -> Value {
        // Upstream fills in group and version only for custom resources.
        let isCustom = ResourceCatalog.shared.group(named: resource.group) == nil
        let place = GroupVersion(
            group: isCustom ? resource.group : "", version: isCustom ? resource.version : "")
        var entry: Value = [
            "resource": .string(resource.name), "responseKind": kind(place, resource.kind),
            "scope": resource.isNamespaced ? "Namespaced" : "Cluster",
            "singularResource": .string(resource.singularName),
            "verbs": Discovery.strings(resource.verbs),
        ]
        if !resource.shortNames.isEmpty {
            entry["shortNames"] = Discovery.strings(resource.shortNames)
        }
        if !resource.categories.isEmpty {
            entry["categories"] = Discovery.strings(resource.categories)
        }
        if !resource.subresources.isEmpty {
            entry["subresources"] = .array(
                resource.subresources.map { subresource($0, place) })
        }
        return entry
    }

    /// Builds a subresource's entry. `place` is the group and version that the parent resource
    /// reports for its kind. Most subresources also report `place`.
    private static func subresource(
        _ subresource: APIResource.Subresource, _ place: GroupVersion
    ) -> Value {
        let own = subresource.kind
        return [
            "subresource": .string(subresource.name),
            "responseKind": kind(
                subresource.hasOwnGroup
                    ? GroupVersion(group: own.group, version: own.version) : place, own.kind),
            "verbs": Discovery.strings(subresource.verbs),
        ]
    }

    private static func kind(_ place: GroupVersion, _ kind: String) -> Value {
        [
            "group": .string(place.group), "version": .string(place.version),
            "kind": .string(kind),
        ]
    }

    /// An ETag that changes when the document changes.
    static func entityTag(_ document: Value) -> String {
        "\"\(Digest.sha512.hex(JSONWriter.compact(document)).uppercased())\""
    }
}
