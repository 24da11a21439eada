import API
import Encoding
import Simulation

/// The API server's metrics, for `/metrics`.
///
/// Requests of the cluster's components are counted like all others. Durations use the simulated
/// clock. Gauges of objects and open watches are read on each scrape.
///
/// Differs: the API server has metrics only for requests, etcd, watches, webhooks and stored
/// objects, and none for the Go runtime; upstream has about two hundred.
/// Upstream: kubernetes apiserver/pkg/endpoints/metrics/metrics.go.
final class ServerMetrics: Sendable {
    private struct State {
        var requests = MetricFamily(
            "apiserver_request_total", .counter,
            labels: ["code", "component"] + requestLabels,
            help: "[STABLE] Requests that the server has answered, by what they asked for and the "
                + "HTTP status.")
        var durations = MetricFamily(
            "apiserver_request_duration_seconds", .histogram(bounds: latencyBounds),
            labels: ["component"] + requestLabels,
            help: "[STABLE] How long requests took, without watches and other streams.")
        var inFlight = (readOnly: 0, mutating: 0)
        var storageRequests = MetricFamily(
            "etcd_requests_total", .counter, labels: storageLabels,
            help: "[ALPHA] Requests to etcd.")
        var storageDurations = MetricFamily(
            "etcd_request_duration_seconds", .histogram(bounds: latencyBounds),
            labels: storageLabels, help: "[ALPHA] How long etcd took to answer.")
        var deprecated = MetricFamily(
            "apiserver_requested_deprecated_apis", .gauge,
            labels: ["group", "removed_release", "resource", "subresource", "version"],
            help: "[STABLE] Always 1, for each deprecated API that somebody has asked for.")
        var webhooks = WebhookMetrics()
    }
    private let state: Confined<State>
    private let simulation: Simulation
    private let started: SimulatedInstant

    private static let requestLabels = [
        "dry_run", "group", "resource", "scope", "subresource", "verb", "version",
    ]
    private static let storageLabels = ["group", "operation", "resource"]
    /// The bucket bounds in seconds. All other bounds in this type are also in seconds.
    private static let latencyBounds = [
        0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20,
        30, 45, 60,
    ]

    init(_ simulation: Simulation) {
        self.simulation = simulation
        started = simulation.now
        state = Confined(simulation, State())
    }

    // MARK: - Events

    private func seconds(since instant: SimulatedInstant) -> Double {
        instant.duration(to: simulation.now) / .seconds(1)
    }

    private func addInFlight(_ count: Int, _ info: RequestInfo) {
        switch info.verb {
        case "get", "list", "watch": state.value.inFlight.readOnly += count
        default: state.value.inFlight.mutating += count
        }
    }

    func begin(_ info: RequestInfo) { addInFlight(1, info) }

    /// `status` is the HTTP status code of the response.
    func end(_ context: RequestContext, status: Int) {
        let info = context.info
        addInFlight(-1, info)
        let verb = MetricVerb.name(context)
        let isDryRun = context.request.parameter("dryRun") == "All"
        let scope =
            !info.isResourceRequest
            ? ""
            : !info.name.isEmpty ? "resource" : info.namespace.isEmpty ? "cluster" : "namespace"
        let labels = [
            String(status), "apiserver", isDryRun ? "All" : "", info.group, info.resource, scope,
            info.subresource, verb, info.version,
        ]
        let seconds = verb == "WATCH" || verb == "CONNECT" ? nil : seconds(since: context.received)
        let seriesWithCode = MetricFamily.Series(labels)
        let series = MetricFamily.Series(Array(labels.dropFirst()))
        count { state, times in
            state.requests.add(Double(times), to: seriesWithCode)
            if let seconds { state.durations.observe(seconds, in: series, times: times) }
        }
    }

    /// Applies `change` now. If a `Routine` made the request, applies `change` again for each skipped pass.
    private func count(_ change: @escaping @Sendable (inout State, _ times: Int) -> Void) {
        if Peek.isActive { return }
        change(&state.value, 1)
        Routine.pass?.onSkip { [state] in change(&state.value, $0.count) }
    }

