package import API

/// Strategies for validating and mutating admission webhook configurations.
///
/// Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go and
/// pkg/apis/admissionregistration/validation/validation.go.
package enum WebhookKinds {
    private static let group = "admissionregistration.k8s.io"

    static let rules: [String: any Strategy] = [
        "mutatingwebhookconfigurations.\(group)": configuration(
            DefaultFields("admissionregistration/v1.MutatingWebhook")),
        "validatingwebhookconfigurations.\(group)": configuration(
            DefaultFields("admissionregistration/v1.ValidatingWebhook")),
    ]

    private static let rule = DefaultFields("admissionregistration/v1.RuleWithOperations")
    package static let service = DefaultFields("admissionregistration/v1.ServiceReference")

    private static func configuration(_ webhook: DefaultFields) -> KindRules {
        KindRules(
            hasStatus: false, generationMembers: ["webhooks"], allowsUnconditionalUpdate: false,
            defaults: { object in
                object.editItems("webhooks") { item in
                    webhook.fill(&item)
                    item.editItems("rules") { rule.fill(&$0) }
                    item.edit("clientConfig") { $0.edit("service") { service.fill(&$0) } }
                }
            },
            validation: { object in
                let names = Seen()
                return Field(object)["webhooks"].items.flatMap { webhook in
                    problems(webhook) + reviewVersions(webhook["admissionReviewVersions"])
                        + (webhook["name"].isEmpty ? [] : names.mustBeNew(webhook["name"]))
                }
            })
    }

    @Findings
    private static func problems(_ webhook: Field) -> [FieldError] {
        name(webhook["name"])
        for rule in webhook["rules"].items { Self.rule(rule) }
        webhook["failurePolicy"].mayBeOneOf(Allowed.ValidatingWebhook.failurePolicy)
        webhook["matchPolicy"].mayBeOneOf(Allowed.ValidatingWebhook.matchPolicy)
        webhook["reinvocationPolicy"].mayBeOneOf(Allowed.MutatingWebhook.reinvocationPolicy)
        let effects = webhook["sideEffects"]
        if !effects.isSet { effects.required("must specify one of None, NoneOnDryRun") }
        effects.mayBeOneOf("None", "NoneOnDryRun")
        if let seconds = webhook["timeoutSeconds"].number, !(1...30).contains(seconds) {
            webhook["timeoutSeconds"].invalid(
                "the timeout value must be between 1 and 30 seconds")
        }
        webhook["namespaceSelector"].mustBeSelector()
        webhook["objectSelector"].mustBeSelector()
        client(webhook["clientConfig"])
        MatchConditions.problems(
            webhook["matchConditions"].value.array ?? [], webhook["matchConditions"].path)
    }

    /// A webhook's name must be a fully qualified domain name.
    private static func name(_ name: Field) -> [FieldError] {
        if name.isEmpty { return [name.required()] }
        let problems = Names.dns1123Subdomain(name.text)
        if !problems.isEmpty { return [name.invalid(problems.joined(separator: ","))] }
        return name.text.split(separator: ".").count < 3
            ? [name.invalid("should be a domain with at least three segments separated by dots")]
            : []
    }

    /// Validates the list of review versions that a webhook supports.
    @Findings
    package static func reviewVersions(_ versions: Field) -> [FieldError] {
        if versions.isEmpty {
            versions.required("must specify one of v1, v1beta1")
        } else {
            for (index, version) in versions.items.enumerated() {
                if versions.texts[..<index].contains(version.text) {
                    version.invalid("duplicate version")
                } else {
                    version.mustObey(Names.dns1035Label)
                }
            }
            if !versions.texts.contains(where: ["v1", "v1beta1"].contains) {
                versions.invalid("must include at least one of v1, v1beta1")
            }
        }
    }

    // MARK: - Rules

    /// Validates a rule that selects requests for a webhook or a policy.
    @Findings
    static func rule(_ rule: Field) -> [FieldError] {
        star(rule["operations"], "operations")
        for operation in rule["operations"].items {
            operation.mayBeOneOf("*", "CONNECT", "CREATE", "DELETE", "UPDATE")
        }
        star(rule["apiGroups"], "API groups")
        star(rule["apiVersions"], "API versions")
        for version in rule["apiVersions"].items { version.mustBeSet() }
        resources(rule["resources"])
        rule["scope"].mayBeOneOf(Allowed.RuleWithOperations.scope)
    }

    /// If the list contains `*`, it must have no other entry.
    @Findings
    private static func star(_ list: Field, _ what: String) -> [FieldError] {
        list.mustBeSet()
        if list.items.count > 1, list.texts.contains("*") {
            list.invalid("if '*' is present, must not specify other \(what)")
        }
    }

    /// Validates resource patterns such as `pods`, `pods/status`, `pods/*`, `*/scale`, `*` and `*/*`.
    @Findings
    private static func resources(_ list: Field) -> [FieldError] {
        let names = list.texts
        list.mustBeSet()
        for item in list.items { item.mustBeSet() }
        if names.count > 1, names.contains("*/*") {
            list.invalid("if '*/*' is present, must not specify other resources")
        }
        if names.contains("*"), names.contains(where: { $0 != "*" && !$0.contains("/") }) {
            list.invalid(
                "if '*' is present, must not specify other resources without subresources")
        }
    }

    // MARK: - Where it listens

    @Findings
    package static func client(_ config: Field) -> [FieldError] {
        let url = config["url"]
        let service = config["service"]
        if url.isSet == service.isSet {
            config.required("exactly one of url or service is required")
        } else if url.isSet {
            address(url)
        } else {
            // Upstream swaps `name` and `namespace` in these two errors.
            if service["name"].isEmpty { service["namespace"].required() }
            if service["namespace"].isEmpty { service["name"].required() }
            if let port = service["port"].number, !(1...65535).contains(port) {
                service["port"].invalid(
                    "port is not valid: must be between 1 and 65535, inclusive")
            }
            if !service["path"].isEmpty { path(service["path"]) }
        }
    }

    /// A path may end in a slash, but must have no other empty segment.
    @Findings
    private static func path(_ path: Field) -> [FieldError] {
        if !path.text.hasPrefix("/") { path.invalid("must start with a '/'") }
        let steps = path.text.dropFirst().split(separator: "/", omittingEmptySubsequences: false)
        for (index, step) in steps.enumerated() {
            if step.isEmpty {
                if index + 1 < steps.count || steps.count == 1, path.text != "/" {
                    path.invalid("segment[\(index)] may not be empty")
                }
            } else {
                for problem in Names.dns1123Subdomain(String(step)) {
                    path.invalid("segment[\(index)]: \(problem)")
                }
            }
        }
    }

    @Findings
    private static func address(_ url: Field) -> [FieldError] {
        let form = "; desired format: https://host[/path]"
        let parts = url.text.split(separator: ":", maxSplits: 1).map(String.init)
        let scheme = parts.count == 2 ? parts[0] : ""
        let rest = parts.last.map { $0.hasPrefix("//") ? String($0.dropFirst(2)) : "" } ?? ""
        let host = String(rest.prefix { !"/?#".contains($0) })
        if scheme != "https" {
            url.invalid("'https' is the only allowed URL scheme" + form, showing: .string(scheme))
        }
        if host.isEmpty { url.invalid("host must be specified" + form, showing: "") }
        if let at = host.lastIndex(of: "@") {
            url.invalid(
                "user information is not permitted in the URL",
                showing: .string(String(host[..<at])))
        }
        if let hash = rest.firstIndex(of: "#") {
            url.invalid(
                "fragments are not permitted in the URL",
                showing: .string(String(rest[hash...].dropFirst())))
        }
        if let mark = rest.firstIndex(of: "?") {
            url.invalid(
                "query parameters are not permitted in the URL",
                showing: .string(String(rest[mark...].dropFirst().prefix { $0 != "#" })))
        }
    }
}
