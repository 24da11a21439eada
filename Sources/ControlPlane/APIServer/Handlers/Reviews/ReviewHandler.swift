import API
import Encoding
import PKI
import Simulation

/// Handles reviews: objects that are answered but not stored.
///
/// These are `SubjectAccessReview` with its two variants, `SelfSubjectRulesReview`, `SelfSubjectReview` and
/// `TokenReview`.
struct ReviewHandler: Sendable {
    let registry: Registry
    let writer: ResponseWriter
    let simulation: Simulation
    let authorizer: any Authorizer
    let tokens: TokenAuthenticator
    let issuer: String
    let rules: RBACIndex
    /// Caches the `managedFields` of reviews, because a kubelet sends the same two reviews for each scrape.
    let createdFields: Confined<[GroupVersionResource: CreatedFields]>

    /// Nil if `resource` is not a review.
    func handle(
        _ context: RequestContext, resource: ServedResource
    ) async throws(Status) -> APIResponse? {
        let group = resource.resource.group
        guard group == "authorization.k8s.io" || group == "authentication.k8s.io" else {
            return nil
        }
        var review = try await admitted(context, resource)
        let problems = AccessReviewRules.problems(
            of: review, kind: resource.kind, namespace: context.info.namespace)
        // Upstream's error omits the kind of the review.
        guard problems.isEmpty else { throw .invalid(group: group, kind: "", name: "", problems) }
        switch resource.kind {
        case "SelfSubjectAccessReview":
            review["status"] = await access(review["spec"], user: context.user)
        case "SubjectAccessReview", "LocalSubjectAccessReview":
            review["status"] = await access(review["spec"], user: Self.subject(review["spec"]))
        case "SelfSubjectRulesReview":
            guard review["spec"]["namespace"].string ?? "" != "" else {
                throw .badRequest("no namespace on request")
            }
            review["status"] = rulesStatus(review["spec"], user: context.user)
            // The response does not repeat the request's metadata and spec.
            review["metadata"] = .object(Object())
            review["spec"] = .object(Object())
        case "SelfSubjectReview":
            review["metadata"]["creationTimestamp"] =
                .string(CivilTime(simulation.now).rfc3339)
            review["status"] = ["userInfo": context.user.value]
        case "TokenReview":
            guard review["spec"]["token"].string ?? "" != "" else {
                throw .badRequest("token is required for TokenReview in authentication")
            }
            review["status"] = await tokenStatus(review["spec"])
        default: throw .methodNotAllowed
        }
        let ordered = Self.ordered(review)
        return writer.object(
            ordered, status: 201, negotiation: try Negotiation(context.request, isWhole: true))
    }

    /// The review after decoding and admission.
    private func admitted(
        _ context: RequestContext, _ resource: ServedResource
    ) async throws(Status) -> Value {
        let options = try RequestOptions(context.request, kind: "CreateOptions")
        var review = try BodyDecoder(
            kind: resource.groupVersionKind, validation: options.validation,
            warnings: context.warnings
        ).decode(context.request)
        if review["metadata"] == nil { review["metadata"] = .object(Object()) }
        review["status"] = nil
        let write = writeOptions(context, options)
        let now = CivilTime(simulation.now).rfc3339
        createdFields.value[resource.resource, default: CreatedFields()]
            .record(&review, options: write, resource: resource, now: now)
        return try await registry.admitPart(
            AdmissionRequest(
                operation: .create, resource: resource, namespace: context.info.namespace, name: "",
                object: review, options: write, now: simulation.now))
    }

    private static func ordered(_ review: Value) -> Value {
        var object = Object()
        for name in ["kind", "apiVersion", "metadata", "spec", "status"] {
            object[name] = review[name]
        }
        return .object(object)
    }

    // MARK: - Access reviews

