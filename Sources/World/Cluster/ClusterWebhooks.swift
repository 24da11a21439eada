import API
package import APIServer
import Encoding
import PodNetwork
import Simulation

/// Calls admission webhooks on behalf of the API server. Calls leave the server's host over the simulated network.
///
/// A Service is reached at its cluster IP, as upstream does. Its certificate must be for
/// `NAME.NAMESPACE.svc` and signed by a CA in the webhook configuration. A URL is outside the
/// cluster and can be reached only when real sockets are open.
package final class ClusterWebhooks: WebhookTransport {
    private let simulation: Simulation
    private let cluster: Cluster
    private let host: NetworkNamespace
    private let outside: Confined<(any WebhookTransport)?>

    init(
        cluster: Cluster, host: NetworkNamespace, outside: Confined<(any WebhookTransport)?>? = nil
    ) {
        self.cluster = cluster
        simulation = cluster.simulation
        self.host = host
        self.outside = outside ?? Confined(cluster.simulation, nil)
    }

    /// A copy of this transport for an API server that runs on `host`.
    func calling(from host: NetworkNamespace) -> ClusterWebhooks {
        ClusterWebhooks(cluster: cluster, host: host, outside: outside)
    }

    /// The transport for webhooks given by URL; nil if not available.
    package var outsideTransport: (any WebhookTransport)? {
        get { outside.value }
        set { outside.value = newValue }
    }

    package func post(
        _ body: [UInt8], to target: WebhookTarget
    ) async throws(WebhookFailure) -> [UInt8] {
        guard let service = target.service else {
            guard let outside = outside.value else {
                throw WebhookFailure("this cluster has no way out: webhooks need a service")
            }
            return try await outside.post(body, to: target)
        }
        let endpoint = try address(of: service)
        let serverName = "\(service.name).\(service.namespace).svc"
        // The response races against the timeout.
        let outcome = await withTaskGroup(of: Result<[UInt8], WebhookFailure>.self) { group in
            group.addTask { [self] in
                do throws(WebhookFailure) {
                    return .success(try await exchange(body, endpoint, serverName, target))
                } catch { return .failure(error) }
            }
            group.addTask { [simulation] in
                do { try await simulation.sleep(for: target.timeout) } catch {}
                return .failure(WebhookFailure("context deadline exceeded"))
            }
            let first = await group.next()
            group.cancelAll()
            return first ?? .failure(WebhookFailure("context canceled"))
        }
        return try outcome.get()
    }

    private func address(
        of service: WebhookTarget.Service
    ) throws(WebhookFailure) -> PodNetwork.Endpoint {
        let resource = GroupVersionResource(group: "", version: "v1", resource: "services")
        guard let server = cluster.apiServer,
            let found = server.registry.cached(
                resource, namespace: service.namespace, name: service.name)
        else { throw WebhookFailure("service \(GoText.quoted(service.name)) not found") }
        guard let text = found["spec"]["clusterIP"].string, let address = IPv4Address(text) else {
            throw WebhookFailure("service \(GoText.quoted(service.name)) has no address")
        }
        return PodNetwork.Endpoint(address, service.port)
    }

    private func exchange(
        _ body: [UInt8], _ endpoint: PodNetwork.Endpoint, _ serverName: String,
        _ target: WebhookTarget
    ) async throws(WebhookFailure) -> [UInt8] {
        let connection: Connection
        do { connection = try await host.connect(to: endpoint) } catch {
            throw WebhookFailure("dial tcp \(endpoint): connect: \(error.text.lowercased())")
        }
        defer { connection.close() }
        try await connection.startTLS(
            with: serverName, of: target.authorities, now: simulation.now)
        var request = HTTPRequest(
            method: "POST", target: Self.path(of: target.url), body: body)
        request.headers.append("Host", "\(serverName):\(endpoint.port)")
        request.headers.append("Accept", "application/json, */*")
        request.headers.append("Content-Type", "application/json")
        request.headers.append("User-Agent", "kube-apiserver-admission")
        do { try await HTTP1.writeRequest(request, to: connection) } catch {
            throw WebhookFailure("EOF")
        }
        let reader = HTTP1.Reader(simulation, connection)
        do {
            let head = try await HTTP1.readResponseHead(from: reader)
            var parts = try HTTP1.body(of: head, method: "POST", from: reader)
            var answer: [UInt8] = []
            while let part = try await parts.next() { answer += part }
            guard head.status == 200 else { throw UnexpectedStatus(status: head.status) }
            return answer
        } catch let error as UnexpectedStatus {
            throw WebhookFailure(status: error.status)
        } catch { throw WebhookFailure("EOF") }
    }

    private struct UnexpectedStatus: Error { var status: Int }

    /// The part of `url` after the scheme and the host.
    private static func path(of url: String) -> String {
        let parts = url.split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false)
        return "/" + (parts.count > 3 ? parts[3] : "")
    }
}
