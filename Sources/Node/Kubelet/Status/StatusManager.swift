import API
import Client
import Simulation

/// Writes the latest status of each pod to the API server, one pod at a time.
///
/// When a pod is being deleted and all its containers have stopped, the status manager writes the
/// final status and then deletes the Pod object.
///
/// Upstream: kubernetes pkg/kubelet/status/status_manager.go.
final class StatusManager: Sendable {
    private struct Entry {
        var pod: Pod
        var status: PodStatus
        /// The last status that the API server is known to have.
        var written: PodStatus
        /// Whether the pod has terminated on this node, so that its object can be deleted.
        var canBeDeleted = false
        var isQueued = false
        /// The status of a static pod is written to its mirror pod, if the mirror pod exists.
        var isStatic = false
        /// The sync that produced the status.
        var cause: Cause?
    }
    private let client: KubeClient
    private let log: KubeletLog
    private let entries: Confined<[String: Entry]>
    private let queue: Mailbox<String>
    /// The mirror pods, by the uid of their static pod.
    private let mirrors: Confined<[String: Pod]>

    init(client: KubeClient, log: KubeletLog) {
        self.client = client
        self.log = log
        entries = Confined(client.simulation, [:])
        queue = Mailbox(client.simulation)
        mirrors = Confined(client.simulation, [:])
    }

    /// The newest status of a pod, even if it has not been written to the API server yet.
    func status(_ uid: String) -> PodStatus? { entries.value[uid]?.status }

    /// Stores a new status. `run` writes it to the API server if it has changed.
    func set(_ pod: Pod, _ status: PodStatus) {
        let uid = pod.metadata.uid
        var entry = entries.value[uid] ?? Entry(pod: pod, status: status, written: pod.status)
        entry.pod = pod
        entry.status = status
        entry.isStatic = pod.isStatic
        entries.value[uid] = entry
        enqueue(uid)
    }

    /// Corrects the readiness of `pod` in the API if another component has changed it. For example, the node controller
    /// changes the readiness while a kubelet is unreachable.
    ///
    /// Upstream: kubernetes pkg/kubelet/status/status_manager.go needsReconcile.
    func reconcile(_ pod: Pod) {
        let uid = pod.metadata.uid
        guard let entry = entries.value[uid], !entry.isStatic, !entry.isQueued,
            entry.status == entry.written,
            pod.status[condition: "Ready"]?.status != entry.status[condition: "Ready"]?.status
        else { return }
        entries.value[uid]?.written = pod.status
        enqueue(uid)
    }

    /// Records the current mirror pod of the static pod `uid`. `mirror` is nil if the mirror pod was deleted.
    func showOn(_ mirror: Pod?, for uid: String) {
        mirrors.value[uid] = mirror
        guard entries.value[uid] != nil else { return }
        if let mirror { entries.value[uid]?.written = mirror.status }
        enqueue(uid)
    }

    /// Records that the pod has terminated on this node, so that its object can be deleted.
    func finish(_ pod: Pod) {
        let uid = pod.metadata.uid
        if entries.value[uid] == nil {
            entries.value[uid] = Entry(pod: pod, status: pod.status, written: pod.status)
        }
        entries.value[uid]?.pod = pod
        entries.value[uid]?.canBeDeleted = true
        enqueue(uid)
    }

    func forget(_ uid: String) { entries.value[uid] = nil }

    private func enqueue(_ uid: String) {
        guard let entry = entries.value[uid], !entry.isQueued else { return }
        if entry.isStatic, mirrors.value[uid] == nil { return }
        let mustDelete = entry.canBeDeleted && entry.pod.metadata.isBeingDeleted
        guard mustDelete || entry.status != entry.written else { return }
        entries.value[uid]?.isQueued = true
        entries.value[uid]?.cause = Cause.current ?? entry.cause
        queue.send(uid)
    }

    /// Writes changed statuses until the task is cancelled.
    func run() async {
        while let uid = try? await queue.next() {
            entries.value[uid]?.isQueued = false
            guard let entry = entries.value[uid] else { continue }
            await Cause.$current.withValue(entry.cause) {
                do throws(Status) { try await write(entry) } catch {
                    guard error.reason != .notFound, error.reason != .conflict else { return }
                    log.info(
                        "status_manager.go:1041", "Failed to update status for pod",
                        ["pod": "\(entry.pod.namespacedName)", "err": error.message])
                    retry(uid)
                }
            }
        }
    }

    private func retry(_ uid: String) {
        client.simulation.spawn("status retry") { [self] in
            guard (try? await client.simulation.sleep(for: Defaults.statusRetry)) != nil else {
                return
            }
            enqueue(uid)
        }
    }

    private func write(_ entry: Entry) async throws(Status) {
        let uid = entry.pod.metadata.uid
        guard let target = entry.isStatic ? mirrors.value[uid] : entry.pod else { return }
        let metadata = target.metadata
        let changes = Self.changes(from: entry.written, to: entry.status)
        if !changes.isEmpty {
            let patch: Value = [
                "metadata": ["uid": .string(metadata.uid)], "status": .object(changes),
            ]
            _ = try await client.patch(
                Pod.self, namespace: metadata.namespace, name: metadata.name,
                subresource: "status", type: MediaType.strategicMergePatch,
                patch)
            entries.value[uid]?.written = entry.status
        }
        let isSame = entries.value[uid]?.status == entry.status
        guard entry.canBeDeleted, metadata.isBeingDeleted, isSame else { return }
        try await client.delete(
            Pod.self, namespace: metadata.namespace, name: metadata.name,
            options: [
                "kind": "DeleteOptions", "apiVersion": "v1", "gracePeriodSeconds": 0,
                "preconditions": ["uid": .string(metadata.uid)],
            ])
    }

    /// The changed fields of a status, as a strategic merge patch. Removed fields are null.
    ///
    /// The patch has only the kubelet's own conditions, because other components update their conditions concurrently.
    static func changes(from old: PodStatus, to new: PodStatus) -> Object {
        var changes = Object()
        for (name, value) in new.value.object ?? Object() where old.value[name] != value {
            switch name {
            case "conditions":
                let own = new.conditions.filter { PodConditions.own.contains($0.type) }
                let changed = own.filter { old[condition: $0.type]?.value != $0.value }
                let gone = old.conditions.map(\.type).filter { type in
                    PodConditions.own.contains(type) && new[condition: type] == nil
                }
                if changed.isEmpty, gone.isEmpty { continue }
                changes["$setElementOrder/conditions"] = .array(
                    own.map { ["type": .string($0.type)] })
                changes[name] = .array(
                    changed.map { withoutGone($0.value, old[condition: $0.type]?.value) }
                        + gone.map { ["$patch": "delete", "type": .string($0)] })
            case "podIPs", "hostIPs": changes[name] = replacement(of: old.value[name], by: value)
            default: changes[name] = value
            }
        }
        for name in old.value.object?.names ?? [] where new.value[name] == nil {
            changes[name] = .null
        }
        return changes
    }

    /// Returns the condition `new`, plus a null for each field that exists only in `old`.
    private static func withoutGone(_ new: Value, _ old: Value?) -> Value {
        var condition = new
        for name in old.object?.names ?? [] where new[name] == nil { condition[name] = .null }
        return condition
    }

    /// The patch for a list of IP addresses. Such lists are merged, so each removed address needs
    /// `$patch: delete`.
    private static func replacement(of old: Value?, by new: Value) -> Value {
        let items = new.array ?? []
        let gone = (old?.array ?? []).filter { !items.contains($0) }
        return .array(
            items + gone.map { ["$patch": "delete", "ip": $0["ip"] ?? .null] })
    }
}
