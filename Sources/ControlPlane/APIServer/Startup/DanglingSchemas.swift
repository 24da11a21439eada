import API
import Simulation

/// Reports in each FlowSchema's status whether its priority level exists.
///
/// Upstream: kubernetes apiserver/pkg/util/flowcontrol/apf_controller.go digestFlowSchemasLocked.
final class DanglingSchemas: ServerController {
    private let registry: Registry
    private let follower: Follower

    private static func resource(_ name: String) -> GroupVersionResource {
        GroupVersionResource(group: "flowcontrol.apiserver.k8s.io", version: "v1", resource: name)
    }
    private static let schemas = resource("flowschemas")
    private static let levels = resource("prioritylevelconfigurations")

    init(_ registry: Registry) {
        self.registry = registry
        follower = Follower(registry.simulation)
    }

    /// Watches FlowSchemas and priority levels. Call it after the built-in resources are registered.
    func follow() {
        for resource in [Self.schemas, Self.levels] {
            registry.store(resource)?.cache.onChange { [follower] _ in follower.wake() }
        }
    }

    func run() async {
        await follower.run { () async throws(Status) in try await self.reconcile() }
    }

    private func reconcile() async throws(Status) {
        let levels = Set(registry.cachedList(Self.levels).map { $0["metadata"]["name"] })
        for schema in registry.cachedList(Self.schemas) {
            let level = schema["spec"]["priorityLevelConfiguration"]["name"]
            let wanted = Self.condition(
                level: level.string ?? "", isThere: levels.contains(level))
            let now = schema["status"]["conditions"]?.item(where: "type", is: "Dangling")
            let isSame = ["status", "message"].allSatisfy { now[$0] == wanted[$0] }
            if isSame { continue }
            let time =
                now["status"] == wanted["status"] ? now["lastTransitionTime"] : nil
            try await write(wanted, since: time, to: schema)
        }
    }

    private static func condition(level: String, isThere: Bool) -> Value {
        [
            "type": "Dangling", "status": isThere ? "False" : "True",
            "reason": isThere ? "Found" : "NotFound",
            "message": .string(
                "This FlowSchema references the PriorityLevelConfiguration object named "
                    + "\"\(level)\" \(isThere ? "and it exists" : "but there is no such object")"),
        ]
    }

    private func write(
        _ condition: Value, since time: Value?, to schema: Value
    ) async throws(Status) {
        var condition = condition
        condition["lastTransitionTime"] =
            time ?? .string(CivilTime(registry.simulation.now).rfc3339)
        do throws(Status) {
            try await registry.store(Self.schemas)?.apply(
                status: ["conditions": [condition]], to: schema["metadata"]["name"].string ?? "",
                as: "api-priority-and-fairness-config-consumer-v1")
        } catch { if error.reason != .notFound { throw error } }
    }
}
