import API

/// Strategies for Roles, ClusterRoles and their bindings.
///
/// Upstream: kubernetes pkg/apis/rbac/v1/defaults.go and pkg/apis/rbac/validation/validation.go.
enum RBACKinds {
    private static let group = "rbac.authorization.k8s.io"

    static let rules: [String: any Strategy] = [
        "roles.\(group)": role(isNamespaced: true),
        "clusterroles.\(group)": role(isNamespaced: false),
        "rolebindings.\(group)": binding(isNamespaced: true),
        "clusterrolebindings.\(group)": binding(isNamespaced: false),
    ]

    private static func role(isNamespaced: Bool) -> KindRules {
        KindRules(
            hasStatus: false, allowsCreateOnUpdate: true, nameRule: { Names.pathSegment($0) },
            validation: { role in
                Field(role)["rules"].items.flatMap { rule($0, isNamespaced: isNamespaced) }
                    + aggregation(Field(role)["aggregationRule"])
            })
    }

    @Findings
    private static func rule(_ rule: Field, isNamespaced: Bool) -> [FieldError] {
        let urls = rule["nonResourceURLs"]
        if rule["verbs"].isEmpty {
            rule["verbs"].required("verbs must contain at least one value")
        }
        if !urls.isEmpty {
            if isNamespaced { urls.invalid("namespaced rules cannot apply to non-resource URLs") }
            if ["apiGroups", "resources", "resourceNames"].contains(where: { !rule[$0].isEmpty }) {
                urls.invalid("rules cannot apply to both regular resources and non-resource URLs")
            }
        } else {
            if rule["apiGroups"].isEmpty {
                rule["apiGroups"].required("resource rules must supply at least one api group")
            }
            if rule["resources"].isEmpty {
                rule["resources"].required("resource rules must supply at least one resource")
            }
        }
    }

    /// Validates an aggregation rule, which selects other ClusterRoles by their labels.
    @Findings
    private static func aggregation(_ rule: Field) -> [FieldError] {
        if rule.isSet {
            let selectors = rule["clusterRoleSelectors"]
            if selectors.isEmpty {
                selectors.required(
                    "at least one clusterRoleSelector required if aggregationRule is non-nil")
            }
            for selector in selectors.items {
                let problems = selector.mustBeSelector()
                problems
                if !problems.isEmpty {
                    selector.invalid("invalid label selector.", showing: .null)
                }
            }
        }
    }

    private static let roleRef = DefaultFields("rbac/v1.RoleRef")
    private static let subject = DefaultFields("rbac/v1.Subject")

    private static func binding(isNamespaced: Bool) -> KindRules {
        KindRules(
            hasStatus: false, allowsCreateOnUpdate: true, nameRule: { Names.pathSegment($0) },
            defaults: { object in
                object.edit("roleRef") { reference in
                    if reference["apiGroup"].string == "" { reference["apiGroup"] = nil }
                    roleRef.fill(&reference)
                }
                object.editItems("subjects") { subject in
                    guard ["User", "Group"].contains(subject["kind"].string) else { return }
                    Self.subject.setDefault("apiGroup", .string(group), in: &subject)
                }
            },
            validation: { binding in
                reference(Field(binding)["roleRef"], isNamespaced: isNamespaced)
                    + Field(binding)["subjects"].items.flatMap {
                        Self.subject($0, isNamespaced: isNamespaced)
                    }
            },
            updateValidation: { new, old in
                new["roleRef"] == old["roleRef"]
                    ? []
                    : [
                        .invalid(
                            "roleRef", GoStruct.shown(new["roleRef"], as: "rbac/v1.RoleRef"),
                            "cannot change roleRef")
                    ]
            })
    }

    @Findings
    private static func reference(_ role: Field, isNamespaced: Bool) -> [FieldError] {
        let kinds = isNamespaced ? ["Role", "ClusterRole"] : ["ClusterRole"]
        if role["apiGroup"].text != group { role["apiGroup"].notSupported([group]) }
        if !kinds.contains(role["kind"].text) { role["kind"].notSupported(kinds) }
        role["name"].mustBeSetAndObey(Names.pathSegment)
    }

    @Findings
    private static func subject(_ subject: Field, isNamespaced: Bool) -> [FieldError] {
        let name = subject["name"]
        let apiGroup = subject["apiGroup"]
        name.mustBeSet()
        switch subject["kind"].text {
        case "ServiceAccount":
            name.mayObey(Names.dns1123Subdomain)
            if !apiGroup.isEmpty { apiGroup.notSupported([""]) }
            if !isNamespaced { subject["namespace"].mustBeSet() }
        case "User", "Group":
            if apiGroup.text != group { apiGroup.notSupported([group]) }
        default: subject["kind"].notSupported(["ServiceAccount", "User", "Group"])
        }
    }
}
