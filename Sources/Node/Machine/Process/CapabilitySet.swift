/// A set of Linux capabilities, each of which grants one part of root's power.
///
/// Upstream: Linux capabilities(7), and containerd's default set.
/// Differs: only CHOWN, DAC_OVERRIDE, FOWNER, KILL, NET_ADMIN, NET_BIND_SERVICE, NET_RAW and SYS_PTRACE act, and SETGID
/// and SETUID at the start of a server. What another capability allows, such as `mount` or `date -s`, is refused by name.
package struct CapabilitySet: OptionSet, Sendable, Hashable {
    package let rawValue: UInt64

    package static let chown = Self(named: ["CHOWN"])
    package static let dacOverride = Self(named: ["DAC_OVERRIDE"])
    package static let fileOwner = Self(named: ["FOWNER"])
    package static let bindService = Self(named: ["NET_BIND_SERVICE"])
    package static let networkAdmin = Self(named: ["NET_ADMIN"])
    package static let rawSockets = Self(named: ["NET_RAW"])
    package static let kill = Self(named: ["KILL"])
    package static let trace = Self(named: ["SYS_PTRACE"])
    package static let systemAdmin = Self(named: ["SYS_ADMIN"])
    package static let systemTime = Self(named: ["SYS_TIME"])

    /// The capability names, ordered by bit number.
    private static let names = """
        CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE
        NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN
        SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE
        MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE
        """.split(whereSeparator: \.isWhitespace).map(String.init)
    private static let all = Self(rawValue: (1 << UInt64(names.count)) - 1)
    private static let usual = Self(rawValue: 0xa804_25fb)

    package init(rawValue: UInt64) { self.rawValue = rawValue }

    /// The capabilities with these names, given in upper case without `CAP_`.
    package init(named list: [String]) {
        rawValue = list.compactMap(Self.names.firstIndex).reduce(0) { $0 | 1 << UInt64($1) }
    }

    /// The bounding set of a container: the upper limit for the capabilities of its processes.
    package init(boundedBy privileges: SimulatedMachine.Privileges) {
        let added = privileges.addedCapabilities.map { $0.uppercased() }
        let dropped = privileges.droppedCapabilities.map { $0.uppercased() }
        let start: Self = dropped.contains("ALL") ? [] : added.contains("ALL") ? .all : .usual
        self =
            privileges.isPrivileged
            ? .all : start.union(Self(named: added)).subtracting(Self(named: dropped))
    }
}
