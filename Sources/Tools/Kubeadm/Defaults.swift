import Simulation

/// How long kubeadm waits.
enum Defaults {
    /// How long kubeadm waits for the kubelet, for its certificate, or for the control plane.
    static let waitLimit: Duration = .minutes(4)
    /// How long kubeadm retries a call to the API or to etcd, and the interval between attempts.
    static let callLimit: Duration = .minutes(1)
    static let pollInterval: Duration = .milliseconds(500)
    /// How long `kubeadm upgrade` waits for a component.
    static let upgradeLimit: Duration = .minutes(5)
}
