package import API

/// Validation checks that many kinds share; their error messages match upstream's.
///
/// Upstream: kubernetes apimachinery/pkg/api/validation, pkg/util/validation and
/// pkg/apis/core/validation/validation.go.
extension Field {
    func mustBeSet(_ detail: String = "") -> [FieldError] { isEmpty ? [required(detail)] : [] }

    /// Checks the text against `rule`, a function from `Names`. An empty text is checked too.
    package func mustObey(_ rule: (String) -> [String]) -> [FieldError] {
        rule(text).map { .invalid(path, .string(text), $0) }
    }

    /// Checks the text against `rule`. A missing or empty text is accepted.
    func mayObey(_ rule: (String) -> [String]) -> [FieldError] { isEmpty ? [] : mustObey(rule) }

    /// Checks the text against `rule`. A missing text is accepted, but an empty text is checked.
    func mustObeyIfSet(_ rule: (String) -> [String]) -> [FieldError] {
        isSet ? mustObey(rule) : []
    }

    /// Checks a required name. A missing name gets a Required error.
    func mustBeSetAndObey(_ rule: (String) -> [String]) -> [FieldError] {
        isEmpty ? [required()] : mustObey(rule)
    }

    // MARK: - Closed sets

    /// The value must be one of `supported`. A missing value gets a Required error, and an unsupported value gets a
    /// NotSupported error.
    package func mustBeOneOf(_ supported: String...) -> [FieldError] { mustBeOneOf(supported) }

    func mustBeOneOf(_ supported: [String]) -> [FieldError] {
        isEmpty ? [required()] : mayBeOneOf(supported)
    }

    /// Like `mustBeOneOf`, for a field that is a pointer in Go: an empty string counts as set, and
    /// is invalid.
    func mustBeSetToOneOf(_ supported: [String]) -> [FieldError] {
        isSet ? mayBeOneOf(supported) : [required()]
    }

    /// The value must be missing or one of `supported`.
    package func mayBeOneOf(_ supported: String...) -> [FieldError] { mayBeOneOf(supported) }

    package func mayBeOneOf(_ supported: [String]) -> [FieldError] {
        guard isSet, !supported.contains(text) else { return [] }
        return [notSupported(supported)]
    }

    // MARK: - Numbers

    package func mustNotBeNegative() -> [FieldError] {
        guard let number, number < 0 else { return [] }
        return [invalid("must be greater than or equal to 0")]
    }

    /// The number must be in `range` if it is present.
    func mustBeWithin(_ range: ClosedRange<Int>) -> [FieldError] {
        guard let number, !range.contains(number) else { return [] }
        return [invalid("must be between \(range.lowerBound) and \(range.upperBound), inclusive")]
    }

    func mustBeID() -> [FieldError] { mustBeWithin(0...Int(Int32.max)) }

    /// The value must be a port number. A missing value is treated as 0, which is invalid.
    func mustBePortNumber() -> [FieldError] {
        Names.portNumber(number ?? 0).map { invalid($0, showing: .int(Int64(number ?? 0))) }
    }

    /// The value must be a port number or a port name.
    func mustBePort() -> [FieldError] {
        isSet && number == nil ? mustObey(Names.portName) : mustBePortNumber()
    }

    // MARK: - Quantities

    /// The quantity must not be negative, and must be an integer if the resource is counted in whole units.
    func mustBeAmount(of resource: String = "") -> [FieldError] {
        guard let quantity else { return [] }
        var errors: [FieldError] = []
        if quantity < .zero {
            errors.append(
                invalid(
                    "must be greater than or equal to 0", showing: .string(quantity.description)))
        }
        if Resources.isCounted(resource), quantity.milliValue % 1000 != 0 {
            errors.append(invalid("must be an integer"))
        }
        return errors
    }

    func mustBePositive() -> [FieldError] {
        (quantity ?? .zero) <= .zero ? [invalid("must be greater than zero")] : []
    }

    // MARK: - Labels

    /// Validates label keys and values. All errors have the path of the map.
    package func mustBeLabels() -> [FieldError] {
        keys.flatMap { key -> [FieldError] in
            let label = entry(key).text
            return Names.qualifiedName(key).map { invalid($0, showing: .string(key)) }
                + Names.labelValue(label).map { invalid($0, showing: .string(label)) }
        }
    }

    /// The maximum total size of an object's annotations, in bytes. Source: `TotalAnnotationSizeLimitB`.
    private static let annotationBytesMax = 256 * 1024

    @Findings
    package func mustBeAnnotations() -> [FieldError] {
        // Upstream ignores case when it validates annotation keys.
        for key in keys {
            for problem in Names.qualifiedName(key.lowercased()) {
                invalid(problem, showing: .string(key))
            }
        }
        if keys.reduce(0, { $0 + $1.utf8.count + entry($1).text.utf8.count })
            > Self.annotationBytesMax
        {
            .tooLong(path, limit: Self.annotationBytesMax)
        }
    }

