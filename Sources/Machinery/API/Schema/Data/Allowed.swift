// Written by `make generate`. Do not edit.

/// The values that each enum field supports, in the order in which error messages list them.
package enum Allowed {
    package enum AppArmorProfile {
        package static let type = ["Localhost", "RuntimeDefault", "Unconfined"]
    }
    package enum AzureDiskVolumeSource {
        package static let cachingMode = ["None", "ReadOnly", "ReadWrite"]
        package static let kind = ["Dedicated", "Managed", "Shared"]
    }
    package enum Container {
        package static let imagePullPolicy = ["Always", "IfNotPresent", "Never"]
        package static let terminationMessagePolicy = ["File", "FallbackToLogsOnError"]
    }
    package enum ContainerPort {
        package static let `protocol` = ["SCTP", "TCP", "UDP"]
    }
    package enum ContainerStatus {
        package static let stopSignal = [
            "SIGABRT", "SIGALRM", "SIGBUS", "SIGCHLD", "SIGCLD", "SIGCONT", "SIGFPE", "SIGHUP",
            "SIGILL", "SIGINT", "SIGIO", "SIGIOT", "SIGKILL", "SIGPIPE", "SIGPOLL", "SIGPROF",
            "SIGPWR", "SIGQUIT", "SIGRTMAX", "SIGRTMAX-1", "SIGRTMAX-10", "SIGRTMAX-11",
            "SIGRTMAX-12", "SIGRTMAX-13", "SIGRTMAX-14", "SIGRTMAX-2", "SIGRTMAX-3", "SIGRTMAX-4",
            "SIGRTMAX-5", "SIGRTMAX-6", "SIGRTMAX-7", "SIGRTMAX-8", "SIGRTMAX-9", "SIGRTMIN",
            "SIGRTMIN+1", "SIGRTMIN+10", "SIGRTMIN+11", "SIGRTMIN+12", "SIGRTMIN+13", "SIGRTMIN+14",
            "SIGRTMIN+15", "SIGRTMIN+2", "SIGRTMIN+3", "SIGRTMIN+4", "SIGRTMIN+5", "SIGRTMIN+6",
            "SIGRTMIN+7", "SIGRTMIN+8", "SIGRTMIN+9", "SIGSEGV", "SIGSTKFLT", "SIGSTOP", "SIGSYS",
            "SIGTERM", "SIGTRAP", "SIGTSTP", "SIGTTIN", "SIGTTOU", "SIGURG", "SIGUSR1", "SIGUSR2",
            "SIGVTALRM", "SIGWINCH", "SIGXCPU", "SIGXFSZ",
        ]
    }
    package enum CronJobSpec {
        package static let concurrencyPolicy = ["Allow", "Forbid", "Replace"]
    }
    package enum DaemonSetUpdateStrategy {
        package static let type = ["RollingUpdate", "OnDelete"]
    }
    package enum DeploymentStrategy {
        package static let type = ["Recreate", "RollingUpdate"]
    }
    package enum DeviceAllocationConfiguration {
        package static let source = ["FromClaim", "FromClass"]
    }
    package enum DeviceSubRequest {
        package static let allocationMode = ["All", "ExactCount"]
    }
    package enum DeviceTaint {
        package static let effect = ["NoExecute", "NoSchedule", "None"]
    }
    package enum DeviceToleration {
        package static let effect = ["NoExecute", "NoSchedule", "None"]
        package static let `operator` = ["Equal", "Exists"]
    }
    package enum EndpointPort {
        package static let `protocol` = ["SCTP", "TCP", "UDP"]
    }
    package enum EndpointSlice {
        package static let addressType = ["FQDN", "IPv4", "IPv6"]
    }
    package enum EphemeralContainer {
        package static let imagePullPolicy = ["Always", "IfNotPresent", "Never"]
        package static let terminationMessagePolicy = ["FallbackToLogsOnError", "File"]
    }
    package enum ExactDeviceRequest {
        package static let allocationMode = ["All", "ExactCount"]
    }
    package enum HTTPGetAction {
        package static let scheme = ["HTTP", "HTTPS"]
    }
    package enum HTTPIngressPath {
        package static let pathType = ["Exact", "ImplementationSpecific", "Prefix"]
    }
    package enum HostPathVolumeSource {
        package static let type = [
            "", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File",
            "FileOrCreate", "Socket",
        ]
    }
    package enum ImageVolumeSource {
        package static let pullPolicy = ["Always", "IfNotPresent", "Never"]
    }
    package enum IngressPortStatus {
        package static let `protocol` = ["SCTP", "TCP", "UDP"]
    }
    package enum JobSpec {
        package static let completionMode = ["NonIndexed", "Indexed"]
        package static let podReplacementPolicy = ["Failed", "TerminatingOrFailed"]
    }
    package enum Lifecycle {
        package static let stopSignal = [
            "SIGABRT", "SIGALRM", "SIGBUS", "SIGCHLD", "SIGCLD", "SIGCONT", "SIGFPE", "SIGHUP",
            "SIGILL", "SIGINT", "SIGIO", "SIGIOT", "SIGKILL", "SIGPIPE", "SIGPOLL", "SIGPROF",
            "SIGPWR", "SIGQUIT", "SIGRTMAX", "SIGRTMAX-1", "SIGRTMAX-10", "SIGRTMAX-11",
            "SIGRTMAX-12", "SIGRTMAX-13", "SIGRTMAX-14", "SIGRTMAX-2", "SIGRTMAX-3", "SIGRTMAX-4",
            "SIGRTMAX-5", "SIGRTMAX-6", "SIGRTMAX-7", "SIGRTMAX-8", "SIGRTMAX-9", "SIGRTMIN",
            "SIGRTMIN+1", "SIGRTMIN+10", "SIGRTMIN+11", "SIGRTMIN+12", "SIGRTMIN+13", "SIGRTMIN+14",
            "SIGRTMIN+15", "SIGRTMIN+2", "SIGRTMIN+3", "SIGRTMIN+4", "SIGRTMIN+5", "SIGRTMIN+6",
            "SIGRTMIN+7", "SIGRTMIN+8", "SIGRTMIN+9", "SIGSEGV", "SIGSTKFLT", "SIGSTOP", "SIGSYS",
            "SIGTERM", "SIGTRAP", "SIGTSTP", "SIGTTIN", "SIGTTOU", "SIGURG", "SIGUSR1", "SIGUSR2",
            "SIGVTALRM", "SIGWINCH", "SIGXCPU", "SIGXFSZ",
        ]
    }
    package enum MatchResources {
        package static let matchPolicy = ["Equivalent", "Exact"]
    }
    package enum ModifyVolumeStatus {
        package static let status = ["InProgress", "Infeasible", "Pending"]
    }
    package enum MutatingAdmissionPolicySpec {
        package static let failurePolicy = ["Fail", "Ignore"]
        package static let reinvocationPolicy = ["IfNeeded", "Never"]
    }
    package enum MutatingWebhook {
        package static let failurePolicy = ["Fail", "Ignore"]
        package static let matchPolicy = ["Equivalent", "Exact"]
        package static let reinvocationPolicy = ["IfNeeded", "Never"]
        package static let sideEffects = ["None", "NoneOnDryRun", "Some", "Unknown"]
    }
    package enum Mutation {
        package static let patchType = ["ApplyConfiguration", "JSONPatch"]
    }
    package enum NamedRuleWithOperations {
        package static let scope = ["*", "Cluster", "Namespaced"]
    }
    package enum NamespaceStatus {
        package static let phase = ["Active", "Terminating"]
    }
    package enum NetworkPolicyPort {
        package static let `protocol` = ["TCP", "UDP", "SCTP"]
    }
    package enum NodeSelectorRequirement {
        package static let `operator` = ["DoesNotExist", "Exists", "Gt", "In", "Lt", "NotIn"]
    }
    package enum NodeStatus {
        package static let phase = ["Pending", "Running", "Terminated"]
    }
    package enum PersistentVolumeClaimSpec {
        package static let volumeMode = ["Block", "Filesystem"]
    }
    package enum PersistentVolumeClaimStatus {
        package static let phase = ["Bound", "Lost", "Pending"]
    }
    package enum PersistentVolumeSpec {
        package static let persistentVolumeReclaimPolicy = ["Delete", "Recycle", "Retain"]
        package static let volumeMode = ["Block", "Filesystem"]
    }
    package enum PersistentVolumeStatus {
        package static let phase = ["Available", "Bound", "Failed", "Pending", "Released"]
    }
    package enum PodDisruptionBudgetSpec {
        package static let unhealthyPodEvictionPolicy = ["AlwaysAllow", "IfHealthyBudget"]
    }
    package enum PodFailurePolicyOnExitCodesRequirement {
        package static let `operator` = ["In", "NotIn"]
    }
    package enum PodFailurePolicyRule {
        package static let action = ["Count", "FailIndex", "FailJob", "Ignore"]
    }
    package enum PodSecurityContext {
        package static let fsGroupChangePolicy = ["Always", "OnRootMismatch"]
        package static let supplementalGroupsPolicy = ["Merge", "Strict"]
    }
    package enum PodSpec {
        package static let dnsPolicy = [
            "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None",
        ]
        package static let preemptionPolicy = ["PreemptLowerPriority", "Never"]
        package static let restartPolicy = ["Always", "OnFailure", "Never"]
    }
    package enum PodStatus {
        package static let phase = ["Failed", "Pending", "Running", "Succeeded", "Unknown"]
        package static let qosClass = ["BestEffort", "Burstable", "Guaranteed"]
    }
    package enum PortStatus {
        package static let `protocol` = ["SCTP", "TCP", "UDP"]
    }
    package enum PriorityClass {
        package static let preemptionPolicy = ["PreemptLowerPriority", "Never"]
    }
    package enum RuleWithOperations {
        package static let scope = ["*", "Cluster", "Namespaced"]
    }
    package enum ScopedResourceSelectorRequirement {
        package static let `operator` = ["DoesNotExist", "Exists", "In", "NotIn"]
        package static let scopeName = [
            "BestEffort", "CrossNamespacePodAffinity", "NotBestEffort", "NotTerminating",
            "PriorityClass", "Terminating", "VolumeAttributesClass",
        ]
    }
    package enum SeccompProfile {
        package static let type = ["Localhost", "RuntimeDefault", "Unconfined"]
    }
    package enum SecurityContext {
        package static let procMount = ["Default", "Unmasked"]
    }
    package enum ServicePort {
        package static let `protocol` = ["SCTP", "TCP", "UDP"]
    }
    package enum ServiceSpec {
        package static let externalTrafficPolicy = ["Cluster", "Local"]
        package static let internalTrafficPolicy = ["Cluster", "Local"]
        package static let ipFamilyPolicy = ["PreferDualStack", "RequireDualStack", "SingleStack"]
        package static let sessionAffinity = ["ClientIP", "None"]
        package static let type = ["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"]
    }
    package enum StatefulSetSpec {
        package static let podManagementPolicy = ["OrderedReady", "Parallel"]
    }
    package enum StatefulSetUpdateStrategy {
        package static let type = ["OnDelete", "RollingUpdate"]
    }
    package enum StorageClass {
        package static let reclaimPolicy = ["Delete", "Recycle", "Retain"]
        package static let volumeBindingMode = ["Immediate", "WaitForFirstConsumer"]
    }
    package enum Taint {
        package static let effect = ["NoSchedule", "PreferNoSchedule", "NoExecute"]
    }
    package enum Toleration {
        package static let effect = ["NoSchedule", "PreferNoSchedule", "NoExecute"]
        package static let `operator` = ["Equal", "Exists", "Gt", "Lt"]
    }
    package enum TopologySpreadConstraint {
        package static let nodeAffinityPolicy = ["Honor", "Ignore"]
        package static let nodeTaintsPolicy = ["Honor", "Ignore"]
        package static let whenUnsatisfiable = ["DoNotSchedule", "ScheduleAnyway"]
    }
    package enum ValidatingAdmissionPolicySpec {
        package static let failurePolicy = ["Fail", "Ignore"]
    }
    package enum ValidatingWebhook {
        package static let failurePolicy = ["Fail", "Ignore"]
        package static let matchPolicy = ["Equivalent", "Exact"]
        package static let sideEffects = ["None", "NoneOnDryRun", "Some", "Unknown"]
    }
    package enum ValidationRule {
        package static let reason = [
            "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired",
        ]
    }
    package enum VolumeMount {
        package static let mountPropagation = ["Bidirectional", "HostToContainer", "None"]
    }
}
