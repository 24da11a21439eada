import API

/// One metric of an autoscaler and its target value.
struct MetricSpec: ValueView {
    var value: Value
    init(_ value: Value) { self.value = value }

    /// `Resource`, `ContainerResource`, `Pods`, `Object` or `External`.
    var type: String { value["type"].string ?? "" }
    /// The field that is named after the type, such as `resource` for the type `Resource`.
    private var source: Value? { value[type.prefix(1).lowercased() + type.dropFirst()] }
    /// `cpu` or `memory`; empty if this is not a resource metric.
    var resource: String { source["name"].string ?? "" }
    /// The container that is measured; nil for the whole pod.
    var container: String? { source["container"].string }
    /// The target as a percentage of the pods' requests; nil if the target is an absolute amount.
    var averageUtilization: Int? { source["target"]["averageUtilization"].int }
    /// The target value per pod, in thousandths.
    var averageValue: Int? {
        source["target"]["averageValue"].flatMap { Quantity($0) }?.milliValue
    }

    // MARK: - Error messages

    /// The step that failed, for the event that summarizes all failures.
    var failedStep: String {
        switch type {
        case "Resource": "failed to get \(resource) resource metric value"
        case "ContainerResource": "failed to get \(resource) container metric value"
        default: "failed to get \(type.lowercased()) metric value"
        }
    }

    /// The error message. `why` is the error of the resource metrics API; the custom and external
    /// APIs do not exist here.
    func failure(_ why: String, namespace: String) -> String {
        let custom =
            "unable to fetch metrics from custom metrics API: no custom metrics API "
            + "(custom.metrics.k8s.io) registered"
        let name = source["metric"]["name"].string ?? ""
        switch type {
        case "Pods": return "unable to get metric \(name): \(custom)"
        case "Object":
            let object = source["describedObject"]
            let kind = object["kind"].string ?? ""
            let described = object["name"].string ?? ""
            return "unable to get metric \(name): \(kind) on \(namespace) \(described)/\(custom)"
        case "External":
            return
                "unable to get external metric \(namespace)/\(name)/\(selector): unable to fetch "
                + "metrics from external metrics API: the server could not find the requested "
                + "resource (get \(name).external.metrics.k8s.io)"
        default:
            let what = averageUtilization == nil ? "usage" : "utilization"
            return "failed to get \(resource) \(what): \(why)"
        }
    }

    /// An external metric's selector as Go prints the structure.
    private var selector: String {
        guard let selector = source["metric"]["selector"] else { return "nil" }
        let labels = (selector["matchLabels"].object ?? Object()).sorted { $0.name < $1.name }
            .map { "\($0.name): \($0.value.string ?? "")," }.joined()
        let requirements = (selector["matchExpressions"].array ?? []).map { item in
            let values = (item["values"].array ?? []).compactMap(\.string).joined(separator: " ")
            return "LabelSelectorRequirement{Key:\(item["key"].string ?? ""),"
                + "Operator:\(item["operator"].string ?? ""),Values:[\(values)],},"
        }.joined()
        return "&LabelSelector{MatchLabels:map[string]string{\(labels)},"
            + "MatchExpressions:[]LabelSelectorRequirement{\(requirements)},}"
    }
}
