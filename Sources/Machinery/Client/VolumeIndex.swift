package import API

/// PersistentVolumes indexed by claim, so that matching a claim skips the volumes of other claims.
package struct VolumeIndex: Sendable {
    private let byClaim: InformerIndex<PersistentVolume>

    /// Creates an index of `volumes`.
    package init(_ volumes: Informer<PersistentVolume>) {
        byClaim = InformerIndex(volumes) { $0.claim?.description ?? "" }
    }

    /// Returns the volumes that refer to one of `claims`, followed by the volumes that refer to no claim.
    package func candidates(for claims: [PersistentVolumeClaim]) -> [PersistentVolume] {
        claims.flatMap { byClaim[$0.namespacedName.description] } + byClaim[""]
    }
}
