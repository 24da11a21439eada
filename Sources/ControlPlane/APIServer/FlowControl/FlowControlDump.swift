import API
import Simulation

/// The debug tables under `/debug/api_priority_and_fairness/`, which show queues and requests.
///
/// ```
/// PriorityLevelName, ActiveQueues, IsIdle, IsQuiescing, WaitingRequests, ...
/// catch-all,         0,            true,   false,       0,               ...
/// ```
/// The tables show no waiting requests. The only running request that they show is the request for the table itself.
///
/// Upstream: kubernetes apiserver/pkg/util/flowcontrol/apf_controller_debug.go.
struct FlowControlDump {
    let flows: FlowControl
    let context: RequestContext
    let now: SimulatedInstant

    private static let root = "/debug/api_priority_and_fairness/"

    /// The table at `path`; nil if there is none.
    func text(at path: String) -> String? {
        guard path.hasPrefix(Self.root) else { return nil }
        switch path.dropFirst(Self.root.count) {
        case "dump_priority_levels": return Self.table(levels)
        case "dump_queues": return Self.table(queues)
        case "dump_requests": return Self.table(requests)
        default: return nil
        }
    }

    private var levels: [[String]] {
        let asking = flows.flow(of: context)?.level
        let head = [
            "PriorityLevelName", "ActiveQueues", "IsIdle", "IsQuiescing", "WaitingRequests",
            "ExecutingRequests", "DispatchedRequests", "RejectedRequests", "TimedoutRequests",
            "CancelledRequests",
        ]
        return [head]
            + flows.levels.map { level in
                let name = level["metadata"]["name"].string ?? ""
                let isAsking = name == asking
                return [
                    name, "0", String(!isAsking), "false", "0", isAsking ? "1" : "0",
                    String(flows.dispatched(in: name)), String(flows.rejected(in: name)), "0", "0",
                ]
            }
    }

    private var queues: [[String]] {
        let head = [
            "PriorityLevelName", "Index", "PendingRequests", "ExecutingRequests", "SeatsInUse",
            "NextDispatchR", "InitialSeatsSum", "MaxSeatsSum", "TotalWorkSum",
        ]
        return [head]
            + flows.levels.flatMap { level in
                let queuing = level["spec"]["limited"]["limitResponse"]["queuing"]
                return (0..<(queuing["queues"].int ?? 0)).map { index in
                    [
                        level["metadata"]["name"].string ?? "", String(index), "0", "0", "0",
                        "0.00000000ss", "0", "0", "0.00000000ss",
                    ]
                }
            }
    }

    private var requests: [[String]] {
        var head = [
            "PriorityLevelName", "FlowSchemaName", "QueueIndex", "RequestIndexInQueue",
            // The misspelling is the same as upstream's.
            "FlowDistingsher", "ArriveTime", "InitialSeats", "FinalSeats", "AdditionalLatency",
            "StartTime",
        ]
        guard let flow = flows.flow(of: context) else { return [head] }
        let time = CivilTime(now).rfc3339
        var row = [flow.level, flow.schema, "-1", "-1", "", time, "1", "0", "0s", time]
        if context.request.parameter("includeRequestDetails") != nil {
            let info = context.info
            head += [
                "UserName", "Verb", "APIPath", "Namespace", "Name", "APIVersion", "Resource",
                "SubResource",
            ]
            row += [
                context.user.username, info.verb, info.path, info.namespace, info.name,
                info.version, info.resource, info.subresource,
            ]
        }
        return [head, row]
    }

    /// Aligns the rows like Go's tabwriter, in columns that are at least eight characters wide.
    private static func table(_ rows: [[String]]) -> String {
        let widths = (rows.first ?? []).indices.map { column in
            rows.reduce(8) { max($0, $1[column].count + 2) }
        }
        return rows.map { row in
            let cells = zip(row, widths).dropLast().map { text, width in
                text + "," + String(repeating: " ", count: width - text.count - 1)
            }
            return cells.joined() + (row.last ?? "") + "\n"
        }.joined()
    }
}
