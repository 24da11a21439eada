package import API
import Encoding

/// The built-in resources that remain enabled after `--runtime-config` is applied.
///
/// Upstream: kubernetes apiserver/pkg/server/resourceconfig/helpers.go.
package struct RuntimeConfig: Sendable {
    package private(set) var catalog = ResourceCatalog.shared
    /// The keys that enable APIs that Kubarium does not have.
    package private(set) var missing: [String] = []

    /// Upstream's message for a value that is not a boolean.
    package struct Failure: Error, CustomStringConvertible { package let description: String }

    /// `items` are `api/all`, `GROUP/VERSION` or `GROUP/VERSION/RESOURCE`, each with its value.
    package init(_ items: [(key: String, value: String)]) throws(Failure) {
        var choices: [String: Bool] = [:]
        for (key, text) in items {
            guard let isOn = text.isEmpty ? true : GoText.bool(text) else {
                throw Failure(
                    description:
                        "invalid value of \(key): \(text), err: strconv.ParseBool: parsing "
                        + "\(GoText.quoted(text)): invalid syntax")
            }
            choices[key == "v1" || key == "api/v1" ? "/v1" : key] = isOn
        }
        if choices.isEmpty { return }
        var known: Set<String> = []
        let resources = catalog.resources.filter { resource in
            let version = "\(resource.group)/\(resource.version)"
            let keys = ["\(version)/\(resource.name)", version, "api/ga", "api/all"]
            known.formUnion(keys.prefix(3))
            return keys.lazy.compactMap { choices[$0] }.first ?? true
        }
        missing = choices.filter { $0.value && !known.contains($0.key) }.keys.sorted()
        let groups = catalog.groups.compactMap { group -> ResourceCatalog.Group? in
            let versions = group.versions.filter { version in
                resources.contains { $0.group == group.name && $0.version == version }
            }
            return versions.first.map { first in
                let keeps = versions.contains(group.preferredVersion)
                return .init(
                    name: group.name, versions: versions,
                    preferredVersion: keeps ? group.preferredVersion : first)
            }
        }
        catalog = ResourceCatalog(groups: groups, resources: resources)
    }
}
