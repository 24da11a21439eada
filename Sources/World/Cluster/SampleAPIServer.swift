import API
import APIServer
import Client
import Encoding
import Etcd
import Kubeadm
import Machine
import PKI
import PodNetwork
import Simulation

/// Kubernetes' sample of an extension API server, as a container's program.
///
/// ```
/// APIService v1alpha1.wardle.example.com ─▶ Service ─▶ pod: sample-apiserver ─▶ etcd (localhost)
/// ```
/// The program is this project's own API server with different resources: namespaced flunders and
/// cluster-scoped fischers.
///
/// Differs: the sample API server does not serve `v1beta1`, and leaves authorization to the API
/// server in front of it.
/// Upstream: kubernetes/sample-apiserver.
struct SampleAPIServer: Sendable {
    let cluster: Cluster
    let process: Process
    /// A client with the pod's service account.
    let client: KubeClient

    private static let authentication =
        "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication"

    /// Runs until the container is stopped.
    ///
    /// - Throws: If the server cannot start, with the message that upstream logs.
    func run() async throws {
        let chain = try certificate()
        var configuration = APIServerProcess.Configuration(
            clientAuthority: cluster.pki.authority.certificate,
            tokenKey: try SignedTokenKey(simulation: cluster.simulation))
        configuration.frontProxyAuthorities = try await frontProxyAuthorities()
        configuration.extensionDefinitions = Self.definitions
        configuration.authorizationModes = [.alwaysAllow]
        let server = APIServerProcess(
            simulation: cluster.simulation, store: try await etcd(), configuration: configuration)
        let port = flag("secure-port").flatMap { Int($0) } ?? 443
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await server.run() }
            group.addTask {
                guard (try? await server.waitUntilReady()) != nil,
                    let listener = try? process.listen(port)
                else { return }
                await APIListener(cluster.simulation) { chain }.serve(listener) {
                    await server.handle($0)
                }
            }
        }
    }

    private func flag(_ name: String) -> String? {
        let prefix = "--\(name)="
        return process.arguments.last { $0.hasPrefix(prefix) }
            .map { String($0.dropFirst(prefix.count)) }
    }

    private func certificate() throws -> [[UInt8]] {
        let path = flag("tls-cert-file") ?? "apiserver.local.config/certificates/apiserver.crt"
        guard let text = try? process.files.read(process.resolve(path)) else {
            throw ClusterError("open \(path): no such file or directory")
        }
        return PEM.decode(String(decoding: text, as: UTF8.self), type: "CERTIFICATE")
    }

    /// Reads the front proxy's CA. The service account must be bound to the role that allows this read.
    private func frontProxyAuthorities() async throws -> [[UInt8]] {
        do {
            let found = try await client.value("GET", Self.authentication)
            let text = found["data"]["requestheader-client-ca-file"].string ?? ""
            return PEM.decode(text, type: "CERTIFICATE")
        } catch {
            throw ClusterError(
                "unable to load configmap based request-header-client-ca-file: \(error.message)")
        }
    }

    /// The etcd in the same pod, which may start a little later.
    private func etcd() async throws -> any KeyValueStore {
        for _ in 0..<20 {
            let local = PodNetwork.Endpoint(.loopback, ComponentPorts.etcd)
            if let port = try? process.network.offer(at: local) as? EtcdPort { return port.service }
            try await cluster.simulation.sleep(for: .seconds(1))
        }
        throw ClusterError(
            "Error while dialing: dial tcp 127.0.0.1:2379: connect: connection refused")
    }

    // MARK: - What it serves

    private static let definitions = [
        definition(
            kind: "Flunder", plural: "flunders", scope: "Namespaced",
            spec: ["reference": ["type": "string"], "referenceType": ["type": "string"]]),
        definition(
            kind: "Fischer", plural: "fischers", scope: "Cluster", spec: [:],
            more: ["disallowedFlunders": ["type": "array", "items": ["type": "string"]]]),
    ]

    private static func definition(
        kind: String, plural: String, scope: String, spec: Value, more: Value = [:]
    ) -> Value {
        var fields: Value = [
            "spec": ["type": "object", "properties": spec], "status": ["type": "object"],
        ]
        for (name, schema) in more.object ?? Object() { fields[name] = schema }
        return [
            "metadata": ["name": .string("\(plural).wardle.example.com")],
            "spec": [
                "group": "wardle.example.com", "scope": .string(scope),
                "names": [
                    "kind": .string(kind), "listKind": .string(kind + "List"),
                    "plural": .string(plural), "singular": .string(kind.lowercased()),
                ],
                "versions": [
                    [
                        "name": "v1alpha1", "served": true, "storage": true,
                        "schema": ["openAPIV3Schema": ["type": "object", "properties": fields]],
                    ]
                ],
            ],
        ]
    }
}
