package import API

/// A pod's PersistentVolumeClaims and their volumes, which restrict the choice of node.
package struct PodClaims: Sendable {
    /// The volumes of the claims that have one.
    package var bound: [PersistentVolume] = []
    /// The unbound `WaitForFirstConsumer` claims, each with whether its volume can be dynamically provisioned.
    package var waiting: [(claim: PersistentVolumeClaim, isProvisioned: Bool)] = []
    /// The volumes that are available to the claims in `waiting`.
    package var free: [PersistentVolume] = []
    /// The names of the claims that only one pod may use.
    var exclusive: [String] = []

    package init() {}

    /// Chooses a volume on `node` for each waiting claim. The volume either exists or will be provisioned there.
    ///
    /// Nil if any claim cannot be satisfied.
    package func choice(on node: Node) -> [Choice]? {
        var left = free
        var choices: [Choice] = []
        for (claim, isProvisioned) in waiting {
            let volume = claim.choose(from: left, on: node)
            guard volume != nil || isProvisioned else { return nil }
            left.removeAll { $0.metadata.name == volume?.metadata.name }
            choices.append(Choice(claim: claim, volume: volume))
        }
        return choices
    }

    package struct Choice: Sendable {
        package var claim: PersistentVolumeClaim
        /// Nil if the class's provisioner must create the volume.
        package var volume: PersistentVolume?
    }
}
