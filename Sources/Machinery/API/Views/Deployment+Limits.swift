/// The limits of a rolling update, for the controller and for drawings.
extension Deployment {
    package var isRolling: Bool { spec.strategy.type == "RollingUpdate" }

    /// `maxSurge` and `maxUnavailable` as numbers of pods.
    ///
    /// Upstream: kubernetes pkg/controller/deployment/util ResolveFenceposts.
    private var fenceposts: (surge: Int, unavailable: Int) {
        let total = spec.replicas
        let rolling = spec.strategy.rollingUpdate
        let surge = (rolling?.maxSurge ?? .int(0)).scaled(to: total, roundsUp: true) ?? 0
        var unavailable =
            (rolling?.maxUnavailable ?? .int(0)).scaled(to: total, roundsUp: false) ?? 0
        // If both were zero, the rollout could never make progress.
        if surge == 0, unavailable == 0 { unavailable = 1 }
        return (surge, unavailable)
    }

    package var maxSurge: Int { isRolling ? fenceposts.surge : 0 }

    package var maxUnavailable: Int {
        guard isRolling, spec.replicas > 0 else { return 0 }
        return min(fenceposts.unavailable, spec.replicas)
    }
}
