import API
import Simulation

/// `kubectl rollout`: monitors and controls a workload's rollout from one pod template to the next.
enum KubectlRollout {
    private static let chosen: [Flag] = Invocation.fileFlags + [.string("selector", "l")]
    private static let flags: [Flag] =
        chosen + Invocation.printFlags + [.string("field-manager")]
    /// The output flags, which `rollout history` refuses because it prints only text.
    private static var unprinted: [Flag] {
        let flags: [Flag] = [
            .string("output", "o"), .string("template"), .bool("show-managed-fields"),
        ]
        let reason = "a history is printed as text; see rollout history --revision"
        return flags.map { $0.refused(reason) }
    }

    static let spec = CommandSpec(
        "rollout", summary: "Manage the rollout of a resource",
        subcommands: [
            CommandSpec(
                "status", summary: "Show the status of the rollout",
                flags: chosen + [.bool("watch", "w"), .duration("timeout"), .int("revision")],
                body: status),
            CommandSpec(
                "history", summary: "View rollout history",
                flags: chosen + unprinted + [.int("revision")],
                body: history),
            CommandSpec(
                "undo", summary: "Undo a previous rollout",
                flags: chosen + Invocation.printFlags + [
                    .int("to-revision"), .optional("dry-run", "unchanged"),
                ],
                body: undo),
            CommandSpec("pause", summary: "Mark the provided resource as paused", flags: flags) {
                (invocation) async throws(KubectlError) in try await setPaused(true, invocation)
            },
            CommandSpec("resume", summary: "Resume a paused resource", flags: flags) {
                (invocation) async throws(KubectlError) in try await setPaused(false, invocation)
            },
            CommandSpec("restart", summary: "Restart a resource", flags: flags, body: restart),
        ])

    @Sendable private static func status(_ invocation: Invocation) async throws(KubectlError) {
        let selection = try await invocation.select(orAll: true)
        let limit = invocation.flags.duration("timeout") ?? .zero
        let deadline = invocation.now.advanced(by: limit > .zero ? limit : .hours(24 * 7))
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            guard RolloutProgress.kinds.contains(info.mapping.kind) else {
                throw .message("no status viewer has been implemented for \(info.mapping.kind)")
            }
            try await follow(info, until: deadline, invocation)
        }
    }

    private static func follow(
        _ info: ResourceInfo, until deadline: SimulatedInstant, _ invocation: Invocation
    ) async throws(KubectlError) {
        let outcome = await ObjectWaiter(invocation).race(until: deadline) {
            () async throws(KubectlError) in
            let client = try await invocation.client()
            let fields = [("fieldSelector", "metadata.name=\(info.name)")]
            let list = try await client.listPage(info.mapping, info.namespace, fields, nil, .object)
            guard var object = list["items"].array?.first else {
                throw .message("object has been deleted")
            }
            let stream = try await client.watch(
                info.mapping.path(namespace: info.namespace),
                query: fields + [
                    ("resourceVersion", list["metadata"]["resourceVersion"].string ?? "")
                ])
            defer { stream.stop() }
            while true {
                try requireRevision(object, invocation)
                let progress = try RolloutProgress(info, object)
                try await invocation.print(progress.message + "\n")
                if progress.isDone || !invocation.flags.bool("watch", default: true) { return }
                let event: WatchEvent?
                do { event = try await stream.next() } catch { throw .interrupted }
                guard let event, event.type != .error else { return }
                if event.type == .deleted { throw .message("object has been deleted") }
                if event.type != .bookmark { object = event.object }
            }
        }
        switch outcome {
        case .success(true): return
        case .success(false): throw .message("timed out waiting for the condition")
        case .failure(let error): throw error
        }
    }

    /// With `--revision`, checks that the current rollout has that revision.
    private static func requireRevision(
        _ object: Value, _ invocation: Invocation
    ) throws(KubectlError) {
        guard let wanted = invocation.flags.int("revision"), wanted > 0 else { return }
        let annotations = object["metadata"]["annotations"].stringMap ?? [:]
        let current = annotations["deployment.kubernetes.io/revision"].flatMap { Int($0) } ?? 0
        guard current == wanted else {
            throw .message(
                "desired revision (\(wanted)) is different from the running revision (\(current))")
        }
    }

    @Sendable private static func restart(_ invocation: Invocation) async throws(KubectlError) {
        let selection = try await invocation.select(orAll: true)
        let time = CivilTime(invocation.now).rfc3339
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            guard ["Deployment", "DaemonSet", "StatefulSet"].contains(info.mapping.kind) else {
                throw .message(
                    "\(info.mapping.resource.resource) \(info.quotedName) restarting is not supported"
                )
            }
            if info.object["spec"]["paused"].bool == true {
                throw .message(
                    "\(info.mapping.resourceName) \(info.quotedName) can't restart paused deployment (run rollout resume first)"
                )
            }
            var object = info.object
            object["spec"]["template"]["metadata"]["annotations"][
                "kubectl.kubernetes.io/restartedAt"] = .string(time)
            object = try await KubectlSet.send(info, object, invocation, manager: "kubectl-rollout")
            try await report.done(info.mapping, object, "restarted")
        }
    }

    private static func setPaused(_ paused: Bool, _ invocation: Invocation)
        async throws(KubectlError)
    {
        let selection = try await invocation.select(orAll: true)
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            guard info.mapping.kind == "Deployment" else {
                throw .message(
                    "\(info.mapping.resource.resource) \(info.quotedName) \(paused ? "pausing" : "resuming") is not supported"
                )
            }
            guard (info.object["spec"]["paused"].bool ?? false) != paused else {
                throw .message(
                    "\(info.mapping.resourceName) \(info.quotedName) is \(paused ? "already" : "not") paused"
                )
            }
            var object = info.object
            object["spec"]["paused"] = paused ? true : nil
            object = try await KubectlSet.send(info, object, invocation, manager: "kubectl-rollout")
            try await report.done(info.mapping, object, paused ? "paused" : "resumed")
        }
    }
}

