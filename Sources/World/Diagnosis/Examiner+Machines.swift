import PodNetwork
import API
package import Cluster
import ContainerRuntime
import Encoding
import Machine
import Phrases

/// Nodes, and the programs of the control plane.
extension Examiner {
    /// A static pod of the master.
    package enum Component: String, CaseIterable, Sendable {
        case etcd
        case apiServer = "kube-apiserver"
        case controllerManager = "kube-controller-manager"
        case scheduler = "kube-scheduler"
    }

    package static let manifests = "/etc/kubernetes/manifests"

    /// Why no object can be read or changed; nil if the API server and etcd work.
    package var outage: Conclusion? {
        guard cluster.apiServer == nil else {
            return storeFault?.explaining(
                Phrase("The API server cannot use etcd.", "API 服务器无法使用 etcd。"))
        }
        if cluster.topology.isBare, !Component.allCases.contains(where: hasManifest) {
            return Conclusion(
                Phrase(
                    "There is no cluster yet: no machine has a control plane. `kubeadm init` makes one.",
                    "还没有集群：没有任何机器运行控制平面。`kubeadm init` 可以创建一个。"), see: "ls \(Self.manifests)")
        }
        let reason = hasManifest(.apiServer) ? storeFault : nil
        let starting = Conclusion(
            Phrase("kube-apiserver is still starting.", "kube-apiserver 仍在启动。"), see: "crictl ps -a"
        )
        return (reason ?? stopped(.apiServer) ?? starting).explaining(
            Phrase("The API server does not answer.", "API 服务器没有响应。"))
    }

    var storeFault: Conclusion? {
        guard let sides = EtcdSides(cluster) else { return stopped(.etcd) }
        return quorumFault(of: sides.sides.max { $0.count < $1.count } ?? [], sides)
    }

    /// Reports etcd members that are cut off from the quorum, since requests to them time out.
    var minority: Conclusion? {
        guard let sides = EtcdSides(cluster),
            let side = sides.sides.first(where: { $0.count < sides.quorum })
        else { return nil }
        let names = side.joined(separator: ", ")
        return Conclusion(
            Phrase(
                "The network cuts \(names) off from etcd's quorum. A call that goes there, or meets an election, times out.",
                "网络把 \(names) 与 etcd 的多数派隔开了。发往那里或遇上选举的调用会超时。"), see: "draw raft")
    }

    /// Explains why the load balancer reaches no API server, although an API server is working. Nil
    /// if there is no balancer, or if the balancer is not at fault.
    var balancerFault: Conclusion? {
        guard let machine = cluster.topology.balancer.flatMap({ cluster.node($0.name) }),
            let passes = machine.passesConnectionsOn,
            !passes
        else { return nil }
        let name = machine.plan.name
        guard machine.isOn else { return machineFault(machine) }
        return Conclusion(
            Phrase(
                "The load balancer on \(name) does not run, has no server that is up, or is not in mode tcp.",
                "\(name) 上的负载均衡器没有运行、没有可用的服务器，或者不是 mode tcp。"),
            see: "ssh \(name) systemctl status haproxy")
    }

    /// Returns the machine to examine for `component`: a machine that runs it, or else one that has its manifest.
    package func machine(of component: Component) -> ClusterNode {
        guard cluster.topology.isStacked else { return cluster.controlPlane }
        let path = "\(Self.manifests)/\(component.rawValue).yaml"
        return cluster.machines.first { reader.runs(component.rawValue, on: $0) } ?? cluster
            .machines.first { $0.files.exists(path) }
            ?? cluster.controlPlane
    }

