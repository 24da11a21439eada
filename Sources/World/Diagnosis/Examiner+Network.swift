import API
import Cluster
import ControllerManager
import Encoding
import Phrases
package import PodNetwork
import Simulation

/// Connections and look-ups that have failed.
extension Examiner {
    /// Explains why a program's request or connection failed; nil if it succeeded.
    package func conclusion(about exchange: Exchange) -> Conclusion? {
        let program = exchange.program
        switch exchange.failure {
        case nil: return nil
        case .request(let request): return examine(request)
        case .connection(let journey):
            let target = exchange.connections.first?.dialled ?? journey.dialled
            return examine(journey).explaining(
                Phrase(
                    "\(program) on \(exchange.host) got no connection to \(target).",
                    "\(exchange.host) 上的 \(program) 没能连上 \(target)。"))
        case .lookup: return lookupFault(of: exchange)
        case .noAnswer(let reason):
            let plain =
                cluster.topology.isBare && reason.contains("unknown authority")
                ? Conclusion(
                    Phrase(
                        "The kubeconfig trusts another authority than the cluster's. Each `kubeadm init` makes a new one, so copy admin.conf again.",
                        "kubeconfig 信任的证书颁发机构不是这个集群的。每次 `kubeadm init` 都会生成新的证书颁发机构，请重新复制 admin.conf。"
                    ),
                    see: "diff ~/.kube/config /etc/kubernetes/admin.conf")
                : Conclusion(
                    Phrase(reason),
                    see: reason.contains("x509")
                        ? "kubeadm certs check-expiration" : "kubectl config view")
            let cut = cluster.topology.isStacked ? balancerFault ?? minority : nil
            return outage
                ?? (reason.contains("x509") ? plain : cut ?? plain)
                .explaining(
                    Phrase(
                        "\(program) got no answer from the API server.",
                        "\(program) 没有得到 API 服务器的响应。"))
        case .distrust(let reason):
            return Conclusion(
                Phrase(
                    "It does not trust the server's certificate: \(reason). --cacert names the authority to trust.",
                    "它不信任服务器的证书：\(reason)。--cacert 可以指定要信任的证书颁发机构。")
            )
            .explaining(
                Phrase(
                    "\(program) has ended the connection before it sent a request.",
                    "\(program) 在发送请求之前就断开了连接。"))
        case .etcd(let endpoint):
            return etcdFault(at: endpoint).explaining(
                Phrase(
                    "The call of \(program) to \(endpoint) has failed.",
                    "\(program) 对 \(endpoint) 的调用失败了。"))
        }
    }

    private func etcdFault(at endpoint: String) -> Conclusion {
        let own = Conclusion(
            Phrase(
                "etcd runs and can write. So the call itself was refused: its error says why.",
                "etcd 在运行且可以写入，所以被拒绝的是这次调用本身：原因见它的错误信息。"))
        guard let sides = EtcdSides(cluster) else { return stopped(.etcd) ?? own }
        let host = endpoint.prefix { $0 != ":" }
        let hosts =
            sides.isStacked
            ? cluster.machines.map { (name: $0.plan.name, address: $0.plan.address) }
            : cluster.topology.etcdHosts.map { (name: $0.name, address: $0.address) }
        guard
            let name = hosts.first(where: { $0.name == host || $0.address.description == host })?
                .name
        else { return (sides.isStacked ? storeFault ?? minority : nil) ?? own }
        guard let side = sides.sides.first(where: { $0.contains(name) }) else {
            let machine = sides.isStacked ? cluster.node(name) : nil
            return machine.flatMap { stopped(.etcd, on: $0) }
                ?? Conclusion(
                    Phrase(
                        "The member \(name) is down, or has been removed.", "成员 \(name) 已停止或已被移除。"),
                    see: "draw raft")
        }
        return quorumFault(of: side, sides) ?? own
    }

