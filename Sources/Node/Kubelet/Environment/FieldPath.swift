import API
import Encoding
import Simulation

/// The values of the downward API: a pod's fields and its containers' resources.
///
/// Upstream: kubernetes pkg/fieldpath/fieldpath.go, pkg/api/v1/resource/helpers.go.
struct DownwardSource: Sendable {
    /// The pod, including the annotations that the kubelet adds only in memory.
    var pod: Pod
    var podIPs: [String]
    var hostIP: String
    /// The node's allocatable resources, used as the default if neither the container nor the pod sets a limit.
    var allocatable: [String: Quantity]

    /// The value of a field as text; nil if the downward API has no such field.
    func field(_ path: String) -> String? {
        let metadata = pod.metadata
        if let (map, key) = Self.subscripted(path) {
            switch map {
            case "metadata.labels": return metadata.label(key) ?? ""
            case "metadata.annotations": return metadata.annotation(key) ?? ""
            default: return nil
            }
        }
        switch path {
        case "metadata.name": return metadata.name
        case "metadata.namespace": return metadata.namespace
        case "metadata.uid": return metadata.uid
        case "metadata.labels": return Self.format(metadata.labels)
        case "metadata.annotations": return Self.format(metadata.annotations)
        case "spec.nodeName": return pod.spec.nodeName ?? ""
        case "spec.serviceAccountName": return pod.spec.serviceAccountName
        case "status.hostIP", "status.hostIPs": return hostIP
        case "status.podIP": return podIPs.first ?? ""
        case "status.podIPs": return podIPs.joined(separator: ",")
        default: return nil
        }
    }

    /// The value of a container's resource request or limit, as text.
    ///
    /// - Throws: If the container or the resource is unknown.
    func resource(_ selector: ResourceFieldSelector, ownContainer: Container?)
        throws(KubeletFailure) -> String
    {
        let name = selector.containerName ?? ""
        let all = pod.spec.containers + pod.spec.initContainers
        guard let container = name.isEmpty ? ownContainer : all.first(where: { $0.name == name })
        else { throw .config("container \(name) not found") }
        let parts = selector.resource.split(separator: ".", maxSplits: 1).map(String.init)
        let amount: Quantity?
        switch (parts.first, parts.count) {
        case ("requests", 2): amount = container.resources.requests[parts[1]]
        case ("limits", 2):
            // A limit of zero is treated as unset.
            amount = [container.resources.limits, pod.spec.resources?.limits ?? [:], allocatable]
                .compactMap { $0[parts[1]] }.first { $0 != .zero }
        default: throw .config("unsupported container resource : \(selector.resource)")
        }
        let counted = (amount ?? .zero).counted(in: selector.divisor, isCPU: parts[1] == "cpu")
        return String(counted)
    }

    /// Formats a map as sorted `key="value"` lines, without a final newline.
    static func format(_ map: [String: String]) -> String {
        map.sorted { $0.key < $1.key }.map { "\($0.key)=\(GoText.quoted($0.value))" }
            .joined(separator: "\n")
    }

    /// Splits a path such as `metadata.labels['app']` into the map and the key.
    static func subscripted(_ path: String) -> (map: String, key: String)? {
        guard path.hasSuffix("']"), let open = path.firstIndex(of: "[") else { return nil }
        let inner = path[path.index(after: open)...].dropLast()
        guard inner.count >= 2, inner.first == "'" else { return nil }
        return (String(path[..<open]), String(inner.dropFirst().dropLast()))
    }
}
