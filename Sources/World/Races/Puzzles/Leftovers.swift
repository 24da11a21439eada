import API
import Client
package import Cluster
import ContainerRuntime
import Machine
import Simulation

/// The objects that one order of a puzzle has created. They are removed before the next order.
///
/// Only PersistentVolumes and objects in the race's namespace can be leftovers. Such an object is a leftover if it was
/// created during the order, or if its owner was. The learner's other work is kept.
package struct Leftovers: Sendable {
    private struct Entry {
        let resource: APIResource
        let metadata: Value

        var uid: String { metadata.text("uid") }
        var isOwned: Bool { !metadata.list("ownerReferences").isEmpty }
    }

    private let cluster: Cluster
    private let earlierUIDs: Set<String>
    private var end: SimulatedInstant

    /// Notes the objects that exist before the order begins.
    package init(on cluster: Cluster) {
        self.cluster = cluster
        earlierUIDs = Set(Self.entries(in: cluster).map(\.uid))
        end = cluster.simulation.now
    }

    /// Extends the order to the present, so that objects created until now count as leftovers.
    package mutating func extendToNow() { end = cluster.simulation.now }

    /// Deletes the objects, ignoring grace periods and finalizers. Waits until the deleted pods'
    /// containers have stopped.
    ///
    /// This takes several rounds, because a controller may replace an object just before the object's owner is deleted.
    package func remove() async {
        var removed: Set<String> = []
        for _ in 0..<Defaults.removalRounds {
            let entries = Self.entries(in: cluster).filter { isLeftover($0, owners: removed) }
            if entries.isEmpty, !hasRunningContainer, !isKeptByKubelet(removed) { return }
            for entry in entries.filter({ !$0.isOwned }) + entries.filter(\.isOwned) {
                removed.insert(entry.uid)
                let name = NamespacedName(
                    namespace: Defaults.namespace, name: entry.metadata.text("name"))
                await cluster.deleteByForce(name, of: entry.resource)
            }
            try? await cluster.simulation.sleep(for: Defaults.removalPause)
        }
    }

    /// Whether a pod that was deleted from the API server still has a running or starting container.
    private var hasRunningContainer: Bool {
        let known = Set(Self.entries(in: cluster).map(\.uid))
        return cluster.machines.filter(\.isOn).contains { machine in
            machine.runtime.podSandboxes(ofPod: nil).contains { sandbox in
                sandbox.isReady && sandbox.config.namespace == Defaults.namespace
                    && !known.contains(sandbox.config.uid)
            }
        }
    }

    /// Whether a kubelet still has the folder of any pod in `uids`. Such a pod keeps its CPUs and
    /// memory reserved, even if its image is still being pulled and it has no container.
    private func isKeptByKubelet(_ uids: Set<String>) -> Bool {
        cluster.machines.filter(\.isOn).contains { machine in
            !uids.isDisjoint(with: (try? machine.files.list("/var/lib/kubelet/pods")) ?? [])
        }
    }

    private func isLeftover(_ entry: Entry, owners: Set<String>) -> Bool {
        guard !earlierUIDs.contains(entry.uid) else { return false }
        // RFC 3339 timestamps in UTC can be compared as strings.
        return entry.metadata.text("creationTimestamp") <= CivilTime(end).rfc3339
            || entry.metadata.list("ownerReferences").contains { owners.contains($0.text("uid")) }
    }

    private static func entries(in cluster: Cluster) -> [Entry] {
        cluster.catalog.resources
            .filter { $0.isNamespaced ? $0.name != "events" : $0.name == "persistentvolumes" }
            .filter { $0.verbs.contains("delete") }
            .flatMap { resource in
                cluster.cachedObjects(
                    resource, namespace: resource.isNamespaced ? Defaults.namespace : ""
                ).map { Entry(resource: resource, metadata: $0["metadata"] ?? [:]) }
            }
    }
}

extension Cluster {
    /// Deletes an object without regard to its grace period and finalizers.
    ///
    /// Errors are ignored, because the garbage collector may delete the same object meanwhile.
    func deleteByForce(_ name: NamespacedName, of resource: APIResource) async {
        let path =
            (resource.group.isEmpty ? "/api/" : "/apis/\(resource.group)/") + resource.version
            + (resource.isNamespaced ? "/namespaces/\(name.namespace)" : "")
            + "/\(resource.name)/\(name.name)"
        let options: Value = ["gracePeriodSeconds": 0, "propagationPolicy": "Background"]
        _ = try? await admin.value("DELETE", path, body: options)
        _ = try? await admin.value(
            "PATCH", path, body: ["metadata": ["finalizers": .null]],
            contentType: MediaType.mergePatch)
    }
}
