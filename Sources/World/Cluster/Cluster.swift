package import API
package import APIServer
package import Client
package import ContainerRuntime
import ControllerManager
package import Etcd
import ImageCatalog
import Kubeadm
import Kubectl
import Machine
import PKI
package import PodNetwork
package import Settings
package import Simulation
import UserFiles
import Userland

/// A whole Kubernetes cluster. This is the only type that knows all components.
///
/// ```
///   topology ──▶ keys ──▶ hosts (files, network) ──▶ kubelets
///                                                       │ static pods
///                etcd, kube-apiserver, kube-controller-manager, kube-scheduler
///                                                       │ Deployments, DaemonSets
///                            kube-proxy, calico-node, coredns
/// ```
/// The start works as in a real cluster: the control plane's kubelet reads manifests and starts
/// containers, and the programs of those containers (`SystemPrograms`) are the components.
package final class Cluster: Sendable {
    package let simulation: Simulation
    package let topology: Topology
    package let pki: ClusterPKI
    /// Set if the cluster is stored and has a `ClusterSecret`.
    let keyReplacement: KeyReplacement?
    package let network: SimulatedNetwork
    /// The control plane's etcd, whose data outlives its container. This member is never started in a cluster that has
    /// several etcd members.
    package let store: EtcdMember
    /// The multi-member etcd; nil if etcd has a single member.
    package let etcdGroup: EtcdGroup?
    /// The members of `etcdGroup` that are pods.
    let stackedEtcd: StackedEtcd?
    /// Calico's allocator of pod addresses.
    let ipam: IPAM
    /// The real etcd, if the cluster uses one instead of `store`.
    private let external: (etcd: any EtcdService, record: WorldRecord)?
    /// How the API server reaches the members of `etcdGroup`.
    private let balancer: EtcdBalancer?
    /// Set if requests go to a real Kubernetes cluster. In that case no simulated machine is started.
    package let real: RealLink?
    package let images: ImageRegistry
    /// The machines, in the order of `Topology.machines`.
    private let hosts: Confined<[ClusterNode]>
    private let positions: [String: Int]
    /// The running API servers and their machines' names, in the order in which they became ready.
    let servers: Confined<[(host: String, server: APIServerProcess)]>
    /// The controller managers that are currently leaders, for `draw loop`.
    let controllerManagers: Confined<[ControllerManagerProcess]>
    /// The components that can be actors in a race, and the instances that replace those components during a race.
    package let actors: ActorRegistry
    /// The trace recorder that the API servers share, if the cluster has several API servers.
    let sharedTraces: TraceRecorder?
    /// The settings that the cluster's programs or objects use, but that Kubarium does not simulate.
    package let settingNotes: SettingNotes
    let serverTrust: ServerTrust
    let kubectlMemory: KubectlMemory
    /// The simulated Internet.
    let outside: OutsideWorld
    /// Woken when the control plane's etcd has started.
    let etcdStarts: WaitQueue
    /// How many times the data in `store` has been replaced.
    let storeReplacements: Confined<Int>
    private let webhookSlot: Confined<ClusterWebhooks?>
    private let directory: String?
    private let diskSlot: Confined<KeptDisks?>
    private let notes: Confined<[String]>
    /// The files that hidden scripts have left in `$NOTES`, by name.
    let hiddenNotes: Confined<[String: String]>

    /// Creates the cluster's parts without starting any of them.
    ///
    /// - Throws: If the storage cannot be used. The message says why.
    package init(
        simulation: Simulation, topology: Topology = .document, storage: ClusterStorage = .memory
    ) throws(ClusterError) {
        self.simulation = simulation
        self.topology = topology
        positions = Dictionary(zip(topology.machines.map(\.name), 0...)) { first, _ in first }
        network = SimulatedNetwork(simulation)
        real = storage.real.map { RealLink($0, simulation) }
        images = ImageRegistry(simulation)
        servers = Confined(simulation, [])
        controllerManagers = Confined(simulation, [])
        actors = ActorRegistry(simulation)
        settingNotes = SettingNotes(simulation)
        sharedTraces = topology.isStacked ? TraceRecorder(simulation) : nil
        ipam = IPAM(simulation, pool: topology.podNetwork)
        etcdStarts = WaitQueue(simulation)
        storeReplacements = Confined(simulation, 0)
        hiddenNotes = Confined(simulation, [:])
        outside = try OutsideWorld(network, topology)
        if let refusal = Self.refusal(of: topology, storage) { throw ClusterError(refusal) }
        etcdGroup = try EtcdGroup(topology, network, directory: storage.directory)
        stackedEtcd = StackedEtcd(etcdGroup)
        webhookSlot = Confined(simulation, nil)
        directory = storage.directory
        diskSlot = Confined(simulation, nil)
        notes = Confined(simulation, [])
        do {
            // With an `etcdGroup`, `store` is only a placeholder.
            store = try EtcdMember(
                simulation: simulation,
                dataDirectory: topology.etcdMembers > 1 ? nil : storage.directory,
                configuration: topology.etcdConfigurations[0])
        } catch { throw ClusterError(error.description) }
        external = try Self.openExternal(storage, simulation)
        let origin = external?.record.origin ?? etcdGroup?.origin ?? store.origin
        let secrets: SecretStorage? =
            external.map { .etcd($0.etcd, simulation) }
            ?? storage.directory.map { .folder(PrivateFolder($0)) }
        let storedSecret = try secrets?.read()
        let secret = storedSecret ?? (simulation.hasRealSecrets ? ClusterSecret() : nil)
        if let secret, storedSecret == nil {
            try secrets?.write(secret)
            if simulation.life > 0 { notes.value.append(Self.newKeysNote) }
        }
        do {
            pki = try ClusterPKI(
                topology: topology, simulation: simulation,
                birth: Self.originalSimulation(origin, simulation), secret: secret)
            keyReplacement =
                secret == nil || secrets == nil
                ? nil : try KeyReplacement(from: origin, to: pki, simulation)
        } catch { throw ClusterError(error.description) }
        serverTrust = ServerTrust(simulation)
        kubectlMemory = KubectlMemory(simulation)
        hosts = Confined(simulation, [])
        let networks = topology.machines.map { [network] in
            network.makeHost($0.name, addresses: [$0.address])
        }
        balancer =
            topology.isStacked
            ? nil
            : etcdGroup?.balancer(
                for: networks[topology.nodes.firstIndex(where: \.isControlPlane) ?? 0])
        try registerImages()
        do {
            let factory = try HostFactory(self)
            hosts.value = try topology.machines.enumerated().map { index, plan in
                try factory.make(
                    plan, network: networks[index],
                    isMember: index < topology.nodes.count && !topology.isBare)
            }
            if !topology.isBare {
                try stackedEtcd?.found(
                    on: nodes.filter(\.plan.isControlPlane),
                    directory: KubeadmConfiguration(topology).etcdDirectory)
            }
        } catch { throw ClusterError("cannot set up the machines: \(error)") }
    }

    private static let newKeysNote =
        "this cluster now has secret keys; kubeconfigs, certificates and tokens that you copied out of it "
        + "earlier no longer work, and --kubeconfig writes a new kubeconfig"

    private static func refusal(of topology: Topology, _ storage: ClusterStorage) -> String? {
        if topology.etcdMembers > 1, case .external = storage {
            return "a cluster has one etcd: --etcd-members excludes --store"
        }
        return Topology.refusal(
            nodeCount: topology.nodes.count, etcdMembers: topology.etcdMembers)
    }

    private func registerImages() throws(ClusterError) {
        do {
            let bases = try BaseImages(simulation, applets: BusyboxApplets.names)
            images.use(ImageCatalog(simulation, on: bases))
            try SystemImages(bases: bases, topology: topology).register(in: images)
        } catch { throw ClusterError("cannot lay out the images: \(error.text)") }
    }

    // MARK: - The parts

    /// The etcd that the API server uses.
    ///
    /// Differs: with `--store`, the control plane's etcd pod only holds its port; the data is in
    /// the real etcd and stays available when the pod is killed.
    package var etcd: any EtcdService {
        if let external { return external.etcd }
        if let balancer { return balancer }
        return etcdGroup?.members.first(where: \.isRunning) ?? store
    }

    /// The etcd members, for callers that query each one separately. A real etcd is one entry without an ID.
    package var etcdEndpoints: [(memberID: UInt64?, service: any EtcdService)] {
        if let external { return [(nil, external.etcd)] }
        let members = etcdGroup?.members ?? [store]
        return members.map { ($0.configuration.memberID, $0) }
    }

    var isOnExternalStore: Bool { external != nil }

    /// Whether a data folder keeps the machines' files.
    package var keepsDisks: Bool { directory != nil }

    /// The saved disks. Nil before `boot`, or if the cluster has no data folder.
    var disks: KeptDisks? {
        get { diskSlot.value }
        set { diskSlot.value = newValue }
    }

    /// The machines that the cluster starts with.
    package var nodes: [ClusterNode] { Array(hosts.value.prefix(topology.nodes.count)) }

    /// The nodes, plus the machine that is not part of the cluster at start-up.
    package var machines: [ClusterNode] { hosts.value }

    /// The machine on which the learner's terminal runs.
    package var terminalMachine: ClusterNode { node(topology.terminalMachine.name) ?? controlPlane }

    /// The machines that currently host a control plane. If none does, the result is `[controlPlane]`.
    package var controlPlanes: [ClusterNode] {
        let found = topology.isStacked ? machines.filter(\.hostsControlPlane) : []
        return found.isEmpty ? [controlPlane] : found
    }

    /// The first node of the control plane.
    package var controlPlane: ClusterNode {
        machines.first(where: \.plan.isControlPlane) ?? machines[0]
    }

    /// The machine with this host name.
    package func node(_ name: String) -> ClusterNode? { positions[name].map { machines[$0] } }

    /// A running API server, preferably one whose etcd has a leader; nil if none is running.
    package var apiServer: APIServerProcess? {
        let all = servers.value
        return (all.count > 1 ? all.first(where: \.server.followsStore) ?? all[0] : all.first)?
            .server
    }

    /// The machines whose API server is answering requests and can reach an etcd that has a leader.
    package var servingMachines: [ClusterNode] {
        let names = servers.value.filter(\.server.followsStore).map(\.host)
        return names.compactMap { positions[$0] }.sorted().map { machines[$0] }
    }

    /// The work queue of a controller such as `deployment-controller`; nil unless a controller
    /// manager runs that controller now.
    package func workQueue(of controller: String) -> WorkQueue<NamespacedName>? {
        controllerManagers.value.compactMap { $0.queue(of: controller) }.last
    }

    /// How the API server reaches admission webhooks.
    package var webhooks: ClusterWebhooks {
        if let webhooks = webhookSlot.value { return webhooks }
        let webhooks = ClusterWebhooks(cluster: self, host: controlPlane.network)
        webhookSlot.value = webhooks
        return webhooks
    }

    /// Where the API server listens on the simulated network.
    package var apiEndpoint: PodNetwork.Endpoint {
        PodNetwork.Endpoint(topology.controlPlane.address, topology.apiPort)
    }

    /// The API server's address for programs in a node's network. It does not depend on any Service.
    ///
    /// Differs: where control-plane nodes can come and go, kube-proxy and the pod network take the address of the
    /// API from the kubelet's kubeconfig.
    func apiEndpoint(of namespace: NetworkNamespace) -> PodNetwork.Endpoint {
        guard topology.isStacked, let files = node((namespace.host ?? namespace).name)?.files,
            let url = files.text(KubeletFiles.kubeconfig)?.firstMatch(of: /server: (\S+)/)?.1
        else { return apiEndpoint }
        return ServerAddress(String(url))?.endpoint(in: files) ?? apiEndpoint
    }

    /// A transport from `namespace` to the API server that presents the client certificate `chain`.
    package func transport(
        from namespace: NetworkNamespace, to endpoint: PodNetwork.Endpoint? = nil,
        certificateChain chain: [[UInt8]] = []
    ) -> ComponentTransport {
        ComponentTransport(
            from: namespace, to: endpoint ?? apiEndpoint, certificateChain: chain)
    }

    /// A client on the control plane's host, under one of the cluster's own identities.
    package func client(_ name: String, userAgent: String) -> KubeClient {
        let chain = pki.client(name)?.chain ?? []
        return KubeClient(
            transport: topology.isStacked
                ? DirectTransport(cluster: self, chain: chain)
                : transport(from: controlPlane.network, certificateChain: chain),
            simulation: simulation, userAgent: userAgent)
    }

    /// An administrator's client. No change that a user makes can revoke this client's access.
    package var admin: KubeClient {
        let userAgent = "kubectl/v1.36.4"
        return real.map { KubeClient(transport: $0, simulation: simulation, userAgent: userAgent) }
            ?? client("owner", userAgent: userAgent)
    }

    // MARK: - Life

    /// Called while a cluster starts. `done` is the sum of registered nodes, Ready nodes and ready
    /// pods of kube-system.
    package typealias BootProgress = @Sendable (_ done: Int, _ total: Int) -> Void

    /// Starts all nodes and runs the simulation until every node is Ready and every pod in kube-system is Running. A
    /// restored cluster waits at most a minute for that. Its boot succeeds even if its control plane does not start
    /// (see `startNotes`).
    ///
    /// The machines' files at the time of this call are the baseline. The changes stored in a data
    /// folder are applied on top of them.
    ///
    /// - Throws: If a new cluster is not up after ten simulated minutes, or if the storage cannot be used.
    package func boot(onProgress: @escaping BootProgress = { _, _ in }) throws(ClusterError) {
        onProgress(0, 1)
        defer { onProgress(1, 1) }
        if let real { return try leadMaster(to: real.cluster) }
        if let directory { try restoreDisks(from: directory) }
        if external != nil {
            addStartNote(
                "--store keeps only the cluster's objects; volumes, the machines' files and your "
                    + "own images are lost at exit (--data-dir keeps them)")
        }
        let reboot = Reboot(cluster: self)
        if !topology.isStacked { try etcdGroup?.start() }
        let boot = simulation.now
        let hasPods = reboot.recallPods(try reboot.keptPods())
        try disks?.restorePods()
        // Restored files can break the control plane, so treat this start as a reboot even if no pods are stored.
        let isReboot = hasPods || disks?.hasChangedFiles == true
        try outside.start()
        if let external {
            simulation.spawn("world record") { [simulation] in
                await external.record.keepUp(in: external.etcd, simulation)
            }
        }
        for machine in machines { machine.powerOn() }
        if topology.isBare { return }
        let installer = AddOnInstaller(cluster: self, onProgress: onProgress)
        do {
            try simulation.run(limit: Defaults.bootLimit * 2 + (topology.profile?.age ?? .zero)) {
                [topology] in
                guard !isReboot else { return try await installer.resume(since: boot) }
                try await installer.install()
                try await installer.waitUntilUp()
                if let profile = topology.profile { try await installer.createObjects(of: profile) }
            }
        } catch {
            throw ClusterError("the cluster did not come up: \(error)" + topology.bootAdvice)
        }
    }

    /// Removes the master's control plane files, and gives the master a kubeconfig for the real cluster.
    private func leadMaster(to real: RealCluster) throws(ClusterError) {
        do {
            try controlPlane.files.removeAll("/etc/kubernetes")
            try controlPlane.files.put("/root/.kube/config", real.kubeconfig, mode: 0o600)
        } catch { throw ClusterError("cannot lay out the kubeconfig: \(error.text)") }
    }

    /// Warnings to show after `boot`: what is not saved, and what has not started.
    package var startNotes: [String] { notes.value }

    func addStartNote(_ note: String) { notes.value.append(note) }

    /// Saves the disks, releases the data folder, and ends the simulation so that its memory can be freed.
    ///
    /// Nothing that programs do while they exit is written to the data folder or a journal.
    ///
    /// The cluster's owner must call this, even if `boot` has failed. Never call it from a task of
    /// the cluster, and do not use the cluster afterwards.
    package func shutDown() {
        guard !simulation.isShutDown else { return }
        _ = saveDisks()
        disks?.close()
        store.close()
        etcdGroup?.close()
        for machine in machines { machine.files.journal = nil }
        simulation.shutDown()
    }
}

/// An error in creating or starting a cluster, with a message for the user.
package struct ClusterError: Error, Sendable, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }
}
