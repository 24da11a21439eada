package import API

/// Serves API discovery: the available groups, versions, resources and verbs.
///
/// Everything comes from a `ResourceCatalog`, so adding a custom resource to the catalog makes it discoverable. By
/// default, each path (`/api`, `/apis`, `/apis/apps/v1`, ...) has its own document. At `/api` and `/apis`, a client can
/// instead request one aggregated document.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/discovery and .../discovery/aggregated.
package enum Discovery {
    /// A document and the headers that go with it.
    package struct Answer: Sendable {
        package var value: Value
        package var contentType: String
        /// The ETag that is compared with `If-None-Match`. Only the aggregated documents have one.
        package var entityTag: String?
        package var headers: [(name: String, value: String)]
    }

    /// The media type of the aggregated form.
    package static let aggregatedType =
        "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"

    /// The document at `path`, or nil if `path` is not a discovery path.
    ///
    /// `serverAddress` is where clients reach the server: `192.168.2.204:6443`.
    package static func respond(
        path: String, accept: String?, catalog: ResourceCatalog, serverAddress: String
    ) -> Answer? {
        var steps = path.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        if steps.first == "" { steps.removeFirst() }
        // Allow one trailing slash, unless the path consists only of slashes.
        if steps.count > 1, steps.first != "", steps.last == "" { steps.removeLast() }
        let wantsAggregated = accept.map(asksForAggregated) ?? false
        switch (steps.first ?? "", steps.count) {
        case ("", 1): return plain(rootPaths(catalog))
        case ("api", 1):
            return wantsAggregated
                ? aggregated(catalog.groups.filter { $0.name.isEmpty }, catalog)
                : plain(versions(catalog, serverAddress))
        case ("apis", 1):
            return wantsAggregated
                ? aggregated(catalog.groups.filter { !$0.name.isEmpty }, catalog)
                : plain(groupList(catalog))
        case ("api", 2):
            return resources(GroupVersion(group: "", version: steps[1]), catalog).map(plain)
        case ("apis", 2):
            return catalog.group(named: steps[1]).flatMap { group in
                group.name.isEmpty ? nil : plain(self.group(group, withKind: true))
            }
        case ("apis", 3):
            guard !steps[1].isEmpty else { return nil }
            return resources(GroupVersion(group: steps[1], version: steps[2]), catalog).map(plain)
        default: return nil
        }
    }

    /// Whether the first supported media type in `accept` is the aggregated form.
    static func asksForAggregated(_ accept: String) -> Bool {
        for range in accept.split(separator: ",") {
            let parts = range.split(separator: ";").map { part in
                String(part.filter { $0 != " " })
            }
            guard let type = parts.first, type == "application/json" || type == "*/*" else {
                continue
            }
            if parts.contains("as=APIGroupDiscoveryList") {
                if parts.contains("g=apidiscovery.k8s.io"), parts.contains("v=v2") { return true }
                continue
            }
            return false
        }
        return false
    }

    private static func plain(_ value: Value) -> Answer {
        Answer(
            value: value, contentType: MediaType.json, entityTag: nil,
            headers: [("Cache-Control", "no-cache, private")])
    }

    private static func aggregated(
        _ groups: [ResourceCatalog.Group], _ catalog: ResourceCatalog
    ) -> Answer {
        guard catalog.resources == ResourceCatalog.shared.resources, let known = builtIn[groups]
        else {
            return makeAggregated(groups, catalog)
        }
        return known
    }

    /// The responses for `/api` and `/apis` when there are no custom resources. All clusters share them.
    private static let builtIn = Dictionary(
        uniqueKeysWithValues: [true, false].map { isCore in
            let groups = ResourceCatalog.shared.groups.filter { $0.name.isEmpty == isCore }
            return (groups, makeAggregated(groups, .shared))
        })

    private static func makeAggregated(
        _ groups: [ResourceCatalog.Group], _ catalog: ResourceCatalog
    ) -> Answer {
        let value = AggregatedDiscovery.list(groups, catalog)
        return Answer(
            value: value, contentType: aggregatedType,
            entityTag: AggregatedDiscovery.entityTag(value),
            headers: [("Cache-Control", "public"), ("Vary", "Accept")])
    }

    // MARK: Documents

    private static func versions(_ catalog: ResourceCatalog, _ address: String) -> Value {
        let versions = catalog.group(named: "")?.versions ?? []
        return [
            "kind": "APIVersions", "versions": .array(versions.map(Value.string)),
            "serverAddressByClientCIDRs": [
                ["clientCIDR": "0.0.0.0/0", "serverAddress": .string(address)]
            ],
        ]
    }

    private static func groupList(_ catalog: ResourceCatalog) -> Value {
        let groups = catalog.groups.filter { !$0.name.isEmpty }
        return [
            "kind": "APIGroupList", "apiVersion": "v1",
            "groups": .array(groups.map { group($0, withKind: false) }),
        ]
    }

    private static func group(_ group: ResourceCatalog.Group, withKind: Bool) -> Value {
        func version(_ name: String) -> Value {
            ["groupVersion": .string("\(group.name)/\(name)"), "version": .string(name)]
        }
        var value: Value = withKind ? ["kind": "APIGroup", "apiVersion": "v1"] : [:]
        value["name"] = .string(group.name)
        value["versions"] = .array(group.versions.map(version))
        value["preferredVersion"] = version(group.preferredVersion)
        return value
    }

    private static func resources(
        _ groupVersion: GroupVersion, _ catalog: ResourceCatalog
    ) -> Value? {
        guard
            catalog.group(named: groupVersion.group)?.versions.contains(groupVersion.version)
                == true
        else { return nil }
        var list: [Value] = []
        for resource in catalog.resources(in: groupVersion) {
            list.append(entry(resource))
            for subresource in resource.subresources {
                list.append(entry(subresource, of: resource))
            }
        }
        var value: Value = ["kind": "APIResourceList"]
        if !groupVersion.group.isEmpty { value["apiVersion"] = "v1" }
        value["groupVersion"] = .string(groupVersion.description)
        value["resources"] = .array(list)
        return value
    }

    private static func entry(_ resource: APIResource) -> Value {
        var entry: Value = [
            "name": .string(resource.name), "singularName": .string(resource.singularName),
            "namespaced": .bool(resource.isNamespaced), "kind": .string(resource.kind),
            "verbs": strings(resource.verbs),
        ]
        if !resource.shortNames.isEmpty { entry["shortNames"] = strings(resource.shortNames) }
        if !resource.categories.isEmpty { entry["categories"] = strings(resource.categories) }
        if !resource.storageVersionHash.isEmpty {
            entry["storageVersionHash"] = .string(resource.storageVersionHash)
        }
        return entry
    }

    private static func entry(
        _ subresource: APIResource.Subresource, of resource: APIResource
    ) -> Value {
        var entry: Value = [
            "name": .string("\(resource.name)/\(subresource.name)"), "singularName": "",
            "namespaced": .bool(resource.isNamespaced),
        ]
        if subresource.hasOwnGroup {
            entry["group"] = .string(subresource.kind.group)
            entry["version"] = .string(subresource.kind.version)
        }
        entry["kind"] = .string(subresource.kind.kind)
        entry["verbs"] = strings(subresource.verbs)
        return entry
    }

    static func strings(_ texts: [String]) -> Value { .array(texts.map(Value.string)) }

    /// The list of all served paths, which is the response to `GET /`.
    private static func rootPaths(_ catalog: ResourceCatalog) -> Value {
        var paths = otherPaths
        for group in catalog.groups {
            let base = group.name.isEmpty ? "/api" : "/apis/\(group.name)"
            paths.append(base)
            paths += group.versions.map { "\(base)/\($0)" }
        }
        for check in HealthChecks.allCases {
            paths.append("/\(check.rawValue)")
            paths += check.names.map { "/\(check.rawValue)/\($0)" }
        }
        return ["paths": strings(paths.sorted())]
    }

    private static let otherPaths = [
        "/.well-known/openid-configuration", "/apis", "/apis/", "/flagz", "/metrics",
        "/metrics/slis", "/openapi/v2", "/openapi/v3", "/openapi/v3/", "/openid/v1/jwks",
        "/statusz",
        "/version",
    ]
}
