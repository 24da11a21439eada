import API

/// A HorizontalPodAutoscaler: the replica bounds and metric targets of a workload.
struct HorizontalPodAutoscaler: APIObject {
    static let resource = GroupVersionResource(
        group: "autoscaling", version: "v2", resource: "horizontalpodautoscalers")
    static let kind = "HorizontalPodAutoscaler"
    static let isNamespaced = true

    var value: Value
    init(_ value: Value) { self.value = value }

    var minReplicas: Int { value["spec"]["minReplicas"].int ?? 1 }
    var maxReplicas: Int { value["spec"]["maxReplicas"].int ?? 1 }
    var metrics: [MetricSpec] { (value["spec"]["metrics"].array ?? []).map { MetricSpec($0) } }
    var target: (kind: GroupVersionKind, name: String) {
        let reference = value["spec"]["scaleTargetRef"]
        let kind = GroupVersionKind(
            apiVersion: reference["apiVersion"].string ?? "",
            kind: reference["kind"].string ?? "")
        return (kind, reference["name"].string ?? "")
    }

    /// Whether `spec.behavior` is set. The API server then fills in both directions.
    var hasBehavior: Bool { value["spec"]["behavior"].object != nil }

    /// The scaling rules for one direction: `scaleUp` or `scaleDown`.
    func rules(_ direction: String) -> Value? { value["spec"]["behavior"][direction] }

    /// The range of usage-to-target ratios within which the autoscaler keeps the current size.
    var tolerated: ClosedRange<Double> {
        func tolerance(_ direction: String) -> Double {
            let own = rules(direction)["tolerance"].flatMap { Quantity($0) }
            return own.map { Double($0.milliValue) / 1000 } ?? Defaults.autoscalerTolerance
        }
        return (1 - tolerance("scaleDown"))...(1 + tolerance("scaleUp"))
    }
}