    /// `operation` is `get`, `list`, `create`, `update` or `delete`.
    func askedStorage(
        _ operation: String, _ resource: GroupResource, since instant: SimulatedInstant
    ) {
        let series = MetricFamily.Series([resource.group, operation, resource.resource])
        count { [seconds = seconds(since: instant)] state, times in
            state.storageRequests.add(Double(times), to: series)
            state.storageDurations.observe(seconds, in: series, times: times)
        }
    }

    func askedWebhook(
        _ question: WebhookMetrics.Question, _ outcome: WebhookMetrics.Outcome,
        since instant: SimulatedInstant
    ) {
        // Do not skip passes that call a webhook: it may count its calls, or answer differently next time.
        Routine.pass?.preventSkipping()
        state.value.webhooks.count(question, outcome, seconds: seconds(since: instant))
    }

    func askedDeprecated(_ info: RequestInfo) {
        state.value.deprecated.set(
            1, [info.group, "", info.resource, info.subresource, info.version])
    }

    // MARK: - Text

    /// All metric families, including `others`, sorted by name.
    func text(caches: [WatchCache], besides others: [MetricFamily]) -> String {
        let state = state.value
        let levels = state.durations.renamed(
            "apiserver_request_sli_duration_seconds", without: "dry_run",
            help: "[ALPHA] How long requests took, as objectives for the server count it.")
        var inFlight = MetricFamily(
            "apiserver_current_inflight_requests", .gauge, labels: ["request_kind"],
            help: "[STABLE] Requests that are being carried out now.")
        inFlight.set(Double(state.inFlight.readOnly), ["readOnly"])
        inFlight.set(Double(state.inFlight.mutating), ["mutating"])
        let families =
            [
                state.requests, state.durations, levels, inFlight, state.storageRequests,
                state.storageDurations, state.deprecated,
            ] + state.webhooks.families + states(caches) + others
        return MetricFamily.page(families)
    }

    private func states(_ caches: [WatchCache]) -> [MetricFamily] {
        var objects = MetricFamily(
            "apiserver_resource_objects", .gauge, labels: ["group", "resource"],
            help: "[ALPHA] Objects that are stored.")
        var stored = MetricFamily(
            "apiserver_storage_objects", .gauge, labels: ["resource"],
            help: "[STABLE] The same by the resource's full name.")
        var watches = MetricFamily(
            "apiserver_longrunning_requests", .gauge,
            labels: [
                "component", "group", "resource", "scope", "subresource", "verb", "version",
            ],
            help: "[STABLE] Watches that are open.")
        for cache in caches {
            let resource = cache.resource.resource
            let count = Double(cache.count)
            objects.set(count, [resource.group, resource.resource])
            stored.set(count, [resource.groupResource.description])
            for (scope, count) in cache.watcherCounts where count > 0 {
                watches.set(
                    Double(count),
                    [
                        "apiserver", resource.group, resource.resource, scope, "", "WATCH",
                        resource.version,
                    ])
            }
        }
        let version = PathHandler.version["gitVersion"].string ?? ""
        return [objects, stored, watches]
            + MetricFamily.ofProcess(started: started.secondsSinceEpoch, version: version)
    }
}

/// The `verb` label of a request: its HTTP method, or its action where the method is ambiguous.
private enum MetricVerb {
    static func name(_ context: RequestContext) -> String {
        let info = context.info
        guard info.isResourceRequest else { return context.request.method }
        if info.isStream { return "CONNECT" }
        switch info.verb {
        case "get": return "GET"
        case "create": return "POST"
        case "update": return "PUT"
        case "patch":
            let type = context.request.headers["Content-Type"] ?? ""
            return type.hasPrefix("application/apply-patch") ? "APPLY" : "PATCH"
        default: return info.verb.uppercased()
        }
    }
}
