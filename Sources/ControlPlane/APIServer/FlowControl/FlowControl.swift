import API
import Encoding
import Simulation

/// Classifies requests into flows, and finds each request's `SeatLimit`. The flows are reported in two response
/// headers, in metrics and in the `FlowControlDump` tables.
///
/// Differs: only the priority levels that users have made or taken over queue and reject requests. A level has one
/// queue, and borrows seats only up to `borrowingLimitPercent`. The metrics omit waiting requests and those of components.
///
/// Upstream: kubernetes apiserver/pkg/util/flowcontrol.
/// Source: a recording of Kubernetes 1.36.
final class FlowControl: Sendable {
    /// A flow schema and the priority level that it refers to.
    struct Flow: Hashable, Sendable {
        var schema: String
        var level: String

        init(_ object: Value) {
            schema = object["metadata"]["name"].string ?? ""
            level = object["spec"]["priorityLevelConfiguration"]["name"].string ?? ""
        }
    }
    private let registry: Registry
    /// How many requests each flow has had so far.
    private let dispatched: Confined<[Flow: Int]>
    private let rejected: Confined<[Flow: Int]>
    let seats: Seats
    /// The flow schemas in matching order; nil after a change, until they are sorted again.
    private let routes: Confined<[Route]?>

    /// A flow schema, with the data that is reported for each matching request.
    private struct Route: Sendable {
        let schema: Value
        let flow: Flow
        let schemaUID: String
        /// Nil if the priority level does not exist.
        let levelUID: String?
        let limit: SeatLimit?
    }

    init(_ registry: Registry) {
        self.registry = registry
        dispatched = Confined(registry.simulation, [:])
        rejected = Confined(registry.simulation, [:])
        seats = Seats(registry.simulation)
        routes = Confined(registry.simulation, nil)
        for resource in [Self.schemas, Self.levels] {
            registry.store(resource)?.cache.onChange { [routes] _ in routes.value = nil }
        }
    }

    private static let schemas = resource("flowschemas")
    private static let levels = resource("prioritylevelconfigurations")

    private static func resource(_ name: String) -> GroupVersionResource {
        GroupVersionResource(
            group: "flowcontrol.apiserver.k8s.io", version: "v1", resource: name)
    }

    var levels: [Value] { registry.cachedList(Self.levels) }

    private var allRoutes: [Route] {
        if let known = routes.value { return known }
        let all = FlowSchemaMatch.sorted(registry.cachedList(Self.schemas)).map(route)
        routes.value = all
        return all
    }

    private func route(of context: RequestContext) -> Route? {
        let match = FlowSchemaMatch(user: context.user, info: context.info)
        return allRoutes.first { match.matches($0.schema) }
    }

    private func route(through schema: Value) -> Route {
        let flow = Flow(schema)
        let level = registry.cached(Self.levels, name: flow.level)
        return Route(
            schema: schema, flow: flow, schemaUID: schema["metadata"]["uid"].string ?? "",
            levelUID: level["metadata"]["uid"].string,
            limit: level.flatMap { SeatLimit($0, nominalSeats: Int(nominalSeats(of: $0))) })
    }

    /// The seat limit for a request; nil if the request needs no seat, as with a watch.
    func limit(of context: RequestContext) -> SeatLimit? {
        guard allRoutes.contains(where: { $0.limit != nil }), !context.info.isStream,
            context.info.verb != "watch", !Peek.isActive
        else { return nil }
        return route(of: context)?.limit
    }

    /// The flow of a request; nil if no schema matches it.
    func flow(of context: RequestContext) -> Flow? { route(of: context)?.flow }

    /// Counts a completed request, and names its flow schema and priority level in the response
    /// headers. Streams are not counted.
    func count(_ context: RequestContext, _ headers: inout HTTPHeaders) {
        guard !context.info.isStream, let route = route(of: context), let level = route.levelUID
        else { return }
        (context.hasNoSeat ? rejected : dispatched).value[route.flow, default: 0] += 1
        headers.append("X-Kubernetes-Pf-Flowschema-Uid", route.schemaUID)
        headers.append("X-Kubernetes-Pf-Prioritylevel-Uid", level)
    }

    /// The number of requests that a priority level has dispatched.
    func dispatched(in level: String) -> Int {
        dispatched.value.reduce(0) { $0 + ($1.key.level == level ? $1.value : 0) }
    }

    /// The number of requests that a priority level has rejected for lack of a seat.
    func rejected(in level: String) -> Int {
        rejected.value.reduce(0) { $0 + ($1.key.level == level ? $1.value : 0) }
    }

    // MARK: - Metrics

    /// The flow control metrics. `asking` is the flow of the `/metrics` request itself, which is still running.
    func metrics(asking: Flow?) -> [MetricFamily] {
        let labels = ["flow_schema", "priority_level"]
        var requests = MetricFamily(
            "apiserver_flowcontrol_dispatched_requests_total", .counter, labels: labels,
            help: "[BETA] Requests that flow control has let through.")
        var executing = MetricFamily(
            "apiserver_flowcontrol_current_executing_requests", .gauge, labels: labels,
            help: "[BETA] Requests that are being carried out now.")
        var queued = MetricFamily(
            "apiserver_flowcontrol_current_inqueue_requests", .gauge, labels: labels,
            help: "[BETA] Requests that wait in a queue.")
        for (flow, count) in dispatched.value {
            let names = [flow.schema, flow.level]
            requests.set(Double(count), names)
            executing.set(flow == asking ? 1 : 0, names)
            queued.set(0, names)
        }
        var rejections = MetricFamily(
            "apiserver_flowcontrol_rejected_requests_total", .counter, labels: labels + ["reason"],
            help: "[BETA] Requests that flow control has rejected.")
        for (flow, count) in rejected.value {
            let response = registry.cached(Self.levels, name: flow.level)["spec"]["limited"][
                "limitResponse"]
            let reason = response["type"] == "Queue" ? "queue-full" : "concurrency-limit"
            rejections.set(Double(count), [flow.schema, flow.level, reason])
        }
        return [requests, executing, queued] + (rejected.value.isEmpty ? [] : [rejections])
            + seatMetrics
    }

    /// The concurrency limit of each priority level, which is its share of all seats. Seats are not
    /// lent here, so the current limit equals the nominal limit.
    ///
    /// Upstream: kubernetes apiserver/pkg/util/flowcontrol/apf_controller.go.
    private var seatMetrics: [MetricFamily] {
        var nominal = MetricFamily(
            "apiserver_flowcontrol_nominal_limit_seats", .gauge, labels: ["priority_level"],
            help: "[BETA] Requests of a priority level that may be carried out at the same time.")
        var current = MetricFamily(
            "apiserver_flowcontrol_current_limit_seats", .gauge, labels: ["priority_level"],
            help: "[ALPHA] The same with what is borrowed from other levels and lent to them.")
        for level in levels {
            let name = level["metadata"]["name"].string ?? ""
            nominal.set(nominalSeats(of: level), [name])
            current.set(nominalSeats(of: level), [name])
        }
        return [nominal, current]
    }

    private func nominalSeats(of level: Value) -> Double {
        func shares(_ level: Value) -> Double {
            let settings = level["spec"]["limited"] ?? level["spec"]["exempt"]
            return Double(settings["nominalConcurrencyShares"].int ?? 0)
        }
        let sum = levels.map(shares).reduce(0, +)
        let part = sum > 0 ? shares(level) / sum : 0
        return (APIServerDefaults.requestsInFlightMax * part).rounded(.up)
    }
}
