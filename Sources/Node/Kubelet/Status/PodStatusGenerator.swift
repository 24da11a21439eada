import API
import ContainerRuntime
import Encoding
import Machine
import PodNetwork
import Simulation

/// Computes a pod's status from its spec, the runtime's state and the probe results.
///
/// Upstream: kubernetes pkg/kubelet/kubelet_pods.go generateAPIPodStatus, getPhase,
/// convertToAPIContainerStatuses.
struct PodStatusGenerator {
    let pod: Pod
    let state: PodRuntimeState
    /// The status that was last written or read.
    let old: PodStatus
    /// The reason why each waiting container has not started, by container name.
    let failures: [String: KubeletFailure]
    /// Ids of containers whose startup probe (if they have one) has succeeded.
    let started: Set<String>
    /// Ids of containers whose readiness probe (if they have one) succeeds.
    let ready: Set<String>
    let hostIP: String
    let now: SimulatedInstant
    /// Whether all containers have been stopped and will not be restarted.
    var isTerminated = false
    /// Why the pod has failed, regardless of the states of its containers.
    var verdict: PodFailure?
    /// Why a resize is pending.
    var resize: PodFailure?

    func generate() -> PodStatus {
        let isInitialized = isInitialized
        let initStatuses = pod.spec.initContainers.map {
            status(of: $0, isInit: true, defaultReason: "PodInitializing")
        }
        let waiting =
            pod.spec.initContainers.isEmpty || isInitialized
            ? "ContainerCreating" : "PodInitializing"
        let statuses = pod.spec.containers.map {
            status(of: $0, isInit: false, defaultReason: waiting)
        }
        let phase = phase(initStatuses, statuses)
        var members = Object()
        if let generation = pod.metadata.generation {
            members["observedGeneration"] = .int(Int64(generation))
        }
        members["phase"] = .string(phase)
        let conditions = PodConditions(
            pod: pod, old: old, now: now, hasSandbox: state.readySandbox != nil,
            isInitialized: isInitialized, phase: phase,
            isRestartingAll: pod.mustRestartAll(state), resize: resize)
        members["conditions"] = .array(
            conditions.make(initStatuses: initStatuses, statuses: statuses).map(\.value))
        for name in ["message", "reason", "nominatedNodeName"] { members[name] = old.value[name] }
        if let verdict, phase == "Failed" {
            members["message"] = .string(verdict.message)
            members["reason"] = .string(verdict.reason)
        }
        members["hostIP"] = .string(hostIP)
        members["hostIPs"] = [["ip": .string(hostIP)]]
        let addresses = podIPs
        if let first = addresses.first {
            members["podIP"] = .string(first)
            members["podIPs"] = .array(addresses.map { ["ip": .string($0)] })
        }
        members["startTime"] = .string(old.startTime ?? CivilTime(now).rfc3339)
        if !initStatuses.isEmpty {
            members["initContainerStatuses"] = .array(initStatuses.map(\.value))
        }
        members["containerStatuses"] = .array(
            statuses.sorted { $0.name < $1.name }.map(\.value))
        let ephemeral = pod.spec.ephemeralContainers.map(ephemeralStatus)
        if !ephemeral.isEmpty {
            members["ephemeralContainerStatuses"] = .array(ephemeral.map(\.value))
        }
        members["qosClass"] = .string(
            old.qosClass ?? PodQOS.classOf(pod.value).rawValue)
        return PodStatus(.object(members))
    }

    /// For a pod whose containers are still running, replaces a terminal phase in `status` with the previous phase.
    func whileRunning(_ status: PodStatus) -> PodStatus {
        guard status.isTerminal else { return status }
        var status = status
        status.value["phase"] = .string(
            old.isTerminal ? "Running" : old.phase)
        for name in ["message", "reason"] { status.value[name] = old.value[name] }
        return status
    }

    /// The sandbox's IP addresses. A pod whose sandbox is gone keeps its previous addresses.
    private var podIPs: [String] {
        if let sandbox = state.readySandbox { return sandbox.addresses.map(\.description) }
        return old.podIPs.map(\.ip)
    }

    /// Whether all init containers have succeeded or, if they are sidecars, have started.
    private var isInitialized: Bool {
        if pod.spec.containers.contains(where: { state.latest($0.name) != nil }) { return true }
        return pod.spec.initContainers.allSatisfy { container in
            guard let latest = state.latest(container.name) else { return false }
            return container.isSidecar
                ? latest.state == .running && started.contains(latest.id)
                : latest.state == .exited && latest.exitCode == 0
        }
    }

    // MARK: - Containers

