import API
import AddOnSupport
import Client
import Encoding
import Machine
import PKI
import PodNetwork
import Simulation
import Userland

/// Watches Ingresses, Services and EndpointSlices, and configures the proxy in the same container.
///
/// Upstream: kubernetes/ingress-nginx.
/// Differs: no controller implements the Gateway API; only its kinds can be installed. The Ingress
/// controller has no admission webhook and no ConfigMap, and passes on only HTTP/1.1 without upgrades.
struct IngressController: Sendable {
    private let container: AddOnContainer
    private let loops: Operator
    private let proxy: ReverseProxy
    private let ingresses: Informer<IngressObject>
    private let classes: Informer<IngressClass>
    private let services: Informer<Service>
    private let slices: Informer<EndpointSlice>
    private let secrets: Informer<Secret>

    private static let file = "/etc/nginx/nginx.conf"

    init(_ container: AddOnContainer) {
        self.container = container
        loops = Operator("nginx-ingress-controller", in: container)
        (ingresses, classes) = (loops.watch(IngressObject.self), loops.watch(IngressClass.self))
        (services, slices) = (loops.watch(Service.self), loops.watch(EndpointSlice.self))
        secrets = loops.watch(Secret.self)
        proxy = ReverseProxy(container, secrets: secrets)
    }

    func run() async throws {
        loops.reconcile(ingresses) { await check($0) }
        loops.sync(on: [ingresses, classes, services, slices]) { try await sync() }
        let fake = try Applicant(
            subject: "/O=Acme Co/CN=Kubernetes Ingress Controller Fake Certificate",
            privateKey: container.simulation.random("ingress").bytes(32), names: ["ingress.local"])
        var tls = TLSServerOptions(certificateChain: [
            try fake.certificate(from: container.simulation.now, lifetime: .hours(24 * 365))
        ])
        tls.chainForName = { host in
            let pem = proxy.table.value.server(for: host).secret.flatMap {
                secrets.get($0)?.bytes("tls.crt")
            }
            let chain = PEM.decode(String(decoding: pem ?? [], as: UTF8.self), type: "CERTIFICATE")
            return chain.isEmpty ? nil : chain
        }
        try await loops.run(beside: [
            { try await container.serve(on: 80, proxy.answer) },
            { [tls] in try await container.serve(on: 443, tls: tls, proxy.answer) },
        ])
    }

    private func isOwn(_ ingress: IngressObject) -> Bool {
        let watched = container.process.flag("watch-namespace")
        guard watched.isEmpty || watched.contains(ingress.metadata.namespace) else { return false }
        let controller = container.process.flag("controller-class").last ?? "k8s.io/ingress-nginx"
        guard let name = ingress.className else {
            return container.process.isOn("watch-ingress-without-class") == true
        }
        return classes.get(name: name)?.value["spec"]["controller"].string == controller
    }

    /// Tells the author of an Ingress what becomes of it.
    private func check(_ ingress: IngressObject) async {
        guard isOwn(ingress) else {
            return await container.log(
                "Ignoring ingress",
                [
                    "ingress": ingress.namespacedName,
                    "error": "ingress does not contain a valid IngressClass",
                ])
        }
        var table = RoutingTable()
        do {
            try table.add(ingress)
            for key in try Annotations(ingress.metadata.annotations).unsimulated {
                container.announce(key)
                loops.events.record(
                    ingress, .warning, reason: "NotSimulated",
                    message: "annotation \(key) is accepted, but Kubarium does not simulate it")
            }
            loops.events.record(ingress, .normal, reason: "Sync", message: "Scheduled for sync")
        } catch {
            loops.events.record(ingress, .warning, reason: "Rejected", message: error.message)
        }
    }

    private func sync() async throws {
        var table = RoutingTable()
        let served = ingresses.list().filter(isOwn).sorted {
            $0.metadata.creationTimestamp ?? "" < $1.metadata.creationTimestamp ?? ""
        }.filter { (try? table.add($0)) != nil }
        let backends = Set(
            table.servers.values.flatMap { $0.locations + $0.canaries }.map(\.backend))
        proxy.table.value = table
        proxy.endpoints.value = Dictionary(
            uniqueKeysWithValues: backends.map { ($0, pods(of: $0)) })
        let text = NginxConfiguration(table: table, endpoints: proxy.endpoints.value).text
        if text != container.process.files.text(Self.file) {
            try container.process.files.put(Self.file, text)
            await container.log("Backend successfully reloaded")
        }
        let addresses = publishedAddresses
        for ingress in served
        where ingress.value["status"]["loadBalancer"]["ingress"].array ?? [] != addresses {
            try await container.client.mergeStatus(
                of: ingress, ["loadBalancer": ["ingress": .array(addresses)]])
        }
    }

    private func pods(of backend: Backend) -> [String] {
        if let name = services.get(backend.service)?.spec.externalName, Int(backend.port) != nil {
            return ["\(name):\(backend.port)"]
        }
        guard let service = services.get(backend.service),
            let port = service.spec.ports.first(where: {
                [$0.name, "\($0.port)"].contains(backend.port)
            })
        else { return [] }
        return slices.of(service).flatMap { slice -> [PodNetwork.Endpoint] in
            guard let number = slice.ports.first(where: { $0.name ?? "" == port.name })?.port else {
                return []
            }
            return slice.endpoints.filter { $0.conditions.ready ?? true }.compactMap {
                IPv4Address($0.addresses.first ?? "")
            }.map { PodNetwork.Endpoint($0, number) }
        }.sorted().map(\.description)
    }

    /// The addresses of the Service that `--publish-service` names, or else that of the node.
    private var publishedAddresses: [Value] {
        let name = container.process.flag("publish-service").last?.split(separator: "/") ?? []
        if name.isEmpty {
            let node = container.process.network.host ?? container.process.network
            return node.addresses.prefix(1).map { ["ip": .string($0.description)] }
        }
        guard name.count == 2,
            let service = services.get(namespace: String(name[0]), name: String(name[1]))
        else { return [] }
        let addresses =
            service.spec.type == "LoadBalancer"
            ? (service.status["loadBalancer"]["ingress"].array ?? []).compactMap { $0["ip"] }
            : [.string(service.spec.clusterIP)]
        return addresses.map { ["ip": $0] }
    }
}
