import API
import Client
import ContainerRuntime
import Machine
import PodNetwork
import Simulation
import TestSupport
import Testing

@testable import Cluster

/// Leader election of the scheduler and the controller manager, and the Leases that show it.
@Suite("Leader election", .containedAsWhole, .serialized)
struct LeaderElectionTests {
    private static let booted = Result {
        let cluster = try Cluster(
            simulation: Simulation(seed: 8), topology: Topology(nodeCount: 2))
        try cluster.boot()
        return cluster
    }

    private let cluster: Cluster

    init() throws { cluster = try Self.booted.get() }

    private func lease(_ name: String) async throws -> Lease {
        try await cluster.admin.get(namespace: "kube-system", name: name)
    }

    /// Stops the scheduler's container, and waits until a new scheduler is the leader. Returns the time that took.
    private func restartScheduler(gracePeriod: Duration) async throws -> Duration {
        let runtime = cluster.controlPlane.runtime
        let container = try #require(
            runtime.containers(ofPod: nil).first {
                $0.name == "kube-scheduler" && $0.state == .running
            })
        let old = try await lease("kube-scheduler").spec.leaseTransitions ?? 0
        await runtime.stopContainer(container.id, gracePeriod: gracePeriod)
        let end = cluster.simulation.now
        while try await lease("kube-scheduler").spec.leaseTransitions != old + 1 {
            try await cluster.simulation.sleep(for: .milliseconds(100))
        }
        return end.duration(to: cluster.simulation.now)
    }

    /// The expected values are those of `kubectl get leases -A -o yaml` on a real 1.36 cluster.
    @Test("a fresh cluster has the leases of its control plane")
    func fresh() throws {
        try cluster.simulation.run { [self] in
            let leases = try await cluster.admin.list(Lease.self, namespace: "kube-system").items
            #expect(
                leases.map { $0.metadata.name.prefix(10) } == [
                    "apiserver-", "kube-contr", "kube-sched",
                ])
            let identity = leases[0]
            #expect(identity.metadata.name.count == "apiserver-wlv32tlttr4jl3gtroqexyxapa".count)
            #expect(
                identity.metadata.labels == [
                    "apiserver.kubernetes.io/identity": "kube-apiserver",
                    "kubernetes.io/hostname": "server4-master",
                ])
            #expect(identity.spec.holderIdentity?.hasPrefix(identity.metadata.name + "_") == true)
            #expect(identity.spec.leaseDurationSeconds == 3600)
            #expect(identity.spec.acquireTime == nil)
            for lease in leases.dropFirst() {
                #expect(lease.spec.holderIdentity?.hasPrefix("server4-master_") == true)
                #expect(lease.spec.leaseDurationSeconds == 15)
                #expect(lease.spec.leaseTransitions == 0)
                let managed = lease.metadata.value["managedFields"].array ?? []
                #expect(managed.map { $0["manager"].string } == [lease.metadata.name])
                #expect(managed.map { $0["operation"].string } == ["Update"])
            }
            let events = try await cluster.admin.list(Event.self, namespace: "kube-system").items
                .filter { $0.value["reason"] == "LeaderElection" }
            #expect(
                events.map { $0.value["message"].string }
                    == leases.dropFirst().map {
                        "\($0.spec.holderIdentity ?? "") became leader"
                    })
            #expect(
                events.map { $0.value["source"]["component"].string } == [
                    "kube-controller-manager", "default-scheduler",
                ])
        }
    }

    @Test("leader leases are renewed every 5 s, and the API server's lease every 10 s")
    func renewal() throws {
        try cluster.simulation.run { [self] in
            func versions() async throws -> [String] {
                try await cluster.admin.list(Lease.self, namespace: "kube-system").items
                    .map(\.metadata.resourceVersion)
            }
            let before = try await versions()
            try await cluster.simulation.sleep(for: .milliseconds(5100))
            let soon = try await versions()
            #expect(soon[1] != before[1] && soon[2] != before[2])
            try await cluster.simulation.sleep(for: .seconds(6))
            let later = try await versions()
            #expect(later[0] != before[0])
        }
    }

    @Test("a scheduler releases its lease on SIGTERM, but not on SIGKILL")
    func successors() throws {
        try cluster.simulation.run { [self] in
            let asked = try await restartScheduler(gracePeriod: .seconds(30))
            #expect(asked < .seconds(15))
            // The old lease lasts up to 15 s longer, and the new scheduler checks it every 2 to 4.4 s.
            let killed = try await restartScheduler(gracePeriod: .zero)
            #expect(killed > .seconds(15))
        }
    }

    @Test("without the API server, both leaders exit and log why")
    func lost() throws {
        try cluster.simulation.run { [self] in
            let files = cluster.controlPlane.files
            let runtime = cluster.controlPlane.runtime
            let manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
            try files.rename(manifest, to: "/tmp/moved.yaml")
            try await cluster.simulation.sleep(for: .seconds(60))
            let ended = runtime.containers(ofPod: nil).filter { $0.exitCode == 1 }
            let logs = ended.sorted { $0.name < $1.name }.map { container in
                let lines = runtime.log(container.id)?.entries() ?? []
                return String(decoding: lines.flatMap(\.bytes), as: UTF8.self)
            }
            #expect(ended.count == 2)
            #expect(logs.first?.contains("] \"leaderelection lost\"\n") == true)
            #expect(logs.last?.contains("] \"Leaderelection lost\"\n") == true)
            #expect(
                logs.allSatisfy {
                    $0.contains("] successfully acquired lease kube-system/kube-")
                        && $0.contains("] failed to renew lease kube-system/kube-")
                })
            try files.rename("/tmp/moved.yaml", to: manifest)
            try await cluster.simulation.sleep(for: .seconds(60))
            let transitions = try await lease("kube-controller-manager").spec.leaseTransitions
            #expect(transitions == 1)
        }
    }
}
