package import Encoding
package import Machine
package import PodNetwork
package import Simulation
package import Userland

/// The types of the Container Runtime Interface (CRI), between a kubelet and its runtime.
///
/// Upstream: kubernetes staging/src/k8s.io/cri-api `runtime.v1`. Mounts name file systems of the
/// simulation instead of paths of the host.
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

        /// As Go's gRPC prints it; the kubelet strips the code `Unknown`.
        package var description: String {
            code == .unknown ? message : "rpc error: code = \(code.rawValue) desc = \(message)"
        }
    }

    /// The configuration of a pod sandbox, the environment that a pod's containers share.
    package struct PodSandboxConfig: Sendable {
        package var name: String
        package var namespace: String
        package var uid: String
        /// How often a sandbox was made for this pod before.
        package var attempt = 0
        package var hostname: String
        /// The text of `/etc/resolv.conf`.
        package var resolverConfig = ""
        package var usesHostNetwork = false
        /// All containers see each other's processes.
        package var sharesProcesses = false
        /// The containers run among the host's processes.
        package var usesHostProcesses = false
        /// Ports of the host that lead into the pod.
        package var portMappings: [HostPortMapping] = []
        /// Users have the same numbers in the pod as on the host.
        package var sharesUsers = true
        /// Settings of the kernel for this pod alone: `net.core.somaxconn` and its like.
        package var sysctls: [String: String] = [:]
        /// How its containers are run; empty for the runtime's usual way.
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
        /// The pod's own addresses; the host's for a pod on the host network.
        package var addresses: [IPv4Address]
    }

    /// A file or directory mounted into a container.
    package struct Mount: Sendable {
        package var containerPath: String
        package var source: FileSystem
        package var sourcePath: String
        package var isReadOnly: Bool
        /// As `mount` and `df` show it.
        package var device: String
        package var type: String
        /// Unit: bytes; nil if only the device is a limit.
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
        /// How often a container of this name was made in this pod before.
        package var attempt = 0
        /// An image that the node has.
        package var image: String
        package var command: [String] = []
        package var arguments: [String] = []
        package var workingDirectory = ""
        package var environment: [Environment.Variable] = []
        package var mounts: [Mount] = []
        package var userID: Int?
        package var groupID: Int?
        package var supplementalGroups: [Int] = []
        /// The groups that the image's `/etc/group` gives the user count, too.
        package var mergesGroups = true
        package var privileges = SimulatedMachine.Privileges()
        package var resources = Resources()
        package var hasTerminal = false
        package var hasInput = false
        /// Standard input closes when the first attached client disconnects.
        package var inputOnce = false
        package var isRootReadOnly = false
        /// `SIGUSR1`; nil for the image's own.
        package var stopSignal: String?
        package var terminationMessagePath = ""
        /// A container that failed without a message shows the end of its log instead.
        package var fallsBackToLog = false
        /// The ID of the container whose processes it sees as its own.
        package var target: String?
        /// What the pod says about the application, for an image that is a stand-in.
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
        /// Unit: thousandths of a CPU, guaranteed when containers compete for CPU time.
        package var cpuRequestMilli = 0
        /// Unit: thousandths of a CPU; 0 is no limit, as for the next.
        package var cpuLimitMilli = 0
        /// Unit: bytes.
        package var memoryLimit = 0
        /// How soon the kernel ends it when memory runs out, from -1000 to 1000.
        package var outOfMemoryScore = 0
        /// Nil if the pod has no `spec.resources`.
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
        /// 64 hexadecimal digits.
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
        /// `Completed`, `Error`, `OOMKilled`, `StartError`; empty before the end.
        package var reason = ""
        package var message = ""
        /// As the container's configuration had it: `busybox`.
        package var requestedImage: String
        /// `docker.io/library/busybox:latest`.
        package var image: String
        /// `docker.io/library/busybox@sha256:...`.
        package var imageID: String
        package var resources = Resources()
        /// The user it runs as; nil for a container that was found dead.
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
        /// The processor time since the container started.
        package var cpuSeconds: Double
        /// Unit: bytes.
        package var workingSetBytes: Int
    }

    /// An image that a node has.
    package struct ImageStatus: Equatable, Sendable {
        package var image: String
        package var imageID: String
        package var sizeBytes: Int
        /// As the image's configuration has it: a name, a number or nothing for root.
        package var user: String
    }
}
