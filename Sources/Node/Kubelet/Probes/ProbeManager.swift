import API
import Client
import ContainerRuntime
import Encoding
import PodNetwork
import Simulation

/// Runs the probes of all containers and caches the results.
///
/// A probe runs until its container exits. A container without a probe is considered started and ready as soon as it
/// runs.
///
/// Upstream: kubernetes pkg/kubelet/prober/{prober_manager,worker}.go.
final class ProbeManager: Sendable {
    /// Identifies one probe of one container instance.
    private struct Key: Hashable {
        var containerID: String
        var kind: Kind
    }
    enum Kind: String, Sendable {
        case startup = "Startup"
        case liveness = "Liveness"
        case readiness = "Readiness"
    }
    /// How many times in a row a probe has returned its latest result.
    private struct Streak {
        private var isSuccess = true
        private var length = 0

        mutating func add(isSuccess: Bool) {
            length = isSuccess == self.isSuccess ? length + 1 : 1
            self.isSuccess = isSuccess
        }

        /// The probe's result; nil until the streak has reached the success or failure threshold.
        func verdict(of probe: Probe) -> Bool? {
            length >= (isSuccess ? probe.successThreshold : probe.failureThreshold)
                ? isSuccess : nil
        }
    }
    private struct State {
        var tasks: [Key: Task<Void, Never>] = [:]
        /// The results that have reached their success or failure threshold.
        var isPassing: [Key: Bool] = [:]
        var podOf: [String: String] = [:]
        /// Uids of terminating pods; only their readiness probes still run.
        var ending: Set<String> = []
        /// Readiness probes that are waiting for their next run, by container ID.
        var resting: [String: WaitQueue] = [:]
        var onChange: @Sendable (String) -> Void = { _ in }
        var answers = MetricFamily(
            "prober_probe_total", .counter,
            labels: ["container", "namespace", "pod", "pod_uid", "probe_type", "result"],
            help: "[BETA] Answers of containers to their probes.")
    }
    private let simulation: Simulation
    private let prober: Prober
    private let recorder: EventRecorder
    private let state: Confined<State>

    init(
        _ simulation: Simulation, runtime: any RuntimeService, recorder: EventRecorder,
        network: NetworkNamespace
    ) {
        self.simulation = simulation
        self.recorder = recorder
        prober = Prober(simulation: simulation, runtime: runtime, network: network)
        state = Confined(simulation, State())
    }

    /// Called with a pod's uid when a probe's result has changed.
    func onChange(_ handler: @escaping @Sendable (String) -> Void) {
        state.value.onChange = handler
    }

    // MARK: - Answers

    /// The number of probe results, by container and outcome.
    var answers: MetricFamily { state.value.answers }

    /// Which of these running containers have started, which are ready, and which must be killed.
    func verdicts(
        for pod: Pod, _ containers: [CRI.ContainerStatus]
    ) -> (started: Set<String>, ready: Set<String>, actions: PodActions.ProbeResults) {
        var started = Set<String>()
        var ready = Set<String>()
        var actions = PodActions.ProbeResults()
        for status in containers where status.state == .running {
            guard let spec = Self.spec(status.name, in: pod) else { continue }
            let hasStarted = isPassing(status.id, .startup)
            if spec.startupProbe == nil || hasStarted == true {
                started.insert(status.id)
            } else {
                actions.notStarted.insert(status.id)
                if hasStarted == false { actions.failed[status.id] = "startup" }
            }
            if spec.readinessProbe == nil || isPassing(status.id, .readiness) == true {
                ready.insert(status.id)
            }
            if isPassing(status.id, .liveness) == false { actions.failed[status.id] = "liveness" }
        }
        return (started, ready, actions)
    }

    private func isPassing(_ id: String, _ kind: Kind) -> Bool? {
        state.value.isPassing[Key(containerID: id, kind: kind)]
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

    /// Stops all probes except the readiness probes, because a terminating pod restarts no containers.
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
        let routine = Routine(simulation, .check, every: period)
        var streak = Streak()
        let delay = Duration.seconds(min(max(probe.initialDelaySeconds, 0), 86_400))
        guard (try? await simulation.sleep(for: delay)) != nil else { return }
        while !Task.isCancelled, prober.isRunning(key.containerID) {
            await routine.runPass {
                guard !waitsForStart || isPassing(key.containerID, .startup) == true else {
                    return .undecided
                }
                let outcome = await Routine.repeating(.output) {
                    await prober.run(probe, container, key.containerID, podIP: podIP)
                }
                if Task.isCancelled { return .changed }
                streak.add(isSuccess: outcome.problem == nil)
                report(outcome, of: key.kind, container, pod)
                guard let verdict = streak.verdict(of: probe) else {
                    return outcome.problem == nil ? .undecided : .changed
                }
                settle(key, verdict)
                return verdict ? .repeats : .changed
            }
            switch (key.kind, isPassing(key.containerID, key.kind)) {
            // The container will be killed; probing resumes with its replacement.
            case (.startup, false), (.liveness, false): return
            case (.startup, true):
                state.value.resting[key.containerID]?.wakeAll()
                return
            default: guard await awaitPass(of: routine, key) else { return }
            }
        }
    }

    /// Counts the outcome, and records an Event for a warning or a failure.
    private func report(
        _ outcome: Prober.Outcome, of kind: Kind, _ container: Container, _ pod: Pod
    ) {
        let labels = [
            container.name, pod.metadata.namespace, pod.metadata.name, pod.metadata.uid,
            kind.rawValue, outcome.problem == nil ? "successful" : "failed",
        ]
        state.value.answers.add(1, labels)
        Routine.pass?.onSkip { [state] in state.value.answers.add(Double($0.count), labels) }
        let path = "spec.containers{\(container.name)}"
        if let warning = outcome.warning {
            recorder.record(
                pod, .warning, reason: "ProbeWarning",
                message: "\(kind.rawValue) probe warning: \(warning)", fieldPath: path)
        }
        if let problem = outcome.problem {
            recorder.record(
                pod, .warning, reason: "Unhealthy",
                message: "\(kind.rawValue) probe failed: \(problem)", fieldPath: path)
        }
    }

    /// Waits for the probe's next run; returns false if the probe was stopped.
    ///
    /// The readiness probe of a container that has just started runs immediately, regardless of the period.
    private func awaitPass(of routine: Routine, _ key: Key) async -> Bool {
        guard key.kind == .readiness else { return (try? await routine.awaitPass()) != nil }
        let queue = state.value.resting[key.containerID] ?? WaitQueue(simulation)
        state.value.resting[key.containerID] = queue
        return (try? await queue.wait(forPassOf: routine)) != nil
    }

    private func settle(_ key: Key, _ isPassing: Bool) {
        guard state.value.isPassing[key] != isPassing else { return }
        state.value.isPassing[key] = isPassing
        guard let uid = state.value.podOf[key.containerID] else { return }
        let handler = state.value.onChange
        handler(uid)
    }

    private func forget(_ id: String) {
        for kind in [Kind.startup, .liveness, .readiness] {
            let key = Key(containerID: id, kind: kind)
            state.value.tasks.removeValue(forKey: key)?.cancel()
            state.value.isPassing[key] = nil
        }
        state.value.podOf[id] = nil
        state.value.resting[id] = nil
    }

    func forget(podUID: String) {
        state.value.ending.remove(podUID)
        let ids = state.value.podOf.filter { $0.value == podUID }.map(\.key)
        for id in ids.sorted() { forget(id) }
    }

    func stop() {
        for id in state.value.podOf.keys.sorted() { forget(id) }
    }
}
