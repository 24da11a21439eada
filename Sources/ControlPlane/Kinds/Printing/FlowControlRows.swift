import API
import Simulation

/// The `kubectl get` tables for API Priority and Fairness (`flowcontrol.apiserver.k8s.io`).
enum FlowControlRows {
    static let tables: [String: TableDefinition] = [
        "flowschemas.flowcontrol.apiserver.k8s.io": TableDefinition(
            "Name, PriorityLevel, MatchingPrecedence, DistinguisherMethod, Age, MissingPL",
            areInOrder: isAskedBefore, cells: schema),
        "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": TableDefinition(
            "Name, Type, NominalConcurrencyShares, Queues, HandSize, QueueLengthLimit, Age",
            cells: level),
    ]

    /// Flow schemas are listed in matching order.
    private static func isAskedBefore(_ first: Value, _ second: Value) -> Bool {
        func key(_ schema: Value) -> (Int, String) {
            (
                schema["spec"]["matchingPrecedence"].int ?? 0,
                schema["metadata"]["name"].string ?? ""
            )
        }
        return key(first) < key(second)
    }

    private static func schema(_ object: Value, _ now: SimulatedInstant) -> [Value] {
        let spec = object["spec"]
        return [
            Cell.name(object), Cell.text(spec["priorityLevelConfiguration"]["name"]),
            Cell.int(spec["matchingPrecedence"]),
            Cell.text(spec["distinguisherMethod"]["type"], default: "<none>"),
            Cell.age(object, now),
            Cell.text(Cell.condition(object, "Dangling")?["status"], default: "?"),
        ]
    }

    private static func level(_ object: Value, _ now: SimulatedInstant) -> [Value] {
        let limited = object["spec"]["limited"]
        let queuing = limited["limitResponse"]["queuing"]
        func number(_ value: Value?) -> Value { value ?? Cell.none }
        return [
            Cell.name(object), Cell.text(object["spec"]["type"]),
            number(limited["nominalConcurrencyShares"]), number(queuing["queues"]),
            number(queuing["handSize"]), number(queuing["queueLengthLimit"]), Cell.age(object, now),
        ]
    }
}
