import API
import Simulation

/// `kubectl exec`: runs a command in a container, and connects it to kubectl's streams.
enum KubectlExec {
    static let spec = CommandSpec(
        "exec", summary: "Execute a command in a container",
        flags: [
            .string("container", "c"), .bool("stdin", "i"), .bool("tty", "t"), .bool("quiet", "q"),
            .list("filename", "f"), .duration("pod-running-timeout"),
        ], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let split = invocation.argumentsBeforeDash
        let words = invocation.arguments
        let isFromFile = !invocation.flags.manifests.isEmpty
        let targets = words.prefix(split ?? (isFromFile ? 0 : 1))
        let command = Array(words.dropFirst(targets.count))
        guard isFromFile || !targets.isEmpty else {
            throw .message("pod, type/name or --filename must be specified")
        }
        if split == nil, !isFromFile, !command.isEmpty {
            throw invocation.usage(
                "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead"
            )
        }
        guard !command.isEmpty else {
            throw .message("you must specify at least one command for the container")
        }
        let pod = try await pod(targets.first, invocation)
        let container = try await container(of: pod, invocation)
        var query = command.map { ("command", $0) }
        query.append(("container", container))
        try await RemoteCommand(invocation, pod, subresource: "exec", query).run()
    }
}

extension KubectlExec {
    /// Returns the container that `-c` names, or else the first one. Validating `-c` is left to the server.
    ///
    /// - Throws: If the pod has completed.
    static func container(
        of pod: ResourceInfo, _ invocation: Invocation
    ) async throws(KubectlError) -> String {
        let phase = pod.object["status"]["phase"].string ?? ""
        if Pod(pod.object).isTerminal {
            throw .message(
                "cannot exec into a container in a completed pod; current phase is \(phase)")
        }
        if let wanted = invocation.flags.string("container") { return wanted }
        return try await PodTarget.container(of: pod, invocation)
    }

    /// The pod that the arguments name, or the pod in the file that `-f` names.
    private static func pod(
        _ target: String?, _ invocation: Invocation
    ) async throws(KubectlError) -> ResourceInfo {
        if let target { return try await PodTarget.find(target, invocation) }
        let selection = try await invocation.select(arguments: [])
        if let error = KubectlError.all(selection.errors) { throw error }
        guard selection.infos.count == 1, let only = selection.infos.first else {
            throw .message("exactly one object must be in the file")
        }
        return try await PodTarget.pod(of: only, invocation)
    }
}

/// `kubectl attach`: connects to the streams of a container's main process.
enum KubectlAttach {
    static let spec = CommandSpec(
        "attach", summary: "Attach to a running container",
        flags: [
            .string("container", "c"), .bool("stdin", "i"), .bool("tty", "t"), .bool("quiet", "q"),
            .duration("pod-running-timeout"),
        ], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        guard let target = invocation.arguments.first else {
            throw .message("at least 1 argument is required for attach")
        }
        let pod = try await PodTarget.find(target, invocation)
        try await attach(pod, invocation)
    }

    static func attach(
        _ pod: ResourceInfo, container named: String? = nil, _ invocation: Invocation
    ) async throws(KubectlError) {
        var container = named ?? ""
        if named == nil { container = try await PodTarget.container(of: pod, invocation) }
        var command = RemoteCommand(
            invocation, pod, subresource: "attach", [("container", container)])
        let all = ["containers", "initContainers", "ephemeralContainers"].flatMap {
            pod.object["spec"][$0].array ?? []
        }
        let isQuiet = invocation.flags.bool("quiet")
        if command.wantsTerminal, let own = all.first(where: { $0["name"].string == container }),
            own["tty"] != true
        {
            command.wantsTerminal = false
            if !isQuiet {
                try await invocation.printError(
                    "error: Unable to use a TTY - container \(container) did not allocate one\n")
            }
        }
        if !isQuiet {
            command.greeting =
                "All commands and output from this session will be recorded in container logs, "
                + "including credentials and sensitive information passed through the command prompt.\n"
                + "If you don't see a command prompt, try pressing enter.\n"
        }
        try await command.run()
    }

    /// Runs `body`, which waits for a new container. The container's actions are attributed to the typed command.
    static func awaiting(
        _ container: String, of pod: ResourceInfo, _ invocation: Invocation,
        _ body: () async throws(KubectlError) -> Void
    ) async throws(KubectlError) {
        try await invocation.simulation.effects.awaiting(
            container: container, ofPod: pod.object["metadata"]["uid"].string ?? "", body)
    }

    /// Attaches to a container that has just started, or shows its log if it has ended by then.
    static func attachOrShowLog(
        _ pod: ResourceInfo, container: String? = nil, _ invocation: Invocation,
        hasEnded: (Value) -> Bool
    ) async throws(KubectlError) {
        // A real attach takes about this long. The delay lets a short command finish, so all its output is shown.
        do { try await invocation.simulation.sleep(for: .milliseconds(500)) } catch {
            throw .interrupted
        }
        let current = try await invocation.get(pod.mapping, pod.name)
        if !hasEnded(current.object) {
            do throws(KubectlError) {
                return try await attach(current, container: container, invocation)
            } catch {
                // The container has ended, but the kubelet has not reported that yet.
                guard case .message(let reason) = error else { throw error }
                try await invocation.printError(
                    "warning: couldn't attach to pod/\(pod.name), falling back to streaming logs: \(reason)\n"
                )
            }
        }
        let log = try await invocation.client().send(
            "GET", current.path("log"), query: container.map { [("container", $0)] } ?? [],
            form: .raw)
        if case .stream(let stream) = log.body { try await KubectlRaw.copy(stream, invocation) }
        if case .bytes(let bytes) = log.body {
            try await invocation.write(bytes, to: invocation.environment.standardOutput)
        }
    }
}

