import CNI
package import ContainerRuntime
import Docker
import HAProxy
import Kubeadm
package import Kubelet
package import Machine
import NodeTools
package import PodNetwork
import Simulation
import Userland

/// One machine of the cluster: its files and processes, systemd, the container runtime and the kubelet.
///
/// ```
///   powerOn ─▶ systemd ─┬─▶ containerd.service ─▶ runtime ─▶ CNI plugins
///                       └─▶ kubelet.service ────▶ KubeletProgram
/// ```
package final class ClusterNode: Sendable {
    package let plan: Topology.Node
    /// Whether the learner's terminals run on this machine.
    package let holdsTerminal: Bool
    /// The host, for programs that run on it.
    package let machine: SimulatedMachine
    package let services: ServiceManager
    package let runtime: NodeRuntime
    package let podDirectories: PodDirectories
    private let state: Confined<State>

    private struct State {
        var kubelet: KubeletProcess?
        var docker: DockerEngine?
        var isOn = false
        var kubeletCgroupDriver: NodeRuntime.CgroupDriver?
        var boots: Int
    }

    /// Creates a machine that is powered off. `containers` holds the programs of container images.
    init(
        _ plan: Topology.Node, in topology: Topology, machine: SimulatedMachine,
        images: ImageRegistry,
        containers: ProgramCatalog
    ) throws(FileError) {
        let simulation = machine.simulation
        self.plan = plan
        self.machine = machine
        services = ServiceManager(machine)
        holdsTerminal = plan.name == topology.terminalMachine.name
        let network = CNINetwork(machine) { [journal = services.journal] problem in
            journal.append(
                NodeRuntime.logLine("error", problem, at: simulation.now), unit: "containerd",
                writer: "containerd")
        }
        var configuration = NodeRuntime.Configuration(
            registry: images, programs: containers, plugin: network, host: machine.network,
            hardware: machine.hardware)
        configuration.processes = machine.processes
        if topology.isBare {
            // containerd 1.7 is the last series that does not report its cgroup driver to the kubelet.
            configuration.version = "1.7.28"
            machine.network.isForwarding = { [kernel = HostKernel(machine.files)] in
                TypedWork.apart { kernel.value(of: HostKernel.forwarding) == "1" }
            }
        }
        runtime = NodeRuntime(simulation, configuration)
        runtime.isServing = false
        podDirectories = PodDirectories(
            simulation, host: machine.files, disk: machine.hardware.disk)
        state = Confined(simulation, State(boots: simulation.life))
        try runtime.showLogs(in: files)
        try podDirectories.show()
    }

    /// The host's own files.
    package var files: FileSystem { machine.files }

    /// The host's own network.
    package var network: NetworkNamespace { machine.network }

    var kubelet: KubeletProcess? {
        get { state.value.kubelet }
        set { state.value.kubelet = newValue }
    }

    /// Whether the running kubelet and the runtime use different cgroup drivers.
    package var hasCgroupConflict: Bool {
        kubeletCgroupDriver.map { runtime.cgroupDriver ?? $0 != $0 } ?? false
    }

    /// The cgroup driver of the running kubelet.
    var kubeletCgroupDriver: NodeRuntime.CgroupDriver? {
        get { state.value.kubeletCgroupDriver }
        set { state.value.kubeletCgroupDriver = newValue }
    }

    /// Why a client gets no answer from the runtime at `endpoint`; nil if the runtime answers.
    package func runtimeProblem(at endpoint: String) -> String? {
        let socket = String(endpoint.trimmingPrefix("unix://"))
        guard socket.trimmingPrefix("/var") == NodeRuntime.socket else {
            return NodeRuntime.dialError(socket)
        }
        if runtime.isServing { return nil }
        guard runtime.cgroupDriver != nil, services["containerd"]?.phase == .running else {
            return NodeRuntime.dialError(socket)
        }
        return
            "validate service connection: validate CRI v1 runtime API for endpoint \"unix://\(socket)\": "
            + "rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"
    }

    /// Whether HAProxy on this machine has a backend for new connections; nil without HAProxy.
    package var passesConnectionsOn: Bool? {
        guard services.names.contains("haproxy") else { return nil }
        return network.sockets.contains { socket in
            ((try? network.offer(at: PodNetwork.Endpoint(plan.address, socket.local.port)))
                as? Frontend)?.isPassing == true
        }
    }

    /// Whether this machine has the API server's manifest, by which kubeadm recognizes a control-plane node.
    package var hostsControlPlane: Bool {
        TypedWork.apart { files.exists(ControlPlanePods.directory + "/kube-apiserver.yaml") }
    }

    package var isKubeletRunning: Bool { kubelet != nil }

    /// What the service `unit` has written to the journal, oldest first.
    package func journal(of unit: String) -> [String] {
        services.journal.entries().filter { $0.unit == unit }.map(\.text)
    }

    /// The Docker engine, which is created when `docker` first runs.
    var docker: DockerEngine {
        let engine = state.value.docker ?? DockerEngine(on: machine, beside: runtime)
        state.value.docker = engine
        return engine
    }

    /// The Docker engine; nil until `docker` has run.
    var startedDocker: DockerEngine? { state.value.docker }

    /// Whether Docker's store on this machine has the image. The kubelet cannot use images from that store.
    package func hasDockerImage(_ name: String) -> Bool {
        state.value.docker?.hasImage(name) ?? false
    }

    /// The number of earlier boots of this machine.
    var bootCount: Int { state.value.boots }

    /// Whether the machine has power.
    package var isOn: Bool { state.value.isOn }

    /// Boots the machine: systemd starts the enabled services.
    package func powerOn() {
        guard !isOn else { return }
        state.value.isOn = true
        network.isUp = true
        TypedWork.apart { if HostKernel(files).isBare { try? HostKernel(files).boot() } }
        services.reload()
        for name in services.enabled { services.start(name) }
    }

    /// Ends all processes and drops the kernel's network state; files stay.
    ///
    /// Differs: `reboot` and `shutdown` end processes as a loss of power does, and the learner's
    /// terminals on the master survive its reboot.
    package func powerOff() {
        guard isOn else { return }
        state.value.isOn = false
        state.value.boots = bootCount + 1
        services.halt()
        runtime.halt()
        state.value.docker?.halt()
        network.network.reset(network)
        guard !holdsTerminal else { return }
        network.isUp = false
        for process in machine.processes.all where process.id != 1 {
            _ = machine.processes.signal(process.id, .kill)
        }
    }

    /// Powers the machine off, and on again after `Defaults.rebootTime`.
    func reboot() {
        powerOff()
        machine.simulation.spawn("reboot \(plan.name)") { [self] in
            try? await machine.simulation.sleep(for: Defaults.rebootTime)
            powerOn()
        }
    }
}
