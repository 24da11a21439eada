/// Which volume a claim gets.
///
/// Upstream: kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go. The binder and the scheduler share this
/// code, as they do upstream.
extension PersistentVolumeClaim {
    /// The requested storage size.
    package var requested: Quantity { spec.resources.requests["storage"] ?? .zero }

    /// The name of the claim's storage class; empty if the claim asks for a volume without a class.
    package var storageClassName: String {
        metadata.annotations["volume.beta.kubernetes.io/storage-class"]
            ?? spec.storageClassName ?? ""
    }

    /// Whether the binding between claim and volume is complete.
    package var isBound: Bool {
        metadata.annotations[Self.bindCompleted] != nil && !spec.volumeName.isEmpty
    }

    package static let bindCompleted = "pv.kubernetes.io/bind-completed"
    package static let boundByController = "pv.kubernetes.io/bound-by-controller"

    /// The `claimRef` with which a volume refers to this claim.
    package var reference: Value {
        [
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "name": .string(metadata.name),
            "namespace": .string(metadata.namespace),
            "resourceVersion": .string(metadata.resourceVersion), "uid": .string(metadata.uid),
        ]
    }

    /// The volume reserved for this claim, or else the smallest suitable free one. Among volumes of equal size, the one
    /// with the fewest access modes wins, and then the one whose name sorts first.
    ///
    /// With a `node`, only volumes that the node can reach are considered.
    package func choose(
        from volumes: [PersistentVolume], on node: Node? = nil
    ) -> PersistentVolume? {
        let requested = requested
        let modes = Set(spec.accessModes)
        let className = storageClassName
        func fits(_ volume: PersistentVolume) -> Bool {
            volume.volumeMode == spec.volumeMode && !volume.metadata.isBeingDeleted
                && volume.storage >= requested && modes.isSubset(of: volume.accessModes)
                && node.map(volume.isReachable) ?? true
        }
        if let kept = volumes.first(where: { $0.isHeld(for: self) && fits($0) }) { return kept }
        let free = volumes.filter {
            $0.phase == "Available" && $0.claim == nil && $0.storageClassName == className
                && (spec.selector?.selects($0.metadata) ?? true) && fits($0)
        }
        return zip(free, free.map(\.rank)).min { $0.1 < $1.1 }?.0
    }

    /// Why the claim cannot bind to `volume`, which the claim names; nil if binding is possible.
    package func objection(to volume: PersistentVolume) -> String? {
        if volume.storage < requested { return "requested PV is too small" }
        if volume.storageClassName != storageClassName { return "storageClassName does not match" }
        if volume.volumeMode != spec.volumeMode { return "incompatible volumeMode" }
        if !Set(spec.accessModes).isSubset(of: volume.accessModes) {
            return "incompatible accessMode"
        }
        return volume.metadata.isBeingDeleted ? "the volume is marked for deletion" : nil
    }
}

extension PersistentVolume {
    fileprivate var rank: Rank {
        Rank(modes: accessModes.count, size: storage, name: metadata.name)
    }

    fileprivate struct Rank: Comparable {
        var modes: Int
        var size: Quantity
        var name: String

        static func < (left: Rank, right: Rank) -> Bool {
            if left.modes != right.modes { return left.modes < right.modes }
            return left.size != right.size ? left.size < right.size : left.name < right.name
        }
    }
}
