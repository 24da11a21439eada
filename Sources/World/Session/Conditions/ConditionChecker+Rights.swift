import API
import Client
import Encoding
import Phrases

extension ConditionChecker {
    /// The resources that every user and service account may access in a fresh cluster.
    private static let publicResources: Set<String> = [
        "clustertrustbundles", "selfsubjectaccessreviews", "selfsubjectreviews",
        "selfsubjectrulesreviews",
    ]
    /// The first segments of the paths that every user may GET.
    private static let publicPaths: Set<String> = [
        "api", "apis", "healthz", "livez", "readyz", "version", "openapi", ".well-known", "openid",
    ]

    /// Whether the user or group of `condition` has no rights besides `permissions`.
    func checkRights(of condition: StateCondition, limitedTo permissions: [Permission]) async
        -> ConditionOutcome
    {
        do throws(Status) {
            for item in try await client.value("GET", "/api/v1/namespaces").list("items") {
                let namespace = item["metadata"]["name"].string ?? ""
                let permitted = permissions.filter {
                    ["*", namespace].contains($0.namespace ?? condition.namespace)
                }
                let extra = try await rights(of: condition, in: namespace).first { verb, resource in
                    Permission.isRequest(verb, on: resource)
                        && !permitted.contains { $0.allows(verb, on: resource) }
                }
                if let (verb, resource) = extra {
                    return .differs(
                        "\(condition.name) may \(verb) \(resource) in \(namespace)",
                        "\(condition.name) 可以在 \(namespace) 中 \(verb) \(resource)")
                }
            }
            return .holds
        } catch { return .differs(Phrase(error.message)) }
    }

    private func rights(of holder: StateCondition, in namespace: String) async throws(Status) -> [(
        verb: String, resource: String
    )] {
        var client = client
        if holder.kind == "group" {
            client.headers["Impersonate-User"] = "somebody"
            client.headers["Impersonate-Group"] = holder.name
        } else {
            client.headers["Impersonate-User"] = holder.name
        }
        let review = try await client.value(
            "POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
            body: [
                "apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview",
                "spec": ["namespace": .string(namespace)],
            ])
        let rules = ["resourceRules", "nonResourceRules"].flatMap {
            review["status"][$0].array ?? []
        }
        return rules.flatMap { rule in
            let resources = rule.texts("resources").filter { !Self.publicResources.contains($0) }
            let paths = rule.texts("nonResourceURLs").filter {
                !Self.publicPaths.contains(
                    $0.parts(between: "/", omittingEmpty: true).first ?? "")
            }
            return (resources + paths).flatMap { resource in
                rule.texts("verbs").map { (verb: $0, resource: resource) }
            }
        }
    }
}
