import API

/// The hostname and domain of a pod.
///
/// Upstream: kubernetes pkg/kubelet/kubelet_pods.go GeneratePodHostNameAndDomain.
struct PodHostname {
    /// The hostname. It has no domain, unless the pod's `hostnameOverride` includes one.
    var host: String
    /// `SUBDOMAIN.NAMESPACE.svc.cluster.local`; empty without a subdomain.
    var domain = ""
    private var showsDomain = false

    /// The maximum length of a hostname in Linux.
    static let lengthMax = 64

    init(_ pod: Pod, clusterDomain: String) {
        let spec = pod.spec
        if let name = spec.value["hostnameOverride"].string {
            host = name
            return
        }
        host = String((spec.hostname ?? pod.metadata.name).prefix(63))
        while host.last == "-" || host.last == "." { host.removeLast() }
        if let subdomain = spec.subdomain, !subdomain.isEmpty {
            domain = "\(subdomain).\(pod.metadata.namespace).svc.\(clusterDomain)"
        }
        showsDomain = spec.value["setHostnameAsFQDN"].bool ?? false
    }

    /// What `hostname` prints; nil if the name is too long.
    var kernelName: String? {
        let name = showsDomain && !domain.isEmpty ? "\(host).\(domain)" : host
        return name.utf8.count <= Self.lengthMax ? name : nil
    }
}
