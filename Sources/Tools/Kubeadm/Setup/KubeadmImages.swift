/// The names of the images that kubeadm uses.
package enum KubeadmImages {
    package static let etcd = "registry.k8s.io/etcd:3.6.8-0"
    package static let dns = "registry.k8s.io/coredns/coredns:v1.14.2"
    package static let pause = "registry.k8s.io/pause:3.10.2"

    /// The image name for a Kubernetes component, such as `kube-proxy`.
    package static func component(_ name: String, version: String) -> String {
        "registry.k8s.io/\(name):\(version)"
    }

    /// What `kubeadm config images list` prints.
    static func all(version: String) -> [String] {
        ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"]
            .map { component($0, version: version) } + [dns, pause, etcd]
    }
}