    private static func subject(_ spec: Value?) -> UserInfo {
        var extra: [String: [String]] = [:]
        for (key, values) in spec["extra"].object ?? Object() {
            extra[key] = values.array?.compactMap(\.string)
        }
        return UserInfo(
            username: spec["user"].string ?? "", uid: spec["uid"].string ?? "",
            groups: spec["groups"].array?.compactMap(\.string) ?? [], extra: extra)
    }

    private func access(_ spec: Value?, user: UserInfo) async -> Value {
        var question: AccessRequest
        if let path = spec["nonResourceAttributes"] {
            question = AccessRequest(
                user: user, verb: path["verb"].string ?? "", path: path["path"].string ?? "")
        } else {
            let what = spec["resourceAttributes"]
            question = AccessRequest(
                user: user, verb: what["verb"].string ?? "", group: what["group"].string ?? "",
                version: what["version"].string ?? "", resource: what["resource"].string ?? "",
                subresource: what["subresource"].string ?? "",
                namespace: what["namespace"].string ?? "", name: what["name"].string ?? "")
            question.fieldSelector = Self.text(of: what["fieldSelector"])
        }
        let decision = authorizer.decide(question)
        var status: Value = ["allowed": .bool(decision.isAllowed)]
        if decision.verdict == .deny { status["denied"] = true }
        if !decision.reason.isEmpty { status["reason"] = .string(decision.reason) }
        return status
    }

    /// Formats a selector as in a query: `spec.nodeName=a`. Requirements that cannot be written
    /// this way are omitted, which makes the reviewed request broader.
    private static func text(of selector: Value?) -> String {
        if let text = selector["rawSelector"].string, !text.isEmpty { return text }
        return (selector["requirements"].array ?? []).compactMap { requirement in
            guard requirement["operator"] == "In", let values = requirement["values"].array,
                values.count == 1, let value = values[0].string
            else { return nil }
            return "\(requirement["key"].string ?? "")=\(value)"
        }.joined(separator: ",")
    }

    private func rulesStatus(_ spec: Value?, user: UserInfo) -> Value {
        var resources: [Value] = []
        var paths: [Value] = []
        func add(_ rule: AccessRule) {
            func list(_ items: [String]) -> Value { .array(items.map(Value.string)) }
            if !rule.nonResourceURLs.isEmpty {
                paths.append([
                    "verbs": list(rule.verbs), "nonResourceURLs": list(rule.nonResourceURLs),
                ])
                return
            }
            var value: Value = ["verbs": list(rule.verbs), "apiGroups": list(rule.apiGroups)]
            value["resources"] = list(rule.resources)
            if !rule.resourceNames.isEmpty { value["resourceNames"] = list(rule.resourceNames) }
            resources.append(value)
        }
        let grants = rules.grants(of: user, namespace: spec["namespace"].string ?? "")
        // Cluster-wide rules come first.
        for grant in grants.filter(\.binding.namespace.isEmpty)
            + grants.filter({ !$0.binding.namespace.isEmpty })
        {
            for rule in grant.rules ?? [] { add(rule) }
        }
        return [
            "resourceRules": .array(resources), "nonResourceRules": .array(paths),
            "incomplete": false,
        ]
    }

    // MARK: - Token reviews

    private func tokenStatus(_ spec: Value?) async -> Value {
        var audiences = spec["audiences"].array?.compactMap(\.string) ?? []
        if audiences.isEmpty { audiences = [issuer] }
        func unknown(_ error: String) -> Value {
            ["user": .object(Object()), "error": .string(error)]
        }
        guard let claims = tokens.claims(of: spec["token"].string ?? "") else {
            return unknown("invalid bearer token")
        }
        let named = tokens.audiences(of: claims)
        let user: UserInfo
        do { user = try await tokens.user(of: claims, audiences: audiences) } catch {
            return unknown("[invalid bearer token, \(error.reason)]")
        }
        return [
            "authenticated": true, "user": user.value,
            "audiences": .array(audiences.filter { named.contains($0) }.map(Value.string)),
        ]
    }
}
