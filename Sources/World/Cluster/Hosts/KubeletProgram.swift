import API
import Client
import ContainerRuntime
import Encoding
import Kubeadm
import Kubectl
import Kubelet
import Machine
import PKI
import PodNetwork
import Settings
import Simulation
import Userland

/// `/usr/bin/kubelet`: reads its flags and files, gets its credentials, and runs a `KubeletProcess`.
///
/// Upstream: kubernetes cmd/kubelet/app/server.go.
struct KubeletProgram: Program {
    let cluster: Cluster
    let node: ClusterNode

    let version: String

    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        return await KubeletLog.writing(to: process) { log in
            do throws(KubeletStartError) {
                var options = try KubeletOptions(
                    Array(process.arguments.dropFirst()), notes: cluster.settingNotes)
                if let answer = options.settings.answer(version: "Kubernetes \(version)") {
                    try? await process.output.write(answer)
                    return 0
                }
                var configuration = configuration(process, log)
                try options.apply(to: &configuration)
                log.info("server.go:529", "Kubelet version", ["kubeletVersion": version])
                try check(configuration, options.settings)
                let driver = try cgroupDriver(options.settings)
                let health = try listenForHealthChecks(process)
                let credentials = KubeletCredentials(
                    cluster: cluster, process: process, log: log, settings: options.settings)
                let client = try await credentials.client()
                node.kubeletCgroupDriver = driver
                defer { node.kubeletCgroupDriver = nil }
                await run(configuration, client, health) {
                    [rotates = configuration.rotatesCertificate] in
                    if rotates { await credentials.rotate(client) }
                }
                return 0
            } catch {
                log.error("run.go:72", "command failed", ["err": error.text])
                return 1
            }
        }
    }

    private func configuration(_ process: Process, _ log: KubeletLog) -> KubeletConfiguration {
        var configuration = KubeletConfiguration(
            nodeName: node.plan.name, address: node.plan.address, hostFiles: node.files,
            hostNetwork: node.network)
        configuration.bootCount = node.bootCount
        configuration.hardware = node.machine.hardware
        configuration.secondsFromUTC = cluster.topology.hostSecondsFromUTC
        configuration.kubeletVersion = version
        if let name = node.files.text("/etc/os-release")?.firstMatch(of: /PRETTY_NAME="(.*)"/)?.1 {
            configuration.osImage = String(name)
        }
        configuration.containerRuntimeVersion = "containerd://" + node.runtime.version
        configuration.podDirectories = node.podDirectories
        configuration.log = log
        configuration.web = WebClient(process: process)
        return configuration
    }

    private func check(_ configuration: KubeletConfiguration, _ settings: Settings)
        throws(KubeletStartError)
    {
        let authority = configuration.clientCAFile
        guard authority.isEmpty || node.files.exists(authority) else {
            throw KubeletStartError(
                "failed to construct kubelet dependencies: unable to load client CA file \(authority): open \(authority): no such file or directory"
            )
        }
        if let problem = node.runtimeProblem(at: configuration.runtimeEndpoint) {
            throw KubeletStartError("failed to run Kubelet: " + problem)
        }
        if settings.bool("failSwapOn") != false, HostKernel(node.files).swap != nil {
            throw KubeletStartError(
                "failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false"
            )
        }
    }

    private func cgroupDriver(_ settings: Settings) throws(KubeletStartError)
        -> NodeRuntime.CgroupDriver
    {
        let name = settings.text("cgroupDriver") ?? "cgroupfs"
        // If the runtime reports its cgroup driver, the kubelet's own setting is ignored.
        if let driver = NodeRuntime.CgroupDriver(rawValue: name)
            ?? (node.runtime.cgroupDriver == nil ? .systemd : nil)
        {
            return driver
        }
        throw KubeletStartError(
            "failed to run Kubelet: invalid cgroup driver \(GoText.quoted(name))")
    }

    /// Simulates a machine with two cgroup drivers, where systemd occasionally removes the cgroups of running pods.
    ///
    /// Differs: on a node with two cgroup drivers, all pods are stopped together, at a fixed interval, whichever side has `cgroupfs`.
    private func simulateCgroupConflict() async {
        while (try? await cluster.simulation.sleep(for: Defaults.cgroupConflictPeriod)) != nil {
            for sandbox in node.runtime.podSandboxes(ofPod: nil) where node.hasCgroupConflict {
                await node.runtime.stopPodSandbox(sandbox.id)
            }
        }
    }

    /// Opens the health check port, which also keeps a second kubelet from starting on the host.
    private func listenForHealthChecks(_ process: Process) throws(KubeletStartError) -> Listener {
        do { return try process.listen(ComponentPorts.kubeletHealth, on: .loopback) } catch {
            throw KubeletStartError(
                "listen tcp 127.0.0.1:\(ComponentPorts.kubeletHealth): bind: address already in use"
            )
        }
    }

    /// Runs the kubelet, and serves its port with a self-signed certificate.
    private func run(
        _ configuration: KubeletConfiguration, _ client: KubeClient, _ health: Listener,
        rotate: @escaping @Sendable () async -> Void
    ) async {
        let first = KubeletProcess(
            configuration: configuration, client: client, runtime: node.runtime)
        node.kubelet = first
        defer { node.kubelet = nil }
        await withTaskGroup(of: Void.self) { tasks in
            tasks.addTask { await rotate() }
            if node.runtime.cgroupDriver != nil { tasks.addTask { await simulateCgroupConflict() } }
            tasks.addTask {
                await HTTPServer(cluster.simulation) { _, _ in .health(isHealthy: true, "ok") }
                    .serve(health)
            }
            if let identity = try? Identity.selfMade(
                for: node.plan.name, addresses: [node.plan.address.description], cluster.simulation),
                let listener = try? node.network.listen(Node.kubeletPort)
            {
                try? KubeletFiles.store(serving: identity, in: node.files)
                tasks.addTask {
                    await APIListener(cluster.simulation) { identity.chain }.serve(listener) {
                        await (node.kubelet ?? first).answer($0)
                    }
                }
            }
            await cluster.actors.run(raceHost(configuration, client))
        }
    }

    /// Runs `node.kubelet`, and a new kubelet each time that a race starts another instance.
    private func raceHost(_ configuration: KubeletConfiguration, _ client: KubeClient) -> RaceHost {
        let hasStarted = Confined(cluster.simulation, false)
        var host = RaceHost(
            "kubelet-" + node.plan.name, standby: Standby(cluster.simulation), client: { client },
            runInstance: {
                if Task.isCancelled { return }
                if exchange(&hasStarted.value, with: true) {
                    node.kubelet = KubeletProcess(
                        configuration: configuration, client: client, runtime: node.runtime)
                }
                await node.kubelet?.run()
            })
        host.isUnique = true
        host.dueKeys = { node.kubelet?.dueKeys ?? [] }
        return host
    }
}
