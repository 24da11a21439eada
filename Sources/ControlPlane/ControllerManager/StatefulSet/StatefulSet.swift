import API

/// A StatefulSet: each of its pods has an ordinal, a stable name and its own claims.
struct StatefulSet: RevisionedObject {
    static let resource = GroupVersionResource(
        group: "apps", version: "v1", resource: "statefulsets")
    static let kind = "StatefulSet"
    static let isNamespaced = true

    var value: Value
    init(_ value: Value) { self.value = value }

    private var spec: Value? { value["spec"] }

    var selector: LabelSelector { LabelSelector(spec["selector"] ?? .object(Object())) }
    var template: PodTemplateSpec { PodTemplateSpec(spec["template"] ?? .object(Object())) }
    var replicas: Int { spec["replicas"].int ?? 1 }
    /// The ordinal of the first pod.
    var start: Int { spec["ordinals"]["start"].int ?? 0 }
    var serviceName: String { spec["serviceName"].string ?? "" }
    /// Whether pods are made and removed all at once, not one after another.
    var isParallel: Bool { spec["podManagementPolicy"].string == "Parallel" }
    var minReadySeconds: Int { spec["minReadySeconds"].int ?? 0 }
    var revisionHistoryLimit: Int { spec["revisionHistoryLimit"].int ?? 10 }
    var isRolling: Bool {
        spec["updateStrategy"]["type"].string ?? "RollingUpdate" == "RollingUpdate"
    }
    /// Pods with a lower ordinal keep the old template.
    var partition: Int { spec["updateStrategy"]["rollingUpdate"]["partition"].int ?? 0 }
    var claimTemplates: [PersistentVolumeClaim] {
        (spec["volumeClaimTemplates"].array ?? []).map { PersistentVolumeClaim($0) }
    }
    var deletesClaims: Bool {
        spec["persistentVolumeClaimRetentionPolicy"]["whenDeleted"].string == "Delete"
    }
    /// Whether a pod's claims are deleted when a scale-down removes the pod.
    var deletesClaimsWhenScaled: Bool {
        spec["persistentVolumeClaimRetentionPolicy"]["whenScaled"].string == "Delete"
    }
    /// How many pods may be unavailable during an update; nil means one at a time. A percentage is
    /// rounded down.
    var maxUnavailable: Int? {
        let field = spec["updateStrategy"]["rollingUpdate"]["maxUnavailable"]
        return field.flatMap { IntOrString($0) }?.scaled(to: replicas, roundsUp: false)
            .map { max(1, $0) }
    }
    /// The ordinals of the desired pods.
    var ordinals: Range<Int> { start..<(start + max(0, replicas)) }

    /// The ordinal in a pod's name; nil if it is not named after this set.
    func ordinal(of pod: Pod) -> Int? {
        let prefix = metadata.name + "-"
        guard pod.metadata.name.hasPrefix(prefix) else { return nil }
        return Int(pod.metadata.name.dropFirst(prefix.count))
    }
}
