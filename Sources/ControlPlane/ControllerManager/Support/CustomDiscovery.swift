import API
import Client

/// Uses discovery to find the resources that the API server serves besides the built-in ones.
///
/// Upstream: kubernetes client-go/discovery ServerPreferredResources.
struct CustomDiscovery {
    /// The resources of all non-built-in groups. Each resource is listed in its most preferred version.
    private(set) var resources: [APIResource] = []
    /// The groups that did not answer, for example because the server behind their APIService is down.
    private(set) var failedGroups: [GroupVersion] = []

    /// Queries all groups, or just the group named by `only`. If one group fails, the others are still read.
    init(_ client: KubeClient, only: String? = nil) async throws(Status) {
        let groups = try await client.value("GET", "/apis")["groups"].array ?? []
        for group in groups {
            let name = group["name"].string ?? ""
            guard ResourceCatalog.shared.group(named: name) == nil, name == only ?? name else {
                continue
            }
            var known: Set<String> = []
            // The server lists the preferred version first.
            for version in group["versions"].array ?? [] {
                let place = GroupVersion(group: name, version: version["version"].string ?? "")
                do throws(Status) {
                    resources += try await Self.resources(in: place, client).filter {
                        known.insert($0.name).inserted
                    }
                } catch {
                    failedGroups.append(place)
                }
            }
        }
    }

    /// Returns no resources if the group no longer exists.
    private static func resources(
        in place: GroupVersion, _ client: KubeClient
    ) async throws(Status) -> [APIResource] {
        let document: Value
        do throws(Status) {
            document = try await client.value("GET", "/apis/\(place)")
        } catch {
            guard error.code == 404 else { throw error }
            return []
        }
        var resources: [APIResource] = []
        for entry in document["resources"].array ?? [] {
            guard let name = entry["name"].string, !name.contains("/") else { continue }
            resources.append(
                APIResource(
                    group: place.group, version: place.version, name: name,
                    singularName: entry["singularName"].string ?? "",
                    kind: entry["kind"].string ?? "",
                    isNamespaced: entry["namespaced"].bool ?? false,
                    verbs: (entry["verbs"].array ?? []).compactMap(\.string)))
        }
        return resources
    }
}
