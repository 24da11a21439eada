package import API

/// A pod with precomputed values that plugins need repeatedly.
package struct PodInfo: Sendable {
    package private(set) var pod: Pod
    let priority: Int
    /// The pod's total requests: `cpu` in thousandths, everything else in units.
    package let requests: Resources
    /// The pod's requests, assuming 100m CPU and 200 MB for each container that requests none.
    ///
    /// Upstream: kubernetes pkg/scheduler/util/pod_resources.go, so that pods without requests
    /// still spread.
    package let nonZeroRequests: Resources
    /// The images of the pod's containers, with tags and without duplicates.
    package let images: [String]
    package let claims: PodClaims
    package let devices: PodDevices
    package let labels: [String: String]
    /// Nil for a pod without pod affinity or anti-affinity.
    package let affinity: PodAffinityTerms?
    let preferredNodes: [PreferredSchedulingTerm]
    /// The selectors that `PeerSelectors` found. They are set only for the pod that is being scheduled.
    var peers: [LabelSelector] = []

    package init(
        _ pod: Pod, claims: PodClaims = PodClaims(), devices: PodDevices = PodDevices()
    ) {
        self.pod = pod
        priority = pod.spec.priority
        self.claims = claims
        self.devices = devices
        labels = pod.metadata.labels
        affinity = PodAffinityTerms(pod)
        preferredNodes = pod.spec.affinity?.nodeAffinity?.preferred ?? []
        let spec = pod.value["spec"]
        requests = Resources(PodResources.requests(spec).amounts)
        nonZeroRequests = Resources(
            PodResources.requests(spec, assuming: Defaults.unrequested).amounts)
        images = Set(pod.spec.containers.map { Self.withTag($0.image) }).sorted()
    }

    /// A copy for a later state of the pod; nil if the precomputed values may have changed.
    func updated(to new: Pod) -> PodInfo? {
        guard new.spec == pod.spec, new.metadata.value["labels"] == pod.metadata.value["labels"],
            new.metadata.isBeingDeleted == pod.metadata.isBeingDeleted
        else {
            return nil
        }
        var info = self
        info.pod = new
        return info
    }

    /// Adds the default tag to an image name: `nginx` becomes `nginx:latest`.
    static func withTag(_ image: String) -> String {
        let last = image.utf8.lastIndex(of: UInt8(ascii: "/")) ?? image.startIndex
        let isTagged = image.utf8[last...].contains {
            $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "@")
        }
        return isTagged ? image : image + ":latest"
    }
}
