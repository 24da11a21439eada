import API
import Client
import Encoding
import PromQL

/// Lists a cluster's objects as possible targets, with the `__meta_kubernetes_` labels of upstream.
///
/// Prometheus lists objects before each round of scrapes instead of watching them.
struct Discovery: Sendable {
    private enum Role: String { case pod, node, service, endpoints }

    private let role: Role
    private let namespaces: [String]

    init(_ entry: Value) throws {
        let name = try entry.having("role namespaces")["role"].string ?? ""
        guard let role = Role(rawValue: name) else {
            throw QueryError("the role \(GoText.quoted(name)) is not supported by Kubarium")
        }
        self.role = role
        namespaces = entry["namespaces"]?.texts("names") ?? [""]
    }

    func targets(_ client: KubeClient) async throws(Status) -> [Labels] {
        func all<Kind: APIObject>(_: Kind.Type) async throws(Status) -> [Kind] {
            var objects: [Kind] = []
            for namespace in namespaces {
                objects += try await client.list(Kind.self, namespace: namespace).items
            }
            return objects
        }
        switch role {
        case .pod: return try await all(Pod.self).flatMap(Self.targets(of:))
        case .node:
            return try await all(Node.self).map {
                Self.target($0.kubeletAddress, Self.meta($0)).merging(["instance": $0.metadata.name]
                )
            }
        case .service: return try await all(Service.self).flatMap(Self.targets(of:))
        case .endpoints:
            let services = Dictionary(try await all(Service.self).map { ($0.namespacedName, $0) }) {
                $1
            }
            let pods = Dictionary(try await all(Pod.self).map { ($0.metadata.uid, $0) }) { $1 }
            return try await all(Endpoints.self).flatMap {
                Self.targets(of: $0, services[$0.namespacedName], pods)
            }
        }
    }

    private typealias Meta = [(name: String, value: Value?)]

    private static func target(_ address: String, _ meta: Meta) -> Labels {
        var labels = Labels(["__address__": address])
        for (name, value) in meta { labels["__meta_kubernetes_" + name] = value?.scalarText ?? "" }
        return labels
    }

    private static func meta<Kind: APIObject>(_ object: Kind) -> Meta {
        let kind = Kind.kind.lowercased()
        let metadata = object.value["metadata"]
        var meta: Meta = [("namespace", metadata["namespace"]), (kind + "_name", metadata["name"])]
        for word in ["label", "annotation"] {
            for (key, value) in metadata[word + "s"].object ?? Object() {
                let name = labelName(key)
                meta += [
                    ("\(kind)_\(word)_\(name)", value), ("\(kind)_\(word)present_\(name)", true),
                ]
            }
        }
        return meta
    }

    /// Replaces each character of the ASCII string `key` that is not a letter or a digit with `_`.
    private static func labelName(_ key: String) -> String {
        let bytes = key.utf8.map { byte in
            switch Unicode.Scalar(byte) {
            case "a"..."z", "A"..."Z", "0"..."9": byte
            default: UInt8(ascii: "_")
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func podMeta(_ pod: Pod) -> Meta {
        let status = pod.value["status"]
        let own: Meta = [
            ("pod_ip", status["podIP"]), ("pod_host_ip", status["hostIP"]),
            ("pod_phase", status["phase"]), ("pod_ready", .bool(pod.isReady)),
            ("pod_node_name", pod.value["spec"]["nodeName"]),
            ("pod_uid", .string(pod.metadata.uid)),
        ]
        return meta(pod) + own
    }

    /// One target for each container port. A container without ports gets one target without a port.
    private static func targets(of pod: Pod) -> [Labels] {
        guard let address = pod.value["status"]["podIP"].string else { return [] }
        let shared = podMeta(pod)
        return pod.spec.containers.flatMap { container in
            (container.value["ports"].array ?? [[:]]).map { port in
                let own: Meta = [
                    ("pod_container_name", .string(container.name)),
                    ("pod_container_port_name", port["name"]),
                    ("pod_container_port_number", port["containerPort"]),
                    ("pod_container_port_protocol", port["protocol"]),
                ]
                return target(
                    address + (port["containerPort"].int.map { ":\($0)" } ?? ""), shared + own
                )
            }
        }
    }

    private static func targets(of service: Service) -> [Labels] {
        service.spec.ports.map { port in
            let own: Meta = [
                ("service_port_name", port.value["name"]),
                ("service_port_protocol", port.value["protocol"]),
                ("service_cluster_ip", service.spec.value["clusterIP"]),
                ("service_type", service.spec.value["type"]),
            ]
            return target(
                "\(service.metadata.name).\(service.metadata.namespace).svc:\(port.port)",
                meta(service) + own)
        }
    }

    /// The targets for the addresses in `endpoints`. `pods` is keyed by UID.
    private static func targets(of endpoints: Endpoints, _ service: Service?, _ pods: [String: Pod])
        -> [Labels]
    {
        let shared = meta(endpoints) + (service.map { meta($0) } ?? [])
        return (endpoints.value["subsets"].array ?? []).flatMap { subset in
            ["addresses", "notReadyAddresses"].flatMap { list in
                (subset[list].array ?? []).flatMap { address in
                    (subset["ports"].array ?? []).map { port in
                        let own: Meta = [
                            ("endpoint_ready", .bool(list == "addresses")),
                            ("endpoint_port_name", port["name"]),
                            ("endpoint_port_protocol", port["protocol"]),
                            ("endpoint_node_name", address["nodeName"]),
                        ]
                        let pod = pods[address["targetRef"]["uid"].string ?? ""].map(podMeta) ?? []
                        return target(
                            "\(address["ip"].string ?? ""):\(port["port"].int ?? 0)",
                            shared + own + pod)
                    }
                }
            }
        }
    }
}