/// How far a rollout has come, in kubectl's words.
///
/// Upstream: kubectl pkg/polymorphichelpers/rollout_status.go.
private struct RolloutProgress {
    static let kinds = ["Deployment", "DaemonSet", "StatefulSet"]

    var message: String
    var isDone = false

    init(_ info: ResourceInfo, _ object: Value) throws(KubectlError) {
        let spec = object["spec"]
        let status = object["status"]
        func count(_ name: String) -> Int { status[name].int ?? 0 }
        let kind = info.mapping.kind
        let strategy = spec["updateStrategy"]
        guard strategy["type"] != "OnDelete" else {
            throw .message("rollout status is only available for RollingUpdate strategy type")
        }
        guard (object["metadata"]["generation"].int ?? 0) <= count("observedGeneration") else {
            message =
                kind == "Deployment"
                ? "Waiting for deployment spec update to be observed..."
                : "Waiting for \(kind == "DaemonSet" ? "daemon set" : "statefulset") spec update to be observed..."
            return
        }
        switch kind {
        case "Deployment":
            let condition = status["conditions"]?.item(where: "type", is: "Progressing")
            if condition["reason"].string == "ProgressDeadlineExceeded" {
                throw .message(
                    "deployment \(info.quotedName) exceeded its progress deadline")
            }
            let wanted = spec["replicas"].int ?? 1
            let waiting = "Waiting for deployment \(info.quotedName) rollout to finish: "
            if count("updatedReplicas") < wanted {
                message =
                    waiting
                    + "\(count("updatedReplicas")) out of \(wanted) new replicas have been updated..."
            } else if count("replicas") > count("updatedReplicas") {
                message =
                    waiting
                    + "\(count("replicas") - count("updatedReplicas")) old replicas are pending termination..."
            } else if count("availableReplicas") < count("updatedReplicas") {
                message =
                    waiting
                    + "\(count("availableReplicas")) of \(count("updatedReplicas")) updated replicas are available..."
            } else {
                message = "deployment \(info.quotedName) successfully rolled out"
                isDone = true
            }
        case "DaemonSet":
            let wanted = count("desiredNumberScheduled")
            let waiting = "Waiting for daemon set \(info.quotedName) rollout to finish: "
            if count("updatedNumberScheduled") < wanted {
                message =
                    waiting
                    + "\(count("updatedNumberScheduled")) out of \(wanted) new pods have been updated..."
            } else if count("numberAvailable") < wanted {
                message =
                    waiting
                    + "\(count("numberAvailable")) of \(wanted) updated pods are available..."
            } else {
                message = "daemon set \(info.quotedName) successfully rolled out"
                isDone = true
            }
        default:
            let wanted = spec["replicas"].int ?? 1
            if count("readyReplicas") < wanted {
                message = "Waiting for \(wanted - count("readyReplicas")) pods to be ready..."
            } else if let rolling = strategy["rollingUpdate"] {
                let updated = count("updatedReplicas")
                let due = wanted - (rolling["partition"].int ?? wanted)
                isDone = updated >= due
                message =
                    isDone
                    ? "partitioned roll out complete: \(updated) new pods have been updated..."
                    : "Waiting for partitioned roll out to finish: \(updated) out of \(due) new pods have been updated..."
            } else if status["updateRevision"] != status["currentRevision"] {
                message =
                    "waiting for statefulset rolling update to complete \(count("updatedReplicas")) pods at revision \(status["updateRevision"].string ?? "")..."
            } else {
                message =
                    "statefulset rolling update complete \(count("currentReplicas")) pods at revision \(status["currentRevision"].string ?? "")..."
                isDone = true
            }
        }
    }
}
