import API
import Client
import Encoding
import PKI
import Simulation
import TestSupport
import Testing

@testable import Cluster

/// Servers in pods that extend the API server: aggregated APIs and webhooks.
@Suite("Servers that extend the API", .contained, .serialized)
struct ExtensionServerTests {
    private let simulation = Simulation(seed: 6)
    private let cluster: Cluster
    private let authority: CertificateAuthority
    private static let extensions = "/api/v1/namespaces/default/"

    init() throws {
        cluster = try Cluster(simulation: simulation, topology: Topology(nodeCount: 2))
        try cluster.boot()
        authority = try CertificateAuthority(commonName: "extensions", simulation: simulation)
    }

    /// The CA in the form of a `caBundle` field.
    private var bundle: Value { .string(Base64.encode(Array(authority.certificatePEM.utf8))) }

    /// Starts a pod with `containers` behind the Service `name`. The Service's certificate is mounted at `/tls`.
    private func start(
        _ name: String, port: Int, _ containers: [Value]
    ) async throws {
        let client = cluster.admin
        let identity = try authority.issue(
            commonName: name, names: ["\(name).default.svc"], for: .server)
        let data: Value = [
            "tls.crt": .string(identity.certificatePEM), "tls.key": .string(identity.privateKeyPEM),
        ]
        _ = try await client.value(
            "POST", Self.extensions + "secrets",
            body: ["metadata": ["name": .string(name)], "stringData": data])
        _ = try await client.value(
            "POST", Self.extensions + "services",
            body: [
                "metadata": ["name": .string(name)],
                "spec": [
                    "selector": ["app": .string(name)],
                    "ports": [["port": 443, "targetPort": .int(Int64(port))]],
                ],
            ])
        var containers = containers
        containers[0]["volumeMounts"] = [["name": "tls", "mountPath": "/tls"]]
        _ = try await client.value(
            "POST", Self.extensions + "pods",
            body: [
                "metadata": ["name": .string(name), "labels": ["app": .string(name)]],
                "spec": [
                    "containers": .array(containers),
                    "volumes": [["name": "tls", "secret": ["secretName": .string(name)]]],
                ],
            ])
    }

    /// Retries `what` for up to one simulated minute, while the servers start.
    private func eventually(
        _ what: @Sendable () async throws -> Bool
    ) async throws -> Bool {
        for _ in 0..<60 {
            if (try? await what()) == true { return true }
            try await simulation.sleep(for: .seconds(1))
        }
        return false
    }

    @Test("an API group is served by an extension API server with its own etcd")
    func aggregation() throws {
        try simulation.run(limit: .minutes(10)) { [client = cluster.admin] in
            let server: Value = [
                "name": "server",
                "image": "registry.k8s.io/e2e-test-images/sample-apiserver:1.29.2",
                "args": ["--etcd-servers=http://127.0.0.1:2379", "--tls-cert-file=/tls/tls.crt"],
            ]
            let etcd: Value = [
                "name": "etcd", "image": "registry.k8s.io/etcd:3.6.8-0",
                "command": [
                    "/usr/local/bin/etcd", "--listen-client-urls", "http://127.0.0.1:2379",
                    "--advertise-client-urls", "http://127.0.0.1:2379",
                ],
            ]
            _ = try await client.value(
                "POST",
                "/apis/rbac.authorization.k8s.io/v1/namespaces/kube-system/rolebindings",
                body: [
                    "metadata": ["name": "reads-authentication"],
                    "roleRef": [
                        "apiGroup": "rbac.authorization.k8s.io", "kind": "Role",
                        "name": "extension-apiserver-authentication-reader",
                    ],
                    "subjects": [
                        ["kind": "ServiceAccount", "name": "default", "namespace": "default"]
                    ],
                ])
            try await start("sample", port: 443, [server, etcd])
            _ = try await client.value(
                "POST", "/apis/apiregistration.k8s.io/v1/apiservices",
                body: [
                    "metadata": ["name": "v1alpha1.wardle.example.com"],
                    "spec": [
                        "service": ["namespace": "default", "name": "sample"],
                        "group": "wardle.example.com", "version": "v1alpha1", "caBundle": bundle,
                        "groupPriorityMinimum": 2000, "versionPriority": 200,
                    ],
                ])
            let flunders = "/apis/wardle.example.com/v1alpha1/namespaces/default/flunders"
            #expect(
                try await eventually {
                    try await client.value("GET", flunders)["kind"].string == "FlunderList"
                })
            let flunder: Value = [
                "apiVersion": "wardle.example.com/v1alpha1", "kind": "Flunder",
                "metadata": ["name": "one"],
            ]
            _ = try await client.value("POST", flunders, body: flunder)
            #expect(try await client.value("GET", flunders)["items"].array?.count == 1)
            let groups = try await client.value("GET", "/apis")["groups"].array ?? []
            #expect(groups.contains { $0["name"].string == "wardle.example.com" })
        }
    }

    @Test("an admission webhook in a pod decides which objects are admitted")
    func admission() throws {
        try simulation.run(limit: .minutes(10)) { [client = cluster.admin] in
            let server: Value = [
                "name": "server", "image": "registry.k8s.io/e2e-test-images/agnhost:2.59",
                "args": ["webhook", "--tls-cert-file=/tls/tls.crt", "--port=8444"],
            ]
            try await start("judge", port: 8444, [server])
            _ = try await client.value(
                "POST",
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                body: [
                    "metadata": ["name": "judge"],
                    "webhooks": [
                        [
                            "name": "judge.example.com", "sideEffects": "None",
                            "admissionReviewVersions": ["v1"], "failurePolicy": "Ignore",
                            "clientConfig": [
                                "service": [
                                    "namespace": "default", "name": "judge", "path": "/configmaps",
                                ], "caBundle": bundle,
                            ],
                            "rules": [
                                [
                                    "apiGroups": [""], "apiVersions": ["v1"],
                                    "operations": ["CREATE"], "resources": ["configmaps"],
                                ]
                            ],
                        ]
                    ],
                ])
            let refusal =
                "admission webhook \"judge.example.com\" denied the request: "
                + "the configmap contains unwanted key and value"
            #expect(
                try await eventually {
                    do throws(Status) {
                        _ = try await client.value(
                            "POST", Self.extensions + "configmaps", query: [("dryRun", "All")],
                            body: [
                                "metadata": ["name": "bad"],
                                "data": ["webhook-e2e-test": "webhook-disallow"],
                            ])
                        return false
                    } catch { return error.message == refusal }
                })
        }
    }
}
