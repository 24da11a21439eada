import API

/// Builds the status of one object from the results of a `GatewayPlan`.
struct GatewayStatus {
    let object: Value
    /// The current time in RFC 3339 format.
    let now: String

    private var old: Value? { object["status"] }

    var ofClass: Value { ["conditions": [condition("Accepted", nil, among: old)]] }

    /// The status of a Gateway that is rejected entirely.
    func ofGateway(refusal: Objection) -> Value {
        [
            "addresses": [], "listeners": [],
            "conditions": [
                condition("Accepted", refusal, among: old),
                condition("Programmed", Objection("Invalid", refusal.message), among: old),
            ],
        ]
    }

    /// The status of an accepted Gateway. `isReady` says whether the Gateway's proxy is running.
    func ofGateway(_ listeners: [GatewayPlan.Listener], addresses: [String], isReady: Bool) -> Value
    {
        let pending = isReady ? nil : Objection("Pending", "no pod of its proxy is ready yet")
        let invalid = listeners.filter { !$0.isProgrammed }.map { $0.spec.text("name") }
        let message = "invalid listeners: " + invalid.joined(separator: ", ")
        let isDead = invalid.count == listeners.count
        var accepted = condition(
            "Accepted", isDead ? Objection("ListenersNotValid", message) : nil, among: old)
        if !invalid.isEmpty {
            accepted["reason"] = "ListenersNotValid"
            accepted["message"] = .string(message)
        }
        return [
            "addresses": .array(addresses.map { ["type": "IPAddress", "value": .string($0)] }),
            "conditions": [
                accepted,
                condition(
                    "Programmed", isDead ? Objection("Invalid", message) : pending, among: old),
            ],
            "listeners": .array(listeners.map(entry)),
        ]
    }

    /// The status of a route. The entries of other controllers are kept.
    func ofRoute(_ attachments: [GatewayPlan.Attachment], controller: String) -> Value {
        let others = old.list("parents").filter { $0.text("controllerName") != controller }
        let own = attachments.map { attachment -> Value in
            let before = old.list("parents").first { $0["parentRef"] == attachment.parent }
            let partial =
                attachment.dropped.map {
                    [condition("PartiallyInvalid", is: true, $0, among: before)]
                } ?? []
            return [
                "parentRef": attachment.parent, "controllerName": .string(controller),
                "conditions": .array(
                    [
                        condition("Accepted", attachment.refusal, among: before),
                        condition("ResolvedRefs", attachment.unresolved, among: before),
                    ] + partial),
            ]
        }
        // All controllers must use the same order, or two of them would rewrite each other's list forever.
        let all = (others + own).sorted { $0.text("controllerName") < $1.text("controllerName") }
        return ["parents": .array(all)]
    }

    private func entry(_ listener: GatewayPlan.Listener) -> Value {
        let before = old.list("listeners").first { $0["name"] == listener.spec["name"] }
        let cause = listener.isProgrammed ? nil : listener.refusal ?? listener.unresolved
        let kinds = listener.supportedKinds.map {
            Value(stringMap: ["group": HTTPRoute.resource.group, "kind": $0])
        }
        return [
            "name": listener.spec["name"] ?? "",
            "attachedRoutes": Value(count: listener.routes.count),
            "supportedKinds": .array(kinds),
            "conditions": [
                condition("Accepted", listener.refusal, among: before),
                condition(
                    "Programmed", cause.map { Objection("Invalid", $0.message) }, among: before),
                condition("ResolvedRefs", listener.unresolved, among: before),
                condition(
                    "Conflicted", is: listener.isConflicted,
                    listener.isConflicted ? listener.refusal : Objection("NoConflicts", ""),
                    among: before),
            ],
        ]
    }

    /// Builds a condition. If `holds` is nil, the condition is true when there is no objection. The condition keeps the
    /// `lastTransitionTime` from `before` as long as its status is unchanged.
    private func condition(
        _ type: String, is holds: Bool? = nil, _ objection: Objection?, among before: Value?
    ) -> Value {
        let status = holds ?? (objection == nil) ? "True" : "False"
        let same = before.list("conditions").first {
            $0.text("type") == type && $0.text("status") == status
        }
        return [
            "type": .string(type), "status": .string(status),
            "reason": .string(objection?.reason ?? type),
            "message": .string(objection?.message ?? ""),
            "observedGeneration": object["metadata"]["generation"] ?? 1,
            "lastTransitionTime": same["lastTransitionTime"] ?? .string(now),
        ]
    }
}