    private func lookupFault(of exchange: Exchange) -> Conclusion {
        // The resolver also tries each suffix of its search path, so take the shortest name.
        let tried = exchange.lookups.map(\.name)
        let name = tried.min { $0.count < $1.count } ?? ""
        let symptom = Phrase(
            "\(exchange.program) on \(exchange.host) got no address for \(name).",
            "\(exchange.host) 上的 \(exchange.program) 没有查到 \(name) 的地址。")
        if let question = exchange.question, !question.hasArrived {
            return examine(question).explaining(
                Phrase(
                    "The name server \(question.dialled.address) does not answer.",
                    "域名服务器 \(question.dialled.address) 没有响应。")
            ).explaining(symptom)
        }
        let label = String(name.prefix { $0 != "." })
        let services = reader.items(.service).filter { $0.name == label }
        let reason: Conclusion
        if exchange.lookups.allSatisfy({ $0.outcome == .failed }) {
            reason = Conclusion(
                Phrase(
                    "The name server has answered with an error, or not at all.",
                    "域名服务器返回了错误，或没有回答。"), see: "kubectl logs -n kube-system deploy/coredns")
        } else if let service = services.first,
            exchange.question?.dialled.address != cluster.topology.dnsService
        {
            reason = Conclusion(
                Phrase(
                    "It does not ask the cluster's DNS, which alone knows Services. \(service.title) has the address \(service.spec.text("clusterIP")).",
                    "它询问的不是集群 DNS，而只有集群 DNS 认识 Service。\(service.title) 的地址是 \(service.spec.text("clusterIP"))。"
                ))
        } else if let service = services.first(where: { service in
            tried.contains { $0.hasPrefix("\(label).\(service.namespace).svc.") }
        }) {
            reason =
                endpointFault(of: service)
                ?? Conclusion(
                    Phrase(
                        "\(service.title) exists now, but CoreDNS had no record for it.",
                        "\(service.title) 现在存在，但当时 CoreDNS 没有它的记录。"))
        } else if let service = services.first {
            reason = Conclusion(
                Phrase(
                    "\(service.title) is in the namespace \(service.namespace). From another one its name is \(label).\(service.namespace).",
                    "\(service.title) 在命名空间 \(service.namespace) 中；从别的命名空间要用 \(label).\(service.namespace)。"
                ))
        } else {
            reason = Conclusion(
                Phrase(
                    "No Service is called \(label), and no name server knows \(name).",
                    "没有名为 \(label) 的 Service，域名服务器也不认识 \(name)。"), see: "kubectl get services -A")
        }
        return reason.explaining(symptom)
    }

    /// Returns the Service whose address or node port the sender connected to.
    package func service(dialledIn journey: Journey) -> Item? {
        reader.items(.service).first { Self.isDialled($0, in: journey) }
    }

    static func isDialled(_ service: Item, in journey: Journey) -> Bool {
        let external = service.status["loadBalancer"]?.list("ingress").map { $0.text("ip") } ?? []
        return ([service.spec.text("clusterIP")] + external).contains(
            journey.dialled.address.description)
            || service.spec.list("ports").contains { $0["nodePort"].int == journey.dialled.port }
    }