    /// Why the members of `side` cannot commit a write; nil if they can.
    func quorumFault(of side: [String], _ sides: EtcdSides) -> Conclusion? {
        guard side.count < sides.quorum else { return nil }
        let count = side.count
        let all = sides.voters.count
        let quorum = sides.quorum
        let down = sides.down.joined(separator: ", ")
        return Conclusion(
            Phrase(
                "No quorum: \(count) of \(all) etcd members reach each other, and a write needs \(quorum).",
                "没有法定人数：\(all) 个 etcd 成员中只有 \(count) 个互通，而写入需要 \(quorum) 个。")
                + (down.isEmpty ? "" : Phrase(" Down: \(down).", "已停止：\(down)。"))
                + (sides.sides.count > 1 ? Phrase(" The network is cut.", "网络已被切断。") : ""),
            see: "draw raft")
    }

    package func hasManifest(_ component: Component) -> Bool {
        machine(of: component).files.exists("\(Self.manifests)/\(component.rawValue).yaml")
    }

    /// Why `component` does not run; nil if it does.
    package func stopped(_ component: Component) -> Conclusion? {
        stopped(component, on: machine(of: component))
    }

    func stopped(_ component: Component, on master: ClusterNode) -> Conclusion? {
        let name = component.rawValue
        if reader.runs(name, on: master) { return nil }
        let containers = master.runtime.containers(ofPod: nil).filter { $0.name == name }
        let ssh = master.holdsTerminal ? "" : "ssh \(master.plan.name) "
        guard master.files.exists("\(Self.manifests)/\(name).yaml") else {
            return Conclusion(
                Phrase(
                    "\(name) is stopped: \(name).yaml is not in \(Self.manifests).",
                    "\(name) 已停止：\(Self.manifests) 中没有 \(name).yaml。"),
                see: ssh + "ls \(Self.manifests)")
        }
        if let fault = machineFault(master) { return fault }
        guard let words = reader.lastLogLine(of: containers, on: master) else {
            var cause = Phrase(
                "\(name) is stopped: the kubelet has not started it from its manifest.",
                "\(name) 已停止：kubelet 没有按清单启动它。")
            do throws(YAMLError) {
                _ = try YAMLParser.parse(master.files.text("\(Self.manifests)/\(name).yaml") ?? "")
            } catch {
                cause = Phrase(
                    "\(name) is stopped: \(name).yaml is not valid YAML (\(error.message)).",
                    "\(name) 已停止：\(name).yaml 不是有效的 YAML（\(error.message)）。")
            }
            return Conclusion(cause, see: ssh + "journalctl -u kubelet -n 20")
        }
        return Conclusion(
            Phrase("\(name) has ended. Its last words: \(words)", "\(name) 已退出。最后的日志：\(words)"),
            see: ssh + "crictl ps -a")
    }

    func machineFault(_ machine: ClusterNode) -> Conclusion? {
        let name = machine.plan.name
        guard machine.isOn else {
            return Conclusion(
                Phrase("The machine \(name) is switched off.", "机器 \(name) 已关机。"),
                see: "power on \(name)")
        }
        if machine.hasCgroupConflict {
            return Conclusion(
                Phrase(
                    "On \(name) the kubelet and containerd have different cgroup drivers, so its pods are stopped again and again.",
                    "\(name) 上的 kubelet 和 containerd 使用不同的 cgroup 驱动，所以它的 Pod 会一再被停止。"),
                see:
                    "ssh \(name) grep -i cgroup /etc/containerd/config.toml /var/lib/kubelet/config.yaml"
            )
        }
        // Check the runtime first, because a kubelet without a runtime exits immediately.
        let service =
            !machine.runtime.isServing ? "containerd" : machine.isKubeletRunning ? nil : "kubelet"
        return service.map { service in
            Conclusion(
                Phrase(
                    "The service \(service) does not run on \(name).",
                    "\(name) 上的 \(service) 服务没有运行。"),
                see: "ssh \(name) journalctl -u \(service) -n 20")
        }
    }