/// Finds the pod and the container that `exec`, `attach` and `logs` act on.
enum PodTarget {
    /// Finds the pod `web` or `pod/web`. For a workload such as `deploy/web`, chooses one of its pods.
    static func find(_ word: String, _ invocation: Invocation) async throws(KubectlError)
        -> ResourceInfo
    {
        try await pod(of: try await owner(word, invocation), invocation)
    }

    /// The object that `word` names: a pod, or an object that selects pods.
    static func owner(
        _ word: String, _ invocation: Invocation
    ) async throws(KubectlError) -> ResourceInfo {
        let mapper = try await invocation.mapper()
        let pods = try mapper.resource(named: "pods")
        guard word.contains("/") else { return try await invocation.get(pods, word) }
        let parsed = try ResourceArguments.parse([word], mapper)
        guard let owner = parsed.targets.first, let name = owner.name else {
            return try await invocation.get(pods, word)
        }
        return try await invocation.get(owner.mapping, name)
    }

    /// `owner` if it is a pod, or else the best of its pods. May wait for a pod to be created.
    static func pod(
        of owner: ResourceInfo, _ invocation: Invocation
    ) async throws(KubectlError) -> ResourceInfo {
        if owner.mapping.kind == "Pod" { return owner }
        let pods = try await invocation.mapper().resource(named: "pods")
        let isLogs = invocation.commandPath == "kubectl logs"
        let limit =
            invocation.flags.duration("pod-running-timeout") ?? .seconds(isLogs ? 20 : 60)
        let deadline = invocation.now.advanced(by: limit)
        while true {
            let found = try await podsOf(owner, pods, invocation)
            if let first = best(of: found, forLogs: isLogs) {
                if isLogs, found.count > 1 {
                    try await invocation.printError(
                        "Found \(found.count) pods, using pod/\(first.name)\n")
                }
                return first
            }
            guard invocation.now < deadline else {
                throw .message("timed out waiting for the condition")
            }
            do { try await invocation.simulation.sleep(for: .seconds(1)) } catch {
                throw .interrupted
            }
        }
    }

    /// Prefers a running pod, then a ready pod, and then (except for logs) a pod that is not being deleted.
    ///
    /// Upstream: kubectl pkg/util/podutils/podutils.go `ActivePods` and `ByLogging`.
    ///
    /// If pods are equally good, kubectl takes the first by name, not the one that has been ready the longest.
    private static func best(of pods: [ResourceInfo], forLogs: Bool) -> ResourceInfo? {
        func faults(_ info: ResourceInfo) -> [Bool] {
            let pod = Pod(info.object)
            let isStopped = info.object["status"]["phase"] != "Running"
            return [isStopped, !pod.isReady, !forLogs && pod.metadata.isBeingDeleted]
        }
        return pods.min { faults($0).lexicographicallyPrecedes(faults($1)) { !$0 && $1 } }
    }

    /// The pods that a workload's selector matches, sorted by name.
    static func podsOf(
        _ owner: ResourceInfo, _ pods: ResourceMapping, _ invocation: Invocation
    ) async throws(KubectlError) -> [ResourceInfo] {
        guard let labels = Formats.selector(of: owner.object) else {
            let type = "*\(owner.mapping.resource.version).\(owner.mapping.kind)"
            throw .message("cannot attach to \(type): selector for \(type) not implemented")
        }
        return try await invocation.list(pods, labels: labels)
    }

    /// The container from `named` or `-c`, or else the pod's annotated default container, or else the first one. Prints
    /// a notice if it takes the first of several.
    static func container(
        of pod: ResourceInfo, named: String? = nil, _ invocation: Invocation
    ) async throws(KubectlError) -> String {
        let spec = pod.object["spec"]
        let lists = ["containers", "initContainers", "ephemeralContainers"].map {
            spec[$0].array?.compactMap { $0["name"].string } ?? []
        }
        let all = lists.flatMap { $0 }
        if let wanted = named ?? invocation.flags.string("container") {
            guard all.contains(wanted) else {
                throw .message("container \(wanted) not found in pod \(pod.name)")
            }
            return wanted
        }
        let marked = pod.object["metadata"]["annotations"][
            "kubectl.kubernetes.io/default-container"
        ].string
        if let marked, all.contains(marked) { return marked }
        let first = all.first ?? ""
        if all.count > 1, !invocation.flags.bool("quiet"), !invocation.flags.bool("all-pods") {
            let named =
                lists[0] + lists[2].map { "\($0) (ephem)" } + lists[1].map { "\($0) (init)" }
            try await invocation.printError(
                "Defaulted container \"\(first)\" out of: \(named.joined(separator: ", "))\n")
        }
        return first
    }
}
