import API
import Etcd
import Kinds
import Simulation

/// Serves `componentstatuses`, the deprecated API for control plane health; nothing is stored.
///
/// Upstream: kubernetes pkg/registry/core/componentstatus/rest.go.
enum ComponentStatuses {
    static let warning = "v1 ComponentStatus is deprecated in v1.19+"
    private static let names = ["etcd-0", "scheduler", "controller-manager"]
    private static let ports = ["scheduler": 10259, "controller-manager": 10257]
    /// The timeout for etcd's response. Source: upstream's `probeTimeOut`.
    private static let probeLimit = Duration.seconds(20)

    static func respond(
        _ context: RequestContext, resource: ServedResource, writer: ResponseWriter,
        connection: any KubeletConnection, registry: Registry
    ) async throws(Status) -> APIResponse {
        context.warnings.add([warning])
        let negotiation = try Negotiation(context.request)
        let representer = Representer(
            resource: resource, representation: negotiation.representation,
            includeObject: context.request.parameter("includeObject") ?? "Metadata",
            simulation: writer.simulation)
        let answer: Value
        if context.info.name.isEmpty {
            let options = try ListOptions(context.request, resource: resource, isWatch: false)
            let selection = ListSelection(
                keyPrefix: "", labels: options.labels, fields: options.fields)
            var all: [Value] = []
            for name in names { all.append(await status(of: name, connection, registry)) }
            let items = all.filter { selection.matches($0) }
            answer = representer.list(items, metadata: .object(Object()))
        } else {
            guard names.contains(context.info.name) else {
                throw .notFound(resource.groupResource, context.info.name)
            }
            answer = representer.object(await status(of: context.info.name, connection, registry))
        }
        return writer.object(answer, negotiation: negotiation)
    }

    private static func status(
        of name: String, _ connection: any KubeletConnection, _ registry: Registry
    ) async -> Value {
        var condition: Value = ["type": "Healthy", "status": "True", "message": "ok"]
        if let port = ports[name] {
            if let problem = await problem(atPort: port, connection) {
                condition["status"] = "False"
                condition["message"] = .string(problem)
            }
        } else if await !isEtcdHealthy(registry) {
            condition["status"] = "False"
            condition["message"] = nil
            condition["error"] = "error getting data from etcd: context deadline exceeded"
        }
        return [
            "kind": "ComponentStatus", "apiVersion": "v1", "metadata": ["name": .string(name)],
            "conditions": [condition],
        ]
    }

    /// Whether etcd answers a read in time.
    private static func isEtcdHealthy(_ registry: Registry) async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                (try? await registry.keyValues.range(RangeRequest(.prefix(Key("/registry/health")))))
                    != nil
            }
            group.addTask {
                try? await registry.simulation.sleep(for: probeLimit)
                return false
            }
            defer { group.cancelAll() }
            return await group.next() == true
        }
    }

    /// Checks the component on the API server's own machine. Returns nil if it is healthy.
    private static func problem(atPort port: Int, _ connection: any KubeletConnection) async
        -> String?
    {
        let backend = ProxyBackend(isSecure: true, address: "127.0.0.1", port: port)
        do throws(Status) {
            let response = try await connection.proxy(
                APIRequest(method: "GET", path: "/healthz"), to: backend)
            // The connection closes at the end of the body.
            if case .stream(let body) = response.body { _ = try? await body.readAll() }
            return response.status == 200
                ? nil : "HTTP probe failed with statuscode: \(response.status)"
        } catch {
            let reason = error.message.trimmingPrefix("error trying to reach service: ")
            return "Get \"https://127.0.0.1:\(port)/healthz\": \(reason)"
        }
    }
}