    /// Reports a network partition; nil if `machine` reaches a working API server or its load balancer.
    private func cutFault(_ machine: ClusterNode) -> Conclusion? {
        let balancer =
            machine.hostsControlPlane
            ? nil : cluster.topology.balancer.flatMap { cluster.node($0.name) }
        let targets =
            cluster.servingMachines
            + (balancer?.passesConnectionsOn == true ? [balancer].compactMap(\.self) : [])
        guard !targets.isEmpty,
            !targets.contains(where: { cluster.network.connects(machine.network, $0.network) })
        else { return nil }
        let name = machine.plan.name
        return Conclusion(
            Phrase("The network cuts \(name) off from the control plane.", "网络把 \(name) 与控制平面隔开了。"),
            see: "heal")
    }

    /// Explains why the pod's node cannot run the pod or report its status; nil if the node works.
    func nodeFault(of pod: Item) -> Conclusion? {
        let name = pod.spec.text("nodeName")
        if name.isEmpty { return nil }
        guard let node = reader.item(.node, name) else {
            return Conclusion(
                Phrase(
                    "\(pod.title) names the node \(name), which does not exist.",
                    "\(pod.title) 指定的节点 \(name) 不存在。"), see: "kubectl get nodes")
        }
        // A node without a pod network still runs pods that use `hostNetwork`.
        return readinessFault(of: node, prefersReport: pod.spec["hostNetwork"] != true)
    }

    private func readinessFault(of node: Item, prefersReport: Bool = true) -> Conclusion? {
        let fault = cluster.node(node.name).flatMap { machineFault($0) ?? cutFault($0) }
        if node.holds("Ready") { return fault }
        let message = node.condition("Ready")?.text("message") ?? ""
        let reported = Conclusion(
            Phrase("\(node.title) reports: \(message)", "\(node.title) 报告：\(message)"),
            see: "kubectl describe \(node.argument)")
        let cause =
            prefersReport && isReporting(node) ? reported : fault ?? reported
        return cause.explaining(Phrase("\(node.title) is not ready.", "\(node.title) 未就绪。"))
    }

    /// Whether a working kubelet has set `Ready` to False. Its message then names the cause.
    private func isReporting(_ node: Item) -> Bool {
        guard let machine = cluster.node(node.name) else { return false }
        return node.condition("Ready")?.text("status") == "False" && machine.isKubeletRunning
            && machine.runtime.isServing && cutFault(machine) == nil
    }

    /// Reports a control-plane fault on `node`. Applies only to a stacked control plane, and only if the machine works.
    private func controlPlaneFault(of node: Item) -> Conclusion? {
        guard cluster.topology.isStacked, let machine = cluster.node(node.name),
            machine.hostsControlPlane, machineFault(machine) == nil, cutFault(machine) == nil
        else { return nil }
        return Component.allCases.lazy.compactMap { stopped($0, on: machine) }.first?.explaining(
            Phrase(
                "The control plane on \(node.name) is incomplete.", "\(node.name) 上的控制平面不完整。"))
    }

    func examine(node: Item) -> Conclusion {
        if let fault = controlPlaneFault(of: node) ?? readinessFault(of: node) { return fault }
        let symptom = Phrase("\(node.title) takes no new pods.", "\(node.title) 不接收新的 Pod。")
        if let pressure = ["DiskPressure", "MemoryPressure", "PIDPressure"].first(where: node.holds)
        {
            let message = node.condition(pressure)?.text("message") ?? ""
            return Conclusion(
                Phrase(
                    "\(node.title) has \(pressure): \(message).",
                    "\(node.title) 处于 \(pressure)：\(message)。")
            ).explaining(symptom)
        }
        if node.spec["unschedulable"] == true {
            return Conclusion(
                Phrase("\(node.title) is cordoned.", "\(node.title) 已被 cordon。"),
                see: "kubectl uncordon \(node.name)"
            ).explaining(symptom)
        }
        return Conclusion(fine: Phrase("\(node.title) is ready.", "\(node.title) 已就绪。"))
    }
}
