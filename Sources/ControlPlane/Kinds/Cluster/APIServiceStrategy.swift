import API
import Encoding
import Simulation

/// The strategy for APIServices, which register API groups and versions.
///
/// Upstream: kubernetes kube-aggregator/pkg/registry/apiservice/strategy.go and
/// pkg/apis/apiregistration/validation.
struct APIServiceStrategy: Strategy {
    var hasStatus: Bool { true }
    var allowsPlainFinalizers: Bool { true }
    var metadataKeptByStatus: [String] { Metadata.ofClients }
    var allowsUnconditionalUpdate: Bool { false }

    func nameProblems(_ name: String, isPrefix: Bool) -> [String] { Names.pathSegment(name) }

    private static let service = DefaultFields("apiregistration/v1.ServiceReference")

    func setDefaults(_ object: inout Value) {
        object.editObject { object in
            object.edit("spec") { $0.edit("service") { Self.service.fill(&$0) } }
        }
    }

    /// A local APIService is available at once.
    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        object["status"] = .object(Object())
        guard object["spec"]["service"] == nil else { return }
        object["status"]["conditions"] = [
            [
                "type": "Available", "status": "True",
                "lastTransitionTime": .string(CivilTime(context.now).rfc3339), "reason": "Local",
                "message": "Local APIServices are always available",
            ]
        ]
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        Self.problems(Field(object))
    }

    @Findings
    private static func problems(_ object: Field) -> [FieldError] {
        let spec = object["spec"]
        let wanted = "\(spec["version"].text).\(spec["group"].text)"
        for member in ["generateName", "name"] {
            let name = object["metadata"][member]
            if !name.isEmpty, name.text != wanted {
                name.invalid("must be `spec.version+\".\"+spec.group`: \(GoText.quoted(wanted))")
            }
        }
        spec["version"].mustObey(Names.dns1035Label)
        spec["group"].mayObey(Names.dns1123Subdomain)
        number(spec["groupPriorityMinimum"], below: 20_000)
        number(spec["versionPriority"], below: 1000)
        if spec["service"].isSet {
            spec["service"]["namespace"].mustBeSet()
            spec["service"]["name"].mustBeSet()
            if let port = spec["service"]["port"].number, !(1...65535).contains(port) {
                spec["service"]["port"].invalid(
                    "port is not valid: must be between 1 and 65535, inclusive")
            }
            if spec["insecureSkipTLSVerify"].isTrue, !spec["caBundle"].isEmpty {
                spec["insecureSkipTLSVerify"].invalid("may not be true if caBundle is present")
            }
        } else {
            local(spec)
        }
    }

    /// A local APIService must not have TLS settings.
    @Findings
    private static func local(_ spec: Field) -> [FieldError] {
        if !spec["caBundle"].isEmpty {
            spec["caBundle"].invalid(
                "local APIServices may not have a caBundle",
                showing: .string("\(Base64.decode(spec["caBundle"].text)?.count ?? 0) bytes"))
        }
        if spec["insecureSkipTLSVerify"].isTrue {
            spec["insecureSkipTLSVerify"].invalid(
                "local APIServices may not have insecureSkipTLSVerify")
        }
    }

    private static func number(_ field: Field, below limit: Int) -> [FieldError] {
        let number = field.number ?? 0
        return number > 0 && number <= limit
            ? []
            : [
                field.invalid(
                    "must be positive and less than \(limit)", showing: .int(Int64(number)))
            ]
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        if context.subresource.isEmpty { return validate(object, context) }
        return Field(object)["status"]["conditions"].items.flatMap {
            $0["status"].mayBeOneOf("True", "False", "Unknown")
        }
    }
}
