import API
import Cluster
import Encoding
package import Phrases
import PodNetwork
import Simulation

/// Services and Ingresses.
extension Examiner {
    func examine(service: Item) -> Conclusion {
        if let fault = endpointFault(of: service) { return fault }
        if let journey = failedConnection(to: service) {
            return examine(journey).explaining(
                Phrase(
                    "The last connection to \(service.title) has failed.",
                    "上一次到 \(service.title) 的连接失败了。"))
        }
        if service.spec.text("type") == "ExternalName" {
            let name = service.spec.text("externalName")
            return Conclusion(
                fine: Phrase(
                    "\(service.title) is only a name in DNS for \(name).",
                    "\(service.title) 只是 \(name) 在 DNS 中的别名。"))
        }
        let count = readyEndpoints(of: service)
        let state = Phrase(
            "\(service.title) has \(count) ready endpoint\(count == 1 ? "" : "s").",
            "\(service.title) 有 \(count) 个就绪的端点。")
        let policies =
            reader.pods(behind: service).first.map { self.policies(.ingress, on: $0) } ?? []
        let names = policies.map(\.title).joined(separator: ", ")
        if !policies.isEmpty, policies.allSatisfy({ $0.spec.list("ingress").isEmpty }) {
            return Conclusion(
                Phrase(
                    "\(names) selects its pods and has no ingress rule, so no other pod gets through.",
                    "\(names) 选中了它的 Pod 且没有 ingress 规则，其他 Pod 都无法连入。")
            ).explaining(state)
        }
        if service.spec.text("type") == "LoadBalancer",
            service.status["loadBalancer"]?.list("ingress").isEmpty != false
        {
            return Conclusion(
                Phrase(
                    "Its external address is pending: no cloud provider or add-on, such as MetalLB with a pool, has given it one.",
                    "外部地址仍是 pending：没有云厂商或附加组件（如带地址池的 MetalLB）为它分配地址。"),
                see: reader.items(.node).contains { $0.name == "minikube" }
                    ? "minikube tunnel &" : nil
            ).explaining(state)
        }
        if !Service(service.value).spec.isHeadless, let fault = proxyFault(on: nil) {
            return fault.explaining(state)
        }
        return Conclusion(
            fine: state
                + (policies.isEmpty
                    ? "" : Phrase(" \(names) limits who may connect.", "\(names) 限制了谁可以连入。")))
    }

    private func readyEndpoints(of service: Item) -> Int {
        reader.endpoints(of: service).count { $0["conditions"]["ready"] != false }
    }

    /// Explains why a connection to `service` would reach no program; nil if it would. Network policies are ignored.
    package func whyUnanswered(_ service: Item) -> Phrase? { endpointFault(of: service)?.cause }

    /// Why the Service has no pod that would accept a connection; nil if it has one.
    func endpointFault(of service: Item) -> Conclusion? {
        if service.spec.text("type") == "ExternalName" { return nil }
        let none = Phrase("\(service.title) has no ready endpoint.", "\(service.title) 没有就绪的端点。")
        if service.selector.isEmpty {
            if readyEndpoints(of: service) > 0 { return nil }
            return Conclusion(
                Phrase(
                    "It has no selector, and nobody has written an EndpointSlice for it.",
                    "它没有选择器，也没有人为它写 EndpointSlice。")
            ).explaining(none)
        }
        let pods = reader.pods(behind: service)
        if pods.isEmpty { return selectorFault(of: service).explaining(none) }
        let serving = pods.filter {
            Pod($0.value).isReady || service.spec["publishNotReadyAddresses"] == true
        }
        if serving.isEmpty { return (fault(among: pods) ?? underWay(service)).explaining(none) }
        for pod in serving {
            for port in service.spec.list("ports") {
                if let fault = portFault(port, of: service, at: pod) { return fault }
            }
        }
        return readyEndpoints(of: service) > 0 ? nil : lagging(service).explaining(none)
    }

