import API
import Client
import Encoding
import Kubeadm
import PKI
import PodNetwork
import Simulation
import TestSupport
import Testing

@testable import Cluster

/// What kube-scheduler and kube-controller-manager report about themselves on the master.
@Suite("The ports of the control plane's components", .contained)
struct ComponentPortTests {
    private let cluster: Cluster

    init() throws {
        cluster = try Cluster(simulation: Simulation(seed: 6), topology: Topology(nodeCount: 2))
        try cluster.boot()
    }

    /// Requests `path` from a local port on the master, and returns the response.
    private func get(
        _ path: String, port: Int, as chain: [[UInt8]] = [], headers: String = ""
    ) throws -> String {
        let network = cluster.controlPlane.network
        return try cluster.simulation.run {
            let connection = try await network.connect(
                to: PodNetwork.Endpoint(IPv4Address(127, 0, 0, 1), port))
            _ = try await connection.startTLS(
                TLSClientOptions(serverName: "localhost", certificateChain: chain))
            try await connection.write(
                "GET \(path) HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\(headers)\r\n")
            var bytes: [UInt8] = []
            while let more = try await connection.read(upTo: 65_536) { bytes += more }
            return String(decoding: bytes, as: UTF8.self)
        }
    }

    @Test("component health endpoints need no credentials, but listen only on loopback")
    func health() throws {
        for (path, checks) in [
            "healthz": "[+]leaderElection ok\n", "livez": "[+]ping ok\n",
            "readyz": "[+]leaderElection ok\n[+]shutdown ok\n[+]sched-handler-sync ok\n",
        ] {
            let port = ComponentPorts.scheduler
            #expect(try get("/\(path)", port: port).hasSuffix("\r\n\r\nok"))
            #expect(
                try get("/\(path)?verbose", port: port).hasSuffix(
                    "\r\n\r\n\(checks)\(path) check passed\n"))
        }
        // As upstream, the controller manager serves `/healthz` but not `/readyz`.
        #expect(try get("/healthz", port: ComponentPorts.controllerManager).hasSuffix("\r\n\r\nok"))
        #expect(
            try get("/readyz", port: ComponentPorts.controllerManager).hasPrefix("HTTP/1.1 404 "))
        for port in [ComponentPorts.scheduler, ComponentPorts.controllerManager] {
            let other = try #require(cluster.nodes.last).network
            let master = PodNetwork.Endpoint(cluster.topology.controlPlane.address, port)
            #expect(throws: SocketError.refused) {
                try cluster.simulation.run { _ = try await other.connect(to: master) }
            }
        }
    }

    @Test("authorized users can read metrics that reflect each component's work")
    func metrics() throws {
        let admin = try #require(cluster.pki.client("admin")).chain
        let scheduled = try cluster.simulation.run { [client = cluster.admin] in
            try await client.list(Pod.self).items.filter {
                $0.metadata.ownerReferences.first?.kind != "Node"
            }
        }
        let scheduler = try get("/metrics", port: ComponentPorts.scheduler, as: admin)
        #expect(
            scheduler.contains(
                "\nscheduler_schedule_attempts_total{profile=\"default-scheduler\","
                    + "result=\"scheduled\"} \(scheduled.count)\n"))
        #expect(scheduler.contains("\nscheduler_pending_pods{queue=\"active\"} 0\n"))
        #expect(scheduler.contains("\nleader_election_master_status{name=\"kube-scheduler\"} 1\n"))
        let manager = try get("/metrics", port: ComponentPorts.controllerManager, as: admin)
        #expect(manager.contains("\nworkqueue_adds_total{name=\"deployment\"} "))
        #expect(manager.contains("\nrest_client_requests_total{code=\"201\",host=\""))
    }

    @Test("unauthorized clients may not read metrics")
    func access() throws {
        let port = ComponentPorts.scheduler
        #expect(
            try get("/metrics", port: port).contains(
                #"forbidden: User \"system:anonymous\" cannot get path \"/metrics\""#))
        let forged = try get("/metrics", port: port, headers: "Authorization: Bearer x\r\n")
        #expect(forged.hasPrefix("HTTP/1.1 401 "))
    }
}
