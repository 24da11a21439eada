import API
import Encoding
import Simulation

/// Writes each request, its user and its outcome as a line of JSON.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/filters/audit.go.
/// Differs: all audit events of a request are written when its response starts, so a watch has no
/// `ResponseComplete`. Bodies in protobuf are left out, and the log file is not rotated.
package struct AuditLog: Sendable {
    private let policy: AuditPolicy
    private let write: @Sendable ([UInt8]) async -> Void

    /// Creates a log that passes each line to `write`.
    package init(_ policy: AuditPolicy, write: @escaping @Sendable ([UInt8]) async -> Void) {
        self.policy = policy
        self.write = write
    }

    func record(_ context: RequestContext, _ response: APIResponse, _ simulation: Simulation) async
    {
        guard let rule = policy.rule(for: context.info, by: context.impersonator ?? context.user),
            rule.level != .nothing
        else { return }
        var event = received(
            context, rule.level,
            id: response.headers["Audit-Id"] ?? simulation.random("audit log").uuid())
        await emit(event, rule, context.received, context.received)
        event["stage"] =
            context.info.verb == "watch" && response.status == 200
            ? "ResponseStarted" : "ResponseComplete"
        event["responseStatus"] = ["metadata": [:], "code": .int(Int64(response.status))]
        if rule.level != .metadata {
            if case .value(let value) = context.request.body { event["requestObject"] = value }
            if case .bytes(let bytes) = context.request.body {
                event["requestObject"] = try? JSONParser.parse(bytes)
            }
        }
        if rule.level == .requestResponse {
            if case .value(let value) = response.body { event["responseObject"] = value }
            if case .bytes(let bytes) = response.body {
                event["responseObject"] = try? JSONParser.parse(bytes)
            }
        }
        event["annotations"] = context.decision.map {
            [
                "authorization.k8s.io/decision": $0.isAllowed ? "allow" : "forbid",
                "authorization.k8s.io/reason": .string($0.reason),
            ]
        }
        for (key, value) in context.audit?.all ?? [] { event["annotations"][key] = .string(value) }
        await emit(event, rule, context.received, simulation.now)
    }

    private func received(_ context: RequestContext, _ level: AuditPolicy.Level, id: String)
        -> Value
    {
        let request = context.request
        let info = context.info
        func described(_ user: UserInfo) -> Value {
            ["username": .string(user.username), "groups": .array(user.groups.map(Value.string))]
        }
        var event: Value = [
            "kind": "Event", "apiVersion": "audit.k8s.io/v1", "level": .string(level.rawValue),
            "auditID": .string(id), "stage": "RequestReceived",
            "requestURI": .string(request.target),
            "verb": .string(info.verb), "user": described(context.impersonator ?? context.user),
        ]
        if context.impersonator != nil { event["impersonatedUser"] = described(context.user) }
        event["sourceIPs"] = [.string(request.peer.address)]
        event["userAgent"] = .string(context.userAgent)
        guard info.isResourceRequest else { return event }
        let reference = [
            ("resource", info.resource), ("namespace", info.namespace), ("name", info.name),
            ("apiGroup", info.group), ("apiVersion", info.version),
            ("subresource", info.subresource),
        ]
        event["objectRef"] = .object(
            Object(reference.filter { !$1.isEmpty }.map { ($0, .string($1)) }))
        return event
    }

    private func emit(
        _ event: Value, _ rule: AuditPolicy.Rule, _ received: SimulatedInstant,
        _ now: SimulatedInstant
    ) async {
        guard !rule.omittedStages.contains(event["stage"] ?? .null) else { return }
        var event = event
        event["requestReceivedTimestamp"] = .string(CivilTime(received).rfc3339(fractionDigits: 6))
        event["stageTimestamp"] = .string(CivilTime(now).rfc3339(fractionDigits: 6))
        await write(JSONWriter.compact(event) + [UInt8(ascii: "\n")])
    }
}