    private func selectorFault(of service: Item) -> Conclusion {
        let selector = service.selector
        let owners = [Item.Kind.deployment, .statefulSet, .daemonSet].flatMap {
            reader.items($0, in: service.namespace)
        }
        if let owner = owners.first(where: {
            Item($0.spec["template"] ?? [:], kind: Pod.kind).has(labels: selector)
        }) {
            return examine(owner).fault
                ?? Conclusion(
                    Phrase(
                        "\(owner.title), whose pods it selects, is scaled to 0.",
                        "它所选的 Pod 属于 \(owner.title)，而后者的副本数为 0。"),
                    see: "kubectl get \(owner.argument)")
        }
        // Ranks pods by the number of matching labels, then by whether the pod's name starts with the Service's name.
        func likeness(_ pod: Item) -> (Int, Int) {
            (
                selector.count { pod.metadata.label($0.key) == $0.value },
                pod.name.hasPrefix(service.name) ? 1 : 0
            )
        }
        let nearest = reader.items(.pod, in: service.namespace).filter {
            !$0.metadata.labels.isEmpty
        }.max { likeness($0) < likeness($1) }
        let hint = nearest.map { pod in
            let shared = pod.metadata.labels.filter { selector[$0.key] != nil }
            let labels = (shared.isEmpty ? pod.metadata.labels : shared).selectorText
            return Phrase(" \(pod.title) has \(labels).", "\(pod.title) 的标签是 \(labels)。")
        }
        return Conclusion(
            Phrase(
                "No pod in \(service.namespace) has the labels of its selector, \(selector.selectorText).",
                "\(service.namespace) 中没有 Pod 带有选择器要求的标签 \(selector.selectorText)。") + (hint ?? ""),
            see: "kubectl get pods -n \(service.namespace) --show-labels")
    }

    private func portFault(_ port: Value, of service: Item, at pod: Item) -> Conclusion? {
        let target = port["targetPort"] ?? port["port"] ?? 0
        let symptom = Phrase(
            "Connections to port \(port["port"].int ?? 0) of \(service.title) fail.",
            "到 \(service.title) 端口 \(port["port"].int ?? 0) 的连接会失败。")
        let declared = pod.containers.flatMap { $0.list("ports") }.first { $0["name"] == target }
        guard let number = target.int ?? declared["containerPort"].int else {
            let name = JSONPath.text(target)
            return Conclusion(
                Phrase(
                    "Its targetPort is \(name), and \(pod.title) has no port of this name.",
                    "它的 targetPort 是 \(name)，而 \(pod.title) 没有这个名称的端口。")
            ).explaining(symptom)
        }
        guard let address = IPv4Address(pod.status.text("podIP")),
            let network = cluster.network.owner(of: address), network.isUp,
            let transport = PacketRules.Transport(rawValue: port.text("protocol"))
        else { return nodeFault(of: pod)?.explaining(symptom) }
        let listening = network.listening(transport)
        // A headless Service only provides DNS records, so its ports need not be open.
        if Service(service.value).spec.isHeadless
            || listening.contains(where: { $0.port == number && !$0.address.isLoopback })
        {
            return nil
        }
        let other: PacketRules.Transport = transport == .tcp ? .udp : .tcp
        if network.listening(other).contains(where: { $0.port == number }) {
            return Conclusion(
                Phrase(
                    "Its protocol is \(transport.rawValue), but \(pod.title) listens for \(other.rawValue) on \(number).",
                    "它的协议是 \(transport.rawValue)，但 \(pod.title) 在 \(number) 上监听的是 \(other.rawValue)。"
                ),
                see: "kubectl describe \(service.argument)"
            ).explaining(symptom)
        }
        return Conclusion(
            Phrase("Its targetPort is \(number), but ", "它的 targetPort 是 \(number)，但 ")
                + Self.listeners(listening, of: pod.title, wanted: number),
            see: "kubectl describe \(service.argument)"
        ).explaining(symptom)
    }

    /// Describes where `owner` listens, to explain why a connection to the port `wanted` fails.
    static func listeners(_ listening: [PodNetwork.Endpoint], of owner: String, wanted: Int)
        -> Phrase
    {
        if let local = listening.first(where: { $0.port == wanted }) {
            return Phrase("\(owner) listens only on \(local).", "\(owner) 只监听 \(local)。")
        }
        if listening.isEmpty {
            return Phrase("no program in \(owner) listens on any port.", "\(owner) 中没有程序监听任何端口。")
        }
        let ports = Set(listening.map(\.port)).sorted().prefix(6).map(String.init).joined(
            separator: ", ")
        return Phrase("\(owner) listens on \(ports).", "\(owner) 监听的是 \(ports)。")
    }

