import API
import Encoding
import Simulation

/// Lists every admission plugin with upstream's name and in upstream's order, and selects the enabled ones.
///
/// Upstream: kubernetes pkg/kubeapiserver/options/plugins.go AllOrderedPlugins,
/// DefaultOffAdmissionPlugins.
package enum AdmissionRegistry {
    /// The dependencies that plugins are created with.
    struct Parts: Sendable {
        var registry: Registry
        var authorizer: any Authorizer
        var rules: RBACIndex
        var addresses: ServiceAddresses?
        var webhooks: any WebhookTransport
        var tolerationSeconds = (notReady: 300, unreachable: 300)
    }

    private struct Entry: Sendable {
        var name: String
        var isDefault = false
        /// Creates the plugin; nil if this server does not implement the plugin.
        var make: (@Sendable (Parts) -> any AdmissionPlugin)?
    }

    private static let entries: [Entry] = first + second

    private static let first: [Entry] = [
        Entry(name: "AlwaysAdmit") { _ in AlwaysAdmit() },
        Entry(name: "NamespaceAutoProvision") { NamespaceAutoProvision(registry: $0.registry) },
        Entry(name: "NamespaceLifecycle", isDefault: true) {
            NamespaceLifecycle(registry: $0.registry)
        },
        Entry(name: "NamespaceExists") { NamespaceExists(registry: $0.registry) },
        Entry(name: "LimitPodHardAntiAffinityTopology") { _ in LimitPodHardAntiAffinityTopology() },
        Entry(name: "LimitRanger", isDefault: true) { LimitRanger(registry: $0.registry) },
        Entry(name: "ServiceAccount", isDefault: true) {
            ServiceAccountAdmission(registry: $0.registry)
        },
        Entry(name: "NodeRestriction") { _ in NodeRestriction() },
        Entry(name: "TaintNodesByCondition", isDefault: true) { _ in TaintNodesByCondition() },
        Entry(name: "AlwaysPullImages") { _ in AlwaysPullImages() },
        Entry(name: "ImagePolicyWebhook"),
        Entry(name: "PodSecurity", isDefault: true) { PodSecurityAdmission(registry: $0.registry) },
        Entry(name: "PodNodeSelector"),
        Entry(name: "Priority", isDefault: true) { Priority(registry: $0.registry) },
        Entry(name: "DefaultTolerationSeconds", isDefault: true) {
            DefaultTolerationSeconds(seconds: $0.tolerationSeconds)
        },
        Entry(name: "PodTolerationRestriction"),
        Entry(name: "EventRateLimit"),
        Entry(name: "ExtendedResourceToleration") { _ in ExtendedResourceToleration() },
    ]

    private static let second: [Entry] = [
        Entry(name: "DefaultStorageClass", isDefault: true) {
            DefaultStorageClass(registry: $0.registry)
        },
        Entry(name: "StorageObjectInUseProtection", isDefault: true) { _ in
            StorageObjectInUseProtection()
        },
        Entry(name: "OwnerReferencesPermissionEnforcement"),
        Entry(name: "PersistentVolumeClaimResize", isDefault: true) {
            PersistentVolumeClaimResize(registry: $0.registry)
        },
        Entry(name: "RuntimeClass", isDefault: true) {
            RuntimeClassAdmission(registry: $0.registry)
        },
        Entry(name: "CertificateApproval", isDefault: true) {
            CertificateApproval(signers: SignerAuthorization(authorizer: $0.authorizer))
        },
        Entry(name: "CertificateSigning", isDefault: true) {
            CertificateSigning(signers: SignerAuthorization(authorizer: $0.authorizer))
        },
        Entry(name: "ClusterTrustBundleAttest"),
        Entry(name: "CertificateSubjectRestriction", isDefault: true) { _ in
            CertificateSubjectRestriction()
        },
        Entry(name: "DefaultIngressClass", isDefault: true) {
            DefaultIngressClass(registry: $0.registry)
        },
        Entry(name: "DenyServiceExternalIPs") { _ in DenyServiceExternalIPs() },
        Entry(name: "PodTopologyLabels", isDefault: true) {
            PodTopologyLabels(registry: $0.registry)
        },
        Entry(name: "NodeDeclaredFeatureValidator"),
        Entry(name: "PodResizeValidator", isDefault: true) {
            PodResizeValidator(registry: $0.registry)
        },
        Entry(name: "MutatingAdmissionPolicy", isDefault: true) {
            MutatingAdmissionPolicy(registry: $0.registry, authorizer: $0.authorizer)
        },
        Entry(name: "MutatingAdmissionWebhook", isDefault: true) {
            MutatingAdmissionWebhook(
                dispatcher: WebhookDispatcher(
                    registry: $0.registry, transport: $0.webhooks, authorizer: $0.authorizer,
                    type: .admit))
        },
        Entry(name: "ValidatingAdmissionPolicy", isDefault: true) {
            ValidatingAdmissionPolicy(registry: $0.registry, authorizer: $0.authorizer)
        },
        Entry(name: "ValidatingAdmissionWebhook", isDefault: true) {
            ValidatingAdmissionWebhook(
                dispatcher: WebhookDispatcher(
                    registry: $0.registry, transport: $0.webhooks, authorizer: $0.authorizer,
                    type: .validating))
        },
        Entry(name: "ResourceQuota", isDefault: true) {
            ResourceQuotaAdmission(registry: $0.registry)
        },
        Entry(name: "AlwaysDeny") { _ in AlwaysDeny() },
    ]

    /// Upstream's error message for invalid `--enable-admission-plugins` or
    /// `--disable-admission-plugins`; nil if both are valid.
    package static func problem(enable: [String], disable: [String]) -> String? {
        for (flag, names) in [("enable", enable), ("disable", disable)] {
            for name in names {
                guard let entry = entries.first(where: { $0.name == name }) else {
                    return "\(flag)-admission-plugins plugin \(GoText.quoted(name)) is unknown"
                }
                if flag == "enable", entry.make == nil {
                    return "\(flag)-admission-plugins plugin \(GoText.quoted(name)) is not "
                        + "supported by Kubarium"
                }
            }
        }
        let both = enable.filter(disable.contains)
        guard !both.isEmpty else { return nil }
        return "[\(both.joined(separator: " "))] in enable-admission-plugins and "
            + "disable-admission-plugins overlapped"
    }

    /// The enabled plugins, in order.
    ///
    /// Three plugins, placed at the ends of the chain, cannot be disabled: the RBAC escalation check, Service address
    /// allocation and the check for admin access to devices. Upstream does this work in its registries.
    static func plugins(
        _ parts: Parts, enable: [String], disable: [String]
    ) -> [any AdmissionPlugin] {
        var plugins: [any AdmissionPlugin] = [
            RBACEscalation(authorizer: parts.authorizer, index: parts.rules)
        ]
        for entry in entries {
            let isOn =
                enable.contains(entry.name) || (entry.isDefault && !disable.contains(entry.name))
            if isOn, let make = entry.make { plugins.append(make(parts)) }
        }
        plugins.append(DeviceAdminAccess(registry: parts.registry))
        if let addresses = parts.addresses {
            plugins.append(ServiceAllocation(registry: parts.registry, addresses: addresses))
        }
        return plugins
    }
}
