import Userland
import API
import AddOnSupport
import Client

/// A user's request for a copy of a claim's volume.
struct VolumeSnapshot: APIObject {
    static let resource = GroupVersionResource(
        group: "snapshot.storage.k8s.io", version: "v1", resource: "volumesnapshots")
    static let kind = "VolumeSnapshot"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }

    var isReady: Bool { value["status"]["readyToUse"] == true }
    var contentName: String { "snapcontent-" + metadata.uid }
}

/// The actual snapshot. It relates to a VolumeSnapshot as a PersistentVolume relates to a claim.
struct VolumeSnapshotContent: APIObject {
    static let resource = GroupVersionResource(
        group: "snapshot.storage.k8s.io", version: "v1", resource: "volumesnapshotcontents")
    static let kind = "VolumeSnapshotContent"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }

    /// The driver's ID of the snapshot; nil until the snapshot exists.
    var handle: Value? { value["status"]["snapshotHandle"] }
    var isRetained: Bool { value["spec"]["deletionPolicy"] == "Retain" }
}

/// The API object that names the driver that takes a snapshot.
struct VolumeSnapshotClass: APIObject {
    static let resource = GroupVersionResource(
        group: "snapshot.storage.k8s.io", version: "v1", resource: "volumesnapshotclasses")
    static let kind = "VolumeSnapshotClass"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// Gives each VolumeSnapshot a VolumeSnapshotContent, for all drivers.
///
/// Upstream: kubernetes-csi/external-snapshotter pkg/common-controller.
/// Differs: the source of a VolumeSnapshot must be a claim; pre-provisioned snapshots are refused by name.
struct SnapshotController: Sendable {
    private let client: KubeClient
    private let loops: Operator
    private let contents: Informer<VolumeSnapshotContent>
    private let classes: Informer<VolumeSnapshotClass>
    private static let finalizer = "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection"

    init(_ container: AddOnContainer) {
        client = container.client
        loops = Operator("snapshot-controller", in: container)
        contents = loops.watch(VolumeSnapshotContent.self)
        classes = loops.watch(VolumeSnapshotClass.self)
    }

    func run() async throws {
        let snapshots = loops.watch(VolumeSnapshot.self)
        let queue = loops.reconcile(snapshots) { try await reconcile($0) }
        for source in [contents, classes] as [any ChangeSource] {
            source.onAnyChange {
                for snapshot in snapshots.list() where !snapshot.isReady {
                    queue.add(snapshot.namespacedName)
                }
            }
        }
        try await loops.run()
    }

    private func reconcile(_ snapshot: VolumeSnapshot) async throws(Status) {
        let content = contents.get(name: snapshot.contentName)
        if snapshot.metadata.isBeingDeleted {
            if content?.isRetained == false {
                try await client.delete(VolumeSnapshotContent.self, name: snapshot.contentName)
            }
            return try await client.setFinalizer(Self.finalizer, false, on: snapshot)
        }
        guard snapshot.metadata.finalizers.contains(Self.finalizer) else {
            return try await client.setFinalizer(Self.finalizer, true, on: snapshot)
        }
        guard !snapshot.isReady else { return }
        if content?.handle != nil {
            try await client.mergeStatus(of: snapshot, ["readyToUse": true])
            loops.events.record(
                snapshot, .normal, reason: "SnapshotReady",
                message: "Snapshot \(snapshot.namespacedName) is ready to use.")
        } else if content == nil {
            do { try await createContent(for: snapshot) } catch {
                loops.events.record(
                    snapshot, .warning, reason: "SnapshotContentCreationFailed",
                    message: error.message)
                throw error
            }
        }
    }

    private func createContent(for snapshot: VolumeSnapshot) async throws(Status) {
        let spec = snapshot.value["spec"]
        guard let name = spec["source"]["persistentVolumeClaimName"].string else {
            throw .badRequest("spec.source.persistentVolumeClaimName is required")
        }
        let claim = try await client.get(
            PersistentVolumeClaim.self, namespace: snapshot.metadata.namespace, name: name)
        guard claim.isBound,
            let source = try await client.get(PersistentVolume.self, name: claim.spec.volumeName)
                .csi
        else { throw .badRequest("the PVC \(name) is not yet bound to a CSI volume") }
        let chosen = classes.list().first { candidate in
            candidate.value["driver"].string == source.driver
                && (spec["volumeSnapshotClassName"].string.map { $0 == candidate.metadata.name }
                    ?? (candidate.metadata.annotations[
                        "snapshot.storage.kubernetes.io/is-default-class"] == "true"))
        }
        guard let chosen else {
            throw .badRequest(
                "cannot find the VolumeSnapshotClass, or a default one, for \(source.driver)")
        }
        var content = VolumeSnapshotContent(name: snapshot.contentName)
        content.value["spec"] = [
            "driver": .string(source.driver),
            "deletionPolicy": chosen.value["deletionPolicy"] ?? "Delete",
            "source": ["volumeHandle": .string(source.handle)],
            "volumeSnapshotRef": [
                "namespace": .string(snapshot.metadata.namespace),
                "name": .string(snapshot.metadata.name),
            ],
        ]
        try await client.create(content)
        try await client.mergeStatus(
            of: snapshot,
            [
                "boundVolumeSnapshotContentName": .string(snapshot.contentName),
                "readyToUse": false,
                "restoreSize": .string((claim.capacity ?? claim.request).description),
            ])
    }
}

extension Sidecar {
    /// Calls the driver to create and delete the snapshots that VolumeSnapshotContents describe.
    func runSnapshotter() async throws {
        let finalizer = "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection"
        loops.reconcile(loops.watch(VolumeSnapshotContent.self)) { content in
            guard content.value["spec"]["driver"].string == driver else { return }
            if content.metadata.isBeingDeleted {
                if let id = content.handle, !content.isRetained {
                    try await csi.call("Controller/DeleteSnapshot", ["snapshot_id": id])
                }
                try await client.setFinalizer(finalizer, false, on: content)
            } else if !content.metadata.finalizers.contains(finalizer) {
                try await client.setFinalizer(finalizer, true, on: content)
            } else if content.handle == nil {
                let answer = try await csi.call(
                    "Controller/CreateSnapshot",
                    [
                        "name": .string(content.metadata.name),
                        "source_volume_id": content.value["spec"]["source"]["volumeHandle"] ?? "",
                    ])
                try await client.mergeStatus(
                    of: content,
                    ["readyToUse": true, "snapshotHandle": answer["snapshot_id"] ?? ""])
            }
        }
        try await loops.run()
    }
}
