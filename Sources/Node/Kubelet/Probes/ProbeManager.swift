import API
import Client
import ContainerRuntime
import Encoding
import PodNetwork
import Simulation

/// Runs the probes of all containers and caches the results.
///
/// A probe runs as long as its container does; a container without a probe counts as started and
/// ready as soon as it runs.
///
/// Upstream: kubernetes pkg/kubelet/prober/{prober_manager,worker}.go.
/// Differs: after a success, the HTTP probes of the control plane, CoreDNS and metrics-server pause, so that
/// an idle cluster costs less. They resume when a container of kube-system starts or ends on their node,
/// and after a partition, a change with `iptables` or `ip`, or the end of a machine or of an etcd pod.
final class ProbeManager: Sendable {
    /// One probe of one run of a container.
    private struct Key: Hashable {
        var containerID: String
        var kind: Kind
    }
    enum Kind: String, Sendable {
        case startup = "Startup"
        case liveness = "Liveness"
        case readiness = "Readiness"
    }
    private struct State {
        var tasks: [Key: Task<Void, Never>] = [:]
        /// The results that have reached their success or failure threshold.
        var isWell: [Key: Bool] = [:]
        var podOf: [String: String] = [:]
        /// Uids of terminating pods; only their readiness probes still run.
        var ending: Set<String> = []
        /// Readiness probes that wait for their next turn, by their container's id.
        var resting: [String: WaitQueue] = [:]
        var onChange: @Sendable (String) -> Void = { _ in }
        var answers = MetricFamily(
            "prober_probe_total", .counter,
            labels: ["container", "namespace", "pod", "pod_uid", "probe_type", "result"],
            help: "[BETA] Answers of containers to their probes.")
    }
    /// The system containers whose probes may pause. Other programs can turn unhealthy at any time.
    private static let steadyContainers: Set<String> = [
        "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "coredns",
        "metrics-server",
    ]
    private let simulation: Simulation
    private let prober: Prober
    private let recorder: EventRecorder
    private let state: Confined<State>
    /// The probes of system pods that have succeeded.
    private let paused: WaitQueue
    private let faults: NetworkFaults

    init(
        _ simulation: Simulation, runtime: any RuntimeService, recorder: EventRecorder,
        network: NetworkNamespace
    ) {
        self.simulation = simulation
        self.recorder = recorder
        prober = Prober(simulation: simulation, runtime: runtime, network: network)
        state = Confined(simulation, State())
        faults = network.network.faults
        paused = network.network.faults.queue(of: network.name)
    }

    /// Called with a pod's uid when a probe's result has changed.
    func onChange(_ handler: @escaping @Sendable (String) -> Void) {
        state.value.onChange = handler
    }

    /// Lets the paused probes run again: a container of `pod` has started or ended.
    func containerChanged(of pod: Pod, hasEnded: Bool) {
        guard pod.metadata.namespace == "kube-system" else { return }
        paused.wakeAll()
        // The members on other nodes may lose their quorum.
        if hasEnded, pod.spec.containers.contains(where: { $0.name == "etcd" }) { faults.note() }
    }

    // MARK: - Answers

    /// The number of probe results, by container and outcome.
    var answers: MetricFamily { state.value.answers }

    /// Which of these running containers have started, which are ready, and which must be killed.
    func verdicts(
        for pod: Pod, _ containers: [CRI.ContainerStatus]
    ) -> (started: Set<String>, ready: Set<String>, actions: PodActions.ProbeVerdicts) {
        var started = Set<String>()
        var ready = Set<String>()
        var actions = PodActions.ProbeVerdicts()
        for status in containers where status.state == .running {
            guard let spec = Self.spec(status.name, in: pod) else { continue }
            let hasStarted = isWell(status.id, .startup)
            if spec.startupProbe == nil || hasStarted == true {
                started.insert(status.id)
            } else {
                actions.notStarted.insert(status.id)
                if hasStarted == false { actions.failed[status.id] = "startup" }
            }
            if spec.readinessProbe == nil || isWell(status.id, .readiness) == true {
                ready.insert(status.id)
            }
            if isWell(status.id, .liveness) == false { actions.failed[status.id] = "liveness" }
        }
        return (started, ready, actions)
    }

    private func isWell(_ id: String, _ kind: Kind) -> Bool? {
        state.value.isWell[Key(containerID: id, kind: kind)]
    }

    static func spec(_ name: String, in pod: Pod) -> Container? {
        pod.spec.containers.first { $0.name == name }
            ?? pod.spec.initContainers.first { $0.name == name }
    }

    // MARK: - Asking

    /// Starts probing the containers that run, and stops probing those that do not.
    func watch(_ pod: Pod, _ containers: [CRI.ContainerStatus], podIP: String?) {
        let isEnding = state.value.ending.contains(pod.metadata.uid)
        for status in containers {
            guard status.state == .running, let spec = Self.spec(status.name, in: pod) else {
                forget(status.id)
                continue
            }
            let probes: [(Kind, Probe?)] = [
                (.startup, spec.startupProbe), (.liveness, spec.livenessProbe),
                (.readiness, spec.readinessProbe),
            ]
            for (kind, probe) in probes {
                guard let probe, kind == .readiness || !isEnding else { continue }
                let key = Key(containerID: status.id, kind: kind)
                guard state.value.tasks[key] == nil else { continue }
                state.value.podOf[status.id] = pod.metadata.uid
                let waitsForStart = kind != .startup && spec.startupProbe != nil
                state.value.tasks[key] = simulation.spawn("probe \(spec.name)") { [self] in
                    await ask(probe, key, spec, pod, podIP, waitsForStart: waitsForStart)
                }
            }
        }
    }

