import Encoding
package import Machine
package import PodNetwork
package import Simulation
import Userland

/// The container runtime of one node: it does the work of both containerd and runc.
///
/// ```
///   sandbox   ready ─────────────────────▶ not ready ──▶ (removed)
///   container created ──▶ running ──▶ exited ──▶ (removed)
///                   └──── start error ──┘
/// ```
///
/// **Invariants**
/// 1. A sandbox is never removed before its containers.
/// 2. A container writes to its own copy of the files; images never change.
/// 3. The runtime outlives the kubelet: a restarted kubelet finds the containers unchanged.
package final class NodeRuntime: RuntimeService, ImageStore {
    /// The parts of the node that the runtime uses, such as the registry, programs, network and hardware.
    package struct Configuration: Sendable {
        package var registry: ImageRegistry
        package var programs: ProgramCatalog
        package var plugin: any NetworkPlugin
        /// The node's own namespace, for pods on the host network.
        package var host: NetworkNamespace
        package var hardware: SimulatedMachine.Hardware
        /// The host's process table, which also lists the processes of containers.
        package var processes: ProcessTable?
        package var version = NodeRuntime.usualVersion

        package init(
            registry: ImageRegistry, programs: ProgramCatalog, plugin: any NetworkPlugin,
            host: NetworkNamespace,
            hardware: SimulatedMachine.Hardware = SimulatedMachine.Hardware()
        ) {
            self.registry = registry
            self.programs = programs
            self.plugin = plugin
            self.host = host
            self.hardware = hardware
        }
    }

    struct Sandbox {
        var status: CRI.PodSandboxStatus
        var network: NetworkNamespace?
        /// The sandbox's files `/hostname` and `/resolv.conf`.
        var files: FileSystem
        /// The process table that the pod's containers share, which may be the host's table; nil if
        /// each container has its own.
        var processes: ProcessTable?
        var userNamespace = UserNamespace.host
    }

    /// This is a class because the kubelet reads the status often, and each read would copy a whole struct.
    final class Container {
        var status: CRI.ContainerStatus
        let config: CRI.ContainerConfig
        let image: Image
        let console: ContainerConsole
        var machine: SimulatedMachine?
        var environment = Environment()
        var workingDirectory = "/"
        var main: RunningProcess?
        /// The stand-in server that runs instead of the container's command, if any.
        var standIn: StandInServer?

        init(
            status: CRI.ContainerStatus, config: CRI.ContainerConfig, image: Image,
            console: ContainerConsole
        ) {
            self.status = status
            self.config = config
            self.image = image
            self.console = console
        }

        func executable(for arguments: [String], on machine: SimulatedMachine) throws(LaunchError)
            -> Executable
        {
            if let standIn { return Executable(program: standIn, arguments: arguments) }
            return try machine.executable(
                for: arguments, path: environment["PATH", default: SimulatedMachine.defaultPath],
                workingDirectory: workingDirectory)
        }

        /// The idle container's memory usage in bytes, estimated from the image size.
        var restingMemory: Int { image.sizeBytes / 24 + (1 << 19) }
    }

    /// The IDs of one pod's sandboxes and containers, oldest first.
    private struct PodIndex {
        var sandboxes: [String] = []
        var containers: [String] = []
    }

    private struct State {
        var sandboxes = NameTable<Sandbox>()
        var containers = NameTable<Container>()
        /// How many times a container has been added or removed.
        var containersVersion = 0
        var pods: [String: PodIndex] = [:]
        var images: [ImageReference: Image] = [:] {
            didSet {
                imageList = nil
                imageChangeCount += 1
            }
        }
        var imageChangeCount = 0
        /// The cached result of `images()`, which the kubelet calls for each node status report.
        var imageList: [CRI.ImageStatus]?
        var isServing = true
        var cgroupDriver: CgroupDriver?
    }

    let simulation: Simulation
    /// The configuration that was passed to `init`.
    package let configuration: Configuration
    let deviceFiles: DeviceFiles
    package let processors: Processors
    package let events: Mailbox<CRI.ContainerEvent>
    private let state: Confined<State>
    private let random: RandomStream
    private let logEntryCount: Confined<Int>

    package init(_ simulation: Simulation, _ configuration: Configuration) {
        self.simulation = simulation
        self.configuration = configuration
        deviceFiles = DeviceFiles(
            simulation, configuration.hardware, processes: configuration.processes)
        processors = Processors(simulation, count: configuration.hardware.cpus)
        events = Mailbox(simulation)
        state = Confined(simulation, State())
        logEntryCount = Confined(simulation, 0)
        random = simulation.random("containerd \(configuration.host.name)")
    }

    package var networkFailure: String? { configuration.plugin.failure }

    package var isServing: Bool {
        get { state.value.isServing }
        set { state.value.isServing = newValue }
    }

    /// The cgroup driver of the running containerd; nil if the kubelet adopts the runtime's driver.
    package var cgroupDriver: CgroupDriver? {
        get { state.value.cgroupDriver }
        set { state.value.cgroupDriver = newValue }
    }

    /// The version of containerd.
    package var version: String { configuration.version }

    func newID() -> String { Hex.text(random.bytes(32)) }

    // MARK: - Sandboxes

    package func runPodSandbox(
        _ config: CRI.PodSandboxConfig
    ) async throws(CRI.Failure) -> String {
        let id = newID()
        guard ["", "runc"].contains(config.runtimeHandler) else {
            throw CRI.Failure(
                .unknown,
                "failed to get sandbox runtime: no runtime for \"\(config.runtimeHandler)\" is "
                    + "configured")
        }
        do { try await simulation.sleep(for: Defaults.sandboxStartTime) } catch {
            throw CRI.Failure(.unknown, "context canceled")
        }
        let network =
            config.usesHostNetwork ? configuration.host : try await setUpNetwork(id, config)
        let files = FileSystem(simulation)
        let hostname = config.hostname
        let resolver = config.resolverConfig
        try? files.beforeUse(directories: ["/shm"], files: ["/hostname", "/resolv.conf"]) {
            files throws(FileError) in
            try files.makeDirectory("/shm", mode: 0o1777)
            try files.put("/hostname", hostname + "\n")
            try files.put("/resolv.conf", resolver)
        }
        let users = config.sharesUsers ? UserNamespace.host : freeUserNamespace(forPod: config.uid)
        state.value.sandboxes[id] = Sandbox(
            status: CRI.PodSandboxStatus(
                id: id, config: config, isReady: true, createdAt: simulation.now,
                addresses: Array(network.addresses.prefix(1))),
            network: network, files: files,
            processes: config.sharesProcesses
                ? ProcessTable(simulation, host: configuration.processes) : nil,
            userNamespace: users)
        state.value.sandboxes[id]?.processes?.addPause()
        if config.usesHostProcesses {
            state.value.sandboxes[id]?.processes = configuration.processes
        }
        state.value.pods[config.uid, default: PodIndex()].sandboxes.append(id)
        return id
    }

    /// The first range of host user IDs that no other pod uses.
    private func freeUserNamespace(forPod uid: String) -> UserNamespace {
        let others = state.value.sandboxes.values.filter { $0.status.config.uid != uid }
        let taken = Set(others.map(\.userNamespace))
        var number = 1
        while taken.contains(UserNamespace(number: number)) { number += 1 }
        return UserNamespace(number: number)
    }

    /// Adds a sandbox and its containers to the runtime's state, without starting them.
    func enter(_ sandbox: Sandbox, _ containers: [Container]) {
        let uid = sandbox.status.config.uid
        state.value.sandboxes[sandbox.status.id] = sandbox
        state.value.pods[uid, default: PodIndex()].sandboxes.append(sandbox.status.id)
        for container in containers {
            state.value.containers[container.status.id] = container
            state.value.containersVersion += 1
            state.value.pods[uid]?.containers.append(container.status.id)
        }
    }

    package func stopPodSandbox(_ id: String) async {
        guard let sandbox = state.value.sandboxes[id], let network = sandbox.network else { return }
        state.value.sandboxes[id]?.status.isReady = false
        state.value.sandboxes[id]?.network = nil
        for container in containerIDs(in: sandbox) {
            await stopContainer(container, gracePeriod: .zero)
        }
        await tearDown(network, id, sandbox.status.config)
        try? await simulation.sleep(for: Defaults.sandboxStopTime)
    }

    /// Ends all containers and sandboxes at once, as a loss of power does.
    package func halt() {
        for container in containers(ofPod: nil) where container.state == .running {
            if let machine = self.container(container.id)?.machine {
                machine.processes.killAll(of: isAmongHostProcesses(machine) ? machine : nil)
            }
            end(container.id, exitCode: 255, reason: "Unknown", message: "")
        }
        for id in state.value.sandboxes.names { state.value.sandboxes[id]?.status.isReady = false }
    }

    func network(of sandboxID: String) -> NetworkNamespace? {
        state.value.sandboxes[sandboxID]?.network
    }

    package func removePodSandbox(_ id: String) {
        guard let sandbox = state.value.sandboxes[id] else { return }
        for container in containerIDs(in: sandbox) { removeContainer(container) }
        state.value.sandboxes[id] = nil
        let uid = sandbox.status.config.uid
        state.value.pods[uid]?.sandboxes.removeAll { $0 == id }
        if state.value.pods[uid]?.sandboxes.isEmpty == true { state.value.pods[uid] = nil }
    }

    package func podSandboxes(ofPod uid: String?) -> [CRI.PodSandboxStatus] {
        guard let uid else {
            return state.value.sandboxes.values.map(\.status)
                .sorted(on: { ($0.createdAt, $0.id) }, by: <)
        }
        return (state.value.pods[uid]?.sandboxes ?? []).compactMap {
            state.value.sandboxes[$0]?.status
        }
    }

    private func containerIDs(in sandbox: Sandbox) -> [String] {
        (state.value.pods[sandbox.status.config.uid]?.containers ?? []).filter {
            state.value.containers[$0]?.status.sandboxID == sandbox.status.id
        }
    }

    // MARK: - Containers

    package func createContainer(
        in sandboxID: String, _ config: CRI.ContainerConfig
    ) throws(CRI.Failure) -> String {
        guard let sandbox = state.value.sandboxes[sandboxID] else {
            throw CRI.Failure(.notFound, "failed to find sandbox id \"\(sandboxID)\": not found")
        }
        guard let reference = ImageReference(config.image),
            let image = state.value.images[reference]
        else {
            throw CRI.Failure(.notFound, "failed to get image \"\(config.image)\": not found")
        }
        let id = newID()
        let container = Container(
            status: CRI.ContainerStatus(
                id: id, sandboxID: sandboxID, podUID: sandbox.status.config.uid,
                name: config.name, attempt: config.attempt, state: .created,
                createdAt: simulation.now, requestedImage: config.image,
                image: image.reference.description, imageID: image.repositoryDigest,
                resources: config.resources),
            config: config, image: image,
            console: ContainerConsole(
                simulation, hasInput: config.hasInput, isInputOnce: config.inputOnce,
                hasTerminal: config.hasTerminal, entryCount: logEntryCount))
        try prepare(container, in: sandbox)
        state.value.containers[id] = container
        state.value.containersVersion += 1
        state.value.pods[container.status.podUID]?.containers.append(id)
        announce(.created, id)
        return id
    }

    package func startContainer(_ id: String) async throws(CRI.Failure) {
        try? await simulation.sleep(for: Defaults.containerStartTime)
        guard let container = state.value.containers[id], let machine = container.machine else {
            throw CRI.Failure(.notFound, "container \"\(id)\" not found")
        }
        guard state.value.sandboxes[container.status.sandboxID]?.status.isReady == true else {
            let failure = CRI.Failure(.unknown, "sandbox container is not running")
            end(id, exitCode: 128, reason: "StartError", message: failure.message)
            throw failure
        }
        let arguments = container.image.commandLine(for: container.config)
        let program: Executable
        do {
            program = try container.executable(for: arguments, on: machine)
        } catch .noInterpreter(let path) {
            // runc finds the script, so the container starts; then execve(2) fails inside it.
            let failing = SmallProgram("") {
                try await $0.fail(LaunchError.noInterpreter(path).runtimeText, status: 255)
            }
            program = Executable(program: failing, arguments: arguments)
        } catch {
            if let refusal = MissingPrograms.refusal(of: arguments.first ?? "", on: machine) {
                simulation.gaps.note(.refusal(refusal), on: machine.hostname)
            }
            let failure = CRI.Failure(
                .unknown,
                "failed to create containerd task: failed to create shim task: OCI runtime create "
                    + "failed: runc create failed: unable to start container process: error during "
                    + "container init: \(error.runtimeText): unknown")
            end(id, exitCode: 128, reason: "StartError", message: failure.message)
            throw failure
        }
        let main = simulation.effects.starting(
            container: container.config.name, ofPod: container.status.podUID
        ) {
            machine.processes.start(
                program.program, arguments: program.arguments, environment: container.environment,
                workingDirectory: container.workingDirectory,
                streams: container.console.streams(simulation), on: machine, isInBackground: true)
        }
        container.main = main
        container.status.state = .running
        container.status.startedAt = simulation.now
        announce(.started, id)
        simulation.spawn("container \(container.config.name)") { [self] in
            guard let code = try? await main.wait() else { return }
            let failure = machine.memory?.hasRunOut == true ? "OOMKilled" : "Error"
            end(id, exitCode: Int(code), reason: code == 0 ? "Completed" : failure, message: "")
        }
    }

    private func end(_ id: String, exitCode: Int, reason: String, message: String) {
        guard let container = state.value.containers[id], container.status.state != .exited else {
            return
        }
        if let machine = container.machine, !sharesProcesses(container) {
            let hasOwnTable = container.config.target == nil && !isAmongHostProcesses(machine)
            machine.processes.killAll(of: hasOwnTable ? nil : machine)
        }
        container.console.close()
        if let files = container.machine?.files { configuration.hardware.disk?.release(files) }
        container.main = nil
        container.status.state = .exited
        container.status.finishedAt = simulation.now
        container.status.exitCode = exitCode
        container.status.reason = reason
        container.status.message =
            message.isEmpty ? terminationMessage(container, exitCode: exitCode) : message
        announce(.stopped, id)
    }

    private func isAmongHostProcesses(_ machine: SimulatedMachine) -> Bool {
        machine.processes === configuration.processes
    }

    private func sharesProcesses(_ container: Container) -> Bool {
        state.value.sandboxes[container.status.sandboxID]?.status.config.sharesProcesses ?? false
    }

    /// The content of the container's termination message file, at most 4096 bytes. If a failed container wrote no
    /// message and has `fallsBackToLog` set, returns the end of the log instead.
    private func terminationMessage(_ container: Container, exitCode: Int) -> String {
        let path = container.config.terminationMessagePath
        // Skip an unused mount: reading it would force the pod's lazily created volumes to be built.
        let isUnused = container.config.mounts.last { $0.containerPath == path }?.source.isUnused
        let bytes =
            path.isEmpty || isUnused == true ? nil : try? container.machine?.files.read(path)
        if let bytes, !bytes.isEmpty {
            return String(decoding: bytes.prefix(Defaults.terminationMessageBytes), as: UTF8.self)
        }
        guard container.config.fallsBackToLog, exitCode != 0 else { return "" }
        let lines = container.console.log.entries().suffix(Defaults.terminationLogLines).flatMap(
            \.bytes)
        return String(decoding: lines.suffix(Defaults.terminationLogBytes), as: UTF8.self)
    }

    package func stopContainer(_ id: String, gracePeriod: Duration) async {
        guard let container = state.value.containers[id], let main = container.main else { return }
        let asked = container.config.stopSignal.flatMap { SignalName.canonical($0) }
            .flatMap { SignalName.signal($0) }
        if gracePeriod > .zero { main.signal(asked ?? container.image.config.stopSignal) }
        let alarm = simulation.spawn("grace period") { [simulation] in
            guard (try? await simulation.sleep(for: gracePeriod)) != nil else { return }
            main.signal(.kill)
        }
        _ = try? await main.wait()
        alarm.cancel()
        // The task that watches the process was woken first. Yield so that it can record the exit.
        await simulation.yield()
    }

    package func removeContainer(_ id: String) {
        guard let container = state.value.containers[id] else { return }
        container.main?.signal(.kill)
        announce(.deleted, id)
        state.value.containers[id] = nil
        state.value.containersVersion += 1
        state.value.pods[container.status.podUID]?.containers.removeAll { $0 == id }
    }

    package func updateContainerResources(_ id: String, _ resources: CRI.Resources) {
        guard let container = state.value.containers[id] else { return }
        container.status.resources = resources
        container.machine?.cpu?.resize(resources.cpu, pod: container.status.podCPU)
    }

    package func containers(ofPod uid: String?) -> [CRI.ContainerStatus] {
        guard let uid else {
            return state.value.containers.values.map(\.status)
                .sorted(on: { ($0.createdAt, $0.id) }, by: <)
        }
        return (state.value.pods[uid]?.containers ?? []).compactMap {
            state.value.containers[$0]?.status
        }
    }

    package func containerStatus(_ id: String) -> CRI.ContainerStatus? {
        state.value.containers[id]?.status
    }

    package var memoryInUse: Int {
        state.value.containers.values.reduce(0) { $0 + ($1.main == nil ? 0 : $1.restingMemory) }
    }

    var containersVersion: Int { state.value.containersVersion }

    /// A counter that increases when a log gets an entry, or a container is added or removed.
    package var logChangeCount: Int { logEntryCount.value + containersVersion }

    func container(_ id: String) -> Container? { state.value.containers[id] }

    private func announce(_ kind: CRI.ContainerEvent.Kind, _ id: String) {
        guard let status = state.value.containers[id]?.status else { return }
        events.send(CRI.ContainerEvent(kind: kind, containerID: id, podUID: status.podUID))
    }

    // MARK: - Images

    package func pullImage(_ name: String) async throws(CRI.Failure) -> CRI.ImageStatus {
        guard let reference = ImageReference(name) else {
            throw CRI.Failure(
                .invalidArgument,
                "failed to parse image reference \"\(name)\": invalid reference format")
        }
        let image = try await configuration.registry.pull(
            reference, known: state.value.images[reference])
        state.value.images[reference] = image
        return status(of: image)
    }

    /// Puts an image on the node without a pull, as an installer does.
    package func preload(_ name: String) {
        guard let reference = ImageReference(name) else { return }
        state.value.images[reference] = configuration.registry.image(reference)
    }

    /// Stores an image that was built or loaded on the node.
    package func store(_ image: Image) { store(image, under: image.reference) }

    package func store(_ image: Image, under name: ImageReference) {
        state.value.images[name] = image
    }

    package var storedImages: [ImageReference: Image] { state.value.images }
    package var imageChangeCount: Int { state.value.imageChangeCount }

    /// The image of this name, if the node has it.
    package func image(_ name: String) -> Image? {
        ImageReference(name).flatMap { state.value.images[$0] }
    }

    /// Deletes an image from the node; containers that use it keep running.
    package func removeImage(_ name: String) {
        if let reference = ImageReference(name) { state.value.images[reference] = nil }
    }

    package func imageStatus(_ name: String) -> CRI.ImageStatus? {
        image(name).map(status)
    }

    package func imageFiles(_ name: String) -> FileSystem? {
        image(name)?.files
    }

    package func images() -> [CRI.ImageStatus] {
        if let list = state.value.imageList { return list }
        let list = state.value.images.values.map(status).sorted { $0.image < $1.image }
        state.value.imageList = list
        return list
    }

    private func status(of image: Image) -> CRI.ImageStatus {
        CRI.ImageStatus(
            image: image.reference.description, imageID: image.repositoryDigest,
            sizeBytes: image.sizeBytes, user: image.config.user)
    }
}
