import API
import Cluster
import ContainerRuntime
import Diagnosis
import Phrases
import Simulation

/// A program on each node.
enum NodePart: String, CaseIterable {
    case kubelet
    case runtime = "containerd"
    case proxy = "kube-proxy"

    var label: Phrase { self == .runtime ? Phrase("runtime", "运行时") : Phrase(rawValue) }

    /// Returns the ID of this program's shape, which is also the argument for `Inspection`.
    func id(on node: String) -> String { "\(rawValue)/\(node)" }

    func runs(on machine: ClusterNode, _ reader: ClusterReader) -> Bool {
        switch self {
        case .kubelet: machine.isKubeletRunning
        case .runtime: machine.runtime.isServing
        case .proxy: machine.isOn && reader.runs(rawValue, on: machine)
        }
    }
}

extension Examiner.Component {
    var label: Phrase {
        switch self {
        case .etcd: "etcd"
        case .apiServer: Phrase("API server", "API 服务器")
        case .controllerManager: Phrase("controller manager", "控制器管理器")
        case .scheduler: Phrase("scheduler", "调度器")
        }
    }

    /// The ID of this component's shape, which is also the argument for `Inspection`.
    var id: String { "component/\(rawValue)" }

    /// The component's shape, which is grey if it is stopped.
    func shape(_ form: Shape.Form, _ box: Rect, isRunning: Bool) -> Shape {
        Shape(
            form, id, box, label, note: isRunning ? "" : Phrase("stopped", "已停止"),
            state: isRunning ? .plain : .off, thing: id,
            names: [rawValue] + (self == .etcd ? [] : Language.allCases.map(label.text)))
    }
}

/// The components that are running now, as read from the machines and not from the API objects.
struct Components {
    private var stopped: Set<String> = []
    private let reader: ClusterReader

    /// Checks the control plane, and the programs on `nodes`.
    init(_ reader: ClusterReader, nodes: [String] = []) {
        self.reader = reader
        let cluster = reader.cluster
        for component in Examiner.Component.allCases
        where !reader.runs(component.rawValue, on: Examiner(reader).machine(of: component)) {
            stopped.insert(component.id)
        }
        if cluster.etcdGroup?.isStacked == false { stopped.remove(Examiner.Component.etcd.id) }
        for name in nodes {
            for part in NodePart.allCases
            where cluster.node(name).map({ part.runs(on: $0, reader) }) != true {
                stopped.insert(part.id(on: name))
            }
        }
    }

    func runs(_ component: Examiner.Component) -> Bool { !stopped.contains(component.id) }

    /// Where `component` works, if the control plane has several nodes.
    func place(of component: Examiner.Component) -> Phrase {
        let cluster = reader.cluster
        guard cluster.controlPlanes.count > 1, component != .etcd else { return "" }
        if component == .apiServer {
            let names = cluster.servingMachines.map(\.plan.name).joined(separator: ", ")
            return names.isEmpty ? "" : Phrase(" on \(names)", "：\(names)")
        }
        return leader(of: component).map { Phrase(": \($0) leads", "：\($0) 领导") }
            ?? Phrase(": no leader", "：无领导者")
    }

    /// Whether `component` runs on several nodes, and none of them leads.
    func lacksLeader(_ component: Examiner.Component) -> Bool {
        reader.cluster.controlPlanes.count > 1
            && [.controllerManager, .scheduler].contains(component)
            && leader(of: component) == nil
    }

    /// Returns the holder of the component's Lease, unless that holder can no longer renew it (it may have stopped).
    private func leader(of component: Examiner.Component) -> String? {
        let lease = reader.item(
            History.Subject(kind: Lease.kind, namespace: "kube-system", name: component.rawValue))?
            .value
        let holder = String((lease["spec"]["holderIdentity"].string ?? "").prefix { $0 != "_" })
        guard let machine = reader.cluster.node(holder), machine.isOn,
            reader.runs(component.rawValue, on: machine),
            EtcdSides(reader.cluster)?.hasQuorum != false
        else { return nil }
        return holder
    }

    func runs(_ part: NodePart, on node: String) -> Bool { !stopped.contains(part.id(on: node)) }
    func hasPower(_ node: String) -> Bool { reader.cluster.node(node)?.isOn == true }

    /// The workloads whose spec the controller manager has not acted on yet.
    var controllerBacklog: [Item] {
        let pods = reader.lastKnown(.pod).filter { Pod($0.value).isActive }
        let counts = Dictionary(grouping: pods) { $0.metadata.controller?.uid ?? "" }.mapValues(
            \.count)
        return [
            Item.Kind.deployment, .replicaSet, .statefulSet, .daemonSet, .replicationController,
        ]
        .flatMap(reader.lastKnown).filter { item in
            item.metadata.value["generation"].int != item.status["observedGeneration"].int
                || item.kind != .deployment
                    && item.spec["replicas"].int.map { $0 != counts[item.metadata.uid] ?? 0 }
                        == true
        }
    }
}
