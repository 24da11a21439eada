import API
import APIServer
import AddOnSupport
import Client
import Etcd
import Kubeadm
import PKI
import Simulation

/// Does what `kubeadm init` and Calico's manifest do after the API server has started to answer.
struct AddOnInstaller: Sendable {
    let cluster: Cluster
    let onProgress: Cluster.BootProgress

    /// Creates the add-ons' objects. Objects that exist already, as in a restored cluster, are kept.
    func install() async throws {
        let client = cluster.client("owner", userAgent: "kubeadm/v1.36.2")
        try await waitForServer()
        try await cluster.keyReplacement?.apply(through: client)
        guard cluster.topology.hasNodes else { return }
        try await markControlPlane(client)
        let topology = cluster.topology
        let kubeadm = KubeadmObjects(
            configuration: KubeadmConfiguration(topology), layout: topology)
        let texts =
            [Embedded.calico.replacing("250m", with: topology.systemRequest(250))]
            + (try addOnNames().map { try AddOns.named($0).fitting(topology).manifest() })
        var objects =
            [kubeadm.clusterConfiguration]
            + (topology.isStacked ? [kubeadm.kubeletConfiguration] : [])
        objects += try kubeadm.clusterInfo(authorityPEM: cluster.pki.authority.certificatePEM)
        objects +=
            try Manifest.documents(KubeadmObjects.addOnAccess) + kubeadm.dns() + kubeadm.proxy()
        objects += try Manifest.documents(texts.joined(separator: "---\n"))
        let definitions = objects.filter { $0.text("kind") == "CustomResourceDefinition" }
        let isCustom = { (object: Value) in
            ResourceCatalog.shared.resource(of: Self.kind(of: object)) == nil
        }
        for object in objects where !isCustom(object) { try await client.createIfMissing(object) }
        // The API server needs a moment before it serves a new kind.
        if objects.contains(where: isCustom) {
            try await cluster.simulation.sleep(for: .seconds(1))
        }
        for object in objects.filter(isCustom) {
            try await client.createIfMissing(object, definedBy: definitions)
        }
    }

    /// The add-ons that the cluster starts with, followed by the add-ons that they depend on.
    private func addOnNames() throws -> [String] {
        let named = cluster.topology.addOns + (cluster.topology.profile?.addOns ?? [])
        return try named
            + named.compactMap { try AddOns.named($0).needs }.filter { !named.contains($0) }
    }

    /// Creates a profile's objects, then advances the clock by the profile's age. Call it after the
    /// cluster is up.
    func createObjects(of profile: Profile) async throws {
        let client = cluster.client("owner", userAgent: "kubectl/v1.36.4")
        for object in profile.objects {
            do { try await client.createIfMissing(object) } catch let status as Status {
                throw ClusterError(
                    "the profile's \(object.text("kind")) \(object["metadata"]?.text("name") ?? ""): \(status.message)"
                )
            }
            // A pod is refused until its namespace has a service account.
            if object.text("kind") == Namespace.kind {
                try await cluster.simulation.sleep(for: .seconds(1))
            }
        }
        if let name = profile.defaultStorageClass { try await makeDefault(name, client) }
        try await cluster.simulation.jump(to: cluster.simulation.now.advanced(by: profile.age))
    }

    private func makeDefault(_ name: String, _ client: KubeClient) async throws(ClusterError) {
        let mark: Value = ["storageclass.kubernetes.io/is-default-class": "true"]
        do {
            try await client.patch(
                StorageClass.self, name: name, ["metadata": ["annotations": mark]])
        } catch { throw ClusterError("the profile's defaultStorageClass: \(error.message)") }
    }

    /// Runs `install` for a restored cluster, then waits for its pods. Each step has a time limit.
    ///
    /// A learner may have left the control plane broken, and needs a prompt to repair it. So this
    /// throws only if etcd cannot write; any other failure becomes a note for the user.
    func resume(since boot: SimulatedInstant) async throws {
        if let problem = await failure(within: Defaults.recallLimit, of: { try await install() }) {
            try checkStore()
            let skipped = cluster.topology.addOns.isEmpty ? "" : "; --addons has no effect"
            guard cluster.apiServer == nil else {
                return cluster.addStartNote("the cluster is not whole: \(problem)\(skipped)")
            }
            return cluster.addStartNote(
                "the API server has not started\(skipped); on the master, look at `crictl ps -a`, "
                    + "`systemctl status kubelet` and \(ControlPlanePods.directory)")
        }
        try? await waitForRecalled(since: boot)
        try checkStore()
    }

    /// Runs `work`. Returns nil if it succeeds within `limit`, and otherwise the reason.
    private func failure(
        within limit: Duration, of work: @escaping @Sendable () async throws -> Void
    ) async -> String? {
        await withTaskGroup(of: String?.self) { group in
            group.addTask {
                do { try await work() } catch { return "\(error)" }
                return nil
            }
            group.addTask {
                try? await cluster.simulation.sleep(for: limit)
                return "the control plane does not answer"
            }
            defer { group.cancelAll() }
            return await group.next() ?? nil
        }
    }

