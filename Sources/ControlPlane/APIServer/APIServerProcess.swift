package import API
import Encoding
package import Etcd
import Kinds
import PKI
package import Simulation

/// The API server: every read and write of the cluster's state goes through it.
///
/// ```
/// request ─▶ authentication ─▶ (impersonation) ─▶ authorization ─▶ path or resource handler
///              who is it?                          allowed?           │
///                                                                     ▼
///   response ◀─ encoding ◀─ storage ◀─ validation ◀─ admission ◀─ decoding
///                             etcd ─▶ watch cache ─▶ watchers
/// ```
/// A component in this process calls `handle` exactly as the gateway does for a real socket.
///
/// Read next, in this order: `Handlers/ResourceHandler`, `Registry/ResourceStore` and its verbs,
/// `Watch/CacheFeed` and `Watch/WatchCache`.
package final class APIServerProcess: APITransport {
    package let name = "kube-apiserver"
    package let simulation: Simulation
    package let configuration: Configuration
    package let registry: Registry
    private let store: any KeyValueStore
    private let authenticator: Authenticator
    private let authorizer: any Authorizer
    private let resources: ResourceHandler
    private let paths: PathHandler
    private let flows: FlowControl
    private let writer: ResponseWriter
    private let service: KubernetesService
    private let customResources: CustomResources
    private let aggregator: Aggregator
    private let controllers: [any ServerController]
    private let identityLease: IdentityLease
    /// Traces of the most recent user requests.
    package let traces: TraceRecorder
    package let disturbances: Disturbances
    private let isReady: Confined<Bool>
    private let readiness: WaitQueue

    package init(
        simulation: Simulation, store: any KeyValueStore, configuration: Configuration,
        kubelets: any KubeletConnection = NoKubelets(),
        webhooks: any WebhookTransport = NoWebhooks(), traces: TraceRecorder? = nil
    ) {
        self.simulation = simulation
        self.store = store
        self.configuration = configuration
        let registry = Registry(
            simulation, store: store, eventTimeToLive: configuration.eventTimeToLive,
            encryption: configuration.encryption)
        self.registry = registry
        disturbances = Disturbances(registry)
        let serviceRange = AddressRange(cidr: configuration.serviceCIDR)
        if let definitions = configuration.extensionDefinitions {
            ExtensionResources.register(definitions, in: registry)
        } else {
            ServedResources.register(configuration.catalog, in: registry)
        }

        customResources = CustomResources(registry, webhooks: webhooks)
        customResources.follow()
        aggregator = Aggregator(registry, connection: kubelets)
        aggregator.follow()
        controllers = [
            LocalAPIServices(registry), APIServiceAvailability(registry, aggregator: aggregator),
            PolicyTypeChecking(registry), DanglingSchemas(registry),
            ServiceRanges(registry, cidr: configuration.serviceCIDR), ClusterIPs(registry),
        ]
        for controller in controllers { controller.follow() }
        identityLease = IdentityLease(registry, hostname: configuration.hostname)

        let index = RBACIndex(registry)
        index.follow()
        let issuer = TokenIssuer(
            simulation: simulation, key: configuration.tokenKey, issuer: configuration.issuer,
            publicKeys: configuration.tokenPublicKeys,
            extendsExpiration: configuration.extendsTokenExpiration)
        let tokens = TokenAuthenticator(simulation, registry: registry, issuer: issuer)
        authenticator = Authenticator(configuration, registry: registry, tokens: tokens)
        let authorizer = AuthorizerUnion(
            configuration.authorizationModes.map { $0.authorizer(registry, index) })
        self.authorizer = authorizer
        self.traces = traces ?? TraceRecorder(simulation)
        registry.setAdmission(
            configuration.extensionDefinitions != nil
                ? []
                : AdmissionRegistry.plugins(
                    AdmissionRegistry.Parts(
                        registry: registry, authorizer: authorizer, rules: index,
                        addresses: serviceRange.map {
                            ServiceAddresses(range: $0, nodePorts: configuration.nodePorts)
                        }, webhooks: webhooks, tolerationSeconds: configuration.tolerationSeconds),
                    enable: configuration.enableAdmissionPlugins,
                    disable: configuration.disableAdmissionPlugins))
        let writer = ResponseWriter(
            simulation: simulation, random: simulation.random("audit"))
        self.writer = writer
        resources = ResourceHandler(
            registry: registry, writer: writer,
            subresources: SubresourceHandler(
                registry: registry, writer: writer, simulation: simulation, kubelets: kubelets,
                issuer: issuer, authorizer: authorizer),
            reviews: ReviewHandler(
                registry: registry, writer: writer, simulation: simulation,
                authorizer: authorizer, tokens: tokens, issuer: configuration.issuer, rules: index,
                createdFields: Confined(simulation, [:])))
        flows = FlowControl(registry)
        paths = PathHandler(
            writer: writer, configuration: configuration, feed: registry.feed, registry: registry,
            flows: flows,
            documents: OpenAPIDocuments(registry, writer: writer),
            discovery: DiscoveryCache(
                registry, serverAddress: "\(configuration.advertiseAddress):\(configuration.port)"))
        service = KubernetesService(
            registry: registry, store: store, configuration: configuration,
            clusterIP: serviceRange?.first ?? "10.96.0.1")
        isReady = Confined(simulation, false)
        readiness = WaitQueue(simulation)
    }

    // MARK: - Life

    /// Runs until the task is cancelled: fills the caches, creates any missing built-in objects,
    /// then serves.
    package func run() async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await self.registry.feed.run() }
            group.addTask { await self.registry.feed.sendBookmarks() }
            group.addTask { await self.customResources.run() }
            group.addTask {
                await Compactor(
                    simulation: self.simulation, store: self.store, feed: self.registry.feed
                ).run()
            }
            group.addTask {
                await self.bootstrap()
                await withTaskGroup(of: Void.self) { group in
                    group.addTask { await self.service.run() }
                    for controller in self.controllers { group.addTask { await controller.run() } }
                    group.addTask { await self.identityLease.run() }
                    group.addTask { await self.identityLease.collectExpired() }
                }
            }
        }
        isReady.value = false
    }

    /// Returns once the server answers requests.
    package func waitUntilReady() async throws(CancellationError) {
        while !isReady.value { try await readiness.wait() }
    }

    /// Whether the caches receive updates from etcd. Updates stop when the server's etcd member has no leader.
    package var followsStore: Bool { registry.feed.isRunning }

    /// Makes all watching clients list again. Call it when etcd's data has been replaced.
    package func expireWatches() { registry.feed.expireWatches() }

    /// Creates the objects that every cluster has, and retries until etcd accepts them.
    private func bootstrap() async {
        while !Task.isCancelled {
            do {
                while !registry.feed.isRunning { try await simulation.sleep(for: .milliseconds(1)) }
                for object in ServedResources.bootstrapObjects + LocalAPIServices.builtIn {
                    try await registry.ensure(object, as: BootstrapPolicy.manager(of: object))
                }
                try await registry.ensure(LegacyTokens.tracking(since: simulation.now))
                try await service.reconcile()
                if let information = AuthenticationInfo.configMap(configuration) {
                    try await registry.ensure(information)
                }
                try await registry.feed.waitUntilFresh()
                isReady.value = true
                readiness.wakeAll()
                return
            } catch is CancellationError {
                return
            } catch {
                do { try await simulation.sleep(for: .seconds(1)) } catch { return }
            }
        }
    }

    // MARK: - Requests

    package func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        if Task.isCancelled { throw .cancelled }
        return await handle(request)
    }

    /// Handles one request. Any failure is returned as a `Status` in the response.
    package func handle(_ request: APIRequest) async -> APIResponse {
        var context = RequestContext(request, simulation)
        guard let work = TypedWork.current, !work.isInServer else {
            if request.method != "GET", let actor = request.headers["Kubarium-Actor"] {
                context.trace = traces.begin(context, ofActor: actor)
            }
            return await respond(&context)
        }
        context.trace = traces.begin(context, run: work.run)
        let response = await work.inServer { await respond(&context) }
        let effect = context.effect(status: response.status, of: work)
        TypedWork.report(.request(effect))
        TypedWork.note(.request(effect, trace: context.trace))
        return response
    }

    private func respond(_ context: inout RequestContext) async -> APIResponse {
        let request = context.request
        if configuration.audit != nil { context.audit = AuditAnnotations(simulation) }
        registry.metrics.begin(context.info)
        var response: APIResponse
        do throws(Status) {
            response = try await answer(&context)
            if response.status < 400 { recordEnd(of: context, failure: nil) }
        } catch {
            recordEnd(of: context, failure: error)
            if error.code == 401 {
                context.record("authentication", "nobody knows these credentials")
            }
            context.record("error", error.message)
            response = writer.error(error, for: request)
        }
        for warning in context.warnings.headers { response.headers.append("Warning", warning) }
        context.trace?.end(status: response.status, isAllowed: context.decision?.isAllowed)
        registry.metrics.end(context, status: response.status)
        if Peek.isActive { return response }
        await configuration.audit?.record(context, response, simulation)
        // Unauthenticated and in-process requests skip flow control.
        guard response.status != 401, request.headers["Accept"] != MediaType.valueTree else {
            return response
        }
        flows.count(context, &response.headers)
        return response
    }

    private func recordEnd(of context: RequestContext, failure: Status?) {
        guard context.trace != nil, context.info.isResourceRequest,
            let resource = registry.resource(context.info.groupVersionResource)
        else { return }
        context.recordEnd(at: resource, failure: failure)
    }

    private func answer(_ context: inout RequestContext) async throws(Status) -> APIResponse {
        let request = context.request
        guard URLQuery.decode(request.path) != nil else {
            return writer.text("400 Bad Request", status: 400)
        }
        try context.checkTimeout()
        if case .bytes(let bytes) = request.body,
            bytes.count > APIServerDefaults.maxRequestBodyBytes
        {
            throw .tooLarge("limit is \(APIServerDefaults.maxRequestBodyBytes)")
        }
        context.user = try await authenticator.authenticate(request)
        context.recordUser("authentication")
        if let problem = Impersonation.problem(request.headers) {
            // Upstream's HTTP filters return internal errors as plain text.
            let target = GoText.quoted(request.path)
            return writer.text("Internal Server Error: \(target): \(problem)\n", status: 500)
        }
        let impersonation = Impersonation(authorizer: authorizer)
        if let user = try await impersonation.user(context) {
            context.impersonator = context.user
            context.user = user
            context.recordUser("impersonation")
        }
        guard let limit = flows.limit(of: context) else { return try await serve(&context) }
        guard await flows.seats.take(limit) else {
            context.hasNoSeat = true
            context.record("flow control", "the priority level \(limit.level) has no free seat")
            var response = writer.text("Too many requests, please try again later.\n", status: 429)
            response.headers["Retry-After"] = "1"
            return response
        }
        defer { flows.seats.release(limit) }
        context.record("flow control", "takes a seat of the priority level \(limit.level)")
        try? await simulation.sleep(for: APIServerDefaults.seatTime)
        return try await serve(&context)
    }

    /// Authorizes a request whose user is known, and passes it to its handler.
    private func serve(_ context: inout RequestContext) async throws(Status) -> APIResponse {
        let request = context.request
        let info = context.info
        var question = AccessRequest(user: context.user, info: info)
        question.fieldSelector = request.parameter("fieldSelector") ?? ""
        let decision = authorizer.decide(question)
        context.decision = decision
        guard decision.isAllowed else {
            context.record("authorization", "no rule allows it")
            let refusal = Status.forbidden(
                info, user: context.user.username, why: decision.reason)
            context.record("error", refusal.message)
            var response = writer.error(refusal, for: request)
            response.headers["X-Content-Type-Options"] = "nosniff"
            return response
        }
        context.record(
            "authorization",
            decision.reason.isEmpty ? "allowed" : decision.reason)
        if let rival = disturbances.takeRival(of: info) { await rival() }
        if let response = try await aggregator.respond(context) { return response }
        guard info.isResourceRequest else { return try await paths.handle(context) }
        let resource = registry.resource(info.groupVersionResource)
        // A built-in resource is handled at once. The checks that follow apply only to unknown and custom resources.
        if let resource, resource.custom == nil { return try await resources.handle(context) }
        if resource == nil {
            // A CustomResourceDefinition that was just established may not have reached the caches yet.
            _ = try? await registry.feed.becomesFresh()
        }
        guard registry.hasRouter(for: info.groupVersionResource.groupVersion),
            configuration.extensionDefinitions != nil || registry.isDefined(info)
        else {
            return writer.text("404 page not found\n", status: 404)
        }
        return try await resources.handle(context)
    }
}
