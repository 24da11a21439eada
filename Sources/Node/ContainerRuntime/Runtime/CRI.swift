package import Encoding
package import Machine
package import PodNetwork
package import Simulation
package import Userland

/// The types of the Container Runtime Interface (CRI), between a kubelet and its runtime.
///
/// Upstream: kubernetes staging/src/k8s.io/cri-api `runtime.v1`. A mount refers to a simulated file system instead of a
/// host path.
package enum CRI {
    /// An error from the runtime: a gRPC code and a message.
    package struct Failure: Error, Hashable, Sendable, CustomStringConvertible {
        package enum Code: String, Sendable {
            case unknown = "Unknown"
            case notFound = "NotFound"
            case deadlineExceeded = "DeadlineExceeded"
            case invalidArgument = "InvalidArgument"
        }
        package var code: Code
        package var message: String

        package init(_ code: Code, _ message: String) {
            self.code = code
            self.message = message
        }

        /// The error as Go's gRPC prints it. The kubelet strips the code `Unknown`.
        package var description: String {
            code == .unknown ? message : "rpc error: code = \(code.rawValue) desc = \(message)"
        }
    }

    /// The configuration of a pod sandbox, the environment that a pod's containers share.
    package struct PodSandboxConfig: Sendable {
        package var name: String
        package var namespace: String
        package var uid: String
        /// How many earlier sandboxes were created for the pod.
        package var attempt = 0
        package var hostname: String
        /// The text of `/etc/resolv.conf`.
        package var resolverConfig = ""
        package var usesHostNetwork = false
        /// Whether the containers can see each other's processes.
        package var sharesProcesses = false
        /// Whether the containers use the host's PID namespace.
        package var usesHostProcesses = false
        /// The host ports that are forwarded to the pod.
        package var portMappings: [HostPortMapping] = []
        /// Whether the pod uses the host's user namespace, so that user IDs are the same in both.
        package var sharesUsers = true
        /// The kernel settings that apply only to this pod, such as `net.core.somaxconn`.
        package var sysctls: [String: String] = [:]
        /// The handler of the pod's RuntimeClass; empty for the default handler.
        package var runtimeHandler = ""

        package init(name: String, namespace: String, uid: String, hostname: String) {
            self.name = name
            self.namespace = namespace
            self.uid = uid
            self.hostname = hostname
        }
    }

    package struct PodSandboxStatus: Sendable {
        package var id: String
        package var config: PodSandboxConfig
        package var isReady: Bool
        package var createdAt: SimulatedInstant
        /// The pod's IP addresses. A pod on the host network has the addresses of the host.
        package var addresses: [IPv4Address]
    }

    /// A file or directory mounted into a container.
    package struct Mount: Sendable {
        package var containerPath: String
        package var source: FileSystem
        package var sourcePath: String
        package var isReadOnly: Bool
        /// The device name that `mount` and `df` show.
        package var device: String
        package var type: String
        /// The size limit in bytes; nil if only the device limits the size.
        package var sizeBytes: Int?

        package init(
            _ containerPath: String, source: FileSystem, sourcePath: String = "/",
            isReadOnly: Bool = false, device: String = "/dev/vda1", type: String = "ext4"
        ) {
            self.containerPath = containerPath
            self.source = source
            self.sourcePath = sourcePath
            self.isReadOnly = isReadOnly
            self.device = device
            self.type = type
        }
    }

    package struct ContainerConfig: Sendable {
        package var name: String
        /// How many earlier containers with this name were created in the pod.
        package var attempt = 0
        /// The name of the image, which must already be on the node.
        package var image: String
        package var command: [String] = []
        package var arguments: [String] = []
        package var workingDirectory = ""
        package var environment: [Environment.Variable] = []
        package var mounts: [Mount] = []
        package var userID: Int?
        package var groupID: Int?
        package var supplementalGroups: [Int] = []
        /// Whether the user also gets the groups that the image's `/etc/group` lists for that user.
        package var mergesGroups = true
        package var privileges = SimulatedMachine.Privileges()
        package var resources = Resources()
        package var hasTerminal = false
        package var hasInput = false
        /// Whether standard input closes when the first attached client disconnects.
        package var inputOnce = false
        package var isRootReadOnly = false
        /// A signal name such as `SIGUSR1`; nil to use the image's stop signal.
        package var stopSignal: String?
        package var terminationMessagePath = ""
        /// Whether the end of the log serves as the termination message if the container fails without writing one.
        package var fallsBackToLog = false
        /// The ID of another container whose PID namespace this container joins.
        package var target: String?
        /// What the pod declares about its application. Used only if the image is a stand-in.
        package var standInRole = StandInServer.Role()
        /// Why the container's seccomp or AppArmor profile cannot be applied. If set, only a stand-in starts.
        package var profileProblem: String?

        package init(name: String, image: String) {
            self.name = name
            self.image = image
        }
    }

    /// The CPU and memory settings of a container's cgroup.
    package struct Resources: Hashable, Sendable {
        /// The CPU that is guaranteed when containers compete, in thousandths of a CPU.
        package var cpuRequestMilli = 0
        /// The CPU limit in thousandths of a CPU. Here and in `memoryLimit`, 0 means no limit.
        package var cpuLimitMilli = 0
        /// The memory limit in bytes.
        package var memoryLimit = 0
        /// The OOM score, from -1000 to 1000. When memory runs out, the process with the highest score dies first.
        package var outOfMemoryScore = 0
        /// The pod-level resources; nil if the pod has no `spec.resources`.
        package var pod: PodResources?

        package init() {}
    }

    /// The settings of a pod's cgroup, which its containers share. The units are those of `Resources`.
    package struct PodResources: Hashable, Sendable {
        package var cpuRequestMilli = 0
        package var cpuLimitMilli = 0
        package var memoryLimit = 0

        package init() {}
    }

    package enum ContainerState: Sendable { case created, running, exited }

    package struct ContainerStatus: Sendable {
        /// The container ID: 64 hexadecimal digits.
        package var id: String
        package var sandboxID: String
        package var podUID: String
        package var name: String
        package var attempt: Int
        package var state: ContainerState
        package var createdAt: SimulatedInstant
        package var startedAt: SimulatedInstant?
        package var finishedAt: SimulatedInstant?
        package var exitCode = 0
        /// `Completed`, `Error`, `OOMKilled`, `StartError`; empty until the container exits.
        package var reason = ""
        package var message = ""
        /// The image name as written in the container's configuration: `busybox`.
        package var requestedImage: String
        /// The fully qualified image name: `docker.io/library/busybox:latest`.
        package var image: String
        /// The repository and the digest: `docker.io/library/busybox@sha256:...`.
        package var imageID: String
        package var resources = Resources()
        /// The user that the container runs as; nil for a container from before a reboot.
        package var user: SimulatedMachine.User?
    }

    /// A lifecycle event of a container, read by the kubelet's PLEG.
    package struct ContainerEvent: Sendable {
        package enum Kind: Sendable { case created, started, stopped, deleted }
        package var kind: Kind
        package var containerID: String
        package var podUID: String
    }

    /// The exit code and output of a command run with `execSync`.
    package struct ExecResult: Sendable {
        package var exitCode: Int
        package var output: [UInt8]
        package var error: [UInt8]
    }

    /// A container's current CPU and memory usage.
    package struct Usage: Sendable {
        /// The CPU time that the container has used since it started.
        package var cpuSeconds: Double
        /// The container's working set, in bytes.
        package var workingSetBytes: Int
    }

    /// An image that a node has.
    package struct ImageStatus: Equatable, Sendable {
        package var image: String
        package var imageID: String
        package var sizeBytes: Int
        /// The user in the image's configuration: a name, a user ID, or empty for root.
        package var user: String
    }
}
