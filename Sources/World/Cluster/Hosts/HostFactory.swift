import API
import APIServer
import CNI
import Client
import ContainerRuntime
import Docker
import HAProxy
import Kubeadm
import Kubelet
import Machine
import NodeTools
import PKI
import PodNetwork
import Simulation
import Userland

/// Makes the machines of a cluster from one installed system and one catalog of programs.
struct HostFactory {
    private let cluster: Cluster
    private let hostFiles: HostFiles
    private let system: FileSystem
    private var hostPrograms = SystemPrograms.common
    private let containerPrograms: ProgramCatalog

    /// The catalog's name for `gpg`. Only hosts with package repositories have this program.
    static let dearmor = "gpg-dearmor"

    /// The host programs that need access to their machine or to the cluster.
    private static var programs: [String: HostProgram.Maker] {
        var programs: [String: HostProgram.Maker] = [:]
        for (name, make) in NodePrograms.all {
            programs[name] = { make(.init(services: $1.services, runtime: $1.runtime)) }
        }
        for name in ["reboot", "shutdown", "poweroff", "halt"] {
            programs[name] = { ShutdownProgram(node: $1) }
        }
        for name in ["docker", "podman", "nerdctl"] {
            programs[name] = { DockerProgram($1.docker) }
        }
        return programs
    }

    /// Returns the programs in the kubelet and kubeadm packages for `version`.
    private static func packages(_ version: KubernetesVersion) -> [(String, HostProgram.Maker)] {
        [
            ("kubelet", { KubeletProgram(cluster: $0, node: $1, version: "\(version)") }),
            (
                "kubeadm",
                { KubeadmProgram(cluster: KubeadmWiring(cluster: $0), node: $1, version: version) }
            ),
        ]
    }

    init(_ cluster: Cluster) throws {
        self.cluster = cluster
        hostFiles = try HostFiles(cluster)
        system = try hostFiles.system(
            programs: StandardPrograms.hostNames
                + SystemPrograms.tools.map(\.0) + [
                    "mysql", "mysqldump", "psql", "kubeadm", "kubelet",
                ] + Self.programs.keys.sorted())
        containerPrograms = SystemPrograms.catalog(of: cluster)
        for (name, make) in Self.programs {
            hostPrograms[name] = HostProgram(cluster: cluster, make: make)
        }
        hostPrograms[PackageManager.setUpProgram] = HostProgram(cluster: cluster) {
            PackageSetUpProgram(node: $1)
        }
        hostPrograms["haproxy"] = HAProxyProgram()
        hostPrograms[Self.dearmor] = DearmorProgram()
        hostPrograms["cni-flannel"] = CNIPlugins.flannel
        for version in cluster.topology.versions {
            for (name, make) in Self.packages(version) {
                let program = Topology.program(name, "\(version)")
                hostPrograms[program] = HostProgram(cluster: cluster, make: make)
            }
        }
        for (name, program) in CNIPlugins.programs(calico: try calico()) {
            // The prefix keeps the plugin `bridge` apart from bridge(8).
            hostPrograms["cni-" + name] = program
            try system.put("\(CNINetwork.binaries)/\(name)", "#!program cni-\(name)\n", mode: 0o755)
        }
    }

    /// Creates the machine of `plan`, powered off. `isMember` says whether kubeadm has set it up.
    func make(_ plan: Topology.Node, network: NetworkNamespace, isMember: Bool) throws
        -> ClusterNode
    {
        let topology = cluster.topology
        if !topology.isBare {
            cluster.ipam.assign(plan.podBlock, to: plan.name, firstOffset: plan.podOffset)
        }
        let files = FileSystem(copying: system)
        try files.put("/etc/hostname", plan.name + "\n")
        if isMember { try hostFiles.writeMember(plan, to: files) }
        if plan.name == topology.balancer?.name, !topology.isBare {
            try hostFiles.writeBalancer(plan, to: files)
        }
        var hardware = cluster.topology.hardware
        var privileges = SimulatedMachine.Privileges()
        hardware.disk = HostDisk(cluster.simulation)
        privileges.isPrivileged = true
        let machine = SimulatedMachine(
            simulation: cluster.simulation, files: files, network: network, hostname: plan.name,
            programs: hostPrograms,
            secondsFromUTC: cluster.topology.hostSecondsFromUTC, hardware: hardware,
            privileges: privileges)
        let node = try ClusterNode(
            plan, in: topology, machine: machine, images: cluster.images,
            containers: containerPrograms)
        if topology.profile?.isUbuntu == true { try node.layOutUbuntu() }
        for image in SystemImages.names(cluster.topology) where isMember {
            node.runtime.preload(image)
        }
        return node
    }

    /// Calico's plugin annotates pods under its own identity.
    private func calico() throws -> CalicoPlugin {
        let chain = try cluster.pki.ownAuthority.issue(
            commonName: "calico-cni", for: .client, lifetime: PKI.Defaults.authorityLifetime
        ).chain
        // The real plugin uses a token of this service account. The token becomes invalid when the account is deleted.
        let isAuthorized: @Sendable () -> Bool = { [cluster] in
            guard let registry = cluster.apiServer?.registry else { return true }
            return registry.cached(
                ServiceAccount.resource, namespace: "kube-system", name: "calico-node") != nil
        }
        return CalicoPlugin(ipam: cluster.ipam, isAuthorized: isAuthorized) { [cluster] sandbox in
            guard let host = sandbox.network.host else { return nil }
            let client = KubeClient(
                transport: cluster.transport(
                    from: host, to: cluster.apiEndpoint(of: host), certificateChain: chain),
                simulation: cluster.simulation, userAgent: "calico-cni/v3.25.0")
            return await CalicoAnnotator(client).annotate(sandbox)
        }
    }
}

/// A program that is created at each start, for the machine on which it runs.
private struct HostProgram: Program {
    typealias Maker = @Sendable (Cluster, ClusterNode) -> any Program

    let cluster: Cluster
    let make: Maker

    func run(_ process: Process) async -> Int32 {
        guard let node = cluster.node(process.machine.hostname) else { return 1 }
        return await make(cluster, node).run(process)
    }
}

/// `reboot`, `shutdown`, `poweroff` and `halt`.
private struct ShutdownProgram: Applet {
    static let usage = "[-h|-r] [now]"

    let node: ClusterNode

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "hrPf")
        if let time = options.operands.first, !["now", "0", "+0"].contains(time) {
            throw AppletFailure.unsupported("the time \(time)")
        }
        if call.name == "reboot" || options.has("r") {
            node.reboot()
        } else if node.holdsTerminal {
            throw AppletFailure(
                "your terminal is on this machine; use reboot, or shut down another one")
        } else {
            node.powerOff()
        }
        return 0
    }
}
