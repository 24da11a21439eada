package import API
package import Client
import Encoding
import Machine
import Simulation
import Userland

/// kubeadm's writes to the cluster. A failed write is retried for a minute. A dry run only prints the writes.
struct KubeadmAPI {
    /// Nil in a dry run.
    let client: KubeClient?
    let call: Call

    /// Creates the objects. An existing object is replaced, unless `keeps` returns true for it.
    func apply(_ objects: [Value], keeps: (Value) -> Bool = { _ in false }) async throws {
        for object in objects {
            guard let client else {
                try await show("CREATE", object)
                continue
            }
            let path = try KubeClient.collection(for: object)
            try await retrying {
                guard try await !client.createIfMissing(object), !keeps(object) else { return }
                _ = try await client.value(
                    "PUT", path + "/" + (object["metadata"]?.text("name") ?? ""), body: object)
            }
        }
    }

    /// Applies an add-on, but keeps the settings that users may have changed: configuration, address and replicas.
    func apply(addOn objects: [Value], replacesConfiguration: Bool = false) async throws {
        for var object in objects {
            if object["kind"] == "Deployment", let client,
                let old = try? await client.get(
                    Deployment.self, namespace: "kube-system",
                    name: object["metadata"]?.text("name") ?? "")
            {
                object["spec"]["replicas"] = old.value["spec"]["replicas"]
            }
            let kept = ["Service", "ServiceAccount"] + (replacesConfiguration ? [] : ["ConfigMap"])
            try await apply([object]) { kept.contains($0.text("kind")) }
        }
    }

    /// The phase `mark-control-plane`.
    func markControlPlane(_ configuration: KubeadmConfiguration) async throws {
        let marking =
            "[mark-control-plane] Marking the node \(configuration.name) as control-plane by adding the "
        try await call.print(
            marking + "labels: [\(KubeClient.controlPlaneLabels.joined(separator: " "))]")
        if !configuration.taints.isEmpty {
            let taints = configuration.taints.map { "\($0.text("key")):\($0.text("effect"))" }
            try await call.print(marking + "taints [\(taints.joined(separator: " "))]")
        }
        guard let client else {
            return try await call.print(
                "[dryrun] Would perform action PATCH on resource \"nodes\" in API group \"core/v1\""
            )
        }
        try await retrying(also: [.notFound, .conflict]) {
            try await client.markControlPlane(
                client.get(name: configuration.name), taints: configuration.taints)
        }
    }

    /// Retries `work` while the server does not answer, or fails with one of the reasons in `also`.
    func retrying<Result>(also: [Status.Reason] = [], _ work: () async throws -> Result)
        async throws -> Result
    {
        let deadline = call.simulation.now.advanced(by: Defaults.callLimit)
        while true {
            do { return try await work() } catch let status as Status
                where call.simulation.now < deadline
                && (!(400..<500).contains(status.code) || also.contains { $0 == status.reason })
            {
                try await call.sleep(Defaults.pollInterval)
            }
        }
    }

    private func show(_ action: String, _ object: Value) async throws {
        let resource = Path.name(try KubeClient.collection(for: object))
        let version = object.text("apiVersion")
        try await call.print([
            "[dryrun] Would perform action \(action) on resource \"\(resource)\" in API group \"\(version == "v1" ? "core/v1" : version)\"",
            "[dryrun] Attached object:", YAMLWriter.write(object),
        ])
    }
}

extension KubeClient {
    package static let controlPlaneLabels = [
        "node-role.kubernetes.io/control-plane",
        "node.kubernetes.io/exclude-from-external-load-balancers",
    ]

    /// Labels and taints the node, because a kubelet may not give itself a role.
    ///
    /// - Throws: A conflict if `node` is out of date.
    package func markControlPlane(_ node: Node, taints: [Value]) async throws(Status) {
        let old = node.value["spec"]["taints"].array ?? []
        let labels = Dictionary(uniqueKeysWithValues: Self.controlPlaneLabels.map { ($0, "") })
        var change: Value = ["metadata": ["labels": Value(stringMap: labels)]]
        if !taints.isEmpty {
            change["spec"]["taints"] = .array(
                taints + old.filter { taint in !taints.contains { $0["key"] == taint["key"] } })
            change["metadata"]["resourceVersion"] = node.value["metadata"]["resourceVersion"] ?? "1"
        }
        try await patch(Node.self, name: node.metadata.name, change)
    }

    /// Creates the object if it is missing. Returns true if it was missing. Checks with a GET first, because creating
    /// an existing Service would fail with an address conflict instead of a name conflict.
    @discardableResult
    package func createIfMissing(_ object: Value, definedBy definitions: [Value] = []) async throws
        -> Bool
    {
        let collection = try Self.collection(for: object, definitions)
        do {
            _ = try await value("GET", collection + "/" + (object["metadata"]["name"].string ?? ""))
            return false
        } catch {
            guard error.reason == .notFound else { throw error }
            _ = try await value("POST", collection, body: object)
            return true
        }
    }

    /// The path that an object is posted to. `definitions` are those of custom resources.
    static func collection(for object: Value, _ definitions: [Value] = []) throws -> String {
        let kind = GroupVersionKind(
            apiVersion: object.text("apiVersion"), kind: object.text("kind"))
        let defined = definitions.map { $0["spec"] }.first {
            $0["group"].string == kind.group && $0["names"]["kind"].string == kind.kind
        }
        guard
            let plural = ResourceCatalog.shared.resource(of: kind)?.name
                ?? (defined ?? nil)["names"]["plural"].string
        else { throw KubeadmError("no resource for \(kind)") }
        let namespace = object["metadata"]["namespace"].string.map { "/namespaces/\($0)" } ?? ""
        return (kind.group.isEmpty ? "/api/" : "/apis/\(kind.group)/") + kind.version + namespace
            + "/" + plural
    }
}
