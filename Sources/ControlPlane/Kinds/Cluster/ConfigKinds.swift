import API
import Encoding
import Simulation

/// Strategies for configuration kinds, such as ConfigMaps, Secrets, LimitRanges and ResourceQuotas.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go.
enum ConfigKinds {
    static let rules: [String: any Strategy] = [
        "configmaps": KindRules(
            hasStatus: false, validation: configMap, updateValidation: configMapUpdate),
        "secrets": KindRules(
            hasStatus: false, defaults: foldStringData, validation: secret,
            updateValidation: secretUpdate),
        "serviceaccounts": KindRules(
            hasStatus: false, stamp: { account, _, _ in account.editObject(nameSecretsOnly) },
            warningTexts: accountWarnings),
        "resourcequotas": KindRules(
            initialStatus: [:], defaults: { $0.edit("spec") { _ in } },
            validation: QuotaValidation.problems, updateValidation: QuotaValidation.updateProblems,
            statusValidation: { quota, _ in
                ["hard", "used"].flatMap { QuotaValidation.amounts(Field(quota)["status"][$0]) }
            }),
        "limitranges": KindRules(
            hasStatus: false, allowsCreateOnUpdate: true, stamp: nameLimits, defaults: limitRange,
            validation: LimitRangeValidation.problems),
        "events": KindRules(
            hasStatus: false, allowsCreateOnUpdate: true, nameRule: { Names.pathSegment($0) },
            validation: event),
        "events.events.k8s.io": EventStrategy(),
        "leases.coordination.k8s.io": KindRules(
            hasStatus: false, allowsCreateOnUpdate: true, allowsUnconditionalUpdate: false,
            stamp: { lease, _, _ in
                // Drop the fields of coordinated leader election, because upstream's feature gate for it is off.
                for name in ["strategy", "preferredHolder"] { lease["spec"][name] = nil }
            }, validation: lease),
        "priorityclasses.scheduling.k8s.io": KindRules(
            hasStatus: false,
            preparation: { $0.edit("metadata") { Metadata.fields.set("generation", 1, in: &$0) } },
            defaults: priorityClass.fill, creationValidation: priorityClassProblems,
            updateValidation: priorityClassUpdate),
    ]

    /// The maximum total size of the values in a ConfigMap or Secret, in bytes. Source: `MaxSecretSize`.
    private static let sizeLimit = 1024 * 1024

    // MARK: ConfigMap

    @Findings
    @Sendable private static func configMap(_ object: Value) -> [FieldError] {
        let data = Field(object)["data"]
        let binary = Field(object)["binaryData"]
        for key in data.keys {
            self.key(data.entry(key), key)
            if binary.entry(key).isSet {
                data[key].invalid("duplicate of key present in binaryData", showing: .string(key))
            }
        }
        for key in binary.keys { self.key(binary.entry(key), key) }
        // Upstream reports this error with an empty path.
        if data.keys.reduce(0, { $0 + data.entry($1).text.utf8.count }) + decodedCount(binary)
            > sizeLimit
        {
            .tooLong("[]", limit: sizeLimit)
        }
    }

    private static func key(_ entry: Field, _ key: String) -> [FieldError] {
        Names.configMapKey(key).map { entry.invalid($0, showing: .string(key)) }
    }

    /// The total decoded size of a map's base64 values, in bytes.
    private static func decodedCount(_ map: Field) -> Int {
        map.keys.reduce(0) { sum, key in
            let text = map.entry(key).text.utf8
            return sum + text.count / 4 * 3 - text.suffix(2).count { $0 == UInt8(ascii: "=") }
        }
    }

    @Sendable private static func configMapUpdate(_ new: Value, _ old: Value) -> [FieldError] {
        frozen(new, old, ["data", "binaryData"])
    }

    private static func frozen(_ new: Value, _ old: Value, _ fields: [String]) -> [FieldError] {
        guard old["immutable"].bool == true else { return [] }
        let text = "field is immutable when `immutable` is set"
        var errors: [FieldError] = []
        if new["immutable"].bool != true { errors.append(.forbidden("immutable", text)) }
        for field in fields where new[field] != old[field] {
            errors.append(.forbidden(FieldPath(field), text))
        }
        return errors
    }

    // MARK: Secret

    private static let secretFields = DefaultFields("core/v1.Secret")

    /// Merges the write-only field `stringData` into `data`.
    @Sendable private static func foldStringData(_ object: inout Object) {
        if let texts = object["stringData"].object {
            var data = object["data"].object ?? Object()
            for entry in texts {
                data[entry.name] = .string(Base64.encode(Array((entry.value.string ?? "").utf8)))
            }
            object["stringData"] = nil
            if !data.isEmpty { secretFields.set("data", .object(data.sorted), in: &object) }
        }
        secretFields.fill(&object)
    }

    private static let requiredKeys: [String: [String]] = [
        "kubernetes.io/tls": ["tls.crt", "tls.key"], "kubernetes.io/ssh-auth": ["ssh-privatekey"],
        "kubernetes.io/dockerconfigjson": [".dockerconfigjson"],
        "kubernetes.io/dockercfg": [".dockercfg"],
    ]

    private static let accountNote = "kubernetes.io/service-account.name"

