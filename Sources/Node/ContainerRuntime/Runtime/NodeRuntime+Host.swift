package import Machine
import Simulation

/// The host's view of its containers: their processes, log files and disk usage.
///
/// Differs: a host has no `containerd-shim` and `pause` processes.
extension NodeRuntime {
    /// The component that creates the cgroups of containers.
    package enum CgroupDriver: String, Sendable { case systemd, cgroupfs }

    /// The containerd version on a machine that has containerd preinstalled.
    package static let usualVersion = "2.1.0"
    /// The socket on which containerd accepts clients.
    package static let socket = "/run/containerd/containerd.sock"

    /// What a gRPC client reports when nothing listens at the endpoint.
    package static func dialError(_ socket: String = socket) -> String {
        "validate service connection: validate CRI v1 runtime API for endpoint \"unix://\(socket)\": "
            + "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error "
            + "while dialing: dial unix \(socket): connect: no such file or directory\""
    }

    /// The main process of a running container.
    package func mainProcess(of id: String) -> RunningProcess? { container(id)?.main }

    /// The server's most recent operation that was denied by the container's security settings.
    package func denial(of id: String) -> Denial? { container(id)?.machine?.denial.value }

    package func diskUsage(_ id: String) -> Int {
        container(id)?.machine.flatMap { configuration.hardware.disk?.usage(of: $0.files) } ?? 0
    }

    package func writtenBytes(_ id: String) -> Int {
        guard let container = container(id), let files = container.machine?.files else { return 0 }
        return files.usedBytes(beyond: container.image.files) + container.console.log.sizeBytes
    }

    /// The configuration of the sandbox that `container` is in.
    package func pod(of container: CRI.ContainerStatus) -> CRI.PodSandboxConfig? {
        podSandboxes(ofPod: container.podUID).first?.config
    }

    /// The log file of a container, below `/var/log/pods`.
    package func logPath(of container: CRI.ContainerStatus) -> String {
        logDirectory(of: container) + "/\(container.attempt).log"
    }

    /// Shows the containers' logs in `/var/log/pods`, with links in `/var/log/containers`.
    package func showLogs(in host: FileSystem) throws(FileError) {
        try host.addView("/var/log/pods", version: { self.containersVersion }) { [self] files in
            for container in containers(ofPod: nil) {
                try files.makeDirectory(logDirectory(of: container), withParents: true)
                try? files.addGenerated(logPath(of: container), mode: 0o640) {
                    self.log(container.id)?.file ?? []
                }
            }
        }
        try host.addView("/var/log/containers", version: { self.containersVersion }) {
            [self] files in
            for container in containers(ofPod: nil) {
                guard let pod = pod(of: container) else { continue }
                try? files.link(
                    "/\(pod.name)_\(pod.namespace)_\(container.name)-\(container.id).log",
                    to: "/var/log/pods" + logPath(of: container))
            }
        }
    }

    private func logDirectory(of container: CRI.ContainerStatus) -> String {
        pod(of: container).map { "/\($0.namespace)_\($0.name)_\($0.uid)/\(container.name)" } ?? ""
    }
}
