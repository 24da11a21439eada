/// Kernel parameters that a pod may set.
package enum Sysctl {
    /// The sysctls that cannot affect other pods. Every node and every policy allows them.
    ///
    /// Upstream: kubernetes pkg/kubelet/sysctl/safe_sysctls.go.
    package static let safe: Set<String> = [
        "kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range", "net.ipv4.tcp_syncookies",
        "net.ipv4.ping_group_range", "net.ipv4.ip_unprivileged_port_start",
        "net.ipv4.ip_local_reserved_ports", "net.ipv4.tcp_keepalive_time",
        "net.ipv4.tcp_fin_timeout", "net.ipv4.tcp_keepalive_intvl",
        "net.ipv4.tcp_keepalive_probes", "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem",
    ]

    /// Converts a name such as `kernel/shm_rmid_forced` to the form with dots.
    ///
    /// The first separator decides the form. If it is a slash, dots and slashes are swapped.
    package static func dotted(_ name: String) -> String {
        guard name.first(where: { "./".contains($0) }) == "/" else { return name }
        return String(name.map { $0 == "/" ? "." : $0 == "." ? "/" : $0 })
    }
}
