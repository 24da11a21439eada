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
/// Differs: a ValidatingAdmissionPolicy takes the place of ingress-nginx's webhook, and rejects an Ingress that repeats
/// a host and path within a namespace. One that repeats those of another namespace, or is invalid, is stored but not
/// served; the prompt says why. The proxy passes on only HTTP/1.1 without upgrades.
struct IngressController: Sendable {
    private let container: AddOnContainer
    private let loops: Operator
    private let proxy: ReverseProxy
    private let ingresses: Informer<IngressObject>
    private let classes: Informer<IngressClass>
    private let directory: ServiceDirectory
    private let secrets: Informer<Secret>
    /// Watches only the ConfigMap that `--configmap` names; nil if the flag is not set.
    private let configuration: Informer<ConfigMap>?
    private let statuses: StatusWriter

    private static let file = "/etc/nginx/nginx.conf"

    init(_ container: AddOnContainer) {
        self.container = container
        statuses = StatusWriter(container)
        loops = Operator("nginx-ingress-controller", in: container)
        ingresses = loops.watch(IngressObject.self)
        classes = loops.watch(IngressClass.self)
        directory = ServiceDirectory(loops)
        secrets = loops.watch(Secret.self)
        if let (namespace, name) = container.process.flag("configmap").last?.splitOnce("/") {
            configuration = loops.watch(
                ConfigMap.self,
                fieldSelector: "metadata.namespace=\(namespace),metadata.name=\(name)")
        } else {
            configuration = nil
        }
        proxy = ReverseProxy(container, secret: secrets.get)
    }

    func run() async throws {
        loops.reconcile(ingresses) { await check($0) }
        var sources: [any ChangeSource] = [ingresses, classes] + directory.sources
        if let configuration { sources.append(configuration) }
        loops.sync(on: sources) { try await sync() }
        let tls = try proxy.tls(
            otherwise: (
                "/O=Acme Co/CN=Kubernetes Ingress Controller Fake Certificate", "ingress.local"
            )
        ) { proxy.table.value.server(for: $0).secret }
        try container.process.files.put(
            NginxConfiguration.certificateFile,
            tls.certificateChain.map { PEM.encode($0, as: "CERTIFICATE") }.joined())
        try await loops.run(beside: [
            { try await container.serve(on: 80, proxy.answer) },
            { try await container.serve(on: 443, tls: tls, proxy.answer) },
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

    /// Reports whether the controller accepts an Ingress, and any problems with it.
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
        for older in ingresses.list().filter(isOwn).oldestFirst {
            if older.metadata.uid == ingress.metadata.uid { break }
            try? table.add(older)
        }
        do {
            try table.add(ingress)
            let annotations = try Annotations(ingress.metadata.annotations)
            if let key = annotations.unsupportedRestriction {
                container.announce(key + ", so the Ingress answers 501")
                loops.events.record(
                    ingress, .warning, reason: "Rejected",
                    message: "annotation \(key) is not supported by Kubarium; remove it")
                return
            }
            for key in annotations.unsimulated {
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
        table.settings = ControllerSettings(configuration?.list().first)
        for key in table.settings.unsimulated {
            let isRefused = key == table.settings.unsupportedRestriction
            container.announce(
                "the ConfigMap's key \(key)" + (isRefused ? ", so every Ingress answers 501" : ""))
        }
        var served: [IngressObject] = []
        for ingress in ingresses.list().filter(isOwn).oldestFirst {
            do throws(Status) {
                try table.add(ingress)
                served.append(ingress)
            } catch {
                container.announce(
                    "the admission webhook. The Ingress \(ingress.namespacedName) is stored but not served: "
                        + error.message)
            }
        }
        let backends = Set(
            table.servers.values.flatMap { $0.locations + $0.canaries }.map(\.backend))
        proxy.table.value = table
        proxy.endpoints.value = directory.pods(of: backends)
        let text = NginxConfiguration(table: table, endpoints: proxy.endpoints.value).text
        if text != container.process.files.text(Self.file) {
            try container.process.files.put(Self.file, text)
            await container.log("Backend successfully reloaded")
        }
        try await statuses.publish(publishedAddresses, in: served)
    }

    /// The addresses of the Service that `--publish-service` names. Without the flag, this is the node's address.
    private var publishedAddresses: [String] {
        guard let name = container.process.flag("publish-service").last else {
            let node = container.process.network.host ?? container.process.network
            return node.addresses.prefix(1).map(\.description)
        }
        return directory.publishedAddresses(of: name)
    }
}
