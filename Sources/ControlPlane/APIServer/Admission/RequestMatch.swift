import API

/// Matches requests against the rules and label selectors of a webhook or a policy.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/webhook/predicates, and
/// plugin/policy/matching/matching.go.
struct RequestMatch: Sendable {
    private let value: Value
    private let rules: String

    /// `rules` names the field of `value` that holds the rules.
    init(_ value: Value, rules: String) {
        self.value = value
        self.rules = rules
    }

    /// Whether a rule for one API version also matches the other versions of the same resource.
    var takesEquivalents: Bool { value["matchPolicy"].string != "Exact" }

    /// Whether the request matches. `labels` are the labels of the request's namespace. If there are no
    /// rules, a policy binding (`takesAll`) matches every request, but a webhook matches none.
    func matches(
        _ request: AdmissionRequest, namespaceLabels labels: [String: String],
        takesAll: Bool = false
    ) -> Bool {
        if (value["excludeResourceRules"].array ?? []).contains(where: {
            Self.matches($0, request)
        }) {
            return false
        }
        let rules = value[self.rules].array ?? []
        guard rules.contains(where: { Self.matches($0, request) }) || (rules.isEmpty && takesAll)
        else { return false }
        if request.isNamespaced || request.resource.resource == "namespaces" {
            guard LabelSelector(value["namespaceSelector"] ?? [:]).selects(labels) else {
                return false
            }
        }
        let selector = LabelSelector(value["objectSelector"] ?? [:])
        let objects = [request.object, request.oldObject].compactMap { $0 }
        return selector.isEmpty
            || objects.contains { selector.selects($0["metadata"]["labels"].stringMap ?? [:]) }
    }

    private static func matches(_ rule: Value, _ request: AdmissionRequest) -> Bool {
        func has(_ member: String, _ wanted: String) -> Bool {
            (rule[member].array ?? []).contains { $0.string == "*" || $0.string == wanted }
        }
        guard has("operations", request.operation.rawValue),
            has("apiGroups", request.resource.group), has("apiVersions", request.resource.version)
        else { return false }
        switch rule["scope"].string {
        case "Namespaced" where !request.isNamespaced: return false
        case "Cluster" where request.isNamespaced: return false
        default: break
        }
        let names = (rule["resourceNames"].array ?? []).compactMap(\.string)
        guard names.isEmpty || names.contains(request.name) else { return false }
        return (rule["resources"].array ?? []).compactMap(\.string).contains {
            matches(resource: $0, request)
        }
    }

    /// Matches a pattern such as `pods`, `*`, `pods/*`, `*/scale` or `*/*`.
    private static func matches(resource pattern: String, _ request: AdmissionRequest) -> Bool {
        let parts = pattern.split(separator: "/", maxSplits: 1).map(String.init)
        guard let resource = parts.first,
            resource == "*" || resource == request.resource.resource
        else { return false }
        guard parts.count > 1 else { return request.subresource.isEmpty }
        if resource == "*", parts[1] == "*" { return true }
        return parts[1] == "*" || (parts[1] == request.subresource)
    }
}

// MARK: - Versions

extension Registry {
    /// The resource to show to the webhook or policy; nil if the request does not match `match`. The result is either
    /// the requested resource or an equivalent resource from the rules, such as another version.
    func resource(
        wantedBy match: RequestMatch, _ request: AdmissionRequest,
        namespaceLabels labels: [String: String]
    ) -> GroupVersionResource? {
        if match.matches(request, namespaceLabels: labels) { return request.resource }
        guard match.takesEquivalents, request.bodyKind == nil else { return nil }
        return equivalents(of: request.resource).map(\.resource).first {
            var other = request
            other.resource = $0
            return match.matches(other, namespaceLabels: labels)
        }
    }

    /// The request with its objects converted to `target`. For the subresource `scale`, the objects
    /// are Scales.
    func shown(
        _ request: AdmissionRequest, as target: GroupVersionResource
    ) async throws(Status) -> AdmissionRequest {
        if request.subresource == "scale", let served = resource(request.resource) {
            var shown = request
            if let object = request.object {
                shown.object = try ScaleHandler.scale(of: object, served)
            }
            if let object = request.oldObject {
                shown.oldObject = try ScaleHandler.scale(of: object, served)
            }
            return shown
        }
        guard target != request.resource, let served = resource(target) else { return request }
        var shown = request
        shown.resource = target
        shown.kind = served.kind
        if let object = request.object {
            shown.object = try await convert(object, from: request.resource, to: target)
        }
        if let object = request.oldObject {
            shown.oldObject = try await convert(object, from: request.resource, to: target)
        }
        return shown
    }
}

extension Registry {
    /// Converts an object back to the request's version after a webhook or a policy has mutated the object.
    func taken(
        _ object: Value, from shown: AdmissionRequest, into request: AdmissionRequest
    ) async throws(Status) -> Value {
        if request.subresource == "scale", let served = resource(request.resource),
            let whole = request.object
        {
            return try ScaleHandler.apply(object, to: whole, name: request.name, served)
        }
        return try await convert(object, from: shown.resource, to: request.resource)
    }
}

// MARK: - Namespaces

extension Registry {
    private static let namespaces = GroupVersionResource(
        group: "", version: "v1", resource: "namespaces")

    /// The request's Namespace object; nil for a cluster-scoped request. If the request targets a
    /// Namespace, returns that Namespace with its new labels.
    func namespaceObject(of request: AdmissionRequest) -> Value? {
        if request.resource.resource == "namespaces", request.resource.group.isEmpty {
            return request.object ?? request.oldObject
        }
        return request.namespace.isEmpty
            ? nil : cached(Self.namespaces, name: request.namespace)
    }
}

extension LabelSelector {
    /// Whether the selector matches `labels`. An empty selector matches everything here, unlike in a workload.
    func selects(_ labels: [String: String]) -> Bool {
        isEmpty || ((try? selector())?.matches(labels) ?? false)
    }
}
