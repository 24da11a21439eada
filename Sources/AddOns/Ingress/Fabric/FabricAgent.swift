import API
import AddOnSupport
import Client
import Digests
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// The configuration that the NGINX Gateway Fabric 2.x controller sends to a Gateway's proxies. It contains the
/// backends' pods and the objects from which the Gateway's plan is computed.
struct FabricConfiguration: Sendable {
    /// The configuration as JSON.
    let text: String

    var digest: String { Digest.md5.hex(Array(text.utf8)) }

    init(_ gateway: Gateway, _ plan: GatewayPlan, _ objects: GatewayObjects) {
        let listeners = plan.listeners(of: gateway)
        let names = Set(listeners.flatMap(\.routes).map(\.name))
        let routes = objects.routes.list().oldestFirst.filter { names.contains($0.namespacedName) }
        let pods = objects.directory.pods(of: GatewayPlan.backends(of: listeners)).sorted {
            Self.key($0.key) < Self.key($1.key)
        }
        let secrets = listeners.flatMap { $0.spec["tls"].list("certificateRefs") }.compactMap {
            objects.secrets.get(
                namespace: $0["namespace"].string ?? gateway.metadata.namespace,
                name: $0.text("name"))
        }
        let whole: Value = [
            "gateways": plan.refusals[gateway.namespacedName] == nil ? [gateway.value] : [],
            "routes": .array(routes.map(\.value)),
            "grants": .array(objects.grants.list().map(\.value)),
            "secrets": .array(secrets.map(\.value)),
            "namespaces": .array(
                routes.compactMap { objects.namespaces.get(name: $0.metadata.namespace)?.value }),
            "services": .array(
                pods.compactMap { objects.directory.services.get($0.key.service)?.value }),
            "pods": .object(
                Object(pods.map { (Self.key($0.key), .array($0.value.map(Value.string))) })),
        ]
        text = JSONWriter.text(whole)
    }

    fileprivate init(text: String) { self.text = text }

    private static func key(_ backend: Backend) -> String { "\(backend.service):\(backend.port)" }

    fileprivate func read() throws -> (
        plan: GatewayPlan, pods: [Backend: [String]], secrets: [NamespacedName: Secret]
    ) {
        let whole = try JSONParser.parse(text)
        func named<Kind: APIObject>(_: Kind.Type, _ list: String) -> [NamespacedName: Kind] {
            Dictionary(whole.list(list).map { Kind($0) }.map { ($0.namespacedName, $0) }) {
                first, _ in first
            }
        }
        let secrets = named(Secret.self, "secrets")
        let services = named(Service.self, "services")
        let namespaces = named(Namespace.self, "namespaces")
        let around = GatewayPlan.Surroundings(
            grants: whole.list("grants").map(ReferenceGrant.init), service: { services[$0] },
            secret: { secrets[$0] },
            labels: { namespaces[NamespacedName(namespace: "", name: $0)]?.metadata.labels ?? [:] })
        let plan = GatewayPlan(
            whole.list("gateways").map(Gateway.init), whole.list("routes").map(HTTPRoute.init),
            around,
            GatewayPlan.Limits(sharesProxy: false) { _, _ in true })
        let pods = plan.backends.map { ($0, whole["pods"].texts(Self.key($0))) }
        return (plan, Dictionary(uniqueKeysWithValues: pods), secrets)
    }
}

/// The proxy of one Gateway in NGINX Gateway Fabric 2.x. It has no access to the API server, and
/// serves its last configuration while the controller is unavailable.
enum FabricAgent {
    static let healthPort = 8081
    /// How often the proxy checks that the controller is still running.
    private static let checkPeriod = Duration.seconds(240)

    static func run(_ container: AddOnContainer) async throws {
        let secrets = Confined(container.simulation, [NamespacedName: Secret]())
        let isConfigured = Confined(container.simulation, false)
        let proxy = GatewayProxy(container) { secrets.value[$0] }
        defer { proxy.close() }
        try await together([
            {
                try await container.serve(on: healthPort) { _, _ in
                    .health(isHealthy: isConfigured.value, "")
                }
            },
            {
                try await follow(container) { configuration in
                    let read = try configuration.read()
                    secrets.value = read.secrets
                    proxy.take(read.plan, pods: read.pods)
                    await proxy.listen()
                    isConfigured.value = true
                }
            },
        ])
    }

    /// Returns when the controller stops serving the configuration with `digest`. This polling is
    /// needed because a pending request does not fail when the controller's node is switched off.
    private static func waitForLoss(of digest: String, at url: String, _ container: AddOnContainer)
        async throws(CancellationError)
    {
        let checks = Routine(container.simulation, every: checkPeriod)
        var isSame = true
        while isSame {
            try await checks.awaitPass()
            await checks.runPass {
                let body = try? await container.web.get(url).body
                let text = String(decoding: body ?? [], as: UTF8.self)
                isSame = FabricConfiguration(text: text).digest == digest
                return isSame ? .repeats : .changed
            }
        }
    }

    /// Calls `take` with each new configuration, until the task is cancelled.
    private static func follow(
        _ container: AddOnContainer, _ take: (FabricConfiguration) async throws -> Void
    ) async throws {
        let process = container.process
        let url =
            "http://\(process.flag("controller").last ?? "")/\(process.flag("gateway").last ?? "")?"
        var known = ""
        var backoff = Backoff.reflector
        while true {
            do {
                // The controller answers this request immediately, so it fails quickly if the
                // controller is down.
                let response = try await container.web.get(url)
                let configuration = FabricConfiguration(
                    text: String(decoding: response.body, as: UTF8.self))
                if configuration.digest != known { try await take(configuration) }
                known = configuration.digest
                backoff.reset()
                try await together([
                    { [known] in
                        _ = try await WebClient(process: process, limit: .seconds(Int32.max))
                            .get(url + known)
                    },
                    { [known] in try await waitForLoss(of: known, at: url, container) },
                ])
            } catch {
                try Task.checkCancellation()
                await container.log("Cannot reach the controller", ["err": "\(error)"])
                try await container.simulation.sleep(for: backoff.next())
            }
        }
    }
}
