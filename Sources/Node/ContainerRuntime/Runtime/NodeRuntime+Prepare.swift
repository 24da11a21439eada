import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// Prepares a container's files, mounts, user and environment.
extension NodeRuntime {
    func prepare(_ container: Container, in sandbox: Sandbox) throws(CRI.Failure) {
        guard let network = sandbox.network else {
            throw CRI.Failure(.unknown, "sandbox container \"\(sandbox.status.id)\" is not running")
        }
        let config = container.config
        if let problem = config.profileProblem, !container.image.isStandIn {
            throw CRI.Failure(.unknown, "failed to create containerd container: " + problem)
        }
        let files = FileSystem(copying: container.image.files)
        let proc = FileSystem(copying: deviceFiles.proc)
        let cpu = CPUGroup(
            simulation, on: processors, container.status.resources.cpu, pod: container.status.podCPU
        )
        do {
            if config.isRootReadOnly { try mountVolumes(of: container.image, config, in: files) }
            try mount(config, of: sandbox, in: files, proc, cpu: cpu, id: container.status.id)
        } catch {
            throw CRI.Failure(
                .unknown, "failed to generate container spec: failed to mount: \(error.text)")
        }
        let users = UserDatabase(files)
        var user: SimulatedMachine.User
        if let id = config.userID {
            user = users.user(id: id, groupID: config.groupID)
        } else if let named = users.user(container.image.config.user) {
            user = config.groupID.map { users.user(id: named.id, groupID: $0) } ?? named
        } else {
            throw CRI.Failure(
                .unknown,
                "failed to create containerd container: no users found for "
                    + "\"\(container.image.config.user)\"")
        }
        // The kernel also lists the primary group among the supplementary groups.
        let named = config.mergesGroups ? users.groups(of: user.name) : []
        var groups = [user.groupID]
        for id in named + config.supplementalGroups where !groups.contains(id) { groups.append(id) }
        user.supplementalGroups = groups
        container.status.user = user
        let id = container.status.id
        let hardware = configuration.hardware
        var privileges = config.privileges
        privileges.firstUnprivilegedPort = firstUnprivilegedPort(in: sandbox)
        privileges.userNamespace = sandbox.userNamespace
        container.workingDirectory = directory(config, container.image.config)
        container.environment = environment(
            config, container.image.config, hostname: sandbox.status.config.hostname,
            home: user.home)
        let target = config.target.flatMap(self.container)
        let first = target ?? container
        let arguments = first.image.commandLine(for: first.config)
        let variables = first.environment
        let root = target?.machine?.files
        let ownVariables = container.environment
        let sharesProcesses = sandbox.processes != nil
        do {
            try proc.beforeUse { [self, user, privileges, weak files] proc throws(FileError) in
                try ProcessFiles.add(
                    to: proc, user: user, privileges, cpus: hardware.cpus
                ) { self.containerStatus(id)?.resources.outOfMemoryScore ?? 0 }
                try ProcessFiles.add(ownVariables, of: "self", to: proc)
                if !sharesProcesses {
                    try ProcessFiles.addFirst(
                        arguments: arguments, environment: variables, root: root, to: proc)
                }
                if let files { try ProcessFiles.addMounts(of: files, to: proc) }
            }
        } catch {
            throw CRI.Failure(.unknown, "failed to fill /proc: \(error.text)")
        }
        try? files.makeDirectory(container.workingDirectory, withParents: true)
        let memory = MemoryGroup(simulation, container: config.name) { [self] in
            let limit = containerStatus(id)?.resources.memoryLimit ?? 0
            return limit == 0 ? hardware.memoryBytes : limit
        } pod: { [self] in
            podMemory(of: id)
        }

        container.standIn = standIn(for: container)
        container.machine = SimulatedMachine(
            simulation: simulation, files: files, network: network,
            hostname: sandbox.status.config.hostname, programs: configuration.programs, user: user,
            hardware: hardware, privileges: privileges,
            processes: sandbox.processes
                ?? target?.machine?.processes
                ?? ProcessTable(simulation, host: configuration.processes),
            memory: memory, cpu: cpu,
            container: RunPlace.Container(
                config.name, ofPod: sandbox.status.config.name, in: sandbox.status.config.namespace)
        )
    }

