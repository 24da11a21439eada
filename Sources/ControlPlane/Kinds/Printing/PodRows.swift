package import API
import Simulation

/// The `kubectl get` tables for Pods and PodTemplates.
///
/// Upstream: kubernetes pkg/printers/internalversion/printers.go printPod.
enum PodRows {
    static let tables: [String: TableDefinition] = [
        "pods": TableDefinition(
            "Name, Ready, Status, Restarts, Age, IP*, Node*, Nominated Node*, Readiness Gates*",
            cells: pod),
        "podtemplates": TableDefinition("Name, Containers, Images, Pod Labels") { object, _ in
            [Cell.name(object)] + Cell.containers(object["template"])
                + [Cell.labels(object["template"]["metadata"]["labels"])]
        },
    ]

    private static func pod(_ pod: Value, _ now: SimulatedInstant) -> [Value] {
        let summary = PodSummary(pod)
        var restarts = String(summary.restarts)
        if summary.restarts != 0, let last = summary.lastRestart {
            restarts += " (\(HumanDuration.since(last, now)) ago)"
        }
        var address = pod["status"]["podIPs"].array?.first?["ip"].string ?? ""
        if address.isEmpty { address = pod["status"]["podIP"].string ?? "" }
        return [
            Cell.name(pod), .string("\(summary.ready)/\(summary.total)"), .string(summary.reason),
            .string(restarts), Cell.age(pod, now),
            address.isEmpty ? Cell.none : .string(address),
            Cell.text(pod["spec"]["nodeName"], default: "<none>"),
            Cell.text(pod["status"]["nominatedNodeName"], default: "<none>"),
            gates(pod),
        ]
    }

    private static func gates(_ pod: Value) -> Value {
        guard let gates = pod["spec"]["readinessGates"].array, !gates.isEmpty else {
            return Cell.none
        }
        let passed = gates.filter { gate in
            Cell.condition(pod, gate["conditionType"].string ?? "")?["status"].string == "True"
        }
        return .string("\(passed.count)/\(gates.count)")
    }
}

/// The contents of a pod's READY, STATUS and RESTARTS cells.
///
/// STATUS is the phase, unless something more specific applies: the pod's own reason, a scheduling
/// gate, the first unfinished init container (`Init:1/3`, `Init:Error`), or the first waiting or
/// terminated container (`CrashLoopBackOff`, `Completed`). `Terminating` overrides all of these.
struct PodSummary {
    private(set) var ready = 0
    private(set) var total: Int
    private(set) var reason: String
    private(set) var restarts = 0
    /// The latest time at which a container terminated and was then restarted, in RFC 3339 format.
    private(set) var lastRestart: String?

    init(_ pod: Value) {
        let status = pod["status"]
        let phase = status["phase"].string ?? ""
        total = Cell.count(pod["spec"]["containers"])
        reason = status["reason"].string ?? phase
        if reason.isEmpty { reason = phase }
        if Cell.condition(pod, "PodScheduled")?["reason"].string == "SchedulingGated" {
            reason = "SchedulingGated"
        }
        let isInitializing = readInitContainers(pod)
        if !isInitializing || Cell.condition(pod, "Initialized")?["status"].string == "True" {
            readContainers(pod)
        }
        guard pod["metadata"]["deletionTimestamp"] != nil else { return }
        if status["reason"].string == "NodeLost" {
            reason = "Unknown"
        } else if !Pod(pod).isTerminal {
            reason = "Terminating"
        }
    }

    /// The sidecars' restart count. Once the pod is initialized, this number is added to the regular containers' count.
    private var sidecarRestarts = 0
    private var lastSidecarRestart: String?

    /// Returns whether an init container still keeps the pod from starting.
    private mutating func readInitContainers(_ pod: Value) -> Bool {
        let specs = pod["spec"]["initContainers"].array ?? []
        let sidecars = specs.filter { Container($0).isSidecar }
            .map { $0["name"].string ?? "" }
        total += sidecars.count
        for (index, status) in (pod["status"]["initContainerStatuses"].array ?? []).enumerated() {
            let count = status["restartCount"].int ?? 0
            restarts += count
            Self.advance(&lastRestart, status)
            let isSidecar = sidecars.contains(status["name"].string ?? "")
            if isSidecar {
                sidecarRestarts += count
                Self.advance(&lastSidecarRestart, status)
            }
            let ended = status["state"]["terminated"]
            if ended != nil, (ended["exitCode"].int ?? 0) == 0 { continue }
            if isSidecar, status["started"].bool == true {
                if status["ready"].bool == true { ready += 1 }
                continue
            }
            let waiting = status["state"]["waiting"]["reason"].string ?? ""
            if ended != nil {
                reason = "Init:" + Self.ending(ended)
            } else if !waiting.isEmpty, waiting != "PodInitializing" {
                reason = "Init:" + waiting
            } else {
                reason = "Init:\(index)/\(specs.count)"
            }
            return true
        }
        return false
    }

    private mutating func readContainers(_ pod: Value) {
        restarts = sidecarRestarts
        lastRestart = lastSidecarRestart
        var hasRunning = false
        for status in (pod["status"]["containerStatuses"].array ?? []).reversed() {
            restarts += status["restartCount"].int ?? 0
            Self.advance(&lastRestart, status)
            let state = status["state"]
            let waiting = state["waiting"]["reason"].string ?? ""
            if !waiting.isEmpty {
                reason = waiting
            } else if state["terminated"] != nil {
                reason = Self.ending(state["terminated"])
            } else if status["ready"].bool == true, state["running"] != nil {
                hasRunning = true
                ready += 1
            }
        }
        // If one container has completed but another still runs, the pod is not completed.
        if reason == "Completed", hasRunning {
            let isReady = Pod(pod).isReady
            reason = isReady ? "Running" : "NotReady"
        }
    }

    private static func ending(_ terminated: Value?) -> String {
        if let reason = terminated["reason"].string, !reason.isEmpty { return reason }
        if let signal = terminated["signal"].int, signal != 0 { return "Signal:\(signal)" }
        return "ExitCode:\(terminated["exitCode"].int ?? 0)"
    }

    private static func advance(_ latest: inout String?, _ status: Value) {
        guard let ended = status["lastState"]["terminated"]["finishedAt"].string else { return }
        // Timestamps in the same format can be compared as strings.
        if latest.map({ $0 < ended }) ?? true { latest = ended }
    }
}

extension Pod {
    /// The column STATUS of `kubectl get pods`.
    package var printedStatus: String { PodSummary(value).reason }
}