    /// Keeps only the readiness probes: the pod is terminating, so nothing is restarted.
    func keepReadiness(podUID: String) {
        state.value.ending.insert(podUID)
        for (id, _) in state.value.podOf.filter({ $0.value == podUID }).sorted(by: {
            $0.key < $1.key
        }) {
            for kind in [Kind.startup, .liveness] {
                state.value.tasks.removeValue(forKey: Key(containerID: id, kind: kind))?.cancel()
            }
        }
    }

    private func ask(
        _ probe: Probe, _ key: Key, _ container: Container, _ pod: Pod, _ podIP: String?,
        waitsForStart: Bool
    ) async {
        let period = Duration.seconds(min(max(probe.periodSeconds, 1), 86_400))
        var successes = 0
        var failures = 0
        let delay = Duration.seconds(min(max(probe.initialDelaySeconds, 0), 86_400))
        guard (try? await simulation.sleep(for: delay)) != nil else { return }
        while !Task.isCancelled, prober.isRunning(key.containerID) {
            let mayAsk = !waitsForStart || isWell(key.containerID, .startup) == true
            if mayAsk {
                let outcome = await prober.run(probe, container, key.containerID, podIP: podIP)
                if Task.isCancelled { return }
                if let warning = outcome.warning {
                    recorder.record(
                        pod, .warning, reason: "ProbeWarning",
                        message: "\(key.kind.rawValue) probe warning: \(warning)",
                        fieldPath: "spec.containers{\(container.name)}")
                }
                count(key.kind, container, pod, isWell: outcome.problem == nil)
                if let problem = outcome.problem {
                    successes = 0
                    failures += 1
                    tell(pod, container, "\(key.kind.rawValue) probe failed: \(problem)")
                    if failures >= probe.failureThreshold {
                        settle(key, false)
                        // The container will be killed; probing resumes with its replacement.
                        if key.kind != .readiness { return }
                    }
                } else {
                    successes += 1
                    failures = 0
                    if successes >= probe.successThreshold { settle(key, true) }
                }
                // A startup probe stops after it has succeeded.
                if key.kind == .startup, isWell(key.containerID, .startup) == true {
                    state.value.resting[key.containerID]?.wakeAll()
                    return
                }
                if successes >= max(probe.successThreshold, 1), probe.httpGet != nil,
                    pod.isCriticalSystemPod, Self.steadyContainers.contains(container.name),
                    !faults.isRecent
                {
                    guard (try? await paused.wait()) != nil else { return }
                }
            }
            // A command may change its container, and a failure leads to an Event or a restart.
            let isPoll = probe.exec == nil && successes >= max(probe.successThreshold, 1)
            guard await rest(for: period, key, isPoll: isPoll) else { return }
        }
    }

    private func count(_ kind: Kind, _ container: Container, _ pod: Pod, isWell: Bool) {
        state.value.answers.add(
            1,
            [
                container.name, pod.metadata.namespace, pod.metadata.name, pod.metadata.uid,
                kind.rawValue, isWell ? "successful" : "failed",
            ])
    }

    /// Waits for the probe's next run; returns false if the probe was stopped.
    ///
    /// The readiness probe of a container that has just started runs at once, whatever the period.
    private func rest(for period: Duration, _ key: Key, isPoll: Bool) async -> Bool {
        guard key.kind == .readiness else {
            return (try? await simulation.sleep(for: period, isPoll: isPoll)) != nil
        }
        let turn = state.value.resting[key.containerID] ?? WaitQueue(simulation)
        state.value.resting[key.containerID] = turn
        return (try? await turn.wait(for: period, isPoll: isPoll)) != nil
    }

    private func tell(_ pod: Pod, _ container: Container, _ message: String) {
        recorder.record(
            pod, .warning, reason: "Unhealthy", message: message,
            fieldPath: "spec.containers{\(container.name)}")
    }

    private func settle(_ key: Key, _ isWell: Bool) {
        guard state.value.isWell[key] != isWell else { return }
        state.value.isWell[key] = isWell
        guard let uid = state.value.podOf[key.containerID] else { return }
        let handler = state.value.onChange
        handler(uid)
    }

    private func forget(_ id: String) {
        for kind in [Kind.startup, .liveness, .readiness] {
            let key = Key(containerID: id, kind: kind)
            state.value.tasks.removeValue(forKey: key)?.cancel()
            state.value.isWell[key] = nil
        }
        state.value.podOf[id] = nil
        state.value.resting[id] = nil
    }

    /// Stops probing the containers of a pod.
    func forget(podUID: String) {
        state.value.ending.remove(podUID)
        let ids = state.value.podOf.filter { $0.value == podUID }.map(\.key)
        for id in ids.sorted() { forget(id) }
    }

    /// Stops all probes when the kubelet stops.
    func stop() {
        for id in state.value.podOf.keys.sorted() { forget(id) }
    }
}

extension Pod {
    fileprivate var isCriticalSystemPod: Bool {
        metadata.namespace == "kube-system"
            && value["spec"]["priorityClassName"].string?.hasPrefix("system-") == true
    }
}
