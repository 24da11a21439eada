import API
import Cluster
import Diagnosis
import Encoding
import Machine
import Phrases
import PodNetwork
import Simulation

/// What `PodMap` and `AccessMap` read about a pod: its calls to the API server, and its containers.
extension SceneMaker {

    /// The attempts of typed commands to reach the API server.
    private var calls: [Exchange] {
        exchanges.filter {
            $0.request != nil
                || $0.distrust != nil && $0.connections.last?.target == cluster.apiEndpoint
        }
    }

    private static func hostname(of pod: Item) -> String { pod.spec["hostname"].string ?? pod.name }

    func lastCall(from pod: Item) -> Exchange? { calls.last { $0.host == Self.hostname(of: pod) } }

    /// Returns the pod from which a typed command most recently tried to reach the API server.
    func lastCaller(in namespace: String?) -> Item? {
        let pods = Dictionary(
            reader.items(.pod, in: namespace ?? "").map { (Self.hostname(of: $0), $0) }
        ) { first, _ in first }
        return calls.reversed().lazy.compactMap { pods[$0.host] }.first
    }

    /// The pod that a command most recently named, created, or sent traffic from.
    var lastUsedPod: Item? {
        let pods = reader.items(.pod).filter { !PodMark.isComponent($0) }
        return exchanges.reversed().lazy.compactMap { exchange in
            let request = exchange.requests.last {
                $0.effect.resource.split(separator: "/").first == "pods"
            }?.effect
            return pods.first { pod in
                Self.hostname(of: pod) == exchange.host
                    || request.map {
                        $0.namespace == pod.namespace
                            && ($0.name == pod.name
                                || $0.verb == "create"
                                    && $0.objects.contains("\(pod.namespace)/\(pod.name)"))
                    } == true
            }
        }.first
    }

    func feeds(of container: Value, _ process: Process?, _ pod: Item) -> [Feed] {
        Feed.imported(by: container, process, pod, reader) + Feed.all(of: container, process, pod)
    }

    /// Whether a variable or a file of `pod` takes its value from a field or from another object.
    private func hasFields(_ pod: Item) -> Bool {
        pod.spec.list("containers").contains {
            feeds(of: $0, nil, pod).contains { $0.target != .mount }
        }
    }

    /// Returns the scene `pod`. The terminal can show both the containers' feeds and the path to the API server. The
    /// page has room for only one of these views, and prefers the feeds.
    func podScene(_ pod: Item) -> Scene {
        let processes = pod.spec.list("containers").compactMap {
            reader.process(of: $0.text("name"), in: pod)
        }
        let callsServer =
            lastCall(from: pod) != nil || processes.contains { Self.proxySocket(of: $0) != nil }
        if callsServer, !hasFields(pod) { return AccessMap(self, pod).scene }
        var scene = PodMap(self, pod).scene
        if callsServer || !hasFields(pod) && !processes.isEmpty {
            scene.shapes =
                [.pageOnly(scene.shapes)] + AccessMap(self, pod).scene.shapes.terminalOnly
        }
        return scene
    }

    /// Where the container's `kubectl proxy` listens; nil if it runs none.
    static func proxySocket(of process: Process) -> PodNetwork.Endpoint? {
        sockets(of: process).first { $0.owner?.name == "kubectl" }?.local
    }

    static func sockets(of process: Process) -> [Socket] {
        let table = process.machine.processes
        let ids = Set(table.all.compactMap { table[$0.id]?.hostID })
        return process.network.sockets.filter {
            $0.remote == nil && $0.owner.map { ids.contains($0.processID) } == true
        }
    }

    /// The title of a scene about `pod`.
    static func title(of pod: Item) -> Phrase {
        Phrase("What \(pod.title) knows, and where from", "\(pod.title) 知道什么，从何而来")
    }

    /// Returns a heading such as `pod/web on node1 (10.244.1.5)`.
    static func heading(of pod: Item) -> Phrase {
        let node = pod.spec.text("nodeName")
        let address = pod.status.text("podIP")
        return Phrase(pod.title)
            + (node.isEmpty
                ? Phrase(", on no node yet", "，尚未分到节点") : Phrase(" on \(node)", "，位于 \(node)"))
            + (address.isEmpty ? "" : " (\(address))")
    }

    /// Adds the image, state and sockets of the container `name` to its `frame`.
    func container(_ frame: Shape, named name: String, in pod: Item) -> Shape {
        let image = pod.containers.first { $0.text("name") == name }?.text("image") ?? ""
        let isInit = pod.spec.list("initContainers").contains { $0.text("name") == name }
        let title =
            (isInit ? Phrase("init container ", "init 容器 ") : Phrase("container ", "容器 "))
            + "\(name) (\(image))"
        let box = frame.inTerminal(as: .box, title, tone: .plain)
        guard let process = reader.process(of: name, in: pod) else {
            let statuses =
                pod.status.list("initContainerStatuses") + pod.status.list("containerStatuses")
            let hasSucceeded =
                statuses.first { $0.text("name") == name }["state"]["terminated"]["exitCode"] == 0
            return box.holding([
                hasSucceeded
                    ? .line(Phrase("has ended well", "已正常结束"), .faint)
                    : .line(Phrase("does not run", "没有在运行"), .bad)
            ])
        }
        return box.holding(
            Self.sockets(of: process).prefix(4).map { socket in
                let reach =
                    socket.local.address.isLoopback
                    ? Phrase(", which only this pod can reach", "，只有本 Pod 能访问") : ""
                return .line(
                    Phrase(
                        "{0} listens on {1}", "{0} 监听 {1}", Phrase(socket.owner?.name ?? ""),
                        "\(socket.local)") + reach)
            })
    }
}
