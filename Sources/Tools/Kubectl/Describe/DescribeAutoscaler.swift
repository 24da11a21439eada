import API
import Encoding

/// `describe hpa`: what is measured, what is wanted, and how fast the number of pods may change.
enum DescribeAutoscaler {
    static func write(_ autoscaler: Value, _ out: inout Description) {
        let metadata = autoscaler["metadata"]
        let spec = autoscaler["spec"]
        let status = autoscaler["status"]
        let target = spec["scaleTargetRef"]
        out.field(0, "Name", metadata["name"].string ?? "")
        out.field(0, "Namespace", metadata["namespace"].string ?? "")
        out.labels(0, "Labels", metadata["labels"].stringMap)
        out.annotations(0, metadata["annotations"].stringMap)
        out.field(0, "CreationTimestamp", DescribeTime.text(metadata["creationTimestamp"].string))
        let kind = target["kind"].string ?? ""
        out.field(0, "Reference", "\(kind)/\(target["name"].string ?? "")")
        out.field(0, "Metrics", "( current / target )")
        let current = status["currentMetrics"].array ?? []
        for (index, metric) in (spec["metrics"].array ?? []).enumerated() {
            write(metric, current.indices.contains(index) ? current[index] : nil, &out)
        }
        out.field(0, "Min replicas", spec["minReplicas"].int.map { String($0) } ?? "<unset>")
        out.field(0, "Max replicas", String(spec["maxReplicas"].int ?? 0))
        if let behavior = spec["behavior"] {
            out.line(0, "Behavior:")
            write(behavior["scaleUp"], "Scale Up", &out)
            write(behavior["scaleDown"], "Scale Down", &out)
        }
        out.field(
            0, "\(kind) pods",
            "\(status["currentReplicas"].int ?? 0) current /"
                + " \(status["desiredReplicas"].int ?? 0) desired")
        write(conditions: status["conditions"].array ?? [], &out)
    }

    // MARK: - Metrics

    /// Writes one metric, such as `resource cpu on pods  (as a percentage of request):  12% (6m) / 50%`.
    private static func write(_ metric: Value, _ current: Value?, _ out: inout Description) {
        let type = metric["type"].string ?? ""
        // The field that holds a metric is named after its type: `containerResource`.
        let field = type.prefix(1).lowercased() + type.dropFirst()
        let source = metric[field]
        let measured = current[field]["current"]
        let target = source["target"]
        let percentage = target["averageUtilization"].int
        let wanted =
            percentage.map { "\($0)%" }
            ?? (target["averageValue"] ?? target["value"]).map(Formats.plain) ?? "<unset>"
        var title = title(of: source, type)
        if ["Object", "External"].contains(type) {
            title += target["averageValue"] == nil ? " (target value)" : " (target average value)"
        } else if percentage != nil {
            title += "  (as a percentage of request)"
        }
        out.field(1, title, "\(text(measured, inPercent: percentage != nil)) / \(wanted)")
    }

    private static func title(of source: Value?, _ type: String) -> String {
        let name = GoText.quoted(source["metric"]["name"].string ?? "")
        let resource = source["name"].string ?? ""
        switch type {
        case "Resource": return "resource \(resource) on pods"
        case "ContainerResource":
            let container = GoText.quoted(source["container"].string ?? "")
            return "resource \(resource) of container \(container) on pods"
        case "Pods": return "\(name) on pods"
        case "Object":
            let object = source["describedObject"]
            return "\(name) on \(object["kind"].string ?? "")/\(object["name"].string ?? "")"
        default: return name
        }
    }

    private static func text(_ measured: Value?, inPercent: Bool) -> String {
        let value = (measured["averageValue"] ?? measured["value"]).map(Formats.plain)
        guard inPercent else { return value ?? "<unknown>" }
        return measured["averageUtilization"].int.map { "\($0)% (\(value ?? ""))" } ?? "<unknown>"
    }

    // MARK: - Behaviour and conditions

    private static func write(_ rules: Value?, _ title: String, _ out: inout Description) {
        guard let rules else { return }
        out.line(1, "\(title):")
        if let seconds = rules["stabilizationWindowSeconds"].int {
            out.line(2, "Stabilization Window: \(seconds) seconds")
        }
        let policies = rules["policies"].array ?? []
        guard !policies.isEmpty else { return }
        out.line(2, "Select Policy: \(rules["selectPolicy"].string ?? "Max")")
        out.line(2, "Policies:")
        for policy in policies {
            out.line(
                3,
                "- Type: \(policy["type"].string ?? "")\tValue: \(policy["value"].int ?? 0)"
                    + "\tPeriod: \(policy["periodSeconds"].int ?? 0) seconds")
        }
    }

    private static func write(conditions: [Value], _ out: inout Description) {
        guard !conditions.isEmpty else { return }
        out.line(0, "Conditions:\n  Type\tStatus\tReason\tMessage\n  ----\t------\t------\t-------")
        for condition in conditions {
            let cells = ["type", "status", "reason", "message"].map {
                condition[$0].string ?? ""
            }
            out.line(1, cells.joined(separator: "\t"))
        }
    }
}
