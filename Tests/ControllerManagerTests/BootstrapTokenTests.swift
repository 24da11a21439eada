import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("Bootstrap tokens", .contained)
struct BootstrapTokenTests {
    @Test(
        "each token signs cluster-info; an expired token is deleted with its signature")
    func life() throws {
        try TestCluster().run { cluster in
            let admin = cluster.admin
            let simulation = cluster.simulation
            var info = ConfigMap(namespace: "kube-public", name: "cluster-info")
            info.data = ["kubeconfig": "text"]
            try await admin.create(info)
            var secret = Secret(namespace: "kube-system", name: "bootstrap-token-abcdef")
            secret.type = BootstrapToken.secretType
            secret.stringData = [
                "token-id": "abcdef", "token-secret": "0123456789abcdef",
                "usage-bootstrap-signing": "true",
                "expiration": CivilTime(simulation.now.advanced(by: .minutes(5))).rfc3339,
            ]
            try await admin.create(secret)
            try await simulation.sleep(for: .seconds(1))
            func read() async throws -> [String: String] {
                let map: ConfigMap = try await admin.get(
                    namespace: "kube-public", name: "cluster-info")
                return map.data
            }
            // Computed with Python's hmac.
            #expect(
                try await read() == [
                    "kubeconfig": "text",
                    "jws-kubeconfig-abcdef":
                        "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9.."
                        + "v28Ea_KqmHOtFWksJ_4tbV6AFRNzMkrRUG_jsuLJz-4",
                ])
            try await simulation.sleep(for: .minutes(5))
            #expect(try await read() == ["kubeconfig": "text"])
            let left: ObjectList<Secret> = try await admin.list(namespace: "kube-system")
            #expect(left.items.filter { $0.type == BootstrapToken.secretType }.isEmpty)
        }
    }

    @Test("controllers wait for the list of bootstrap tokens")
    func slowList() throws {
        try TestCluster().run { cluster in
            let client = KubeClient(
                transport: SlowTokens(cluster: cluster), simulation: cluster.simulation,
                userAgent: "test")
            let informers = Informers(client: client, queues: ControllerQueues(cluster.simulation))
            let running = cluster.simulation.spawn("informers") { await informers.all.run() }
            defer { running.cancel() }
            try await informers.all.waitUntilSynced()
            #expect(informers.bootstrapSecrets.hasSynced)
        }
    }
}

/// Delays the list of bootstrap tokens by ten seconds.
private struct SlowTokens: APITransport {
    let cluster: TestCluster

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        if request.query.contains(where: { $0.value.hasSuffix(BootstrapToken.secretType) }) {
            try? await cluster.simulation.sleep(for: .seconds(10))
        }
        return try await AdminTransport(server: cluster.server, chain: cluster.chain).send(request)
    }
}
