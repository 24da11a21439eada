import API
import Client
import Simulation

/// Runs a Job's pods until enough of them have succeeded, or too many have failed.
///
/// Upstream: kubernetes pkg/controller/job/job_controller.go.
struct JobReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let pods: PodControl
    let events: EventRecorder
    let expectations: Expectations
    let ownWrites: OwnWrites
    let finalizers: JobFinalizers
    let failures: JobFailures
    /// The client for deleting Jobs whose time to live has expired; nil if that is disabled.
    /// Upstream has a separate controller for this.
    let ttlClient: KubeClient?
    /// The pods, indexed by Job name so that their finalizers can be removed even after the Job is deleted.
    let podsByJob: InformerIndex<Pod>

    static func start(
        _ informers: Informers, client: KubeClient, ttlClient: KubeClient?,
        in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "job-controller")
        let expectations = Expectations(client.simulation)
        let queue = WorkQueue<NamespacedName>(
            client.simulation, firstRetry: Defaults.jobRetry, retryLimit: Defaults.jobRetryLimit)
        let ownWrites = OwnWrites(client.simulation, queue: queue)
        ownWrites.follow(informers.jobs)
        ownWrites.follow(informers.pods)
        let finalizers = JobFinalizers(client: client, ownWrites: ownWrites)
        let failures = JobFailures(client.simulation)
        let controller = Controller(
            "job-controller", of: Job.kind, simulation: client.simulation,
            reconciler: Self(
                informers: informers, client: client,
                pods: PodControl(client: client, events: events, ownWrites: ownWrites),
                events: events,
                expectations: expectations, ownWrites: ownWrites, finalizers: finalizers,
                failures: failures, ttlClient: ttlClient,
                podsByJob: InformerIndex(informers.pods) { jobName(of: $0)?.description }),
            queue: queue)
        informers.jobs.onChange { change in
            if case .deleted(let job) = change {
                expectations.forget(job.namespacedName)
                failures.forget(job.namespacedName)
            }
            queue.add(change.object.namespacedName)
        }
        informers.pods.onChange { change in
            let pod = change.object
            if case .updated(let old, _) = change { queue.addController(of: old, Job.self) }
            guard let name = jobName(of: pod) else { return }
            failures.note(pod, of: name)
            if case .added = change { expectations.creationSeen(name) }
            if case .deleted = change {
                expectations.deletionSeen(name, pod)
                finalizers.seen(pod, isGone: true)
            } else {
                finalizers.seen(pod, isGone: false)
            }
            if pod.metadata.isBeingDeleted { expectations.deletionSeen(name, pod) }
            queue.add(name)
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        // While a finished pod has its finalizer, the pod itself is counted. Afterwards, the Job's
        // status counts it. If the cache had the updated pod but the old Job, the pod would not be
        // counted at all, and its work would run a second time.
        guard ownWrites.admitsSync(of: name) else { return .done }
        let found = informers.jobs.get(name)
        let named = podsByJob[name.description]
        // The pods of a deleted or terminating Job no longer need to be counted.
        guard let job = found, let selector = job.spec.selector, !job.metadata.isBeingDeleted
        else {
            try await finalizers.release(named)
            return .done
        }
        if let manager = job.spec.managedBy, manager != "kubernetes.io/job-controller" {
            return .done
        }
        let own = try await Ownership(
            client: client, owner: job, selector: selector, ownWrites: ownWrites
        )
        .claimAll(named)
        let ownUIDs = Set(own.map(\.metadata.uid))
        try await finalizers.release(named.filter { !ownUIDs.contains($0.metadata.uid) })
        if let end = job.finished {
            try await finalizers.release(own)
            return try await collect(job, ended: end)
        }
        var plan = JobPlan(
            job: job, pods: own, now: client.simulation.now,
            earlierFailures: failures.before(own, of: name), isTracked: finalizers.isTracked)
        plan.record(in: client.simulation.history)
        guard expectations.areFulfilled(name) else { return .done }
        let failure = try await carryOut(&plan)
        let noted = try await report(plan.status(), of: job)
        if !plan.ended.isEmpty {
            try await finalizers.release(plan.ended)
            _ = try await report(plan.status(isReleased: true), of: noted)
        }
        if let failure { throw failure }
        return plan.nextLook.map { .requeue(after: $0) } ?? .done
    }

    /// The Job that a pod belongs to, or belonged to before it lost its owner.
    private static func jobName(of pod: Pod) -> NamespacedName? {
        let namespace = pod.metadata.namespace
        if let owner = pod.metadata.controller {
            guard owner.kind == Job.kind else { return nil }
            return NamespacedName(namespace: namespace, name: owner.name)
        }
        guard pod.isTracked, let name = pod.metadata.label("batch.kubernetes.io/job-name") else {
            return nil
        }
        return NamespacedName(namespace: namespace, name: name)
    }

    // MARK: - Pods

    /// Returns the first error instead of throwing it, so that the caller can still write the status.
    private func carryOut(_ plan: inout JobPlan) async throws(Status) -> Status? {
        let work = plan.work()
        let job = work.job
        let name = job.namespacedName
        if work.creations.isEmpty, work.deletions.isEmpty { return nil }
        if work.isBlameless { try await finalizers.release(work.deletions) }
        expectations.expect(name, creations: work.creations.count, deletions: work.deletions)
        var failure: Status?
        for pod in work.creations {
            do { try await pods.create(pod, for: job) } catch {
                expectations.creationSeen(name)
                plan.wasNotCreated()
                failure = failure ?? error
            }
        }
        for pod in work.deletions {
            do { try await pods.delete(pod, for: job) } catch {
                expectations.deletionSeen(name, pod)
                if error.reason != .notFound { failure = failure ?? error }
            }
        }
        return failure.flatMap { PodControl.isNamespaceTerminating($0) ? nil : $0 }
    }

    // MARK: - Status

    /// Writes the status if it has changed, and returns the updated Job.
    private func report(_ status: JobStatus, of job: Job) async throws(Status) -> Job {
        if status == job.status { return job }
        var changed = job
        changed.status = status
        do { changed = try await client.updateStatus(changed) } catch {
            if error.reason == .notFound { return job }
            throw error
        }
        ownWrites.note(changed, for: job.namespacedName)
        tell(status, of: job)
        return changed
    }

    private func tell(_ status: JobStatus, of job: Job) {
        let known = Set(job.status.conditions.map { "\($0.type)=\($0.status)" })
        for condition in status.conditions
        where !known.contains("\(condition.type)=\(condition.status)") {
            switch (condition.type, condition.isTrue) {
            case ("Complete", true):
                events.record(job, .normal, reason: "Completed", message: "Job completed")
            case ("Failed", true):
                events.record(
                    job, .warning, reason: condition.reason ?? "",
                    message: condition.message ?? "")
            case ("Suspended", true):
                events.record(job, .normal, reason: "Suspended", message: "Job suspended")
            case ("Suspended", false):
                events.record(job, .normal, reason: "Resumed", message: "Job resumed")
            default: continue
            }
        }
    }

    /// Deletes a finished Job whose time to live is over.
    private func collect(
        _ job: Job, ended: SimulatedInstant
    ) async throws(Status) -> ReconcileResult {
        guard let ttlClient, let seconds = job.spec.ttlSecondsAfterFinished else { return .done }
        let left = client.simulation.now.duration(to: ended.advanced(by: .seconds(seconds)))
        if left > .zero { return .requeue(after: left) }
        let name = job.namespacedName
        do {
            try await ttlClient.delete(
                Job.self, namespace: name.namespace, name: name.name,
                options: [
                    "kind": "DeleteOptions", "apiVersion": "v1", "propagationPolicy": "Foreground",
                    "preconditions": ["uid": .string(job.metadata.uid)],
                ])
        } catch {
            if error.reason != .notFound { throw error }
        }
        return .done
    }
}

extension Job {
    /// When the Job finished; nil while it is running.
    var finished: SimulatedInstant? {
        status.conditions.first { ($0.type == "Complete" || $0.type == "Failed") && $0.isTrue }?
            .lastTransitionTime.flatMap(instant)
    }

    var isIndexed: Bool { spec.completionMode == "Indexed" }
}