    /// The last connection to `service`, if it failed and no command has written an object since.
    private func failedConnection(to service: Item) -> Journey? {
        let exchange = Exchange.all(in: cluster.simulation).last {
            $0.connections.first.map { Self.isDialled(service, in: $0) } ?? false
        }
        guard let exchange, case .connection(let journey)? = exchange.failure else { return nil }
        let isOutdated = reader.history.entries.contains { entry in
            if case .command = entry.cause {
                entry.write != nil && entry.id >= exchange.historyMark
            } else {
                false
            }
        }
        return isOutdated ? nil : journey
    }

    /// Explains why no kube-proxy works on the node `host`, or on any node if `host` is nil.
    func proxyFault(on host: String?) -> Conclusion? {
        let pods = reader.items(.pod, in: "kube-system").filter {
            $0.has(labels: ["k8s-app": "kube-proxy"]) && Pod($0.value).isActive
                && (host == nil || $0.spec.text("nodeName") == host)
        }
        if pods.contains(where: { reader.process(of: "kube-proxy", in: $0) != nil }) { return nil }
        let missing =
            host.map {
                Phrase(
                    "kube-proxy does not run on \($0), so nobody writes the rules for Services there.",
                    "\($0) 上没有运行 kube-proxy，没有人在那里写 Service 的规则。")
            }
            ?? Phrase(
                "kube-proxy does not run, so the nodes' rules do not follow the Services.",
                "kube-proxy 没有运行，节点上的规则不会随 Service 更新。")
        return fault(among: pods)?.explaining(missing)
            ?? Conclusion(missing, see: "kubectl get daemonset kube-proxy -n kube-system")
    }

    func examine(ingress: Item) -> Conclusion {
        let classes = reader.items(.ingressClass)
        let wanted =
            ingress.spec["ingressClassName"].string
            ?? ingress.metadata.annotation("kubernetes.io/ingress.class")
        guard classes.contains(where: { $0.name == wanted }) else {
            let known = classes.map(\.name).joined(separator: ", ")
            return Conclusion(
                classes.isEmpty
                    ? Phrase(
                        "No Ingress controller is installed: there is no IngressClass.",
                        "没有安装 Ingress 控制器：不存在任何 IngressClass。")
                    : Phrase(
                        "Its ingressClassName is \(wanted ?? "not set"), and the classes are: \(known).",
                        "它的 ingressClassName 是 \(wanted ?? "空的")，而现有的类是：\(known)。"),
                see: classes.isEmpty ? "addons" : "kubectl get ingressclass"
            ).explaining(
                Phrase("No controller serves \(ingress.title).", "没有控制器处理 \(ingress.title)。"))
        }
        for (route, name, port) in ingress.backends {
            let symptom = Phrase(
                "\(ingress.title) cannot serve \(route).", "\(ingress.title) 无法提供 \(route)。")
            guard let service = reader.item(.service, name, in: ingress.namespace) else {
                return Conclusion(
                    Phrase(
                        "It leads there to service/\(name), which does not exist.",
                        "该路径指向的 service/\(name) 不存在。"),
                    see: "kubectl get services -n \(ingress.namespace)"
                ).explaining(symptom)
            }
            guard service.has(port: port) else {
                return Self.noSuchPort(port, of: service).explaining(symptom)
            }
            if let fault = endpointFault(of: service) { return fault.explaining(symptom) }
        }
        let state = Phrase(
            "Each path of \(ingress.title) leads to a ready pod.",
            "\(ingress.title) 的每条路径都通向就绪的 Pod。")
        let secrets = ingress.spec.list("tls").compactMap { $0["secretName"].string }
        if let name = secrets.first(where: {
            reader.item(.secret, $0, in: ingress.namespace) == nil
        }) {
            return Conclusion(
                Phrase(
                    "Its TLS certificate is to come from secret/\(name), which does not exist.",
                    "它的 TLS 证书应来自 secret/\(name)，但后者不存在。")
            ).explaining(state)
        }
        let controller = reader.items(.service).first { $0.name == "ingress-nginx-controller" }
        return controller.flatMap(endpointFault)?.explaining(state) ?? Conclusion(fine: state)
    }

    static func noSuchPort(_ port: String, of service: Item) -> Conclusion {
        let ports = service.spec.list("ports").compactMap { $0["port"].int }.map(String.init)
            .joined(separator: ", ")
        return Conclusion(
            Phrase(
                "\(service.title) has no port \(port); it has \(ports).",
                "\(service.title) 没有端口 \(port)；它的端口是 \(ports)。"),
            see: "kubectl get \(service.argument)")
    }
}
