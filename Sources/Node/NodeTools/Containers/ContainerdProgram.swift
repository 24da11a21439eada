package import ContainerRuntime
import Encoding
import Machine
package import Simulation
import Userland

/// `containerd`: the runtime responds only while this process is running. Containers outlive the process.
///
/// Differs: of `config.toml`, only `SystemdCgroup` and `disabled_plugins` act. containerd does not start if the file changes
/// the CNI directories, the default runtime or the restrictions of containers. `containerd config default` prints only a few of the defaults.
struct ContainerdProgram: Applet {
    static let usage = "config default | --version (run by: systemctl start containerd)"
    private static let file = "/etc/containerd/config.toml"
    private static let defaults = """
        disabled_plugins = []
        root = "/var/lib/containerd"
        state = "/run/containerd"
        version = 2

        [grpc]
          address = "\(NodeRuntime.socket)"

        [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = "registry.k8s.io/pause:3.8"

          [plugins."io.containerd.grpc.v1.cri".cni]
            bin_dir = "/opt/cni/bin"
            conf_dir = "/etc/cni/net.d"

          [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
            runtime_type = "io.containerd.runc.v2"

            [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
              SystemdCgroup = false
        """

    /// The settings that affect whether a container starts or what it may do, each with its only
    /// supported value. An empty value selects the default and is also accepted.
    private static let fixedSettings: [String: String] = [
        "bin_dir": "/opt/cni/bin", "conf_dir": "/etc/cni/net.d", "default_runtime_name": "runc",
        "base_runtime_spec": "", "disable_apparmor": "false", "disable_cgroup": "false",
        "bin_dirs": "[/opt/cni/bin]",
    ]

    let runtime: NodeRuntime

    func main(_ call: Call) async throws -> Int32 {
        switch call.arguments {
        case []: break
        case ["config", "default"]: return try await call.succeed(Self.defaults)
        case ["--version"], ["-v"]:
            return try await call.succeed(
                "containerd github.com/containerd/containerd \(runtime.version)")
        default: throw AppletFailure.unsupported(call.arguments.joined(separator: " "))
        }
        guard !runtime.isServing else {
            throw AppletFailure("listen unix \(NodeRuntime.socket): address already in use")
        }
        runtime.isServing = try configure(call)
        defer { runtime.isServing = false }
        if !runtime.isServing {
            try await call.print(
                NodeRuntime.logLine(
                    "info",
                    "skip loading plugin \"io.containerd.grpc.v1.cri\": it is in disabled_plugins",
                    at: call.simulation.now))
        }
        call.process.endOnRequest()
        try await call.print(
            NodeRuntime.logLine("info", "containerd successfully booted", at: call.simulation.now))
        try await call.flush()
        await call.simulation.waitUntilCancelled()
        return 0
    }

    /// Applies the configuration file. Returns whether the CRI plugin, which the kubelet uses, is enabled.
    private func configure(_ call: Call) throws -> Bool {
        let isBare = HostKernel(call.files).isBare
        var settings = try Self.settings(in: call.files.text(Self.file) ?? "")
        let usesSystemd = settings.removeValue(forKey: "SystemdCgroup") == "true"
        // `SystemdCgroup` matters only on a bare machine, which runs containerd 1.7. With containerd 2, the kubelet
        // adopts the runtime's driver.
        if isBare { runtime.cgroupDriver = usesSystemd ? .systemd : .cgroupfs }
        let disabled = settings.removeValue(forKey: "disabled_plugins") ?? ""
        let usual = try Self.settings(in: Self.defaults)
        var fixed = Self.fixedSettings
        fixed["enable_unprivileged_ports"] = "\(!isBare)"
        for (name, value) in settings.sorted(by: <) where value != usual[name] {
            guard let required = fixed[name] else {
                call.simulation.gaps.note(.setting(name, owner: "containerd"))
                continue
            }
            let unquoted = value.filter { $0 != "'" && $0 != "\"" }
            guard unquoted.isEmpty || unquoted == required else {
                throw AppletFailure.unsupported("\(name) = \(value) in \(Self.file)")
            }
        }
        return !disabled.hasPart("cri\"") && !disabled.hasPart("cri'")
    }

    private static func settings(in text: String) throws -> [String: String] {
        do { return try TOMLReader.assignments(in: text) } catch {
            throw AppletFailure("failed to load TOML: \(file): line \(error.line): \(error.reason)")
        }
    }
}

extension NodeRuntime {
    /// A line of containerd's log.
    package static func logLine(_ level: String, _ message: String, at instant: SimulatedInstant)
        -> String
    {
        "time=\"\(CivilTime(instant).rfc3339)\" level=\(level) msg=\(GoText.quoted(message))"
    }

    func container(withPrefix prefix: String) throws(CRI.Failure) -> CRI.ContainerStatus {
        let found = containers(ofPod: nil).filter { $0.id.hasPrefix(prefix) }
        guard found.count == 1 else {
            throw CRI.Failure(
                .notFound,
                "an error occurred when try to find container \"\(prefix)\": "
                    + (found.isEmpty ? "not found" : "ambiguous prefix"))
        }
        return found[0]
    }

    /// Runs `command` in a container on the caller's streams, and returns its exit code.
    func run(_ command: [String], in prefix: String, for call: Call) async throws -> Int32 {
        guard !command.isEmpty else {
            throw AppletFailure("name a container and a command", showsUsage: true)
        }
        let process = try exec(
            container(withPrefix: prefix).id, command, streams: call.process.streams)
        defer { process.signal(.kill) }
        return try await process.wait()
    }
}
