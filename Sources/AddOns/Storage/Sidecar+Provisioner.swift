import API
import AddOnSupport
import Client
import Userland

/// Upstream: kubernetes-csi/external-provisioner.
extension Sidecar {

    /// Creates a volume for each claim that the binder hands to the driver, and deletes released volumes.
    func runProvisioner() async throws {
        let volumes = loops.watch(PersistentVolume.self)
        let classes = loops.watch(StorageClass.self)
        loops.reconcile(loops.watch(PersistentVolumeClaim.self)) { claim in
            let name = "pvc-" + claim.metadata.uid
            guard claim.metadata.annotations[PersistentVolumeClaim.provisioner] == driver,
                claim.spec.volumeName.isEmpty, volumes.get(name: name) == nil,
                let storage = classes.get(name: claim.storageClassName)
            else { return }
            loops.events.record(
                claim, .normal, reason: "Provisioning",
                message:
                    "External provisioner is provisioning volume for claim \"\(claim.namespacedName)\""
            )
            do throws(Status) { try await provision(name, for: claim, storage) } catch {
                loops.events.record(
                    claim, .warning, reason: "ProvisioningFailed",
                    message:
                        "failed to provision volume with StorageClass \"\(storage.metadata.name)\": \(error.message)"
                )
                throw error
            }
            loops.events.record(
                claim, .normal, reason: "ProvisioningSucceeded",
                message: "Successfully provisioned volume \(name)")
        }
        loops.reconcile(volumes) { try await reclaim($0) }
        try await loops.run()
    }

    /// Deletes the storage of a released volume, and then lets the API server remove the object.
    private func reclaim(_ volume: PersistentVolume) async throws(Status) {
        guard volume.isProvisioned(by: driver), let id = handle(of: volume) else { return }
        let isBeingDeleted = volume.metadata.isBeingDeleted
        guard volume.awaitsDeletion(by: driver) else {
            // The reclaim policy can change at any time, but an object that is being deleted cannot get a finalizer.
            if volume.needsFinalizer, isBeingDeleted { return }
            return try await setFinalizer(volume.needsFinalizer, on: volume)
        }
        try await csi.call("Controller/DeleteVolume", ["volume_id": id])
        RaceActor.current?.report(.deletedStorage)
        if !isBeingDeleted {
            try await client.delete(PersistentVolume.self, name: volume.metadata.name)
        }
        try await setFinalizer(false, on: volume)
    }

    /// Adds or removes the finalizer. Uses a patch, because the cached resourceVersion is stale after the deletion.
    private func setFinalizer(_ isSet: Bool, on volume: PersistentVolume) async throws(Status) {
        guard volume.hasFinalizer != isSet else { return }
        var patch: Value = [:]
        let field = isSet ? "finalizers" : "$deleteFromPrimitiveList/finalizers"
        patch["metadata"][field] = [.string(PersistentVolume.finalizer)]
        do {
            try await client.patch(PersistentVolume.self, name: volume.metadata.name, patch)
        } catch {
            if error.reason != .notFound { throw error }
        }
    }

    private func provision(
        _ name: String, for claim: PersistentVolumeClaim, _ storage: StorageClass
    ) async throws(Status) {
        var request = try await source(of: claim)
        request["name"] = .string(name)
        request["required_bytes"] = .int(Int64(claim.request.value))
        request["volume_mode"] = claim.value["spec"]["volumeMode"]
        let id = try await csi.call("Controller/CreateVolume", request)["volume_id"]
        RaceActor.current?.report(.createdStorage)
        var volume = PersistentVolume(for: claim, storage, by: driver)
        volume.value["spec"]["csi"] = ["driver": .string(driver), "volumeHandle": id ?? ""]
        if volume.needsFinalizer { volume.metadata.finalizers = [PersistentVolume.finalizer] }
        volume.value["spec"]["mountOptions"] = storage.value["mountOptions"]
        try await client.create(volume)
    }

    /// The snapshot or volume whose content the new volume starts with.
    private func source(of claim: PersistentVolumeClaim) async throws(Status) -> Value {
        guard let source = claim.value["spec"]["dataSource"], let name = source["name"].string
        else { return [:] }
        let namespace = claim.metadata.namespace
        guard source["kind"].string == VolumeSnapshot.kind else {
            let original = try await client.get(
                PersistentVolumeClaim.self, namespace: namespace, name: name)
            guard original.isBound,
                let id = handle(of: try await client.get(name: original.spec.volumeName))
            else { throw .badRequest("claim \(name) has no volume of \(driver)") }
            return ["source_volume_id": id]
        }
        let snapshot = try await client.get(VolumeSnapshot.self, namespace: namespace, name: name)
        guard snapshot.isReady else { throw .badRequest("snapshot \(name) is not Ready") }
        if let size = snapshot.value["status"]["restoreSize"].flatMap({ Quantity($0) }),
            claim.request < size
        {
            throw .badRequest(
                "requested volume size \(claim.request.value) is less than the size \(size.value) for the source snapshot \(name)"
            )
        }
        return [
            "snapshot_id": try await client.get(
                VolumeSnapshotContent.self, name: snapshot.contentName
            ).handle ?? ""
        ]
    }
}
