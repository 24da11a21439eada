extension SettingTable {
    /// Source: `etcd --help` of version 3.4, minus the flags that 3.6 has dropped, plus the flags that 3.6 has added.
    package static let etcd = SettingTable("etcd", .standard, Embedded.etcd)

    /// Source: `kube-apiserver --help` of Kubernetes 1.34.
    package static let apiServer = SettingTable("kube-apiserver", .cobra, Embedded.kubeApiserver)

    /// Source: `kube-controller-manager --help` of Kubernetes 1.34.
    package static let controllerManager = SettingTable(
        "kube-controller-manager", .cobra, Embedded.kubeControllerManager)

    /// Source: `kube-scheduler --help` of Kubernetes 1.34. `SchedulerConfiguration` checks the file.
    package static let scheduler = SettingTable("kube-scheduler", .cobra, Embedded.kubeScheduler)

    /// Source: `kubelet --help` and `/configz` of Kubernetes 1.34.
    package static let kubelet = SettingTable("kubelet", .kubelet, Embedded.kubelet)

    /// Source: `kube-proxy --help` and kubeadm's ConfigMap of Kubernetes 1.34.
    package static let proxy = SettingTable("kube-proxy", .cobra, Embedded.kubeProxy)
}
