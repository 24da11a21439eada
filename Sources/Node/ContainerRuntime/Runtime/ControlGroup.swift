import Machine
import Simulation

/// The files under `/sys/fs/cgroup` that report a container's limits and the effects of those limits.
///
/// Upstream: Linux `Documentation/admin-guide/cgroup-v2.rst`; runc's conversion of CPU shares.
enum ControlGroup {
    /// Adds the cgroup files. They are generated on each read, since limits can change while a
    /// container runs.
    static func files(
        _ simulation: Simulation, cpu: CPUGroup,
        _ resources: @escaping @Sendable () -> CRI.Resources
    ) throws(FileError) -> FileSystem {
        let files = FileSystem(simulation)
        try files.beforeUse { files throws(FileError) in
            for (name, text) in entries {
                try files.addGenerated("/" + name) { Array("\(text(resources()))\n".utf8) }
            }
            try files.addGenerated("/cpu.stat") { Array(statistics(of: cpu).utf8) }
        }
        return files
    }

    private static func statistics(of cpu: CPUGroup) -> String {
        func microseconds(_ seconds: Double) -> Int { Int((seconds * 1e6).rounded()) }
        let used = microseconds(cpu.used)
        let throttling = cpu.throttling
        return """
            usage_usec \(used)
            user_usec \(used)
            system_usec 0
            nr_periods \(microseconds(throttling.busy) / Defaults.quotaPeriod)
            nr_throttled \(microseconds(throttling.atLimit) / Defaults.quotaPeriod)
            throttled_usec \(microseconds(throttling.waited))

            """
    }

    private static let entries: [(String, @Sendable (CRI.Resources) -> String)] = [
        ("cpu.max", { "\(quota($0.cpuLimitMilli)) \(Defaults.quotaPeriod)" }),
        ("cpu.weight", { "\(weight($0.cpuRequestMilli))" }),
        ("memory.max", { $0.memoryLimit == 0 ? "max" : "\($0.memoryLimit)" }),
    ]

    /// Converts a CPU limit to microseconds per period. The kernel's minimum is 1000.
    ///
    /// Upstream: kubernetes pkg/kubelet/kuberuntime/helpers_linux.go milliCPUToQuota.
    private static func quota(_ milli: Int) -> String {
        if milli == 0 { return "max" }
        return "\(max(milli * Defaults.quotaPeriod / 1000, Defaults.quotaMin))"
    }

    /// Converts a CPU request to a weight. One CPU is 1024 shares, and 2 to 262144 shares map to
    /// weights of 1 to 10000.
    private static func weight(_ milli: Int) -> Int {
        let shares = min(max(milli * 1024 / 1000, 2), 262_144)
        return 1 + (shares - 2) * 9999 / 262_142
    }
}
