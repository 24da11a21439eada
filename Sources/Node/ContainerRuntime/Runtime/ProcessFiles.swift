import Machine
import Simulation
import Userland

/// `/proc/self` of a container.
///
/// Upstream: Linux proc_pid_status(5), user_namespaces(7).
/// Differs: `/proc/self` shows only the values that all processes of the container share. A host's
/// `/proc/PID`, and that of another container, has only `cmdline`, `comm`, `environ`, `root`,
/// `uid_map`, `gid_map` and `ns/user`.
enum ProcessFiles {
    static func add(
        to proc: FileSystem, user: SimulatedMachine.User, _ privileges: SimulatedMachine.Privileges,
        cpus: Int, outOfMemoryScore: @escaping @Sendable () -> Int
    ) throws(FileError) {
        func four(_ id: Int) -> String {
            Array(repeating: "\(id)", count: 4).joined(separator: "\t")
        }
        let filter = privileges.isFiltered ? 1 : 0
        var status = [
            ("Umask", "0022"), ("Uid", four(user.id)), ("Gid", four(user.groupID)),
            ("Groups", user.supplementalGroups.map { "\($0) " }.joined()),
            ("Cpus_allowed_list", cpus == 1 ? "0" : "0-\(cpus - 1)"),
            ("NoNewPrivs", privileges.hasNoNewPrivileges ? "1" : "0"),
            ("Seccomp", "\(2 * filter)"), ("Seccomp_filters", "\(filter)"),
        ]
        status.insert(contentsOf: capabilityLines(of: user, privileges), at: 4)
        let users = privileges.userNamespace
        try proc.makeDirectory("/self/ns", withParents: true)
        try proc.link("/self/ns/user", to: users.link)
        try proc.write("/self/status", status.map { "\($0.0):\t\($0.1)\n" }.joined().bytes)
        try proc.addGenerated("/self/oom_score_adj") { "\(outOfMemoryScore())\n".bytes }
        for name in ["uid_map", "gid_map"] { try proc.write("/self/" + name, users.map.bytes) }
    }

    private static func capabilityLines(
        of user: SimulatedMachine.User, _ privileges: SimulatedMachine.Privileges
    ) -> [(String, String)] {
        let held = Credentials(user, privileges).capabilities.rawValue
        let bounding = CapabilitySet(boundedBy: privileges).rawValue
        return [
            ("CapInh", 0), ("CapPrm", held), ("CapEff", held), ("CapBnd", bounding), ("CapAmb", 0),
        ].map { name, bits in
            let digits = String(bits, radix: 16)
            return (name, String(repeating: "0", count: 16 - digits.count) + digits)
        }
    }

    /// Adds `/proc/1`. If process 1 belongs to another container, `root` is that container's root directory.
    static func addFirst(
        arguments: [String], environment: Environment, root: FileSystem?, to proc: FileSystem
    ) throws(FileError) {
        try proc.makeDirectory("/1")
        for name in ["status", "oom_score_adj", "uid_map", "gid_map", "ns", "mounts"] {
            try proc.link("/1/" + name, to: "../self/" + name)
        }
        try proc.write("/1/cmdline", arguments.map { $0 + "\0" }.joined().bytes)
        try add(environment, of: "1", to: proc)
        guard let root else { return try proc.link("/1/root", to: "/") }
        try proc.mount(root, at: "/1/root", device: "overlay", type: "overlay")
    }

    /// Adds the file that lists the environment variables with which `process` was started.
    static func add(_ environment: Environment, of process: String, to proc: FileSystem)
        throws(FileError)
    {
        let text = environment.variables.map { "\($0.name)=\($0.value)\0" }.joined()
        try proc.write("/\(process)/environ", text.bytes)
    }

    static func addMounts(of files: FileSystem, to proc: FileSystem) throws(FileError) {
        try proc.addGenerated("/self/mounts") { [weak files] in
            guard let files else { return [] }
            let root = "overlay / overlay \(files.isRootReadOnly ? "ro" : "rw"),relatime 0 0\n"
            let rows = files.mounts.map { "\($0.device) \($0.path) \($0.type) \($0.options) 0 0\n" }
            return (root + rows.joined()).bytes
        }
        try proc.link("/mounts", to: "self/mounts")
    }
}
