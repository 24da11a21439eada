import API
import Encoding
import Kinds
import Simulation

/// Enforces the Pod Security Standard that is selected by a namespace's labels.
///
/// ```
/// pod-security.kubernetes.io/enforce=baseline     refuses the pod
///                           /warn=restricted      warns its author, also of a Deployment's template
///                           /audit=restricted     notes the violation in the audit log
///                           /enforce-version=v1.24   applies the rules of that release
/// ```
/// Upstream: kubernetes pod-security-admission/admission/admission.go.
struct PodSecurityAdmission: AdmissionPlugin {
    let registry: Registry
    let name = "PodSecurity"

    private static let namespaces = GroupVersionResource(
        group: "", version: "v1", resource: "namespaces")
    private static let pods = GroupVersionResource(group: "", version: "v1", resource: "pods")
    /// The kinds that contain a pod template.
    private static let templates: [String: [String]] = [
        "replicationcontrollers": ["spec", "template"], "podtemplates": ["template"],
        "replicasets.apps": ["spec", "template"], "deployments.apps": ["spec", "template"],
        "statefulsets.apps": ["spec", "template"], "daemonsets.apps": ["spec", "template"],
        "jobs.batch": ["spec", "template"],
        "cronjobs.batch": ["spec", "jobTemplate", "spec", "template"],
    ]

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .validating && (request.operation == .create || request.operation == .update)
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        guard let object = request.object
        else { return }
        if request.isFor("namespaces") { return try checkNamespace(object, &request) }
        guard request.isNamespaced else { return }
        let isPod = request.resource.resource == "pods" && request.resource.group.isEmpty
        if isPod {
            let changes =
                request.subresource.isEmpty || request.subresource == "ephemeralcontainers"
            guard changes, Self.isRelevant(object, request.oldObject) else { return }
            try checkPod(object, labels: labels(of: request.namespace), &request)
        } else if request.subresource.isEmpty,
            let path = Self.templates["\(request.resource.groupResource)"]
        {
            let template = path.reduce(Optional(object)) { value, step in value[step] }
            guard let template else { return }
            let labels = labels(of: request.namespace)
            audit(template, labels: labels, request)
            warn(template, PodSecurityPolicy(labels, mode: "warn"), &request)
        }
    }

    private func labels(of namespace: String) -> [String: String] {
        registry.cached(Self.namespaces, name: namespace)["metadata"]["labels"].stringMap ?? [:]
    }

    /// An update is checked only if it changes an image or adds an ephemeral container.
    private static func isRelevant(_ new: Value, _ old: Value?) -> Bool {
        guard let old else { return true }
        return ["containers", "initContainers", "ephemeralContainers"].contains { kind in
            new["spec"][kind].array?.map { $0["image"] }
                != old["spec"][kind].array?.map { $0["image"] }
        }
    }

    // MARK: - Pods

    private func checkPod(
        _ pod: Value, labels: [String: String], _ request: inout AdmissionRequest
    ) throws(Status) {
        let enforced = PodSecurityPolicy(labels, mode: "enforce")
        request.audit?.add(enforced.text, for: "pod-security.kubernetes.io/enforce-policy")
        audit(pod, labels: labels, request)
        let violations = PodSecurityChecks.violations(
            of: pod, level: enforced.level, minorVersion: enforced.minorVersion)
        guard violations.isEmpty else {
            request.name = pod["metadata"]["name"].string ?? request.name
            throw request.forbidden(
                "violates PodSecurity \(GoText.quoted(enforced.text)): \(Self.text(violations))")
        }
        warn(pod, PodSecurityPolicy(labels, mode: "warn"), &request)
    }

    private func warn(
        _ pod: Value, _ policy: PodSecurityPolicy, _ request: inout AdmissionRequest
    ) {
        if let text = Self.complaint(about: pod, policy) { request.warnings?.add([text]) }
    }

    private func audit(_ pod: Value, labels: [String: String], _ request: AdmissionRequest) {
        guard let annotations = request.audit,
            let text = Self.complaint(about: pod, PodSecurityPolicy(labels, mode: "audit"))
        else { return }
        annotations.add(text, for: "pod-security.kubernetes.io/audit-violations")
    }

    /// The text of a warning or an audit annotation; nil if the pod meets the policy.
    private static func complaint(about pod: Value, _ policy: PodSecurityPolicy) -> String? {
        let violations = PodSecurityChecks.violations(
            of: pod, level: policy.level, minorVersion: policy.minorVersion)
        if violations.isEmpty { return nil }
        return "would violate PodSecurity \(GoText.quoted(policy.text)): \(text(violations))"
    }

    private static func text(_ violations: [PodSecurityViolation]) -> String {
        violations.map(\.text).joined(separator: ", ")
    }

    // MARK: - Namespaces

    private func checkNamespace(
        _ namespace: Value, _ request: inout AdmissionRequest
    ) throws(Status) {
        let new = namespace["metadata"]["labels"].stringMap ?? [:]
        let old = request.oldObject["metadata"]["labels"].stringMap ?? [:]
        let problems = PodSecurityPolicy.problems(new)
        let isWorse = Set(problems).subtracting(PodSecurityPolicy.problems(old))
        if request.oldObject == nil ? !problems.isEmpty : !isWorse.isEmpty {
            throw .invalid(
                GroupVersionKind(apiVersion: "v1", kind: "Namespace"), request.name, problems)
        }
        let policy = PodSecurityPolicy(new, mode: "enforce")
        guard request.operation == .update, policy != PodSecurityPolicy(old, mode: "enforce") else {
            return
        }
        warnOfPods(in: request.name, policy, &request)
    }

    /// Warns about existing pods that violate a namespace's new, stricter level. The pods keep running. Pods with the
    /// same violations share one warning.
    private func warnOfPods(
        in namespace: String, _ policy: PodSecurityPolicy, _ request: inout AdmissionRequest
    ) {
        var names: [String: [String]] = [:]
        for pod in registry.cachedList(Self.pods, namespace: namespace) {
            let violations = PodSecurityChecks.violations(
                of: pod, level: policy.level, minorVersion: policy.minorVersion)
            guard !violations.isEmpty else { continue }
            let reasons = violations.map(\.reason).joined(separator: ", ")
            names[reasons, default: []].append(pod["metadata"]["name"].string ?? "")
        }
        guard !names.isEmpty else { return }
        let summary =
            "existing pods in namespace \(GoText.quoted(namespace)) violate the new PodSecurity "
            + "enforce level \(GoText.quoted(policy.text))"
        let lines = names.map { reasons, pods -> String in
            let others = pods.count - 1
            let rest =
                others == 0
                ? "" : others == 1 ? " (and 1 other pod)" : " (and \(others) other pods)"
            return "\(pods.sorted()[0])\(rest): \(reasons)"
        }
        request.warnings?.add([summary] + lines.sorted())
    }
}
