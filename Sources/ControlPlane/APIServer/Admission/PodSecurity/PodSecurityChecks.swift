import API
import Encoding

/// The rules of the Pod Security Standards.
///
/// The `restricted` level includes the `baseline` rules. If both levels check the same field, only the stricter rule is
/// reported.
///
/// Upstream: kubernetes pod-security-admission/policy. The order is that of the checks' names.
enum PodSecurityChecks {
    /// Returns the rules that a pod or pod template violates at `level`, as of Kubernetes 1.`minorVersion`.
    static func violations(
        of pod: Value, level: PodSecurityPolicy.Level, minorVersion: Int = .max
    ) -> [PodSecurityViolation] {
        guard level != .privileged else { return [] }
        let exists = { (rule: Rule) in rule.since <= minorVersion }
        let stricter = level == .restricted ? restricted.filter(exists) : []
        let basic = baseline.filter { rule in
            exists(rule) && !stricter.contains { $0.replaces == rule.name }
        }
        let subject = PodSecuritySubject(pod, minorVersion: minorVersion)
        return (basic + stricter).compactMap { $0.check(subject) }
    }

    struct Rule: Sendable {
        var name: String
        /// The Kubernetes minor version that added the rule.
        var since = 0
        /// The name of the less strict `baseline` rule that this rule replaces. Both rules check the same field.
        var replaces: String?
        var check: @Sendable (PodSecuritySubject) -> PodSecurityViolation?
    }

    private static let baseline: [Rule] = [
        Rule(name: "appArmorProfile", check: BaselineRules.appArmor),
        Rule(name: "capabilities_baseline", check: BaselineRules.capabilities),
        Rule(name: "hostNamespaces", check: BaselineRules.hostNamespaces),
        Rule(name: "hostPathVolumes", check: BaselineRules.hostPathVolumes),
        Rule(name: "hostPorts", check: BaselineRules.hostPorts),
        Rule(name: "hostProbesAndhostLifecycle", since: 34, check: BaselineRules.hostProbes),
        Rule(name: "privileged", check: BaselineRules.privileged),
        Rule(name: "procMount", check: BaselineRules.procMount),
        Rule(name: "seLinuxOptions", check: BaselineRules.seLinux),
        Rule(name: "seccompProfile_baseline", check: BaselineRules.seccomp),
        Rule(name: "sysctls", check: BaselineRules.sysctls),
        Rule(name: "windowsHostProcess", check: BaselineRules.windowsHostProcess),
    ]
    private static let restricted: [Rule] = [
        Rule(
            name: "allowPrivilegeEscalation", since: 8, check: RestrictedRules.privilegeEscalation),
        Rule(
            name: "capabilities_restricted", since: 22, replaces: "capabilities_baseline",
            check: RestrictedRules.capabilities),
        Rule(
            name: "procMount_restricted", since: 35, replaces: "procMount",
            check: BaselineRules.unmaskedProc),
        Rule(
            name: "restrictedVolumes", replaces: "hostPathVolumes", check: RestrictedRules.volumes),
        Rule(name: "runAsNonRoot", check: RestrictedRules.runAsNonRoot),
        Rule(name: "runAsUser", since: 23, check: RestrictedRules.runAsUser),
        Rule(
            name: "seccompProfile_restricted", since: 19, replaces: "seccompProfile_baseline",
            check: RestrictedRules.seccomp),
    ]
}

/// The parts of a pod that the Pod Security checks need, with helpers that format violation messages.
struct PodSecuritySubject: Sendable {
    let pod: Value
    let spec: Value?
    /// The pod-level security context.
    let context: Value?
    /// All kinds of containers, in the order in which upstream visits them.
    let containers: [Value]
    /// The release of Kubernetes whose rules apply: 30 for v1.30.
    let minorVersion: Int

    init(_ pod: Value, minorVersion: Int) {
        self.pod = pod
        self.minorVersion = minorVersion
        spec = pod["spec"]
        context = spec["securityContext"]
        containers =
            (spec["initContainers"].array ?? []) + (spec["containers"].array ?? [])
            + (spec["ephemeralContainers"].array ?? [])
    }

    /// Since v1.25, Windows pods are exempt from the rules about Linux-only fields.
    var isExemptAsWindows: Bool { minorVersion >= 25 && spec["os"]["name"].string == "windows" }

    /// Since v1.35, a pod in its own user namespace may run as root, which is unprivileged on the host.
    var isExemptAsUserNamespace: Bool { minorVersion >= 35 && spec["hostUsers"].bool == false }

    func names(where condition: (Value) -> Bool) -> [String] {
        containers.filter(condition).map { $0["name"].string ?? "" }
    }

    /// Formats container names for a message: `container "a"` or `containers "a", "b"`.
    static func containers(_ names: [String]) -> String {
        "\(plural("container", names.count)) \(quoted(names))"
    }

    static func plural(_ word: String, _ count: Int) -> String { count == 1 ? word : word + "s" }

    static func quoted(_ texts: [String]) -> String {
        texts.map(GoText.quoted).joined(separator: ", ")
    }

    /// Returns `texts` without duplicates, sorted alphabetically.
    static func distinct(_ texts: [String]) -> [String] { Set(texts).sorted() }

    /// Formats a phrase that says where a field is set, such as `pod and containers "a", "b"`.
    static func setters(pod: Bool, _ names: [String]) -> String {
        let parts = (pod ? ["pod"] : []) + (names.isEmpty ? [] : [containers(names)])
        return parts.joined(separator: " and ")
    }
}
