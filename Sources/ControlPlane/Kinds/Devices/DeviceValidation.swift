import API
import CEL

/// Validates ResourceClaims and DeviceClasses.
///
/// Upstream: kubernetes pkg/apis/resource/validation/validation.go.
enum DeviceValidation {
    private static let listMax = 32
    private static let alternativesMax = 8
    private static let kindText = "exactly one of `exactly` or `firstAvailable` is required"

    @Findings
    static func template(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        for name in (spec["metadata"].value.object ?? Object()).names
        where !["labels", "annotations"].contains(name) {
            // Upstream lowercases only the first letter of the Go name, so `UID` becomes `uID`.
            spec["metadata"][name == "uid" ? "uID" : name].forbidden("cannot be set")
        }
        spec["metadata"]["labels"].mustBeLabels()
        spec["metadata"]["annotations"].mustBeAnnotations()
        claim(spec["spec"])
    }

    @Findings
    static func deviceClass(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        selectors(spec["selectors"])
        configurations(spec["config"])
        let name = spec["extendedResourceName"]
        if name.isSet, !Resources.isExtended(name.text) {
            name.invalid("must be a valid extended resource name")
        }
    }

    @Findings
    static func claim(_ spec: Field) -> [FieldError] {
        let devices = spec["devices"]
        let requests = devices["requests"]
        let names = Seen()
        if requests.items.count > listMax { requests.tooMany(listMax) }
        for request in requests.items {
            Self.request(request)
            names.mustBeNew(request["name"])
        }
        let known = Self.names(of: requests)
        if devices["constraints"].items.count > listMax { devices["constraints"].tooMany(listMax) }
        for constraint in devices["constraints"].items {
            references(constraint["requests"], known)
            let kinds = ["matchAttribute", "distinctAttribute"].map { constraint[$0] }
            if let name = kinds.first(where: \.isSet) {
                if name.isEmpty {
                    name.required("name required")
                } else {
                    name.mustBeAttributeName(isQualified: true)
                }
            } else {
                // Upstream uses this message even if no field is set.
                constraint.required(
                    "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but "
                        + "multiple fields are set")
            }
        }
        for configuration in devices["config"].items {
            references(configuration["requests"], known)
        }
        configurations(devices["config"])
    }

    /// The names of the requests, such as `one`, and of their alternatives, such as `one/small`.
    static func names(of requests: Field) -> [String] {
        requests.items.flatMap { request in
            [request["name"].text]
                + request["firstAvailable"].items.map {
                    request["name"].text + "/" + $0["name"].text
                }
        }
    }

    static func mustBeKnown(_ name: Field, _ known: [String]) -> [FieldError] {
        known.contains(name.text)
            ? []
            : [
                name.invalid(
                    "must be the name of a request in the claim or the name of a request and a "
                        + "subrequest separated by '/'", showing: .string(name.text))
            ]
    }

    @Findings
    private static func references(_ list: Field, _ known: [String]) -> [FieldError] {
        let seen = Seen()
        for name in list.items {
            seen.mustBeNew(name)
            mustBeKnown(name, known)
        }
    }

    /// Validates a request for devices of one class, or for the first available of several alternatives.
    @Findings
    private static func request(_ request: Field) -> [FieldError] {
        let exactly = request["exactly"]
        let first = request["firstAvailable"]
        request["name"].mustObey(Names.dns1123Label)
        if exactly.isSet { wish(exactly) }
        if first.items.count > alternativesMax { first.tooMany(alternativesMax) }
        let names = Seen()
        for item in first.items {
            item["name"].mustObey(Names.dns1123Label)
            names.mustBeNew(item["name"])
            wish(item)
        }
        if exactly.isSet, !first.isEmpty {
            request.invalid(kindText + ", but multiple fields are set", showing: .null)
        } else if !exactly.isSet, first.isEmpty {
            request.required(kindText)
        }
    }

    @Findings
    private static func wish(_ request: Field) -> [FieldError] {
        let mode = request["allocationMode"]
        let count = request["count"]
        request["deviceClassName"].mustBeSetAndObey(Names.dns1123Subdomain)
        selectors(request["selectors"])
        switch mode.text {
        case "All":
            if count.number ?? 0 != 0 {
                count.invalid("must not be specified when allocationMode is 'All'")
            }
        case "ExactCount":
            if count.number ?? 0 <= 0 { count.invalid("must be greater than zero") }
        default: mode.notSupported(Allowed.DeviceSubRequest.allocationMode)
        }
        for toleration in request["tolerations"].items { Self.toleration(toleration) }
    }

    @Findings
    private static func toleration(_ item: Field) -> [FieldError] {
        item["key"].mayObey(Names.qualifiedName)
        switch item["operator"].text {
        case "Exists":
            if !item["value"].isEmpty {
                item["value"].invalid("must be empty for operator `Exists`")
            }
        case "Equal": item["value"].mayObey(Names.labelValue)
        default: item["operator"].notSupported(Allowed.DeviceToleration.operator)
        }
        if !item["effect"].isEmpty { item["effect"].mayBeOneOf(Allowed.DeviceToleration.effect) }
    }

    @Findings
    private static func selectors(_ list: Field) -> [FieldError] {
        if list.items.count > listMax { list.tooMany(listMax) }
        for selector in list.items {
            if selector["cel"].isSet {
                expression(selector["cel"]["expression"])
            } else {
                selector["cel"].required()
            }
        }
    }

    /// Validates a device selector such as `device.attributes["gpu.example.com"].memory > 4`.
    private static func expression(_ source: Field) -> [FieldError] {
        do throws(CompileIssues) {
            let program = try Program(
                source.text, variables: DeviceSelector.variables, functions: .shared)
            if program.type == .bool || program.type == .dyn { return [] }
            return [
                source.invalid(
                    "must evaluate to bool or the unknown type, not \(program.type)")
            ]
        } catch {
            return [
                source.invalid("compilation failed: \(error)", showing: .string(source.text))
            ]
        }
    }

    /// Validates opaque driver configuration.
    @Findings
    private static func configurations(_ list: Field) -> [FieldError] {
        if list.items.count > listMax { list.tooMany(listMax) }
        for item in list.items {
            let opaque = item["opaque"]
            if opaque.isSet {
                opaque["driver"].mustBeDriverName()
                if !opaque["parameters"].isSet {
                    opaque["parameters"].required()
                } else if opaque["parameters"].value.object == nil {
                    opaque["parameters"].invalid(
                        "must be a valid JSON object", showing: "<value omitted>")
                }
            } else {
                opaque.required()
            }
        }
    }
}

extension Field {
    /// Validates an attribute name, which may have a domain: `model` or `gpu.example.com/model`.
    @Findings
    func mustBeAttributeName(isQualified: Bool = false) -> [FieldError] {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        let name = parts.last ?? ""
        if isQualified, parts.count < 2 {
            invalid("must include a domain", showing: .string(text))
        } else if parts.count > 2 {
            invalid("must not contain more than one slash", showing: .string(text))
        } else if parts.count == 2 {
            for problem in Names.dns1123Subdomain(parts[0]) {
                invalid(problem, showing: .string(parts[0]))
            }
        }
        if name.isEmpty {
            required("the name must not be empty")
        } else if name.utf8.count > 32 {
            .tooLong(path, limit: 32)
        } else if !Names.isCIdentifier(name) {
            invalid(
                "a valid C identifier must start with alphabetic character or '_', followed by a "
                    + "string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  "
                    + "or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')",
                showing: .string(name))
        }
    }
}
