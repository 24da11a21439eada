import API

/// The labels and annotations that a Deployment uses to track its ReplicaSets.
enum DeploymentNames {
    static let hashLabel = "pod-template-hash"
    static let revision = "deployment.kubernetes.io/revision"
    static let revisionHistory = "deployment.kubernetes.io/revision-history"
    static let desiredReplicas = "deployment.kubernetes.io/desired-replicas"
    static let maxReplicas = "deployment.kubernetes.io/max-replicas"

    /// The annotations that are not copied from a Deployment to its ReplicaSets.
    static let notCopied: Set<String> = [
        "kubectl.kubernetes.io/last-applied-configuration", revision, revisionHistory,
        desiredReplicas, maxReplicas, "deprecated.deployment.rollback.to",
    ]
}

extension ReplicaSet {
    var revision: Int {
        metadata.annotation(DeploymentNames.revision).flatMap { Int($0) } ?? 0
    }
}

extension Deployment {
    /// Whether progress is tracked. A deadline of `Int32.max` turns tracking off.
    var hasProgressDeadline: Bool {
        value["spec"]["progressDeadlineSeconds"].int.map { $0 != Int(Int32.max) } ?? false
    }
}
