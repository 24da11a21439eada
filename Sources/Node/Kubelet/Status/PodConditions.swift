import API
import Simulation

/// The conditions that the kubelet writes, in the same order as Kubernetes 1.36.
///
/// Upstream: kubernetes pkg/kubelet/status/generate.go.
struct PodConditions {
    let pod: Pod
    let old: PodStatus
    let now: SimulatedInstant
    let hasSandbox: Bool
    let isInitialized: Bool
    let phase: String
    /// Whether a rule has requested `RestartAllContainers` and the containers have not been removed yet.
    let isRestartingAll: Bool
    /// Why a resize is pending.
    var resize: PodFailure?

    private struct Outcome {
        var isTrue: Bool
        var reason = ""
        var message = ""
    }

    /// The condition types that only the kubelet writes.
    static let own = [
        "PodResizePending", "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady",
        "PodScheduled", restartingAll,
    ]
    static let restartingAll = "AllContainersRestarting"

    func make(initStatuses: [ContainerStatus], statuses: [ContainerStatus]) -> [PodCondition] {
        let sidecars = pod.spec.initContainers.filter { $0.isSidecar }.map(\.name)
        let containersReady = containersReady(
            initStatuses.filter { sidecars.contains($0.name) } + statuses)
        let waiting = resize.map {
            condition(
                "PodResizePending",
                Outcome(isTrue: true, reason: $0.reason, message: $0.message))
        }
        var written = [
            condition("PodReadyToStartContainers", Outcome(isTrue: hasSandbox)),
            condition("Initialized", initialized(initStatuses)),
            condition("Ready", ready(containersReady)),
            condition("ContainersReady", containersReady),
            condition("PodScheduled", Outcome(isTrue: true)),
        ]
        if pod.mayRestartAll { written.append(condition(Self.restartingAll, allRestarting)) }
        // Keep other components' conditions, with the values that the API server currently has.
        return pod.status.conditions.filter { !Self.own.contains($0.type) }
            + (waiting.map { [$0] } ?? []) + written
    }

    private var allRestarting: Outcome {
        if phase == "Succeeded" { return Outcome(isTrue: false, reason: "PodCompleted") }
        if phase == "Failed" { return Outcome(isTrue: false, reason: "PodFailed") }
        guard isRestartingAll else { return Outcome(isTrue: false) }
        return Outcome(
            isTrue: true, reason: "RestartAllContainersStarted",
            message: "container exited with restart policy rule")
    }

    private func initialized(_ statuses: [ContainerStatus]) -> Outcome {
        // The condition stays true while `RestartAllContainers` runs the init containers again.
        if isInitialized || pod.mayRestartAll && old[condition: "Initialized"]?.isTrue == true {
            let reason = phase == "Succeeded" ? "PodCompleted" : ""
            return Outcome(isTrue: true, reason: reason)
        }
        let incomplete = statuses.filter { !$0.ready }.map(\.name)
        return Outcome(
            isTrue: false, reason: "ContainersNotInitialized",
            message: "containers with incomplete status: [\(incomplete.joined(separator: " "))]")
    }

    private func containersReady(_ statuses: [ContainerStatus]) -> Outcome {
        if phase == "Succeeded" { return Outcome(isTrue: false, reason: "PodCompleted") }
        if phase == "Failed" { return Outcome(isTrue: false, reason: "PodFailed") }
        let unready = statuses.filter { !$0.ready }.map(\.name)
        if unready.isEmpty { return Outcome(isTrue: true) }
        return Outcome(
            isTrue: false, reason: "ContainersNotReady",
            message: "containers with unready status: [\(unready.joined(separator: " "))]")
    }

    private func ready(_ containersReady: Outcome) -> Outcome {
        guard containersReady.isTrue else { return containersReady }
        let missing = pod.spec.readinessGates.map(\.conditionType).filter {
            pod.status[condition: $0]?.isTrue != true
        }
        if missing.isEmpty { return containersReady }
        let messages = missing.map { type in
            pod.status[condition: type] == nil
                ? "corresponding condition of pod readiness gate \"\(type)\" does not exist."
                : "the status of pod readiness gate \"\(type)\" is not \"True\", but "
                    + (pod.status[condition: type]?.status ?? "")
        }
        return Outcome(
            isTrue: false, reason: "ReadinessGatesNotReady",
            message: messages.joined(separator: ", "))
    }

    private func condition(_ type: String, _ outcome: Outcome) -> PodCondition {
        let status = outcome.isTrue ? "True" : "False"
        let before = old[condition: type]
        let since = before?.status == status ? before?.lastTransitionTime : nil
        var members: [Object.Member] = []
        members.reserveCapacity(7)
        members.append(("type", .string(type)))
        if let generation = pod.metadata.generation {
            members.append(("observedGeneration", .int(Int64(generation))))
        }
        members.append(("status", .string(status)))
        members.append(("lastProbeTime", .null))
        members.append(("lastTransitionTime", .string(since ?? CivilTime(now).rfc3339)))
        if !outcome.reason.isEmpty { members.append(("reason", .string(outcome.reason))) }
        if !outcome.message.isEmpty { members.append(("message", .string(outcome.message))) }
        let made = PodCondition(.object(Object(uniqueMembers: members)))
        // Reuse an unchanged condition, because values that share storage are faster to compare.
        return before.flatMap { $0 == made ? $0 : nil } ?? made
    }
}
