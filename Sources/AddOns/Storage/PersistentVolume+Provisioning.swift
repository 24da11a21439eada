import API

/// What all external provisioners do alike.
extension PersistentVolume {
    private static let provisionedBy = "pv.kubernetes.io/provisioned-by"

    /// The volume for `claim`, still without a source.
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

    func awaitsDeletion(by provisioner: String) -> Bool {
        phase == "Released" && reclaimPolicy == "Delete" && !metadata.isBeingDeleted
            && metadata.annotations[Self.provisionedBy] == provisioner
    }
}