    /// Why the packet of `journey` did not arrive.
    func examine(_ journey: Journey) -> Conclusion {
        let target = journey.target
        let host = journey.end.host
        let service = service(dialledIn: journey)
        let pod = reader.pod(at: target.address.description)
        if let service, journey.rewrites.isEmpty {
            let ports = service.spec.list("ports").filter {
                [$0["port"].int, $0["nodePort"].int].contains(journey.dialled.port)
            }
            let port = journey.dialled.port
            let sent = journey.transport.rawValue
            guard let served = ports.first?.text("protocol") else {
                return Self.noSuchPort(String(port), of: service)
            }
            if !ports.contains(where: { $0.text("protocol") == sent }) {
                return Conclusion(
                    Phrase(
                        "Port \(port) of \(service.title) has the protocol \(served), and this was \(sent).",
                        "\(service.title) 的端口 \(port) 使用 \(served) 协议，而这次用的是 \(sent)。"),
                    see: "kubectl get \(service.argument)")
            }
        }
        switch journey.end {
        case .accepted: return Conclusion(fine: "\(target)")
        case .egressPolicy:
            return policyFault(
                .egress, on: reader.pod(at: journey.source.address.description),
                peer: pod?.title ?? "\(target.address)", port: target.port)
        case .ingressPolicy:
            let sender = reader.pod(at: journey.source.address.description)
            return policyFault(
                .ingress, on: pod, peer: sender?.title ?? journey.sourceHost, port: target.port)
        case .rejected(_, let chain), .dropped(_, let chain):
            if let fault = service.flatMap(endpointFault) { return fault }
            if let service,
                [service.spec["externalTrafficPolicy"], service.spec["internalTrafficPolicy"]]
                    .contains("Local"),
                !reader.pods(behind: service).contains(where: { $0.spec.text("nodeName") == host })
            {
                return Conclusion(
                    Phrase(
                        "\(service.title) has the traffic policy Local, and none of its pods runs on \(host).",
                        "\(service.title) 的流量策略是 Local，而 \(host) 上没有它的 Pod。"))
            }
            let name = chain ?? "IPVS"
            let isDropped = journey.end == .dropped(host: host, chain: chain)
            return Conclusion(
                Phrase(
                    "A packet rule in the chain \(name) on \(host) \(isDropped ? "drops" : "rejects") it.",
                    "\(host) 上 \(name) 链中的一条规则\(isDropped ? "丢弃" : "拒绝")了它。"),
                see: "ssh \(host) iptables-save")
        case .nobodyListens(_, let listening):
            if target.port == cluster.topology.apiPort, let outage { return outage }
            if let service,
                let fault = endpointFault(of: service)
                    ?? (journey.rewrites.isEmpty ? ruleFault(of: service, on: host) : nil)
            {
                return fault
            }
            if let fault = pod.flatMap({ examine($0).fault }) { return fault }
            let owner = pod?.title ?? (target.address.isLoopback ? "localhost" : host)
            return Conclusion(
                Phrase("Nothing accepts connections at \(target): ", "\(target) 上没有程序接受连接：")
                    + Self.listeners(listening, of: owner, wanted: target.port))
        case .unknownAddress:
            if let service, journey.rewrites.isEmpty {
                return endpointFault(of: service) ?? ruleFault(of: service, on: journey.sourceHost)
            }
            if let pod {
                return nodeFault(of: pod)
                    ?? Conclusion(
                        Phrase(
                            "\(host) has no route to \(pod.title) at \(target.address).",
                            "\(host) 没有通向 \(pod.title)（\(target.address)）的路由。"),
                        see: "ssh \(host) ip route")
            }
            return service.flatMap { _ in
                stopped(.controllerManager) ?? switchedOff(.endpointslice)
                    ?? proxyFault(on: journey.sourceHost)
            }
                ?? Conclusion(
                    Phrase(
                        "No machine, pod or Service has the address \(target.address).",
                        "没有机器、Pod 或 Service 使用地址 \(target.address)。"),
                    see: "kubectl get pods,services -A -o wide")
        case .hostDown:
            return cluster.node(host).flatMap(machineFault)
                ?? Conclusion(
                    Phrase(
                        "A network interface on the way, at \(host), is down.",
                        "途经的网络接口（位于 \(host)）处于关闭状态。"), see: "ssh \(host) ip link")
        case .cut(_, let other):
            return Conclusion(
                Phrase(
                    "The network between \(host) and \(other) is cut.",
                    "\(host) 与 \(other) 之间的网络被切断了。"), see: "heal")
        case .notForwarded:
            return Conclusion(
                Phrase(
                    "\(host) does not pass the packet on, because net.ipv4.ip_forward is 0.",
                    "\(host) 不转发这个包，因为 net.ipv4.ip_forward 为 0。"),
                see: "ssh \(host) sysctl net.ipv4.ip_forward")
        case .noWayBack:
            return Conclusion(
                Phrase(
                    "The packet arrives, but \(host) has no route for the answer.",
                    "数据包能到达，但 \(host) 没有返回的路由。"), see: "ssh \(host) ip route")
        }
    }

    /// Why `host` has no rule for a Service that has endpoints.
    private func ruleFault(of service: Item, on host: String) -> Conclusion {
        proxyFault(on: host)
            ?? Conclusion(
                Phrase(
                    "\(host) had no packet rule for \(service.title). kube-proxy writes the rules when a Service changes, or when it starts.",
                    "\(host) 上当时没有 \(service.title) 的规则。kube-proxy 只在 Service 变化或自己启动时写规则。"),
                see: "ssh \(host) iptables-save -t nat")
    }

    enum Direction: String { case ingress = "Ingress", egress = "Egress" }

    /// Returns the network policies that restrict the traffic of `pod` in `direction`.
    func policies(_ direction: Direction, on pod: Item) -> [Item] {
        reader.items(.networkPolicy, in: pod.namespace).filter { policy in
            let typed = NetworkPolicy(policy.value)
            return typed.policyTypes.contains(direction.rawValue)
                && typed.podSelector.selects(pod.metadata)
        }
    }

    private func policyFault(_ direction: Direction, on pod: Item?, peer: String, port: Int)
        -> Conclusion
    {
        let policies = pod.map { self.policies(direction, on: $0) } ?? []
        guard let pod, let first = policies.first else {
            return Conclusion(
                Phrase(
                    "A NetworkPolicy has dropped it, and that policy or its pod is gone by now.",
                    "它被一条 NetworkPolicy 丢弃；该策略或对应的 Pod 现在已不存在。"))
        }
        let names = policies.map(\.title).joined(separator: ", ")
        return Conclusion(
            direction == .ingress
                ? Phrase(
                    "\(names) selects \(pod.title), and no ingress rule lets \(peer) in on port \(port).",
                    "\(names) 选中了 \(pod.title)，没有 ingress 规则允许 \(peer) 连入端口 \(port)。")
                : Phrase(
                    "\(names) selects \(pod.title), and no egress rule lets it out to \(peer) on port \(port).",
                    "\(names) 选中了 \(pod.title)，没有 egress 规则允许它连接 \(peer) 的端口 \(port)。"),
            see: "kubectl describe \(first.argument)")
    }
}
