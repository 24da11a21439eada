import API
import Simulation

/// The `kubectl get` tables for PodDisruptionBudgets and the kinds that register additional APIs.
enum PolicyRows {
    static let tables: [String: TableDefinition] = [
        "poddisruptionbudgets.policy": TableDefinition(
            "Name, Min Available, Max Unavailable, Allowed Disruptions:integer, Age", cells: budget),
        "apiservices.apiregistration.k8s.io": TableDefinition(
            "Name, Service, Available, Age", cells: apiService),
    ]

    private static func budget(_ object: Value, _ now: SimulatedInstant) -> [Value] {
        let spec = object["spec"]
        return [
            Cell.name(object), .string(Cell.intOrString(spec["minAvailable"]) ?? "N/A"),
            .string(Cell.intOrString(spec["maxUnavailable"]) ?? "N/A"),
            Cell.int(object["status"]["disruptionsAllowed"]), Cell.age(object, now),
        ]
    }

    /// Builds an APIService's row. The service is shown as `Local` if this server serves the API itself.
    private static func apiService(_ object: Value, _ now: SimulatedInstant) -> [Value] {
        var service = "Local"
        if let name = object["spec"]["service"]["name"].string {
            service = (object["spec"]["service"]["namespace"].string ?? "") + "/" + name
        }
        let condition = Cell.condition(object, "Available")
        var available = condition?["status"].string ?? "Unknown"
        if available == "False", let reason = condition?["reason"].string {
            available += " (\(reason))"
        }
        return [
            Cell.name(object), .string(service), .string(available), Cell.age(object, now),
        ]
    }
}
