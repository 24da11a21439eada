import API
import Encoding

/// Validates Ingresses and IngressClasses.
///
/// Upstream: kubernetes pkg/apis/networking/validation/validation.go ValidateIngressSpec,
/// ValidateIngressClass.
enum IngressValidation {
    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        if spec["rules"].isEmpty, !spec["defaultBackend"].isSet {
            spec.invalid("either `defaultBackend` or `rules` must be specified", showing: .null)
        }
        if spec["defaultBackend"].isSet { backend(spec["defaultBackend"]) }
        for rule in spec["rules"].items { Self.rule(rule) }
        for entry in spec["tls"].items {
            for host in entry["hosts"].items { host.mustObey(Names.wildcardSubdomain) }
            entry["secretName"].mayObey(Names.dns1123Subdomain)
        }
        spec["ingressClassName"].mustObeyIfSet(Names.dns1123Subdomain)
    }

    private static let classAnnotation = "kubernetes.io/ingress.class"

    /// The deprecated class annotation must not contradict `spec.ingressClassName`.
    static func annotation(_ object: Value) -> [FieldError] {
        guard let old = object["metadata"]["annotations"][classAnnotation],
            let name = object["spec"]["ingressClassName"], old != name
        else { return [] }
        return [
            .invalid(
                FieldPath("annotations").child(classAnnotation), old,
                "must match `ingressClassName` when both are specified")
        ]
    }

    /// Warns about the deprecated class annotation, on create only.
    @Sendable static func warnings(_ object: Value, _ old: Value?) -> [String] {
        old == nil && object["metadata"]["annotations"][classAnnotation] != nil
            ? [
                "annotation \(GoText.quoted(classAnnotation)) is deprecated, "
                    + "please use 'spec.ingressClassName' instead"
            ] : []
    }

    @Findings
    private static func rule(_ rule: Field) -> [FieldError] {
        let host = rule["host"]
        if NetworkAddress(host.text) != nil {
            host.invalid("must be a DNS name, not an IP address")
        }
        host.mayObey(Names.wildcardSubdomain)
        if rule["http"].isSet {
            rule["http"]["paths"].mustBeSet()
            for path in rule["http"]["paths"].items { Self.path(path) }
        }
    }

    private static let sequences = ["//", "/./", "/../", "%2f", "%2F"]
    private static let endings = ["/..", "/."]

    @Findings
    private static func path(_ item: Field) -> [FieldError] {
        let path = item["path"]
        let type = item["pathType"]
        if type.isSet {
            let isAbsolute = path.text.hasPrefix("/")
            switch type.text {
            case "Exact", "Prefix":
                if !isAbsolute {
                    path.invalid("must be an absolute path", showing: .string(path.text))
                }
                for part in sequences where path.text.contains(part) {
                    path.invalid("must not contain '\(part)'")
                }
                for ending in endings where path.text.hasSuffix(ending) {
                    path.invalid("cannot end with '\(ending)'")
                }
            case "ImplementationSpecific":
                if !path.isEmpty, !isAbsolute { path.invalid("must be an absolute path") }
            default: type.notSupported(Allowed.HTTPIngressPath.pathType)
            }
            backend(item["backend"])
        } else {
            type.required("pathType must be specified")
        }
    }

    /// Validates a backend: a Service port, or a resource that the controller understands.
    @Findings
    private static func backend(_ backend: Field) -> [FieldError] {
        let service = backend["service"]
        let resource = backend["resource"]
        if service.isSet, resource.isSet {
            backend.invalid("cannot set both resource and service backends", showing: "")
        } else if resource.isSet {
            reference(resource)
        } else if service.isSet {
            let name = service["port"]["name"]
            let number = service["port"]["number"]
            service["name"].mustBeSetAndObey(Names.dns1123Label)
            if !name.isEmpty, number.number ?? 0 != 0 {
                backend.invalid("cannot set both port name & port number", showing: "")
            } else if !name.isEmpty {
                name.mustObey(Names.portName)
            } else if number.number ?? 0 != 0 {
                number.mustBePortNumber()
            } else {
                backend.required("port name or number is required")
            }
        } else {
            backend.invalid("resource or service backend is required", showing: "")
        }
    }

    @Findings
    private static func reference(
        _ target: Field, detail: (String) -> String = { "\($0) is required" }
    ) -> [FieldError] {
        target["apiGroup"].mustObeyIfSet(Names.dns1123Subdomain)
        for name in ["kind", "name"] {
            if target[name].isEmpty { target[name].required(detail(name)) }
            target[name].mayObey(Names.pathSegment)
        }
    }

    // MARK: - IngressClass

    @Findings
    static func ingressClass(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        let controller = spec["controller"]
        if controller.text.utf8.count > 250 { .tooLong(controller.path, limit: 250) }
        if controller.isEmpty { controller.required() } else { controller.mustBePrefixedPath() }
        let parameters = spec["parameters"]
        if parameters.isSet {
            reference(parameters, detail: { _ in "" })
            parameters["scope"].mayBeOneOf("Cluster", "Namespace")
            scoped(parameters)
        }
    }

    @Findings
    private static func scoped(_ parameters: Field) -> [FieldError] {
        let scope = parameters["scope"].text
        let namespace = parameters["namespace"]
        if scope == "Namespace" {
            if namespace.isSet {
                namespace.mustObey(Names.dns1123Label)
            } else {
                namespace.required("`parameters.scope` is set to 'Namespace'")
            }
        } else if scope == "Cluster", namespace.isSet {
            namespace.forbidden("`parameters.scope` is set to 'Cluster'")
        }
    }
}

extension Field {
    /// A domain-prefixed path such as `example.com/name`, which identifies a controller.
    func mustBePrefixedPath() -> [FieldError] {
        if isEmpty { return [required()] }
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            .map(String.init)
        guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else {
            return [invalid("must be a domain-prefixed path (such as \"acme.io/foo\")")]
        }
        return Field(.string(parts[0]), path).mustObey(Names.dns1123Subdomain)
    }
}