    /// The memory limit of the pod that runs the container `id`; nil if the pod has no pod-level limit.
    private func podMemory(of id: String) -> MemoryGroup.Pod? {
        guard let status = containerStatus(id), let limit = status.resources.pod?.memoryLimit,
            limit > 0
        else { return nil }
        // Count only the newest run of each container, because its usage includes the tmpfs files of earlier runs.
        var names: Set<String> = []
        let newest = containers(ofPod: status.podUID).reversed().filter {
            names.insert($0.name).inserted
        }
        return MemoryGroup.Pod(
            limit: limit, containers: newest.compactMap { container($0.id)?.machine })
    }

    /// The lowest port that a non-root process may bind. Source: containerd's `enable_unprivileged_ports`, which is on
    /// by default since containerd 2.0 and does not apply to the host's network.
    private func firstUnprivilegedPort(in sandbox: Sandbox) -> Int {
        let config = sandbox.status.config
        return config.sysctls[DeviceFiles.portSysctl].flatMap { Int($0) }
            ?? (config.usesHostNetwork || version.hasPrefix("1.") ? 1024 : 0)
    }

    /// Makes each `VOLUME` directory of the image writable, unless the pod mounts something there.
    private func mountVolumes(of image: Image, _ config: CRI.ContainerConfig, in files: FileSystem)
        throws(FileError)
    {
        for path in image.config.volumes
        where !config.mounts.contains(where: { (path + "/").hasPrefix($0.containerPath + "/") })
            && image.files.isDirectory(path)
        {
            try files.mount(
                FileSystem(copying: image.files), from: path, at: path, device: "/dev/vda1",
                type: "ext4")
        }
    }

    /// The server that runs instead of the container's command; nil unless the image is a stand-in.
    /// A container with `stdin` is an interactive shell, so it runs its own command.
    private func standIn(for container: Container) -> StandInServer? {
        let image = container.image
        guard image.isStandIn, !container.config.hasInput else { return nil }
        var role = container.config.standInRole
        role.ports = Set(role.ports + image.config.ports).sorted()
        return StandInServer(
            image: container.config.image, version: image.reference.digest ?? image.reference.tag,
            role: role, simulation)
    }

    package func isStandInUp(_ id: String) -> Bool? { container(id)?.standIn?.isUp }

    private func directory(_ config: CRI.ContainerConfig, _ image: Image.Config) -> String {
        if !config.workingDirectory.isEmpty { return config.workingDirectory }
        return image.workingDirectory.isEmpty ? "/" : image.workingDirectory
    }

    /// The environment in runc's order: the image's variables, HOSTNAME, TERM, the pod's variables, and HOME.
    private func environment(
        _ config: CRI.ContainerConfig, _ image: Image.Config, hostname: String, home: String
    ) -> Environment {
        var environment = image.environment
        if environment["PATH"] == nil { environment["PATH"] = SimulatedMachine.defaultPath }
        environment["HOSTNAME"] = hostname
        if config.hasTerminal { environment["TERM"] = "xterm" }
        for (name, value) in config.environment { environment[name] = value }
        if environment["HOME"] == nil { environment["HOME"] = home }
        return environment
    }

    private func mount(
        _ config: CRI.ContainerConfig, of sandbox: Sandbox, in files: FileSystem,
        _ proc: FileSystem, cpu: CPUGroup, id: String
    ) throws(FileError) {
        var sysctls = sandbox.status.config.sysctls
        let port = firstUnprivilegedPort(in: sandbox)
        if port != 0 { sysctls[DeviceFiles.portSysctl] = "\(port)" }
        for (name, value) in sysctls.sorted(by: { $0.key < $1.key }) {
            try DeviceFiles.set(name, value, in: proc)
        }
        try files.mount(proc, at: "/proc", device: "proc", type: "proc")
        try files.mount(
            FileSystem(copying: deviceFiles.devices), at: "/dev", device: "tmpfs", type: "tmpfs")
        try files.mount(
            deviceFiles.sys, at: "/sys", device: "sysfs", type: "sysfs", isReadOnly: true)
        let group = try ControlGroup.files(simulation, cpu: cpu) { [self] in
            containerStatus(id)?.resources ?? CRI.Resources()
        }
        try files.mount(
            group, at: "/sys/fs/cgroup", device: "cgroup", type: "cgroup2", isReadOnly: true)
        for name in ["/hostname", "/resolv.conf"] {
            try files.mount(
                sandbox.files, from: name, at: "/etc" + name, device: "/dev/vda1", type: "ext4")
        }
        if !config.mounts.contains(where: { $0.containerPath == "/dev/shm" }) {
            try files.mount(
                sandbox.files, from: "/shm", at: "/dev/shm", device: "shm", type: "tmpfs",
                isNoExec: true, sizeBytes: Defaults.sharedMemoryBytes)
        }
        // Mount /a before /a/b, regardless of their order in the pod's spec.
        for mount in config.mounts.sorted(by: { depth($0) < depth($1) }) {
            try files.mount(
                mount.source, from: mount.sourcePath, at: mount.containerPath, device: mount.device,
                type: mount.type, isReadOnly: mount.isReadOnly, sizeBytes: mount.sizeBytes)
        }
        if config.isRootReadOnly { files.isRootReadOnly = true }
    }

