import API
package import Cluster
import Encoding
import Phrases
import PodNetwork
import Proxy

/// Finds out which connections the cluster's network policies allow, without sending a packet.
///
/// The probe computes the `PodPolicy` of both ends as calico-node would, and evaluates these
/// policies as the network does. A peer that does not exist is represented by a placeholder. The
/// probe only reads the API server's cache, so it changes nothing and takes no simulated time.
package struct ConnectionProbe {
    private let cluster: Cluster
    private let policies: [NetworkPolicy]
    private let namespaces: [Namespace]

    /// A pod or another host at one end of a connection.
    private struct End {
        let address: IPv4Address
        var pod: Pod?
        /// A placeholder for the pod's namespace; set only if the cluster does not have that namespace.
        var newNamespace: Namespace?
    }

    /// The address and the namespace of a source or target that does not exist in the cluster.
    private struct Placeholder {
        let address: IPv4Address
        /// No real namespace can have this name.
        let namespace: String

        static let source = Self(address: IPv4Address(10, 244, 255, 253), namespace: "(source)")
        static let target = Self(address: IPv4Address(10, 244, 255, 254), namespace: "(target)")
    }

    package init(_ cluster: Cluster) {
        self.cluster = cluster
        policies = Self.objects("networkpolicies", of: cluster).map { NetworkPolicy($0) }
        namespaces = Self.objects("namespaces", of: cluster).map { Namespace($0) }
    }

    /// Checks the claim `connections`. On failure, the reason names the first connection that contradicts the claim.
    package func check(_ connections: Connections) -> ConditionOutcome {
        if namespaces.isEmpty { return .differs("the API server does not run", "API 服务器没有运行") }
        for peer in connections.sources + connections.targets {
            switch peer {
            case .workload(let workload), .foreignCopy(let workload):
                if pods(of: workload).isEmpty {
                    return .differs("there is no \(workload)", "\(workload) 不存在")
                }
            case .newPod, .address: break
            }
        }
        for (source, target) in connections.pairs {
            let sources = ends(of: source, .source)
            let targets = ends(of: target, .target)
            for port in connections.ports {
                let isAsClaimed = sources.allSatisfy { source in
                    targets.allSatisfy {
                        allows(from: source, to: $0, port) == connections.areAllowed
                    }
                }
                if isAsClaimed { continue }
                let found = Connections(
                    from: [source], to: [target], on: [port], areAllowed: !connections.areAllowed)
                return .differs(found.sentence)
            }
        }
        return .holds
    }

    private func allows(from source: End, to target: End, _ port: Connections.Port) -> Bool {
        let namespaces = namespaces + [source, target].compactMap(\.newNamespace)
        let plan = PolicyPlan(
            policies: policies, listPods: { [source, target].compactMap(\.pod) },
            namespace: { name in namespaces.first { $0.metadata.name == name } })
        func policy(of end: End) -> PodPolicy {
            guard let pod = end.pod, !pod.spec.hostNetwork else { return PodPolicy() }
            return plan.policy(of: pod) ?? PodPolicy()
        }
        return policy(of: source).allowsEgress(
            to: Endpoint(target.address, port.number), port.transport)
            && policy(of: target).allowsIngress(
                from: source.address, port: port.number, port.transport)
    }

    private func ends(of peer: Connections.Peer, _ placeholder: Placeholder) -> [End] {
        switch peer {
        case .address(let address): return [End(address: address)]
        case .workload(let workload):
            return pods(of: workload).map { pod in
                let address = pod.status.podIP.flatMap { IPv4Address($0) }
                return end(pod, at: address ?? placeholder.address)
            }
        case .foreignCopy(let workload):
            return pods(of: workload).prefix(1).flatMap { pod in
                ends(
                    of: .newPod(labels: pod.metadata.labels, in: .newNamespace(labels: [:])),
                    placeholder)
            }
        case .newPod(let labels, let home):
            var namespace: Namespace
            switch home {
            case .namespace(let name): namespace = Namespace(name: name)
            case .newNamespace(let labels):
                namespace = Namespace(name: placeholder.namespace)
                namespace.metadata.labels = labels
            }
            let name = namespace.metadata.name
            namespace.metadata.labels["kubernetes.io/metadata.name"] = name
            var pod = Pod(namespace: name, name: "new")
            pod.metadata.labels = labels
            var end = end(pod, at: placeholder.address)
            end.newNamespace = namespace
            return [end]
        }
    }

    /// The connection end for `pod`, as if the pod were running with the IP `address`.
    private func end(_ pod: Pod, at address: IPv4Address) -> End {
        var pod = pod
        pod.value["status"] = ["podIP": .string(address.description)]
        return End(address: address, pod: pod)
    }

    /// The pods of `workload`, or a pod built from its template if it has none. Empty if the
    /// workload does not exist.
    private func pods(of workload: Connections.Workload) -> [Pod] {
        let object = Self.objects(workload.kind, of: cluster, in: workload.namespace).first {
            $0["metadata"]["name"].string == workload.name
        }
        guard let object else { return [] }
        guard let template = object["spec"]["template"] else { return [Pod(object)] }
        let selector = LabelSelector(object["spec"]["selector"] ?? [:])
        let pods = Self.objects("pods", of: cluster, in: workload.namespace).filter {
            $0["metadata"]["ownerReferences"] != nil && $0["metadata"]["deletionTimestamp"] == nil
        }.map { Pod($0) }.filter { selector.selects($0.metadata) }
        var planned = Pod(template)
        planned.metadata.namespace = workload.namespace
        return pods.isEmpty ? [planned] : pods
    }

    private static func objects(_ kind: String, of cluster: Cluster, in namespace: String = "")
        -> [Value]
    {
        ResourceCatalog.shared.resource(called: kind).map {
            cluster.cachedObjects($0, namespace: namespace)
        } ?? []
    }
}
