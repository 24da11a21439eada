/// The settings from the flags of kube-controller-manager.
package struct ControllerOptions: Sendable {
    package var controllers = Set(ControllerName.allCases)
    /// The pod CIDRs that are assigned to nodes.
    package var podRanges = Defaults.podRanges
    package var terminatedPodThreshold = Defaults.terminatedPodThreshold
    package var downscaleWindow = Defaults.downscaleWindow
    /// The request rate limit of each controller that creates pods.
    package var requestsPerSecond = Defaults.requestsPerSecond
    package var requestBurst = Defaults.requestBurst
    package var nodeMonitorPeriod = Defaults.nodeMonitorPeriod
    package var nodeMonitorGracePeriod = Defaults.nodeMonitorGracePeriod
    package var nodeStartupGracePeriod = Defaults.nodeStartupGracePeriod
    /// The maximum lifetime of a signed certificate.
    package var certificateLifetime = Defaults.certificateLifetime

    /// Creates the options that kubeadm uses.
    package init() {}
}