    private func status(
        of container: Container, isInit: Bool, defaultReason: String
    ) -> ContainerStatus {
        let latest = state.latest(container.name)
        var current: Value
        var last: Value = .object(Object())
        if let previous = state.previous(container.name), previous.state == .exited {
            last = ["terminated": terminated(previous)]
        }
        switch latest?.state {
        case .running: current = ["running": ["startedAt": time(latest?.startedAt)]]
        case .exited: current = latest.map { ["terminated": terminated($0)] } ?? .object(Object())
        case .created, nil: current = ["waiting": ["reason": .string(defaultReason)]]
        }
        var restartCount = latest?.attempt ?? 0
        if let before = old.containerStatus(named: container.name) {
            if latest == nil, before.value["containerID"] != nil,
                old[condition: PodConditions.restartingAll]?.isTrue == true
            {
                var removal: Value = [
                    "reason": .string(RestartRules.removedReason),
                    "message": "The container is removed because RestartAllContainers in place",
                ]
                current = ["waiting": removal]
                removal["exitCode"] = 137
                last = ["terminated": removal]
                restartCount = before.restartCount + 1
            } else if before.wasRemoved, state.previous(container.name) == nil {
                // The runtime no longer has the previous run, so keep the state that the old status recorded.
                last = before.lastState.value
                restartCount = before.restartCount
            }
        }
        if let failure = failures[container.name], latest?.state != .running, !isTerminated {
            let isSuccess = isInit && latest?.state == .exited && latest?.exitCode == 0
            if !isSuccess || container.isSidecar {
                if latest?.state == .exited { last = current }
                current = [
                    "waiting": [
                        "reason": .string(failure.reason), "message": .string(failure.message),
                    ]
                ]
                if failure.message.isEmpty {
                    current = ["waiting": ["reason": .string(failure.reason)]]
                }
            }
        }
        let isStarted = latest.map { $0.state == .running && started.contains($0.id) } ?? false
        let isReady = latest.map {
            isInit && !container.isSidecar
                ? $0.state == .exited && $0.exitCode == 0 : isStarted && ready.contains($0.id)
        }
        var members = Object()
        members["name"] = .string(container.name)
        members["state"] = current
        members["lastState"] = last
        members["ready"] = .bool(isReady ?? false)
        members["restartCount"] = .int(Int64(restartCount))
        members["image"] = .string(latest?.image ?? container.image)
        members["imageID"] = .string(latest?.imageID ?? "")
        if let latest { members["containerID"] = .string(latest.qualifiedID) }
        members["started"] = .bool(isStarted)
        addDetails(of: container, isRunning: latest?.state == .running, to: &members)
        if let user = latest?.user {
            members["user"] = [
                "linux": [
                    "uid": .int(Int64(user.id)), "gid": .int(Int64(user.groupID)),
                    "supplementalGroups": .array(user.supplementalGroups.map { .int(Int64($0)) }),
                ]
            ]
        }
        if let signal = container.lifecycle?.stopSignal, latest != nil {
            members["stopSignal"] = .string(signal)
        }
        return ContainerStatus(.object(members))
    }

    /// The status of an ephemeral container, which is never ready and has no field `started`.
    private func ephemeralStatus(of container: Container) -> ContainerStatus {
        var status = status(of: container, isInit: false, defaultReason: "ContainerCreating")
        status.value["ready"] = false
        status.value["started"] = nil
        return status
    }

    /// Adds the container's resources, volume mounts and user to its status.
    private func addDetails(of container: Container, isRunning: Bool, to members: inout Object) {
        if isRunning {
            let resources = container.resources
            members["allocatedResources"] = resources.value["requests"]
            members["resources"] = resources.value
        }
        if !container.volumeMounts.isEmpty {
            members["volumeMounts"] = .array(
                container.volumeMounts.map { mount in
                    var entry: Value = [
                        "name": .string(mount.name), "mountPath": .string(mount.mountPath),
                    ]
                    if mount.readOnly {
                        entry["readOnly"] = true
                        entry["recursiveReadOnly"] = "Disabled"
                    }
                    return entry
                })
        }
    }

    private func terminated(_ status: CRI.ContainerStatus) -> Value {
        var members = Object()
        members["exitCode"] = .int(Int64(status.exitCode))
        members["reason"] = .string(status.reason)
        if !status.message.isEmpty { members["message"] = .string(status.message) }
        // A container that failed to start shows the Unix epoch as its start time.
        members["startedAt"] = time(status.startedAt ?? SimulatedInstant(secondsSinceEpoch: 0))
        members["finishedAt"] = time(status.finishedAt)
        members["containerID"] = .string(status.qualifiedID)
        return .object(members)
    }

    private func time(_ instant: SimulatedInstant?) -> Value {
        .string(CivilTime(instant ?? now).rfc3339)
    }

    // MARK: - Phase

    private func phase(_ initStatuses: [ContainerStatus], _ statuses: [ContainerStatus]) -> String {
        if old.isTerminal { return old.phase }
        let hasInitialized = pod.spec.containers.contains { state.latest($0.name) != nil }
        if !hasInitialized {
            for (container, status) in zip(pod.spec.initContainers, initStatuses)
            where !container.isSidecar {
                guard let end = status.state.terminated else { continue }
                let rules = RestartRules(container, of: pod)
                if end.exitCode != 0, !rules.restarts(after: end.exitCode) { return "Failed" }
            }
        }
        var running = 0
        var waiting = 0
        var stopped = 0
        var succeeded = 0
        for status in statuses {
            if status.state.running != nil {
                running += 1
            } else if let end = status.state.terminated ?? status.lastState.terminated {
                stopped += 1
                if end.exitCode == 0, status.state.terminated != nil { succeeded += 1 }
            } else {
                waiting += 1
            }
        }
        if isTerminated, verdict != nil { return "Failed" }
        if isTerminated {
            return waiting == 0 && stopped == succeeded && stopped > 0 ? "Succeeded" : "Failed"
        }
        if waiting > 0 || (!pod.spec.initContainers.isEmpty && !isInitialized) { return "Pending" }
        if running > 0 { return "Running" }
        guard stopped > 0 else { return "Pending" }
        if zip(pod.spec.containers, statuses).contains(where: willRestart) { return "Running" }
        return stopped == succeeded ? "Succeeded" : "Failed"
    }

    /// Whether a container that has exited will be restarted.
    private func willRestart(_ container: Container, _ status: ContainerStatus) -> Bool {
        let rules = RestartRules(container, of: pod)
        if let end = status.state.terminated { return rules.restarts(after: end.exitCode) }
        return rules.mayRestart || status.wasRemoved
    }
}