    @Findings
    @Sendable private static func secret(_ object: Value) -> [FieldError] {
        let data = Field(object)["data"]
        let type = object["type"].string ?? ""
        for key in data.keys { self.key(data.entry(key), key) }
        if decodedCount(data) > sizeLimit { .tooLong(data.path, limit: sizeLimit) }
        for key in requiredKeys[type] ?? [] where !data.entry(key).isSet {
            data.entry(key).required()
        }
        if type.hasPrefix("kubernetes.io/dockerc") {
            for key in requiredKeys[type] ?? [] { registryLogins(data.entry(key)) }
        }
        if type == "kubernetes.io/basic-auth", !data.keys.contains("username"),
            !data.keys.contains("password")
        {
            data.entry("username").required()
            data.entry("password").required()
        }
        if type == "kubernetes.io/service-account-token" {
            Field(object)["metadata"]["annotations"].entry(accountNote).mustBeSet()
        }
    }

    /// Checks that registry credentials are valid JSON. The error does not reveal the credentials.
    private static func registryLogins(_ entry: Field) -> [FieldError] {
        guard entry.isSet, let bytes = Base64.decode(entry.text) else { return [] }
        let text = String(decoding: bytes, as: UTF8.self)
        do { _ = try JSONParser.parse(text) } catch {
            return [entry.invalid("\(error)", showing: "<secret contents redacted>")]
        }
        return []
    }

    @Sendable private static func secretUpdate(_ new: Value, _ old: Value) -> [FieldError] {
        Field(new)["type"].mustNotChange(from: old["type"]) + frozen(new, old, ["data"])
    }

    // MARK: ServiceAccount

    private static func nameSecretsOnly(_ account: inout Object) {
        account.editItems("secrets") { $0 = Object($0.filter { $0.name == "name" }) }
    }

    @Sendable private static func accountWarnings(_ object: Value, _ old: Value?) -> [String] {
        let note = "kubernetes.io/enforce-mountable-secrets"
        let value = object["metadata"]["annotations"][note]
        return value == nil || value == old["metadata"]["annotations"][note]
            ? []
            : [
                "metadata.annotations[\(note)]: deprecated in v1.32+; prefer separate namespaces to "
                    + "isolate access to mounted secrets"
            ]
    }

    // MARK: Limits

    private static let limitItem = DefaultFields("core/v1.LimitRangeItem")

    /// Names an unnamed LimitRange with a UUID; no other kind may omit its name.
    @Sendable private static func nameLimits(
        _ object: inout Value, _ old: Value?, _ context: StrategyContext
    ) {
        if object["metadata"]["name"].string ?? "" == "" {
            object["metadata"]["name"] = .string(context.random.uuid())
        }
    }

    /// Sets the defaults for containers: `default` falls back to `max`, and `defaultRequest` to `default`, then `min`.
    @Sendable private static func limitRange(_ object: inout Object) {
        object.edit("spec") { spec in
            spec.editItems("limits") { item in
                guard item["type"].string == "Container" else { return }
                inherit("default", from: ["max"], &item)
                inherit("defaultRequest", from: ["default", "min"], &item)
            }
        }
    }

    private static func inherit(_ name: String, from sources: [String], _ item: inout Object) {
        var map = item[name].object ?? Object()
        for source in sources {
            for entry in item[source].object ?? Object() where map[entry.name] == nil {
                map[entry.name] = entry.value
            }
        }
        if !map.isEmpty { limitItem.set(name, .object(map.sorted), in: &item) }
    }

    // MARK: Event, Lease, PriorityClass

    @Sendable private static func event(_ object: Value) -> [FieldError] {
        // An Event with `eventTime` must also have the newer reporting fields.
        let isNew = object["eventTime"].string != nil
        return (isNew ? EventStrategy.reporter(Field(object), "reportingComponent") : [])
            + eventNamespace(object)
    }

    private static func eventNamespace(_ object: Value) -> [FieldError] {
        let inside = object["involvedObject"]["namespace"].string ?? ""
        let own = object["metadata"]["namespace"].string ?? ""
        // Events of cluster-scoped objects are in the default namespace.
        if inside == own || (inside.isEmpty && own == "default") { return [] }
        return [
            .invalid(
                "involvedObject.namespace", .string(inside), "does not match event.namespace")
        ]
    }

    @Findings
    @Sendable private static func lease(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        if let seconds = spec["leaseDurationSeconds"].number, seconds <= 0 {
            spec["leaseDurationSeconds"].invalid("must be greater than 0")
        }
        spec["leaseTransitions"].mustNotBeNegative()
    }

    private static let priorityClass = DefaultFields("scheduling/v1.PriorityClass")

    @Sendable private static func priorityClassProblems(_ object: Value) -> [FieldError] {
        let name = object["metadata"]["name"].string ?? ""
        let value = object["value"].int ?? 0
        let policy = Field(object)["preemptionPolicy"].mustBeOneOf(
            Allowed.PriorityClass.preemptionPolicy)
        if !policy.isEmpty { return policy }
        if name.hasPrefix("system-") {
            return SystemPriorities.byName[name] == value
                ? []
                : [
                    .forbidden(
                        "metadata.name",
                        "priority class names with 'system-' prefix are reserved for system use "
                            + "only. error: \(name) is not a known system priority class")
                ]
        }
        return value > 1_000_000_000
            ? [
                .forbidden(
                    "value", "maximum allowed value of a user defined priority is 1000000000")
            ] : []
    }

    @Sendable private static func priorityClassUpdate(_ new: Value, _ old: Value) -> [FieldError] {
        (new["value"] == old["value"]
            ? [] : [.forbidden("value", "may not be changed in an update.")])
            + Field(new)["preemptionPolicy"].mustNotChange(from: old["preemptionPolicy"])
    }
}

/// The priority classes that every cluster has. No other class name may begin with `system-`.
package enum SystemPriorities {
    /// The value of each class.
    package static let byName = [
        "system-node-critical": 2_000_001_000, "system-cluster-critical": 2_000_000_000,
    ]
}
