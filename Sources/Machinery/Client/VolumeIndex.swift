package import API

/// PersistentVolumes by their claim, so that a new claim need not look at those of other claims.
package struct VolumeIndex: Sendable {
    private let byClaim: InformerIndex<PersistentVolume>

    /// Follows `volumes`.
    package init(_ volumes: Informer<PersistentVolume>) {
        byClaim = InformerIndex(volumes) { $0.claim?.description ?? "" }
    }

    /// The volumes that name one of `claims`, and then those that name no claim.
    package func candidates(for claims: [PersistentVolumeClaim]) -> [PersistentVolume] {
        claims.flatMap { byClaim[$0.namespacedName.description] } + byClaim[""]
    }
}
