import API
package import Client
package import ContainerRuntime
package import Simulation

/// The kubelet of one node: runs the containers of the pods assigned to it.
///
/// ```
///   pods of this node (watch) ─┐                      ┌─▶ runtime: sandboxes, containers
///   manifests of this node ────┼─▶ a worker per pod ──┤
///   runtime events, probes ────┘                      └─▶ status manager ─▶ API server
/// ```
/// Reading order: `PodWorker` (a pod's lifecycle), `PodSyncer` (what is done in each phase),
/// `PodActions` (the plan), `ContainerLauncher` (one container), `PodStatusGenerator` (the status).
///
/// **Invariants**
/// 1. The kubelet writes only pod statuses, its own Node and Lease, mirror pods, tokens and events.
/// 2. If the kubelet stops or crashes, the containers keep running. A new kubelet finds them by their pods' UIDs.
///
/// Differs: the kubelet has no device manager and no CPU manager.
/// Upstream: kubernetes pkg/kubelet/kubelet.go.
package final class KubeletProcess: Sendable {
    package let name: String
    let context: KubeletContext
    let workers: PodWorkers
    private let syncer: PodSyncer
    private let staticPods: StaticPods
    private let informer: Informer<Pod>
    /// When the kubelet first saw each pod, formatted for the annotation `config.seen`.
    private let firstSeen: Confined<[String: String]>
    /// Receives a message when a mirror pod is deleted.
    private let lostMirrors: Mailbox<Void>

    /// `client` carries the identity `system:node:<name>`.
    package init(
        configuration: KubeletConfiguration, client: KubeClient, runtime: any RuntimeService
    ) {
        name = "kubelet \(configuration.nodeName)"
        context = KubeletContext(configuration: configuration, client: client, runtime: runtime)
        syncer = PodSyncer(context)
        workers = PodWorkers(client.simulation, syncer: syncer)
        staticPods = StaticPods(context)
        informer = Informer(
            client: client, fieldSelector: "spec.nodeName=\(configuration.nodeName)")
        firstSeen = Confined(client.simulation, [:])
        lostMirrors = Mailbox(client.simulation)
    }

    /// The pods that the kubelet syncs now, or is about to sync.
    package var dueKeys: [History.Subject] {
        workers.pods.filter { workers[$0.metadata.uid]?.isReconciling == true }
            .map { History.Subject(Pod.kind, $0.namespacedName) }
    }

    /// Runs until the task is cancelled.
    package func run() async {
        let workers = workers
        let reporter = NodeReporter(context)
        context.probes.onChange { workers.probeResultChanged(uid: $0) }
        context.allocations.onRoom { workers.wake(uid: $0) }
        context.allocations.onPreemption { [recorder = context.recorder] pod in
            let verdict = PodFailure.preempted
            recorder.record(pod, .warning, reason: verdict.reason, message: verdict.message)
            workers[pod.metadata.uid]?.evict(verdict)
        }
        informer.onChange { [self] change in handle(change) }
        logSources()
        await withTaskGroup(of: Void.self) { tasks in
            tasks.addTask { await self.followRuntime() }
            tasks.addTask { await self.relist() }
            tasks.addTask { await EvictionManager(context: self.context, workers: workers).run() }
            tasks.addTask { await self.followManifests() }
            guard !context.configuration.isStandalone else { return }
            tasks.addTask { await self.context.recorder.run() }
            tasks.addTask { await self.context.remoteVolumes.reportDrivers() }
            tasks.addTask { await self.context.statuses.run() }
            tasks.addTask {
                guard (try? await reporter.register()) != nil else { return }
                await withTaskGroup(of: Void.self) { registered in
                    registered.addTask { await reporter.renewLease() }
                    registered.addTask { await reporter.reportStatus() }
                    registered.addTask { await self.context.informers.run() }
                    registered.addTask { await self.followPods() }
                    registered.addTask { await self.replaceMirrors() }
                }
            }
        }
        workers.stop()
        context.probes.stop()
    }

    private func logSources() {
        let log = context.log
        let configuration = context.configuration
        if !configuration.staticPodPath.isEmpty {
            log.info(
                "kubelet.go:376", "Adding static pod path", ["path": configuration.staticPodPath])
        }
        if !configuration.staticPodURL.isEmpty {
            log.info(
                "kubelet.go:382", "Adding pod URL with HTTP header",
                ["URL": configuration.staticPodURL])
        }
        if !configuration.isStandalone { log.info("kubelet.go:387", "Adding apiserver pod source") }
        log.info("server.go:1262", "Started kubelet")
    }

    private func logSyncLoop(_ operation: String, _ pod: Pod) {
        context.log.info(
            "kubelet.go:2538", "SyncLoop " + operation,
            [
                "source": pod.metadata.annotation(StaticPods.sourceAnnotation) ?? "api",
                "pod": pod.namespacedName,
            ], level: 2)
    }

    /// Starts watching pods once the other informers have synced, because a container's environment lists Services.
    private func followPods() async {
        guard (try? await context.informers.waitUntilSynced()) != nil else { return }
        await informer.run()
    }

    // MARK: - Pods from the API

    private func handle(_ change: Informer<Pod>.Change) {
        let pod = change.object
        if StaticPods.isMirror(pod) { return handleMirror(change) }
        switch change {
        case .added, .updated:
            if case .added = change { logSyncLoop("ADD", pod) }
            if case .updated(let old, _) = change, pod.metadata.isBeingDeleted,
                !old.metadata.isBeingDeleted
            {
                logSyncLoop("DELETE", pod)
            }
            workers.update(annotated(pod, source: "api"))
            context.statuses.reconcile(pod)
        case .deleted:
            logSyncLoop("REMOVE", pod)
            firstSeen.value[pod.metadata.uid] = nil
            workers.remove(uid: pod.metadata.uid)
        }
    }

    /// The pod with the two annotations that only the kubelet sees.
    private func annotated(_ pod: Pod, source: String) -> Pod {
        var pod = pod
        var annotations = pod.metadata.value["annotations"].object ?? Object()
        annotations[StaticPods.seenAnnotation] = .string(seen(pod.metadata.uid))
        annotations[StaticPods.sourceAnnotation] = .string(source)
        pod.value["metadata"]["annotations"] = .object(annotations.sorted)
        return pod
    }

    private func seen(_ uid: String) -> String {
        if let known = firstSeen.value[uid] { return known }
        let text = timestamp()
        firstSeen.value[uid] = text
        return text
    }

    /// The host's local time with nanoseconds, in Go's format RFC3339Nano.
    ///
    /// Random nanoseconds are added so that the time looks real. The last digit is never zero,
    /// because Go would omit trailing zeros.
    private func timestamp() -> String {
        let rest = context.simulation.random(name).int(in: 0..<999_999) / 10 * 10 + 7
        let instant = context.simulation.now.advanced(by: .nanoseconds(rest))
        return CivilTime(instant, secondsFromUTC: context.configuration.secondsFromUTC)
            .rfc3339(fractionDigits: 9)
    }

    // MARK: - Static pods

    private func followManifests() async {
        // A changed manifest defines a new pod with the old pod's name. The new pod waits until the old pod is gone.
        var waiting: [Pod] = []
        let sources = StaticPodSources(context)
        let configuration = context.configuration
        let hasURL = !configuration.staticPodURL.isEmpty
        let period = min(
            configuration.fileCheckFrequency, hasURL ? configuration.httpCheckFrequency : .hours(1))
        var fromURL: [Pod] = []
        let routine = Routine(context.simulation, every: period)
        await routine.run(startingNow: true) {
            if hasURL { fromURL = await sources.readURL() ?? fromURL }
            let changes = staticPods.replace(with: sources.readFiles() + fromURL, seen: timestamp)
            for pod in changes.added { logSyncLoop("ADD", pod) }
            for pod in changes.removed {
                logSyncLoop("REMOVE", pod)
                waiting.removeAll { $0.metadata.uid == pod.metadata.uid }
                workers.remove(uid: pod.metadata.uid)
            }
            let wanted = waiting + changes.added
            waiting = wanted.filter { !workers.isFree(for: $0) }
            for pod in wanted where workers.isFree(for: pod) {
                if let mirror = informer.get(pod.namespacedName) {
                    context.statuses.showOn(mirror, for: pod.metadata.uid)
                }
                workers.update(pod)
            }
            if informer.hasSynced { await reconcileMirrors() }
            // Retry every second until the API server is reachable, so that mirror pods appear promptly.
            let isSettled =
                (informer.hasSynced || context.configuration.isStandalone) && waiting.isEmpty
            routine.period = isSettled ? period : .seconds(1)
            return isSettled ? .repeats : .undecided
        }
    }

    private func replaceMirrors() async {
        while (try? await lostMirrors.next()) != nil {
            try? await context.simulation.sleep(for: Defaults.mirrorPause)
            await reconcileMirrors()
        }
    }

    private func reconcileMirrors() async {
        guard staticPods.needMirrors(informer) else { return }
        await staticPods.reconcileMirrors(informer, node: context.node)
    }

    /// Handles a change of a mirror pod, which is the object that receives a static pod's status.
    private func handleMirror(_ change: Informer<Pod>.Change) {
        let mirror = change.object
        // The manifest may have been changed or removed while the pod's containers are still stopping.
        guard let uid = mirror.metadata.annotation(StaticPods.mirrorAnnotation) else { return }
        if case .deleted = change {
            lostMirrors.send(())
            return context.statuses.showOn(nil, for: uid)
        }
        guard staticPods.original(of: mirror) != nil else { return }
        if mirror.metadata.isBeingDeleted {
            context.statuses.finish(mirror)
        } else {
            context.statuses.showOn(mirror, for: uid)
        }
    }

    // MARK: - The runtime's events (PLEG)

    private func followRuntime() async {
        while let event = try? await context.runtime.events.next() {
            workers.wake(uid: event.podUID)
            guard event.kind == .started || event.kind == .stopped,
                let pod = workers[event.podUID]?.pod
            else { continue }
            context.log.info(
                "kubelet.go:2570", "SyncLoop (PLEG): event for pod",
                [
                    "pod": pod.namespacedName,
                    "event": event.kind == .started ? "ContainerStarted" : "ContainerDied",
                ], level: 2)
        }
    }

    /// Removes the sandboxes of pods that have no worker, for example after a crash of the kubelet.
    private func relist() async {
        await Routine(context.simulation, every: Defaults.relistPeriod).run {
            guard context.runtime.isServing else {
                context.log.error(
                    "kubelet.go:2451", "Skipping pod synchronization",
                    ["err": "container runtime is down"])
                return .changed
            }
            for sandbox in context.runtime.podSandboxes(ofPod: nil)
            where workers[sandbox.config.uid] == nil {
                // Until the pod informer has synced, remove a sandbox only if a newer pod has the same name.
                let successor = workers.pod(
                    namespace: sandbox.config.namespace, name: sandbox.config.name)
                guard informer.hasSynced || successor != nil else { continue }
                await context.runtime.stopPodSandbox(sandbox.id)
                context.runtime.removePodSandbox(sandbox.id)
                context.configuration.podDirectories.remove(sandbox.config.uid)
            }
            return .repeats
        }
    }
}
