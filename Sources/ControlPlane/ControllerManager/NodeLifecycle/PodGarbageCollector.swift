import API
import Client
import Simulation

/// The pod garbage collector. It deletes pods whose node is gone. It deletes a terminating pod if the pod was never
/// scheduled or its node is out of service. It also deletes the oldest finished pods when there are too many.
///
/// Upstream: kubernetes pkg/controller/podgc/gc_controller.go.
struct PodGarbageCollector: Sendable {
    let informers: Informers
    let client: KubeClient
    /// How many finished pods are kept (`--terminated-pod-gc-threshold`); 0 or less keeps all.
    let threshold: Int

    static func start(
        _ informers: Informers, client: KubeClient, threshold: Int, in group: inout TaskGroup<Void>
    ) {
        let collector = Self(informers: informers, client: client, threshold: threshold)
        group.addTask { await collector.run() }
    }

    private func run() async {
        if let actor = RaceActor.current { return await run(as: actor) }
        var suspects: Set<String> = []
        await Routine(client.simulation, every: Defaults.podCollectionPeriod).run {
            if informers.queues.standby(of: .podGarbageCollector)?.isOn == true { return .repeats }
            suspects = await collect(suspecting: suspects)
            return suspects.isEmpty ? .repeats : .undecided
        }
    }

    /// During a race, each event also triggers a round, so that no move has to wait for the clock.
    private func run(as actor: RaceActor) async {
        let reasons = Mailbox<Void>(client.simulation)
        informers.pods.onChange { _ in reasons.send(()) }
        informers.nodes.onChange { _ in reasons.send(()) }
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                while (try? await client.simulation.sleep(for: Defaults.podCollectionPeriod))
                    != nil
                {
                    reasons.send(())
                }
            }
            var suspects: Set<String> = []
            while (try? await reasons.next()) != nil, (try? await actor.awaitRound()) != nil {
                while reasons.nextNow() != nil {}
                suspects = await collect(suspecting: suspects)
            }
        }
    }

    /// Runs one round of collection. Returns the names of the missing nodes that pods still refer to.
    ///
    /// A node must be missing for two rounds, so that a new node whose event is late is not
    /// mistaken for a deleted node.
    private func collect(suspecting suspects: Set<String>) async -> Set<String> {
        let pods = informers.pods.list()
        for pod in Self.surplus(of: pods, threshold: threshold) { await remove(pod) }
        var missing: Set<String> = []
        for pod in pods {
            guard let node = pod.spec.nodeName else {
                if pod.metadata.isBeingDeleted { await remove(pod) }
                continue
            }
            if let node = informers.nodes.get(name: node) {
                guard pod.metadata.isBeingDeleted else { continue }
                let isOff = Self.isOutOfService(node)
                if let actor = RaceActor.current,
                    actor.role.scope.namespace == pod.metadata.namespace
                {
                    actor.report(
                        isOff
                            ? .silentNode(pod: pod.metadata.name, node: node.metadata.name)
                            : .leavesToKubelet(pod: pod.metadata.name, node: node.metadata.name))
                }
                if isOff { await remove(await fail(pod, with: [:])) }
                continue
            }
            missing.insert(node)
            guard suspects.contains(node) else { continue }
            let condition = Disruption.collection.patch(of: pod, at: client.simulation.now)
            await remove(await fail(pod, with: condition))
        }
        return missing
    }

    /// The ended pods beyond `threshold`: evicted ones first, then by age.
    static func surplus(
        of pods: [Pod], threshold: Int = Defaults.terminatedPodThreshold
    ) -> [Pod] {
        let ended = pods.filter(\.isTerminal)
        guard threshold > 0, ended.count > threshold else { return [] }
        func rank(_ pod: Pod) -> (Int, String, String) {
            (pod.status.reason == "Evicted" ? 0 : 1, pod.creation, pod.metadata.name)
        }
        return Array(ended.sorted { rank($0) < rank($1) }.prefix(ended.count - threshold))
    }

    /// Whether the pods of a node are known to have stopped, although its kubelet cannot report that.
    ///
    /// A silent node may still run its pods. An administrator sets the out-of-service taint to declare that the pods
    /// have stopped.
    private static func isOutOfService(_ node: Node) -> Bool {
        let isSilent = node.status[condition: "Ready"]?.status != "True"
        let isFenced = node.spec.taints.contains { $0.key == "node.kubernetes.io/out-of-service" }
        return Safeguard.fencing.isInPlace ? isSilent && isFenced : isSilent
    }

    /// Marks the pod as Failed, because no kubelet will do so and clients may be waiting for the pod to end.
    private func fail(_ pod: Pod, with changes: Value) async -> Pod {
        if pod.isTerminal { return pod }
        var patch = changes
        patch["status"]["phase"] = "Failed"
        let name = pod.namespacedName
        do {
            return try await client.patch(
                Pod.self, namespace: name.namespace, name: name.name, subresource: "status",
                patch)
        } catch {
            client.simulation.note("podgc", "\(name): \(error.message)")
            return pod
        }
    }

    private func remove(_ pod: Pod) async {
        let name = pod.namespacedName
        do {
            try await client.delete(
                Pod.self, namespace: name.namespace, name: name.name,
                options: [
                    "kind": "DeleteOptions", "apiVersion": "v1", "gracePeriodSeconds": 0,
                    "preconditions": ["uid": .string(pod.metadata.uid)],
                ])
        } catch { client.simulation.note("podgc", "\(name): \(error.message)") }
    }
}
