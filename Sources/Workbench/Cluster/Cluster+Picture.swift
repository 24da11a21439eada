package import API
import APIServer
import Encoding
import Etcd
import Kinds
import PodNetwork
package import Simulation

/// What the page draws and `why` reads. Reading it sends no request, so a session replays the same with and without a page.
extension Cluster {
    /// **Unit**: nodes, pods of a node, Services, and endpoints of a Service.
    private static let drawnMax = 24

    private func cached<Kind: APIObject>(_: Kind.Type) -> [Kind] {
        apiServer?.registry.cachedList(Kind.resource).map { Kind($0) } ?? []
    }

    /// An object as the API server's cache has it.
    package func cachedObject(_ resource: APIResource, namespace: String, name: String) -> Value? {
        apiServer?.registry.cached(resource.groupVersionResource, namespace: namespace, name: name)
    }

    /// The objects of a resource as the API server's cache has them, in the order of their keys.
    package func cachedObjects(_ resource: APIResource, namespace: String = "") -> [Value] {
        apiServer?.registry.cachedList(resource.groupVersionResource, namespace: namespace) ?? []
    }

    /// The nodes with their pods, and the pods that have no node yet.
    package var nodesPicture: Value {
        let byNode = Dictionary(grouping: cached(Pod.self)) { $0.spec.nodeName ?? "" }
        func box(_ name: String, status: String) -> Value {
            let pods = byNode[name] ?? []
            let drawn = pods.prefix(Self.drawnMax).map { pod -> Value in
                [
                    "name": .string(pod.metadata.name),
                    "namespace": .string(pod.metadata.namespace),
                    "status": .string(pod.printedStatus), "ready": .bool(pod.isReady),
                    "component": pod.value["metadata"]["labels"]["component"] ?? "",
                ]
            }
            return [
                "name": .string(name), "status": .string(status), "pods": .array(drawn),
                "more": Value(count: pods.count - drawn.count),
                "isMaster": .bool(name == controlPlane.plan.name),
            ]
        }
        let nodes = cached(Node.self)
        let boxes = nodes.prefix(Self.drawnMax).map {
            box(
                $0.metadata.name,
                status: ($0.status[condition: "Ready"]?.status == "True" ? "Ready" : "NotReady")
                    + ($0.value["spec"]["unschedulable"] == true ? ", cordoned" : ""))
        }
        return [
            "isServing": .bool(apiServer != nil), "nodes": .array(boxes),
            "more": Value(count: nodes.count - boxes.count), "waiting": box("", status: ""),
        ]
    }

    /// For each Service, its ready pods and the connections that the nodes' packet rules have lately sent to each.
    package var trafficPicture: Value {
        let services = cached(Service.self).filter {
            $0.metadata.namespace != "kube-system" && !$0.spec.selector.isEmpty
        }.prefix(Self.drawnMax)
        let flows = services.isEmpty ? [] : machines.flatMap { network.rules(of: $0.network).flows }
        return .array(
            services.map { service in
                let (address, nodePorts) = (
                    IPv4Address(service.spec.clusterIP), service.spec.ports.map(\.nodePort)
                )
                let own = flows.filter {
                    $0.original.destination.address == address
                        || nodePorts.contains($0.original.destination.port)
                }
                let last = own.max { $0.expiry < $1.expiry }?.translated.destination.address
                let endpoints = apiServer?.registry.cached(
                    Endpoints.resource, namespace: service.metadata.namespace,
                    name: service.metadata.name)
                let pods = (endpoints?.list("subsets") ?? []).flatMap { $0.list("addresses") }
                    .prefix(Self.drawnMax).map { endpoint -> Value in
                        let address = IPv4Address(endpoint.text("ip"))
                        return [
                            "name": endpoint["targetRef"]["name"] ?? "",
                            "count": Value(
                                count: own.count { $0.translated.destination.address == address }),
                            "isLast": .bool(last == address),
                        ]
                    }
                return [
                    "name": .string(service.metadata.name),
                    "address": .string(service.spec.clusterIP), "pods": .array(pods),
                ]
            })
    }

    /// The members of an etcd of several, each with the terms of its last log entries.
    package var raftPicture: Value {
        .array(
            (etcdGroup?.names ?? []).map { name in
                guard let member = etcdGroup?.member(name), let standing = member.standing else {
                    return ["name": .string(name), "role": "down", "log": []]
                }
                let log = member.lastEntries(6).map { entry -> Value in
                    [
                        "index": .int(Int64(entry.index)), "term": .int(Int64(entry.term)),
                        "isCommitted": .bool(entry.index <= standing.commitIndex),
                    ]
                }
                return [
                    "name": .string(name), "role": .string("\(standing.role)"),
                    "term": .int(Int64(standing.term)), "log": .array(log),
                ]
            })
    }

    /// The request that `trace` shows, if it was sent since `instant`.
    package func requestPicture(since instant: SimulatedInstant) -> Value? {
        guard let trace = apiServer?.traces.last, trace.received >= instant else { return nil }
        var picture: Value = [
            "request": .string(String(trace.request.prefix(300))),
            "status": Value(count: trace.status ?? 0), "stages": [:],
            "refusedBy": .string(trace.refusedBy?.rawValue ?? ""),
        ]
        for step in trace.steps {
            picture["stages"][step.stage] = .array(
                (picture["stages"][step.stage].array ?? []) + [
                    .string(String(step.text.prefix(300)))
                ])
        }
        return picture
    }
}