    private func depth(_ mount: CRI.Mount) -> Int {
        mount.containerPath.parts(between: "/", omittingEmpty: true).count
    }
}

extension Image {
    /// The container's command line. The pod's `command` and `args` override the image's defaults.
    func commandLine(for config: CRI.ContainerConfig) -> [String] {
        if !config.command.isEmpty { return config.command + config.arguments }
        if !config.arguments.isEmpty { return self.config.entrypoint + config.arguments }
        return self.config.entrypoint + self.config.command
    }
}

/// `/proc`, `/dev` and `/sys` of a node's containers.
struct DeviceFiles: Sendable {
    static let portSysctl = "net.ipv4.ip_unprivileged_port_start"

    /// The sysctls that a pod may override.
    private static let sysctls = [
        ("kernel.shm_rmid_forced", "0"), ("net.core.somaxconn", "4096"),
        ("net.ipv4.ip_local_port_range", "32768\t60999"),
        (portSysctl, "0"), ("net.ipv4.tcp_keepalive_time", "7200"),
        ("net.ipv4.tcp_syncookies", "1"), ("vm.max_map_count", "262144"),
    ]

    static func set(
        _ name: String, _ value: String, in proc: FileSystem
    ) throws(FileError) {
        let path = "/sys/" + name.parts(between: ".", omittingEmpty: true).joined(separator: "/")
        try proc.makeDirectory(Path.parent(path), withParents: true)
        try proc.write(path, Array("\(value)\n".utf8))
    }

    let proc: FileSystem
    let devices: FileSystem
    let sys: FileSystem

    init(_ simulation: Simulation, _ hardware: SimulatedMachine.Hardware, processes: ProcessTable?)
    {
        proc = FileSystem(simulation)
        devices = FileSystem(simulation)
        sys = FileSystem(simulation)
        let start = simulation.now
        try? sys.makeDirectory("/fs/cgroup", withParents: true)
        for (name, value) in Self.sysctls { try? Self.set(name, value, in: proc) }
        try? devices.addNull("/null")
        try? devices.write("/termination-log", [], mode: 0o666)
        try? devices.makeDirectory("/shm", mode: 0o1777)
        try? proc.addGenerated("/version") {
            Array("Linux version \(hardware.kernelRelease) (gcc) #74-Ubuntu SMP\n".utf8)
        }
        try? proc.addGenerated("/uptime") {
            let seconds = start.duration(to: simulation.now).inSeconds + 3600
            let hundredths = Int(seconds * 100)
            let text = "\(hundredths / 100).\(padded(hundredths % 100, 2))"
            return Array("\(text) \(text)\n".utf8)
        }
        try? proc.addGenerated("/loadavg") {
            Array(
                ((processes?.loadAverages ?? ["0.00", "0.00", "0.00"]).joined(separator: " ")
                    + " 1/312 1024\n").utf8)
        }
        try? proc.addGenerated("/meminfo") {
            let kilobytes = hardware.memoryBytes / 1024
            return Array(
                ("MemTotal:       \(kilobytes) kB\nMemFree:        \(kilobytes / 2) kB\n"
                    + "MemAvailable:   \(kilobytes / 4 * 3) kB\n").utf8)
        }
        try? proc.addGenerated("/cpuinfo") {
            let each = (0..<hardware.cpus).map {
                "processor\t: \($0)\nmodel name\t: Simulated CPU\n"
            }
            return Array(each.joined(separator: "\n").utf8)
        }
    }
}

extension CRI.Resources {
    var cpu: CPUGroup.Resources { (cpuRequestMilli, cpuLimitMilli) }
}

extension CRI.ContainerStatus {
    var podCPU: CPUGroup.Pod? {
        resources.pod.map { .init(uid: podUID, resources: ($0.cpuRequestMilli, $0.cpuLimitMilli)) }
    }
}