    /// Labels and taints the control-plane nodes. A node that already has the label keeps its taints.
    private func markControlPlane(_ client: KubeClient) async throws {
        let taints = KubeadmConfiguration(cluster.topology).taints
        for name in cluster.topology.controlPlanes.map(\.name) {
            while true {
                let node =
                    cluster.apiServer?.registry.cached(Node.resource, name: name).map { Node($0) }
                    ?? Node(name: name)
                let isMarked = node.metadata.label(KubeClient.controlPlaneLabels[0]) != nil
                do {
                    try await client.markControlPlane(node, taints: isMarked ? [] : taints)
                    break
                } catch {
                    guard error.reason == .notFound || error.reason == .conflict else {
                        throw error
                    }
                    try await cluster.simulation.sleep(for: Defaults.bootPoll)
                }
            }
        }
    }

    private func waitForServer() async throws {
        while cluster.apiServer == nil {
            try checkStore()
            try await cluster.simulation.sleep(for: .milliseconds(50))
        }
    }

    /// - Throws: If etcd cannot write its data directory. The cluster cannot start in that case.
    private func checkStore() throws {
        guard let refusal = cluster.store.refusal else { return }
        throw ClusterError("etcd cannot write its data directory: \(refusal)")
    }

    private static func kind(of object: Value) -> GroupVersionKind {
        GroupVersionKind(apiVersion: object.text("apiVersion"), kind: object.text("kind"))
    }

    /// Waits until every node is Ready and every pod in kube-system is Running and ready.
    ///
    /// - Throws: After `Defaults.bootLimit`, with a message that names what is not ready.
    func waitUntilUp() async throws {
        let client = cluster.client("owner", userAgent: "kubeadm/v1.36.2")
        let end = cluster.simulation.now.advanced(by: Defaults.bootLimit)
        while let missing = try await missing(client) {
            try checkStore()
            if cluster.simulation.now > end { throw ClusterError(missing) }
            try await cluster.simulation.sleep(
                for: Defaults.bootPoll * (1 + cluster.topology.nodeCount / 100))
        }
    }

    /// Waits until a restored cluster has restarted its pods, is up, and has elected leaders.
    ///
    /// Until then, pod statuses are from the previous run. The wait has a time limit, because a cluster that a learner
    /// has changed may never become fully ready.
    private func waitForRecalled(since boot: SimulatedInstant) async throws {
        let client = cluster.client("owner", userAgent: "kubeadm/v1.36.2")
        let end = cluster.simulation.now.advanced(by: Defaults.recallLimit)
        while cluster.simulation.now < end {
            try checkStore()
            let pods = try await client.list(Pod.self)
            let areRecalled = pods.items.allSatisfy { $0.runsOnlyContainers(startedSince: boot) }
            if areRecalled, try await missing(client) == nil,
                try await hasLeaders(client, since: boot)
            {
                return
            }
            try await cluster.simulation.sleep(for: Defaults.bootPoll)
        }
    }

    /// Whether the control plane has leaders again; the previous run's leases must expire first.
    private func hasLeaders(_ client: KubeClient, since boot: SimulatedInstant) async throws -> Bool
    {
        let components =
            ["kube-controller-manager"] + (cluster.topology.hasNodes ? ["kube-scheduler"] : [])
        let leases = try await client.list(Lease.self, namespace: "kube-system").items
        let start = CivilTime(boot).rfc3339(fractionDigits: 6)
        return components.allSatisfy { name in
            let lease = leases.first { $0.metadata.name == name }
            return lease?.spec.acquireTime ?? "" > start
        }
    }

    /// Says that `default` has no service account; nil if it has one. A cluster without nodes needs only that to be up.
    private func missingAccount(_ client: KubeClient) async throws -> String? {
        let accounts = try await client.list(ServiceAccount.self, namespace: "default")
        return accounts.items.isEmpty ? "the namespace default has no service account" : nil
    }

    /// Describes the first thing that is not ready yet; nil if the cluster is up.
    private func missing(_ client: KubeClient) async throws -> String? {
        guard cluster.topology.hasNodes else { return try await missingAccount(client) }
        // A restored cluster may have had more nodes than it has now. Those nodes are ignored.
        let names = Set(cluster.topology.nodes.map(\.name))
        let nodes = try await client.list(Node.self).items.filter {
            names.contains($0.metadata.name)
        }
        // Expect the static pods, two CoreDNS pods, Calico's controller, and two DaemonSet pods per node.
        let staticPods =
            (cluster.topology.etcdHosts.isEmpty ? 4 : 3) * cluster.topology.controlPlanes.count
        let expected = staticPods + 2 + 1 + 2 * cluster.nodes.count
        let readyNodes = nodes.count { $0.status[condition: "Ready"]?.status == "True" }
        let total = 2 * cluster.nodes.count + expected
        if readyNodes < cluster.nodes.count { onProgress(nodes.count + readyNodes, total) }
        if nodes.count < cluster.nodes.count { return "some nodes have not registered" }
        for node in nodes {
            let ready = node.status[condition: "Ready"]
            if ready?.status != "True" {
                return "node \(node.metadata.name) is not Ready: \(ready?.message ?? "")"
            }
        }
        let pods = try await client.list(Pod.self, namespace: "kube-system").items.filter {
            names.contains($0.spec.nodeName ?? "")
        }
        onProgress(2 * nodes.count + pods.count(where: \.isReady), total)
        if pods.count < expected {
            return "kube-system has \(pods.count) of \(expected) pods"
        }
        for pod in pods where !pod.isReady {
            let why = pod.status.conditions.first { !$0.isTrue }?.message ?? "not ready"
            return "pod \(pod.metadata.name) is \(pod.status.phase): \(why)"
        }
        return nil
    }
}
