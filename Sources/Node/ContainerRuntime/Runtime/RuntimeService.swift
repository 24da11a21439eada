package import Machine
package import PodNetwork
package import Simulation

/// The CRI operations that a kubelet calls on its container runtime.
///
/// Upstream: kubernetes staging/src/k8s.io/cri-api pkg/apis/services.go RuntimeService and
/// ImageManagerService. Implementation: `NodeRuntime`.
package protocol RuntimeService: Sendable {
    /// Whether the runtime daemon responds. Containers keep running while the daemon is down.
    var isServing: Bool { get }
    /// The reason why pods cannot get a network; nil if they can.
    var networkFailure: String? { get }
    /// The lifecycle events of containers. Only the node's kubelet reads them.
    var events: Mailbox<CRI.ContainerEvent> { get }

    // MARK: Sandboxes

    /// Creates and starts a pod's sandbox, and returns its ID.
    func runPodSandbox(_ config: CRI.PodSandboxConfig) async throws(CRI.Failure) -> String
    /// Kills the containers that still run in the sandbox, and tears down its network.
    func stopPodSandbox(_ id: String) async
    /// Removes the sandbox and its containers.
    func removePodSandbox(_ id: String)
    /// The sandboxes of the pod `uid`, or of all pods if `uid` is nil, oldest first.
    func podSandboxes(ofPod uid: String?) -> [CRI.PodSandboxStatus]

    // MARK: Containers

    func createContainer(
        in sandboxID: String, _ config: CRI.ContainerConfig
    ) throws(CRI.Failure) -> String
    func startContainer(_ id: String) async throws(CRI.Failure)
    /// Sends the image's stop signal, and SIGKILL after `gracePeriod`. Returns when the container has exited.
    func stopContainer(_ id: String, gracePeriod: Duration) async
    func removeContainer(_ id: String)
    /// Changes a running container's limits.
    func updateContainerResources(_ id: String, _ resources: CRI.Resources)
    /// The containers of the pod `uid`, or of all pods if `uid` is nil, oldest first.
    func containers(ofPod uid: String?) -> [CRI.ContainerStatus]
    func containerStatus(_ id: String) -> CRI.ContainerStatus?
    func usage(_ id: String) -> CRI.Usage?
    /// The total memory that the running containers use when idle, in bytes.
    var memoryInUse: Int { get }
    /// The space that the container's writable layer uses on the `HostDisk`, in bytes.
    func diskUsage(_ id: String) -> Int
    /// The combined size in bytes of the container's log and all files that the container has written.
    func writtenBytes(_ id: String) -> Int

    // MARK: Inside a container

    /// Starts a command with these streams. The caller must wait for the command to exit.
    func exec(
        _ id: String, _ command: [String], streams: Process.Streams
    ) throws(CRI.Failure) -> RunningProcess
    /// Runs a command until it exits, or kills it after `timeout`.
    func execSync(
        _ id: String, _ command: [String], timeout: Duration
    ) async throws(CRI.Failure) -> CRI.ExecResult
    /// Whether the container's stand-in server has started; nil if the container does not run a stand-in.
    func isStandInUp(_ id: String) -> Bool?
    /// The standard streams of the container's main process.
    func console(_ id: String) throws(CRI.Failure) -> ContainerConsole
    /// The output that the container has written.
    func log(_ id: String) -> ContainerLog?

    /// Opens a connection to a port of a sandbox's own loopback address.
    func portForward(_ sandboxID: String, port: Int) async throws(CRI.Failure) -> Connection

    // MARK: Images

    /// Pulls an image and returns its status.
    func pullImage(_ name: String) async throws(CRI.Failure) -> CRI.ImageStatus
    func imageStatus(_ name: String) -> CRI.ImageStatus?
    /// The file system of an image that is on the node.
    func imageFiles(_ name: String) -> FileSystem?
    /// The images on the node, sorted by name.
    func images() -> [CRI.ImageStatus]
}
