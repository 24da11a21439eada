import API

/// Validates a HorizontalPodAutoscaler.
///
/// Upstream: kubernetes pkg/apis/autoscaling/validation/validation.go.
enum AutoscalerValidation {
    /// The source field for each metric type. If several are set, only the first is validated.
    private static let sources = [
        ("Object", "object"), ("External", "external"), ("Pods", "pods"),
        ("Resource", "resource"), ("ContainerResource", "containerResource"),
    ]

    @Findings
    static func problems(_ autoscaler: Value) -> [FieldError] {
        // Both versions are validated as `autoscaling/v2`, and errors use its field paths.
        let isOld = autoscaler["apiVersion"].string == "autoscaling/v1"
        let object = isOld ? AutoscalerConversion.toV2(autoscaler) : autoscaler
        let spec = Field(object)["spec"]
        let least = spec["minReplicas"].number ?? 1
        let most = spec["maxReplicas"].number ?? 0
        if least < 1 { spec["minReplicas"].invalid("must be greater than or equal to 1") }
        if most < 1 {
            spec["maxReplicas"].invalid("must be greater than 0", showing: .int(Int64(most)))
        }
        if most < least {
            spec["maxReplicas"].invalid(
                "must be greater than or equal to `minReplicas`", showing: .int(Int64(most)))
        }
        reference(spec["scaleTargetRef"])
        group(of: spec["scaleTargetRef"])
        for metric in spec["metrics"].items { Self.metric(metric) }
        if least == 0, !spec["metrics"].items.contains(where: { isFromOutside($0) }) {
            spec["metrics"].forbidden(
                "must specify at least one Object or External metric to support scaling to zero "
                    + "replicas")
        }
        for direction in ["scaleUp", "scaleDown"] where spec["behavior"][direction].isSet {
            behavior(spec["behavior"][direction])
        }
    }

    @Findings
    private static func reference(_ target: Field) -> [FieldError] {
        target["kind"].mustBeSetAndObey(Names.pathSegment)
        target["name"].mustBeSetAndObey(Names.pathSegment)
    }

    /// In the core group, only a ReplicationController can be scaled.
    private static func group(of target: Field) -> [FieldError] {
        let version = target["apiVersion"]
        let kind = target["kind"].text
        let parts = version.text.split(separator: "/", omittingEmptySubsequences: false)
        let problem =
            parts.count > 2
            ? "unexpected GroupVersion string: \(version.text)"
            : (parts.count < 2 || parts[0].isEmpty) && kind != "ReplicationController"
                ? "apiVersion must specify API group" : nil
        return problem.map { [version.invalid($0, showing: .string(version.text))] } ?? []
    }

    // MARK: - What is measured

    private static func isFromOutside(_ metric: Field) -> Bool {
        ["External", "Object"].contains(metric["type"].text)
    }

    @Findings
    private static func metric(_ metric: Field) -> [FieldError] {
        let type = metric["type"]
        let given = sources.map(\.1).filter { metric[$0].isSet }
        let expected = sources.first { $0.0 == type.text }?.1
        if type.isEmpty { type.required("must specify a metric source type") }
        if let first = given.first { source(metric[first], first) }
        if let expected {
            if !metric[expected].isSet {
                metric[expected].required("must populate information for the given metric source")
            }
        } else {
            type.notSupported(sources.map(\.0).sorted())
        }
        if given.count != 1 {
            for extra in given where extra != expected {
                metric[extra].forbidden("must populate the given metric source only")
            }
        }
    }

    @Findings
    private static func source(_ source: Field, _ kind: String) -> [FieldError] {
        let target = source["target"]
        let amount = target["value"]
        let average = target["averageValue"]
        switch kind {
        case "resource", "containerResource":
            if source["name"].isEmpty { source["name"].required("must specify a resource name") }
            if kind == "containerResource", source["container"].isEmpty {
                source["container"].required("must specify a container")
            }
            Self.target(target)
            share(target)
        case "pods":
            identifier(source["metric"])
            Self.target(target)
            if !average.isSet {
                average.required("must specify a positive target averageValue")
            }
        case "object":
            reference(source["describedObject"])
            identifier(source["metric"])
            Self.target(target)
            if !amount.isSet, !average.isSet {
                average.required("must set either a target value or averageValue")
            }
        default:
            identifier(source["metric"])
            Self.target(target)
            if !amount.isSet, !average.isSet {
                average.required(
                    "must set either a target value for metric or a per-pod target")
            } else if amount.isSet, average.isSet {
                amount.forbidden(
                    "may not set both a target value for metric and a per-pod target")
            }
        }
    }

    /// A resource target has either `averageValue` or `averageUtilization`.
    @Findings
    private static func share(_ target: Field) -> [FieldError] {
        let percent = target["averageUtilization"]
        let average = target["averageValue"]
        if !percent.isSet, !average.isSet {
            percent.required("must set either a target raw value or a target utilization")
        } else if percent.isSet, average.isSet {
            average.forbidden("may not set both a target raw value and a target utilization")
        }
    }

    @Findings
    private static func identifier(_ metric: Field) -> [FieldError] {
        if metric["name"].isEmpty { metric["name"].required("must specify a metric name") }
        metric["name"].mayObey(Names.pathSegment)
        metric["selector"].mustBeSelector()
    }

    @Findings
    private static func target(_ target: Field) -> [FieldError] {
        let type = target["type"]
        if type.isEmpty { type.required("must specify a metric target type") }
        if !["Utilization", "Value", "AverageValue"].contains(type.text) {
            type.invalid(
                "must be either Utilization, Value, or AverageValue", showing: .string(type.text))
        }
        for name in ["value", "averageValue"] {
            if let quantity = target[name].quantity, quantity <= .zero {
                target[name].invalid("must be positive")
            }
        }
        if let percent = target["averageUtilization"].number, percent < 1 {
            target["averageUtilization"].invalid("must be greater than 0")
        }
    }

    // MARK: - How fast it scales

    private static let windowMax = 3600
    private static let periodMax = 1800

    @Findings
    private static func behavior(_ rules: Field) -> [FieldError] {
        let window = rules["stabilizationWindowSeconds"]
        let policies = rules["policies"]
        if let seconds = window.number {
            if seconds < 0 { window.invalid("must be greater than or equal to zero") }
            if seconds > windowMax { window.invalid("must be less than or equal to \(windowMax)") }
        }
        rules["selectPolicy"].mayBeOneOf("Disabled", "Max", "Min")
        rules["tolerance"].mustBeAmount()
        if policies.isEmpty { policies.required("must specify at least one Policy") }
        for policy in policies.items {
            if !["Percent", "Pods"].contains(policy["type"].text) {
                policy["type"].notSupported(["Percent", "Pods"])
            }
            for name in ["value", "periodSeconds"] where policy[name].number ?? 0 <= 0 {
                policy[name].invalid(
                    "must be greater than zero", showing: .int(Int64(policy[name].number ?? 0)))
            }
            if policy["periodSeconds"].number ?? 0 > periodMax {
                policy["periodSeconds"].invalid("must be less than or equal to \(periodMax)")
            }
        }
    }
}
