import API
import Client
import Cluster
import Encoding
import Machine
import Phrases
import Simulation
import Userland

/// `minikube service` and `minikube tunnel`.
extension MinikubeProgram {
    private static let heading = ["NAMESPACE", "NAME", "TARGET PORT", "URL"]
    private static let tunnelPoll = Duration.seconds(1)

    func service(_ words: ArraySlice<String>, _ call: Call) async throws -> Int32 {
        let options = try Options(words, table: "n,namespace= url https")
        let scheme = options.has("https") ? "https" : "http"
        if try options.operand(0, "a Service's name, or list,") == "list" {
            let all = try await cluster.admin.list(
                Service.self, namespace: options["namespace"] ?? "")
            try await call.print(
                Self.table([Self.heading] + all.items.flatMap { rows(of: $0, scheme) }))
            return 0
        }
        let namespace = options["namespace"] ?? "default"
        let services = try await cluster.admin.list(Service.self, namespace: namespace).items
        for name in options.operands {
            guard let service = services.first(where: { $0.metadata.name == name }) else {
                return try await exit(
                    "SVC_NOT_FOUND",
                    "Service '\(name)' was not found in '\(namespace)' namespace.\n"
                        + "You may select another namespace by using 'minikube service \(name) -n <namespace>'. "
                        + "Or list out all the services using 'minikube service list'", status: 115,
                    call)
            }
            let urls = ports(of: service, scheme).map(\.url)
            try await call.print(
                options.has("url") ? urls : Self.table([Self.heading] + rows(of: service, scheme)))
            guard let url = urls.first else {
                return try await call.succeed("😿  service \(namespace)/\(name) has no node port")
            }
            guard try await hasRunningPod(service) else {
                return try await exit(
                    "SVC_UNREACHABLE",
                    "service not available: no running pod for service \(name) found",
                    status: 115, call)
            }
            if options.has("url") { continue }
            try await call.print(
                "👉  "
                    + Phrase(
                        "Kubarium has no browser. Try: curl \(url)",
                        "Kubarium 没有浏览器。请试试：curl \(url)"
                    )
                    .text(in: control.language))
        }
        return 0
    }

    private func ports(of service: Service, _ scheme: String) -> [(name: String, url: String)] {
        (service.value["spec"]["ports"].array ?? []).compactMap { port in
            guard let nodePort = port["nodePort"].int, let number = port["port"].int else {
                return nil
            }
            let name = port["name"].string.map { $0 + "/" } ?? ""
            return ("\(name)\(number)", "\(scheme)://\(node.plan.address):\(nodePort)")
        }
    }

    private func rows(of service: Service, _ scheme: String) -> [[String]] {
        let ports = ports(of: service, scheme)
        let cells = ports.isEmpty ? [["No node port", ""]] : ports.map { [$0.name, $0.url] }
        return cells.enumerated().map { index, cells in
            (index == 0 ? [service.metadata.namespace, service.metadata.name] : ["", ""]) + cells
        }
    }

    private func hasRunningPod(_ service: Service) async throws(Status) -> Bool {
        let selector = service.value["spec"]["selector"].object?.map { "\($0)=\(GoText.plain($1))" }
        return try await cluster.admin.list(
            Pod.self, namespace: service.metadata.namespace,
            labelSelector: selector?.joined(separator: ",") ?? ""
        ).items.contains { $0.value["status"]["phase"] == "Running" }
    }

    /// While the tunnel runs, each LoadBalancer Service has its cluster IP as its external IP.
    func tunnel(_ words: ArraySlice<String>, _ call: Call) async throws -> Int32 {
        _ = try Options(words, table: "")
        // Ctrl-C cancels this task, so the cleanup requests need a new task.
        defer { call.simulation.spawn("end of tunnel") { _ = try? await setTunnel(isOpen: false) } }
        var shown: [String]?
        let polls = Routine(call.simulation, every: Self.tunnelPoll)
        while true {
            var names: [String]?
            await polls.runPass {
                names = try? await setTunnel(isOpen: true)
                return names == nil ? .changed : .repeats
            }
            if let names, names != shown {
                shown = names
                try await call.print([
                    "Status:\t", "\tmachine: \(node.plan.name)", "\tpid: \(call.process.id)",
                    "\troute: \(cluster.topology.serviceNetwork) -> \(node.plan.address)",
                    "\tminikube: Running", "\tservices: [\(names.joined(separator: ", "))]",
                    "    errors: ", "\t\tminikube: no errors", "\t\trouter: no errors",
                    "\t\tloadbalancer emulator: no errors",
                ])
                try await call.flush()
            }
            try await polls.awaitPass()
        }
    }

    /// Returns the names of the Services of type LoadBalancer.
    private func setTunnel(isOpen: Bool) async throws(Status) -> [String] {
        let client = cluster.admin
        let services = try await client.list(Service.self).items.filter {
            $0.value["spec"]["type"] == "LoadBalancer"
        }
        for service in services {
            let address = service.value["spec"]["clusterIP"].string ?? ""
            let hasIt =
                service.value["status"]["loadBalancer"]["ingress"].array?.first?["ip"]?.string
                == address
            guard hasIt != isOpen else { continue }
            let ingress: Value = isOpen ? [["ip": .string(address)]] : .null
            try await client.patch(
                Service.self, namespace: service.metadata.namespace, name: service.metadata.name,
                subresource: "status", ["status": ["loadBalancer": ["ingress": ingress]]])
        }
        return services.map(\.metadata.name)
    }
}
