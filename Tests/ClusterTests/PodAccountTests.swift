import API
import Client
import Simulation
import TestSupport
import Testing

@testable import Cluster

@Suite("Pods and their accounts", .contained)
struct PodAccountTests {
    @Test("a pod's token is rotated before it expires, and the API server accepts each token")
    func rotation() throws {
        let simulation = Simulation(seed: 5)
        let cluster = try Cluster(simulation: simulation, topology: Topology(nodeCount: 2))
        try cluster.boot()
        try simulation.run(limit: .hours(1)) { [client = cluster.admin] in
            let pods = "/api/v1/namespaces/default/pods"
            let sources: Value = [
                ["serviceAccountToken": ["path": "token", "expirationSeconds": 600]],
                [
                    "configMap": [
                        "name": "kube-root-ca.crt", "items": [["key": "ca.crt", "path": "ca.crt"]],
                    ]
                ],
            ]
            let folder: Value = "/var/run/secrets/kubernetes.io/serviceaccount"
            _ = try await client.value(
                "POST", pods,
                body: [
                    "metadata": ["name": "client"],
                    "spec": [
                        "containers": [
                            [
                                "name": "client", "args": ["inclusterclient"],
                                "image": "registry.k8s.io/e2e-test-images/agnhost:2.59",
                                "volumeMounts": [["name": "account", "mountPath": folder]],
                            ]
                        ],
                        "volumes": [["name": "account", "projected": ["sources": sources]]],
                    ],
                ])
            try await simulation.sleep(for: .minutes(15))
            let response = try await client.send(client.request("GET", pods + "/client/log"))
            var bytes: [UInt8] = []
            switch response.body {
            case .bytes(let all): bytes = all
            case .stream(let source):
                while let more = try await source.read(upTo: 65_536) { bytes += more }
            default: Issue.record("\(response.body)")
            }
            let log = String(decoding: bytes, as: UTF8.self)
            #expect(!log.contains("status=failed"))
            let tokens = Set(
                log.split(separator: "\n").filter { $0.contains("authz_header=") }
                    .compactMap { $0.split(separator: "=").last })
            #expect(tokens.count == 2)
        }
    }
}
