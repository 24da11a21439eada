import API
import Client
package import Cluster
import Foundation
import Simulation
import Synchronization

/// The namespace that a run creates in a real cluster. The run deletes nothing else in that cluster.
package final class LabNamespace: Sendable {
    private let real: RealServer
    /// This mutex stays locked during the requests, so that a signal handler never misses a newly created namespace.
    private let created = Mutex<(cluster: RealCluster, uid: String)?>(nil)

    private static let label = (key: "app.kubernetes.io/managed-by", value: "kubarium")
    private static let path = "/api/v1/namespaces"

    package init(_ config: RealKubeconfig) { real = RealServer(config) }

    package var server: String { real.config.server }
    package var context: String { real.config.context }

    /// Creates the namespace, and waits until it can admit pods. Also returns the namespaces of other runs.
    ///
    /// - Throws: If the server cannot be reached, or refuses the request.
    package func enter(for lab: String) throws(ClusterError) -> (
        cluster: RealCluster, others: [String]
    ) {
        let object: Value = [
            "apiVersion": "v1", "kind": "Namespace",
            "metadata": [
                "generateName": "kubarium-", "labels": [Self.label.key: .string(Self.label.value)],
                "annotations": ["kubarium.io/lab": .string(lab)],
            ],
        ]
        do throws(Status) {
            let version = try ask("GET", "/version").text("gitVersion")
            let others = try? ask(
                "GET", Self.path,
                query: [("labelSelector", "\(Self.label.key)=\(Self.label.value)")])
            let cluster = try created.withLock { created throws(Status) in
                let metadata = try ask("POST", Self.path, body: object)["metadata"] ?? [:]
                let cluster = RealCluster(
                    server: server, namespace: metadata.text("name"), version: version,
                    wallClock: Self.now
                ) { [real] in RealTransport(server: real, simulation: $0) }
                created = (cluster, metadata.text("uid"))
                return cluster
            }
            // Pods are rejected until a controller has created the default service account.
            for _ in 0..<50 {
                do {
                    _ = try ask("GET", "\(Self.path)/\(cluster.namespace)/serviceaccounts/default")
                } catch  where error.code == 404 {
                    usleep(100_000)
                    continue
                } catch {}
                break
            }
            let active = others?.list("items").filter { $0["status"]["phase"] == "Active" } ?? []
            return (cluster, active.compactMap { $0["metadata"]["name"].string })
        } catch {
            let advice =
                switch error.code {
                case 401: "log in again, or name another context with --context"
                case 403: "ask the cluster's administrator for the right to create namespaces"
                default: "check the connection with your own kubectl"
                }
            throw ClusterError(
                "cannot create a namespace at \(server): \(error.message); \(advice)")
        }
    }

    /// Deletes the namespace, at most once. Returns the cluster and any error. A UID precondition prevents the deletion
    /// of a different namespace with the same name.
    package func leave() -> (cluster: RealCluster, problem: String?)? {
        created.withLock { created in
            guard let (cluster, uid) = created.take() else { return nil }
            let options: Value = [
                "apiVersion": "v1", "kind": "DeleteOptions", "preconditions": ["uid": .string(uid)],
            ]
            do throws(Status) {
                _ = try ask("DELETE", "\(Self.path)/\(cluster.namespace)", body: options)
            } catch {
                if ![404, 409].contains(error.code) { return (cluster, error.message) }
            }
            return (cluster, nil)
        }
    }

    @Sendable private static func now() -> SimulatedInstant {
        SimulatedInstant(nanosecondsSinceEpoch: Int64(Date().timeIntervalSince1970 * 1e6) * 1000)
    }

    private func ask(
        _ method: String, _ path: String, query: [(String, String)] = [], body: Value? = nil
    ) throws(Status) -> Value {
        let simulation = Simulation(seed: 0, start: Self.now())
        simulation.follow(Self.now)
        let client = KubeClient(
            transport: RealTransport(server: real, simulation: simulation), simulation: simulation,
            userAgent: "kubarium")
        do {
            return try simulation.run(limit: .minutes(5)) {
                try await client.value(method, path, query: query, body: body)
            }
        } catch { throw error as? Status ?? .timeout("the server does not answer") }
    }
}