    /// Validates the operators, values and keys of a label selector.
    @Findings
    func mustBeSelector() -> [FieldError] {
        self["matchLabels"].mustBeLabels()
        for item in self["matchExpressions"].items {
            let wanted = item["operator"]
            item.mustHaveValuesOfOperator()
            if !["In", "NotIn", "Exists", "DoesNotExist"].contains(wanted.text) {
                wanted.invalid("not a valid selector operator", showing: .string(wanted.text))
            }
            item["key"].mustObey(Names.qualifiedName)
            for value in item["values"].items { value.mustObey(Names.labelValue) }
        }
    }

    /// Validates a selector requirement. `In` and `NotIn` need values; `Exists` and `DoesNotExist` must have none.
    @Findings
    func mustHaveValuesOfOperator() -> [FieldError] {
        let values = self["values"]
        switch self["operator"].text {
        case "In", "NotIn":
            if values.isEmpty {
                values.required("must be specified when `operator` is 'In' or 'NotIn'")
            }
        case "Exists", "DoesNotExist":
            if !values.isEmpty {
                values.forbidden(
                    "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")
            }
        default: []
        }
    }

    // MARK: - Finalizers

    private static let standardFinalizers: Set<String> = [
        "kubernetes", "orphan", "foregroundDeletion",
    ]

    /// A finalizer's name needs a domain prefix, unless Kubernetes itself defines the finalizer.
    ///
    /// Upstream: kubernetes pkg/apis/core/validation/validation.go validateKubeFinalizerName.
    package func mustBeFinalizer() -> [FieldError] {
        isQualifiedFinalizer
            ? []
            : [invalid("name is neither a standard finalizer name nor is it fully qualified")]
    }

    /// Whether the name has a domain prefix, or is one of Kubernetes' own finalizers.
    package var isQualifiedFinalizer: Bool {
        text.contains("/") || Self.standardFinalizers.contains(text)
    }

    // MARK: - Changes

    /// The value must equal `old`, which is the field's value before the update. The error shows the new value. If
    /// `name` is given, the value is formatted as a Go struct of that type.
    package func mustNotChange(from old: Value?, shownAs name: String? = nil) -> [FieldError] {
        if value == old { return [] }
        return [invalid("field is immutable", showing: name.map { GoStruct.shown(value, as: $0) })]
    }
}

/// Classifies and validates resource names: `cpu`, `hugepages-2Mi`, `example.com/gpu`.
///
/// Upstream: kubernetes pkg/apis/core/helper/helpers.go.
enum Resources {
    private static let counted: Set<String> = [
        "pods", "resourcequotas", "services", "replicationcontrollers", "secrets", "configmaps",
        "persistentvolumeclaims", "services.nodeports", "services.loadbalancers",
    ]
    private static let standard: Set<String> = counted.union([
        "cpu", "memory", "ephemeral-storage", "storage", "requests.cpu", "requests.memory",
        "requests.storage", "requests.ephemeral-storage", "limits.cpu", "limits.memory",
        "limits.ephemeral-storage",
    ])
    private static let ofContainers: Set<String> = ["cpu", "memory", "ephemeral-storage"]

    static func isHugePages(_ name: String) -> Bool { name.hasPrefix("hugepages-") }

    /// Whether Kubernetes defines the resource. Other resources have a third-party domain.
    static func isNative(_ name: String) -> Bool {
        !name.contains("/") || name.contains("kubernetes.io/")
    }

    /// Whether `name` is an extended resource, such as one that a device plugin advertises.
    static func isExtended(_ name: String) -> Bool {
        !isNative(name) && !name.hasPrefix("requests.")
            && Names.qualifiedName("requests." + name).isEmpty
    }

    /// Whether the resource is counted in whole units.
    static func isCounted(_ name: String) -> Bool { counted.contains(name) || isExtended(name) }

    /// Whether the limit may be higher than the request.
    static func allowsOvercommit(_ name: String) -> Bool { isNative(name) && !isHugePages(name) }

    /// Validates a resource name, wherever it is used.
    static func problems(of name: String) -> [String] {
        let problems = Names.qualifiedName(name)
        if !problems.isEmpty || name.contains("/") { return problems }
        return standard.contains(name) || isHugePages(name)
            ? [] : ["must be a standard resource type or fully qualified"]
    }

    /// Validates the name of a resource that a container requests.
    static func problems(ofContainers name: String) -> [String] {
        var errors = problems(of: name)
        if name.contains("/") {
            if !isNative(name), !isExtended(name) {
                errors.append("doesn't follow extended resource name standard")
            }
        } else if !ofContainers.contains(name), !isHugePages(name) {
            errors.append("must be a standard resource for containers")
        }
        return errors
    }
}
