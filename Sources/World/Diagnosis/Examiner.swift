import Encoding
import API
import Client
import Cluster
import ControllerManager
import Phrases
package import Simulation

/// Follows an object, or a failed request or connection, down to the cause of its trouble.
///
/// ```
/// Ingress ─▶ Service ─▶ pod ◀─ ReplicaSet ◀─ Deployment        connection ─▶ Service, policy, rule
///                        ├─▶ node ─▶ kubelet, power            request ────▶ role, quota, etcd
///                        └─▶ claim ─▶ volumes, class
/// ```
/// Each extension examines one family of kinds. The arrows form no cycle, so every examination terminates.
package struct Examiner: Sendable {
    let reader: ClusterReader

    package init(_ reader: ClusterReader) { self.reader = reader }

    var cluster: Cluster { reader.cluster }

    /// Explains the state of an object, which may have been deleted.
    package func conclusion(about subject: History.Subject) -> Conclusion {
        if let outage { return outage }
        return reader.item(subject).map { examine($0) } ?? examine(gone: subject)
    }

    func examine(_ item: Item) -> Conclusion {
        if item.metadata.isBeingDeleted { return examine(deleted: item) }
        return switch item.kind {
        case .pod: examine(pod: item)
        case .node: examine(node: item)
        case .deployment: examine(deployment: item)
        case .replicaSet, .replicationController, .statefulSet, .daemonSet: examine(set: item)
        case .job: examine(job: item)
        case .cronJob: examine(cronJob: item)
        case .service: examine(service: item)
        case .ingress: examine(ingress: item)
        case .claim: examine(claim: item)
        case .volume: examine(volume: item)
        case .budget: examine(budget: item)
        case .roleBinding, .clusterRoleBinding: examine(binding: item)
        default: examine(other: item)
        }
    }

    /// The condition types for which the status True means healthy.
    private static let goodConditions = [
        "AbleToScale", "Available", "Established", "Ready", "ScalingActive",
    ]

    private func examine(other item: Item) -> Conclusion {
        let failed = Self.goodConditions.lazy.compactMap(item.condition).first {
            $0.text("status") == "False"
        }
        guard let failed else {
            return Conclusion(
                fine: Phrase("no component is working on \(item.title)", "没有组件在处理 \(item.title)"))
        }
        return Conclusion(Phrase(failed.text("message")), see: "kubectl describe \(item.argument)")
            .explaining(
                Phrase(
                    "\(item.title) has \(failed.text("type"))=False.",
                    "\(item.title) 的状况为 \(failed.text("type"))=False。"))
    }

    /// The conclusion for an object that has no fault but has not reached its desired state yet.
    func underWay(_ item: Item) -> Conclusion {
        let waits = CausalChain(reader.history).waiting(on: item.subject).compactMap(\.reconcile)
            .last
        let note = waits.map { " (\($0.component) waits for \($0.awaited ?? ""))" } ?? ""
        var conclusion = Conclusion(
            reader.cluster.actors.roles.isEmpty
                ? Phrase(
                    "None found: \(item.title) may only need more time\(note).",
                    "没有找到原因：\(item.title) 可能只是还需要一些时间。")
                : Phrase(
                    "A race is running: \(item.title) may need a move (step --list), or time (clock advance 10s).",
                    "竞态正在进行：\(item.title) 可能需要你走一步（step --list），或者需要时间（clock advance 10s）。"))
        conclusion.isUnderWay = true
        return conclusion
    }

    // MARK: - Deletions

    private func examine(gone subject: History.Subject) -> Conclusion {
        let state = Phrase("\(subject) has been deleted.", "\(subject) 已被删除。")
        let writes = CausalChain(reader.history).life(of: subject).compactMap(\.write)
        let first = writes.first { write in
            write.verb == .deleted || (write.new as? Value)["metadata"]["deletionTimestamp"] != nil
        }
        guard let first else { return Conclusion(fine: state) }
        let node = (writes.last?.old as? Value)["spec"]["nodeName"].string ?? ""
        if subject.kind == Pod.kind, !node.isEmpty, reader.item(.node, node) == nil {
            return Conclusion(
                Phrase(
                    "Its node \(node) does not exist, and the pod garbage collector removes such pods.",
                    "它的节点 \(node) 不存在，Pod 垃圾回收器会删除这样的 Pod。"), see: "kubectl get nodes"
            ).explaining(state)
        }
        return Conclusion(
            fine: state + Phrase(" The request came from \(first.user).", "请求来自 \(first.user)。"))
    }

    private func examine(deleted item: Item) -> Conclusion {
        let symptom = Phrase("\(item.title) is being deleted.", "\(item.title) 正在删除。")
        let finalizers = item.metadata.value.texts("finalizers")
        if item.kind == .pod, finalizers.isEmpty {
            return (nodeFault(of: item) ?? underWay(item)).explaining(symptom)
        }
        let users = item.kind == .claim ? reader.items(.pod, in: item.namespace) : []
        if let user = users.first(where: {
            $0.claimNames.contains(item.name) && !Pod($0.value).isTerminal
        }) {
            return Conclusion(
                Phrase(
                    "\(user.title) still uses \(item.title), so the claim stays.",
                    "\(user.title) 仍在使用 \(item.title)，所以它被保留。")
            ).explaining(symptom)
        }
        if item.kind == .volume, let claim = boundClaim(of: item) {
            return Conclusion(
                Phrase(
                    "\(claim.title) is still bound to \(item.title), so the volume stays.",
                    "\(claim.title) 仍绑定着 \(item.title)，所以它被保留。")
            ).explaining(symptom)
        }
        if item.kind == .namespace || finalizers.contains("foregroundDeletion") {
            // Owner references can form a cycle, so skip objects that are themselves waiting for their dependents.
            let remaining = contents(of: item).first {
                !$0.metadata.value.texts("finalizers").contains("foregroundDeletion")
            }
            let reason =
                stopped(.controllerManager)
                ?? switchedOff(item.kind == .namespace ? .namespace : .garbageCollector)
                ?? unansweredAPI(blocking: item)
                ?? remaining.flatMap { $0.metadata.isBeingDeleted ? examine($0) : nil }
            return (reason ?? underWay(item)).explaining(symptom)
        }
        guard let finalizer = finalizers.first else { return underWay(item).explaining(symptom) }
        return Conclusion(
            Phrase(
                "\(item.title) waits for the removal of its finalizer \(finalizer).",
                "\(item.title) 在等待它的终结器 \(finalizer) 被移除。"),
            see: "kubectl get \(item.argument) -o yaml"
        ).explaining(symptom)
    }

    /// Explains a namespace whose deletion is blocked by an unavailable API group; otherwise nil.
    private func unansweredAPI(blocking item: Item) -> Conclusion? {
        guard let condition = item.condition("NamespaceDeletionDiscoveryFailure"),
            condition.text("status") == "True"
        else { return nil }
        let group = condition.text("message").parts(between: " ").last ?? ""
        return Conclusion(
            Phrase(
                "The API \(group) does not answer, so the namespace controller cannot delete its objects (NamespaceDeletionDiscoveryFailure). Repair its server, or delete its APIService.",
                "API \(group) 没有响应，所以命名空间控制器无法删除它的对象（NamespaceDeletionDiscoveryFailure）。请修复它的服务器，或者删除它的 APIService。"
            ),
            see: "kubectl get apiservices")
    }

    /// The objects in a namespace, or the dependents of an owner.
    private func contents(of item: Item) -> [Item] {
        let namespace = item.kind == .namespace ? item.name : item.namespace
        var all = ResourceCatalog.shared.resources.filter(\.isNamespaced).flatMap {
            reader.items($0, in: namespace)
        }
        if item.kind == .namespace { return all }
        var found = [item]
        var next = 0
        while next < found.count {
            found += all.filter { $0.isOwned(by: found[next]) }
            all.removeAll { $0.isOwned(by: found[next]) }
            next += 1
        }
        return Array(found.dropFirst())
    }
}
