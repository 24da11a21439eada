import API

/// Validates a LimitRange: its bounds must not contradict each other.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidateLimitRange.
enum LimitRangeValidation {
    private static let members = [
        "max", "min", "default", "defaultRequest", "maxLimitRequestRatio",
    ]

    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        let types = Seen()
        for item in Field(object)["spec"]["limits"].items {
            let type = item["type"]
            type.mustObey(Names.qualifiedName)
            if !type.text.contains("/"), Names.qualifiedName(type.text).isEmpty,
                !["Pod", "Container", "PersistentVolumeClaim"].contains(type.text)
            {
                type.invalid("must be a standard limit type or fully qualified")
            }
            types.mustBeNew(type)
            presence(item)
            names(item)
            for name in Set(members.flatMap { item[$0].keys }).sorted() { bounds(item, name) }
        }
    }

    /// Validates the resource names. The rules for container resources are stricter.
    @Findings
    private static func names(_ item: Field) -> [FieldError] {
        let isOfPods = ["Pod", "Container"].contains(item["type"].text)
        for member in members {
            for name in item[member].keys {
                let problems =
                    isOfPods ? Resources.problems(ofContainers: name) : Resources.problems(of: name)
                for problem in problems {
                    item[member].entry(name).invalid(problem, showing: .string(name))
                }
            }
        }
    }

    @Findings
    private static func presence(_ item: Field) -> [FieldError] {
        switch item["type"].text {
        case "Pod":
            for name in ["default", "defaultRequest"] where !item[name].isEmpty {
                item[name].forbidden("may not be specified when `type` is 'Pod'")
            }
        case "PersistentVolumeClaim":
            if !item["min"]["storage"].isSet, !item["max"]["storage"].isSet {
                item["limits"].required(
                    "either minimum or maximum storage value is required, but neither was provided")
            }
        default: []
        }
    }

    /// Pairs of fields: `low` may not exceed `high`. For the error, `at` gives the field path,
    /// `shown` is the field whose value is shown, and `names` is used in the message.
    private static let order:
        [(low: String, high: String, at: String, shown: String, names: (String, String))] = [
            ("min", "max", "min", "min", ("min", "max")),
            (
                "min", "defaultRequest", "defaultRequest", "defaultRequest",
                ("min", "default request")
            ),
            (
                "defaultRequest", "max", "defaultRequest", "defaultRequest",
                ("default request", "max")
            ),
            (
                "defaultRequest", "default", "defaultRequest", "defaultRequest",
                ("default request", "default limit")
            ),
            ("min", "default", "default", "min", ("min", "default")),
            ("default", "max", "default", "max", ("default", "max")),
        ]

    @Findings
    private static func bounds(_ item: Field, _ name: String) -> [FieldError] {
        for rule in order {
            if let low = item[rule.low].entry(name).quantity,
                let high = item[rule.high].entry(name).quantity, high < low
            {
                item[rule.at].entry(name).invalid(
                    "\(rule.names.0) value \(low) is greater than \(rule.names.1) value \(high)",
                    showing: item[rule.shown].entry(name).value)
            }
        }
        let ratio = item["maxLimitRequestRatio"].entry(name)
        if let quantity = ratio.quantity, quantity < Quantity(1) {
            ratio.invalid("ratio \(quantity) is less than 1")
        }
    }
}
