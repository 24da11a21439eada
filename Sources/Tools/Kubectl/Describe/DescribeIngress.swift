import API

/// `describe ingress` and `describe ingressclass`.
struct DescribeIngress {
    private let describer: Describer

    init(_ describer: Describer) { self.describer = describer }

    func write(_ info: ResourceInfo, _ out: inout Description) async throws(KubectlError) {
        let metadata = info.object["metadata"]
        let spec = info.object["spec"]
        out.field(0, "Name", info.name)
        out.labels(0, "Labels", metadata["labels"].stringMap)
        out.field(0, "Namespace", info.namespace)
        let addresses = (info.object["status"]["loadBalancer"]["ingress"].array ?? [])
            .compactMap { $0["ip"].string ?? $0["hostname"].string }
        out.field(0, "Address", addresses.joined(separator: ","))
        out.field(0, "Ingress Class", spec["ingressClassName"].string ?? "<none>")
        var fallback = "<default>"
        if let backend = spec["defaultBackend"] { fallback = try await text(of: backend, info) }
        out.field(0, "Default backend", fallback)
        Self.write(tls: spec["tls"].array ?? [], &out)
        out.line(0, "Rules:\n  Host\tPath\tBackends\n  ----\t----\t--------")
        let rules = (spec["rules"].array ?? []).filter { $0["http"] != nil }
        for rule in rules {
            out.line(1, "\(rule["host"].string ?? "*")\t")
            for path in rule["http"]["paths"].array ?? [] {
                let backend = try await text(of: path["backend"] ?? [:], info)
                out.line(2, "\t\(path["path"].string ?? "") \t\(backend)")
            }
        }
        if rules.isEmpty { out.line(1, "*\t*\t\(fallback)") }
        out.annotations(0, metadata["annotations"].stringMap)
    }

    private static func write(tls: [Value], _ out: inout Description) {
        guard !tls.isEmpty else { return }
        out.line(0, "TLS:")
        for one in tls {
            let hosts = (one["hosts"].array ?? []).compactMap(\.string).joined(separator: ",")
            let secret = one["secretName"].string ?? ""
            out.line(1, secret.isEmpty ? "SNI routes \(hosts)" : "\(secret) terminates \(hosts)")
        }
    }

    /// Formats a backend as `web:80 (10.244.1.3:8080)`, or shows the error from fetching the Service.
    private func text(
        of backend: Value, _ info: ResourceInfo
    ) async throws(KubectlError) -> String {
        if let resource = backend["resource"] {
            return "APIGroup: \(resource["apiGroup"].string ?? "<none>"),"
                + " Kind: \(resource["kind"].string ?? ""), Name: \(resource["name"].string ?? "")"
        }
        let name = backend["service"]["name"].string ?? ""
        let port = backend["service"]["port"]
        let shown = "\(name):\((port["number"] ?? port["name"]).map(Formats.plain) ?? "")"
        let invocation = describer.invocation
        let services = try await invocation.mapper().resource(named: "services")
        let service: Value
        do {
            service = try await invocation.client().value(
                "GET", services.path(namespace: info.namespace, name: name))
        } catch {
            guard case .server = error else { throw error }
            return "\(shown) (<error: \(error.text)>)"
        }
        let found = service["spec"]["ports"].array?.first {
            port["number"] == nil ? $0["name"] == port["name"] : $0["port"] == port["number"]
        }
        let endpoints = try await DescribeService(describer).endpoints(
            of: name, in: info.namespace, port: found["name"].string ?? "")
        return "\(shown) (\(endpoints))"
    }

    static func write(ingressClass: Value, _ out: inout Description) {
        let metadata = ingressClass["metadata"]
        let spec = ingressClass["spec"]
        out.field(0, "Name", metadata["name"].string ?? "")
        out.labels(0, "Labels", metadata["labels"].stringMap)
        out.annotations(0, metadata["annotations"].stringMap)
        out.field(0, "Controller", spec["controller"].string ?? "")
        guard let parameters = spec["parameters"] else { return }
        out.line(0, "Parameters:")
        if let group = parameters["apiGroup"].string { out.field(1, "APIGroup", group) }
        out.field(1, "Kind", parameters["kind"].string ?? "")
        out.field(1, "Name", parameters["name"].string ?? "")
    }
}
