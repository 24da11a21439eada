import API
import AddOnSupport
import Client
import Encoding
import Simulation

/// The proxies that carry the requests of a controller's Gateways.
protocol GatewayDataPlane: Sendable {
    var limits: GatewayPlan.Limits { get }
    /// The informers that the data plane needs in addition to the controller's informers.
    var sources: [any ChangeSource] { get }

    /// Configures the proxies to serve `plan`, which was computed for `gateways`.
    func serve(_ plan: GatewayPlan, of gateways: [Gateway]) async throws
    /// The addresses at which clients reach a Gateway, and whether a proxy answers at those addresses.
    func entrance(of gateway: Gateway) -> (addresses: [String], isReady: Bool)
}

/// The informers for all kinds that a Gateway controller reads.
struct GatewayObjects: Sendable {
    let classes: Informer<GatewayClass>
    let gateways: Informer<Gateway>
    let routes: Informer<HTTPRoute>
    let grants: Informer<ReferenceGrant>
    let namespaces: Informer<Namespace>
    let secrets: Informer<Secret>
    let directory: ServiceDirectory

    init(_ loops: Operator, directory: ServiceDirectory, secrets: Informer<Secret>) {
        classes = loops.watch(GatewayClass.self)
        gateways = loops.watch(Gateway.self)
        routes = loops.watch(HTTPRoute.self)
        grants = loops.watch(ReferenceGrant.self)
        namespaces = loops.watch(Namespace.self)
        self.directory = directory
        self.secrets = secrets
    }

    fileprivate var sources: [any ChangeSource] {
        [classes, gateways, routes, grants, namespaces, secrets] + directory.sources
    }
}

/// Watches one controller's Gateways and their HTTPRoutes, passes them to a data plane, and writes their status.
///
/// Differs: of the Gateway API, only HTTPRoutes on HTTP and HTTPS listeners act. Other routes get no status and carry
/// no request. A BackendTLSPolicy is refused by name. A listener shows its first certificate.
struct GatewayController: Sendable {
    /// The controller's name, as it appears in the `controllerName` of a GatewayClass.
    let name: String
    let container: AddOnContainer
    let objects: GatewayObjects
    let dataPlane: any GatewayDataPlane

    func start(in loops: Operator) {
        let statuses = StatusWriter(container)
        loops.sync(on: objects.sources + dataPlane.sources) { try await sync(statuses) }
    }

    private func sync(_ statuses: StatusWriter) async throws {
        func write(_ object: some APIObject, _ make: (GatewayStatus) -> Value) async throws {
            let status = make(
                GatewayStatus(
                    object: object.value, now: CivilTime(container.simulation.now).rfc3339))
            try await statuses.write(status, of: object, isBlank: object.value["status"] == nil)
        }
        let around = GatewayPlan.Surroundings(
            grants: objects.grants.list(), service: objects.directory.services.get,
            secret: objects.secrets.get,
            labels: { objects.namespaces.get(name: $0)?.metadata.labels ?? [:] })
        let classes = objects.classes.list().filter {
            $0.value["spec"]["controllerName"].string == name
        }
        let gateways = objects.gateways.list().oldestFirst.filter {
            classes.map(\.metadata.name).contains($0.value["spec"].text("gatewayClassName"))
        }
        let routes = objects.routes.list().oldestFirst
        let plan = GatewayPlan(gateways, routes, around, dataPlane.limits)
        for reference in classes.compactMap({ $0.value["spec"]["parametersRef"] })
        where !dataPlane.limits.hasParameters(reference, reference.text("namespace")) {
            container.announce("a GatewayClass's parametersRef to \(reference.text("name"))")
        }
        for gap in plan.gaps { container.announce(gap) }
        try await dataPlane.serve(plan, of: gateways)
        for own in classes { try await write(own, \.ofClass) }
        for gateway in gateways {
            let (addresses, isReady) = dataPlane.entrance(of: gateway)
            try await write(gateway) { status in
                plan.refusals[gateway.namespacedName].map(status.ofGateway(refusal:))
                    ?? status.ofGateway(
                        plan.listeners(of: gateway), addresses: addresses, isReady: isReady)
            }
        }
        for route in routes {
            let attachments = plan.attachments[route.namespacedName] ?? []
            let hasOwn = route.value["status"].list("parents").contains {
                $0.text("controllerName") == name
            }
            if attachments.isEmpty, !hasOwn { continue }
            try await write(route) { $0.ofRoute(attachments, controller: name) }
        }
    }

}
