import API
import Client

/// The logic that all external provisioners share.
///
/// Upstream: kubernetes-sigs/sig-storage-lib-external-provisioner controller/controller.go.
extension PersistentVolume {
    static let finalizer = "external-provisioner.volume.kubernetes.io/finalizer"
    private static let provisionedBy = "pv.kubernetes.io/provisioned-by"

    /// Creates the PersistentVolume for `claim`. The caller adds the volume source.
    init(for claim: PersistentVolumeClaim, _ storage: StorageClass, by provisioner: String) {
        self.init(name: "pvc-" + claim.metadata.uid)
        metadata.annotations = [Self.provisionedBy: provisioner]
        value["spec"] = [
            "capacity": ["storage": .string(claim.request.description)],
            "accessModes": claim.value["spec"]["accessModes"] ?? [],
            "claimRef": claim.reference, "storageClassName": .string(storage.metadata.name),
            "persistentVolumeReclaimPolicy": storage.value["reclaimPolicy"] ?? "Delete",
        ]
    }

    func isProvisioned(by provisioner: String) -> Bool {
        metadata.annotations[Self.provisionedBy] == provisioner
    }

    /// Whether the volume's claim is gone, and `provisioner` has yet to delete the storage.
    func awaitsDeletion(by provisioner: String) -> Bool {
        phase == "Released" && reclaimPolicy == "Delete" && isProvisioned(by: provisioner)
            && (hasFinalizer || !metadata.isBeingDeleted)
    }

    var hasFinalizer: Bool { metadata.finalizers.contains(Self.finalizer) }

    /// Whether the PersistentVolume must stay until its storage is deleted, because nothing else records that storage.
    var needsFinalizer: Bool { reclaimPolicy == "Delete" && Safeguard.finalizer.isInPlace }
}
