import Userland
import API
import AddOnSupport
import Client
import Encoding
import PodNetwork
import Simulation

/// The data plane of NGINX Gateway Fabric 2.x. It creates a Deployment and a Service in each Gateway's namespace.
///
/// Differs: NGINX Gateway Fabric's proxies ask for their configuration by plain HTTP, without credentials. A change that
/// somebody makes to their Deployment or Service stays until the Gateway or its NginxProxy changes.
struct FabricProvisioner: GatewayDataPlane {
    private let container: AddOnContainer
    private let objects: GatewayObjects
    private let proxies: Informer<NginxProxy>
    private let deployments: Informer<Deployment>
    private let service: NamespacedName
    /// The manifests that were last applied, by object name.
    private let applied: Confined<[NamespacedName: [Value]]>
    /// The configuration of each Gateway, keyed by `NAMESPACE/NAME`.
    private let configurations: Confined<[String: FabricConfiguration]>
    private let changes: WaitQueue

    init(
        _ container: AddOnContainer, _ loops: Operator, _ objects: GatewayObjects,
        behind service: NamespacedName
    ) {
        self.container = container
        self.objects = objects
        self.service = service
        proxies = loops.watch(NginxProxy.self)
        deployments = loops.watch(Deployment.self)
        applied = Confined(container.simulation, [:])
        configurations = Confined(container.simulation, [:])
        changes = WaitQueue(container.simulation)
    }

    var limits: GatewayPlan.Limits {
        GatewayPlan.Limits(sharesProxy: false) { settings($0, in: $1) != nil }
    }

    var sources: [any ChangeSource] { [proxies, deployments] }

    func serve(_ plan: GatewayPlan, of gateways: [Gateway]) async throws {
        configurations.value = Dictionary(
            uniqueKeysWithValues: gateways.map {
                ($0.namespacedName.description, FabricConfiguration($0, plan, objects))
            })
        changes.wakeAll()
        let kept = Set(gateways.map(FabricManifests.name))
        try await remove(deployments, besides: kept)
        try await remove(objects.directory.services, besides: kept)
        for gateway in gateways {
            let ports = Set(plan.listeners(of: gateway).filter(\.isProgrammed).map(\.port)).sorted()
            if ports.isEmpty { continue }
            let manifests = FabricManifests(
                gateway, ports: ports, settings: settings(of: gateway), controller: service)
            for field in manifests.unsimulated { container.announce("an NginxProxy's " + field) }
            // If the objects of one Gateway are rejected, the other Gateways must still be served.
            do { try await apply(manifests, as: FabricManifests.name(of: gateway)) } catch {
                await container.log(
                    "Cannot provision", ["gateway": gateway.namespacedName, "err": error.message])
                if !(400..<500).contains(error.code) { throw error }
            }
        }
    }

    func entrance(of gateway: Gateway) -> (addresses: [String], isReady: Bool) {
        let name = FabricManifests.name(of: gateway)
        guard let service = objects.directory.services.get(name) else { return ([], false) }
        let backends = Set(service.spec.ports.map { Backend(service: name, port: String($0.port)) })
        return (
            service.publishedAddresses,
            objects.directory.pods(of: backends).values.contains { !$0.isEmpty }
        )
    }

    /// Answers `/NAMESPACE/NAME?DIGEST` with the named Gateway's configuration. The response waits until the
    /// configuration's digest differs from DIGEST.
    func answerAgents() async throws {
        try await container.serve(on: 8443) { request, _ in
            let (name, known) = String(request.target.dropFirst()).splitOnce("?") ?? ("", "")
            while true {
                if let found = configurations.value[name], found.digest != known {
                    return .text(found.text).repeatable
                }
                guard (try? await changes.wait()) != nil else { return HTTPResponse(status: 204) }
            }
        }
    }

    // MARK: - Settings

    /// The settings of the Gateway's class, overlaid with the Gateway's own settings.
    private func settings(of gateway: Gateway) -> Value {
        let own = objects.classes.get(name: gateway.value["spec"].text("gatewayClassName"))
        let reference: Value? = (own?.value)["spec"]["parametersRef"]
        let ofClass = settings(reference, in: reference.text("namespace"))
        let ofGateway = settings(
            gateway.value["spec"]["infrastructure"]["parametersRef"], in: gateway.metadata.namespace
        )
        return (ofClass ?? [:]).overlaid(with: ofGateway ?? [:])
    }

    private func settings(_ reference: Value?, in namespace: String) -> Value? {
        guard reference.text("kind") == NginxProxy.kind else { return nil }
        return proxies.get(namespace: namespace, name: reference.text("name")).map {
            $0.value["spec"] ?? [:]
        }
    }

    // MARK: - Objects

    private func apply(_ manifests: FabricManifests, as name: NamespacedName) async throws(Status) {
        let wanted = [manifests.deployment, manifests.service]
        let exist = deployments.get(name) != nil && objects.directory.services.get(name) != nil
        guard applied.value[name] != wanted || !exist else { return }
        let client = container.client
        let paths = [
            client.path(of: Deployment.self, namespace: name.namespace, name: name.name),
            client.path(of: Service.self, namespace: name.namespace, name: name.name),
        ]
        for (path, object) in zip(paths, wanted) {
            _ = try await client.value(
                "PATCH", path,
                query: [("fieldManager", "nginx-gateway-fabric"), ("force", "true")],
                body: object, contentType: MediaType.applyPatch)
        }
        applied.value[name] = wanted
    }

    /// Deletes the objects that this controller created, except those in `kept`. This is needed
    /// when a Gateway moves to another class.
    private func remove<Kind>(_ informer: Informer<Kind>, besides kept: Set<NamespacedName>)
        async throws
    {
        for object in informer.list()
        where FabricManifests.isMade(object, by: service) && !kept.contains(object.namespacedName) {
            applied.value[object.namespacedName] = nil
            do {
                try await container.client.delete(
                    Kind.self, namespace: object.metadata.namespace, name: object.metadata.name)
            } catch {
                if error.reason != .notFound { throw error }
            }
        }
    }
}
