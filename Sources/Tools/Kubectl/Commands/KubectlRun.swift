import API
import Simulation

/// `kubectl run`: one pod from flags.
enum KubectlRun {
    static let spec = CommandSpec(
        "run", summary: "Run a particular image on the cluster",
        flags: Invocation.changeFlags + [
            Invocation.saveConfigFlag, Invocation.recordFlag,
            .string("image"), .string("image-pull-policy"), .array("env"), .string("port"),
            .string("labels", "l"), .array("annotations"), .string("restart"), .bool("command"),
            .bool("stdin", "i"), .bool("tty", "t"), .bool("rm"), .bool("attach"),
            .bool("quiet", "q"),
            .bool("expose"), .bool("privileged"), .string("overrides"), .string("override-type"),
            .bool("leave-stdin-open"), .duration("pod-running-timeout"), .int("grace-period"),
            .bool("force"), .bool("wait"), .optional("cascade", "background"), .duration("timeout"),
        ], required: ["image"], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        guard let name = invocation.arguments.first, invocation.argumentsBeforeDash != 0 else {
            throw invocation.usage("NAME is required for run")
        }
        let image = flags.string("image") ?? ""
        guard !image.isEmpty, !image.contains(where: \.isWhitespace), !image.hasPrefix("-") else {
            throw .message("Invalid image name \"\(image)\": invalid reference format")
        }
        let attaches = flags.bool("attach", default: flags.bool("stdin") || flags.bool("tty"))
        if flags.bool("rm"), !attaches {
            throw .message("--rm should only be used for attached containers")
        }
        let dryRun = try invocation.dryRun()
        if attaches, dryRun != .none {
            throw .message(
                "--dry-run=\(dryRun == .client ? "client" : "server") can't be used with attached containers options (--attach, --stdin, or --tty)"
            )
        }
        if flags.bool("expose"), flags.string("port") ?? "" == "" {
            throw invocation.usage("--port must be set when exposing a service")
        }
        var report = try Report(invocation)
        let pods = try await invocation.mapper().resource(named: "pods")
        let generated = invocation.withNamespaceOfFlag(try pod(name, image, invocation))
        let object = try await invocation.create(
            generated: invocation.recorded(try Overrides(invocation).applied(to: generated)),
            as: pods, manager: "kubectl-run")
        if flags.bool("expose") { try await expose(generated, &report, invocation) }
        guard attaches else { return try await report.done(pods, object, "created") }
        let info = ResourceInfo(
            mapping: pods, namespace: try invocation.namespace(), name: name, object: object)
        try await attach(info, invocation)
    }

    // MARK: - The pod

    private static func pod(
        _ name: String, _ image: String, _ invocation: Invocation
    ) throws(KubectlError) -> Value {
        let flags = invocation.flags
        var pod: Value = ["apiVersion": "v1", "kind": "Pod"]
        if let labels = flags.string("labels") {
            pod["metadata"]["labels"] = Value(stringMap: try Pairs.labels(labels))
        } else {
            pod["metadata"]["labels"] = ["run": .string(name)]
        }
        let annotations = try Pairs.parse(flags.list("annotations"), "annotations")
        if !annotations.isEmpty { pod["metadata"]["annotations"] = Value(stringMap: annotations) }
        pod["metadata"]["name"] = .string(name)
        pod["spec"] = [
            "containers": [try container(name, image, invocation)], "dnsPolicy": "ClusterFirst",
            "restartPolicy": .string(try restartPolicy(flags)),
        ]
        pod["status"] = .object(Object())
        return pod
    }

    private static func restartPolicy(_ flags: FlagValues) throws(KubectlError) -> String {
        switch flags.string("restart") ?? "Always" {
        case "Always": return "Always"
        case "OnFailure": return "OnFailure"
        case "Never": return "Never"
        case let other: throw .message("invalid restart policy: \(other)")
        }
    }

    private static func container(
        _ name: String, _ image: String, _ invocation: Invocation
    ) throws(KubectlError) -> Value {
        let flags = invocation.flags
        var container: Value = [
            "name": .string(name), "image": .string(image), "resources": .object(Object()),
        ]
        let words = invocation.arguments.dropFirst().map(Value.string)
        if !words.isEmpty {
            container[flags.bool("command") ? "command" : "args"] = .array(Array(words))
        }
        var env: [Value] = []
        for pair in flags.list("env") {
            guard let equals = pair.firstIndex(of: "="), equals != pair.startIndex else {
                throw .message("invalid env: \(pair)")
            }
            env.append(
                CreateGenerators.variable(
                    String(pair[..<equals]), String(pair[pair.index(after: equals)...])))
        }
        if !env.isEmpty { container["env"] = .array(env) }
        if let text = flags.string("port"), !text.isEmpty {
            guard let port = Int64(text) else {
                throw .message("strconv.ParseInt: parsing \"\(text)\": invalid syntax")
            }
            container["ports"] = [["containerPort": .int(port)]]
        }
        if let policy = flags.string("image-pull-policy") {
            container["imagePullPolicy"] = .string(policy)
        }
        if flags.bool("privileged") { container["securityContext"] = ["privileged": true] }
        if flags.bool("stdin") {
            container["stdin"] = true
            if !flags.bool("leave-stdin-open") { container["stdinOnce"] = true }
        }
        if flags.bool("tty") { container["tty"] = true }
        return container
    }

    /// Creates and reports the Service for `--expose`. `pod` is the pod before `--overrides` is applied.
    private static func expose(
        _ pod: Value, _ report: inout Report, _ invocation: Invocation
    ) async throws(KubectlError) {
        let labels = pod["metadata"]["labels"] ?? [:]
        let port = Value.int(Int64(invocation.flags.int("port") ?? 0))
        var service = CreateGenerators.object("v1", "Service", pod["metadata"]["name"].string ?? "")
        if invocation.flags.isSet("labels") { service["metadata"]["labels"] = labels }
        service["spec"] = [
            "ports": [["port": port, "protocol": "TCP", "targetPort": port]], "selector": labels,
        ]
        service["status"] = ["loadBalancer": [:]]
        let services = try await invocation.mapper().resource(named: "services")
        service = try await invocation.create(
            generated: invocation.withNamespaceOfFlag(service), as: services, manager: "kubectl-run"
        )
        try await report.done(services, service, "created")
        // Upstream prints this separator in addition to the one that its YAML printer writes.
        if invocation.flags.string("output") == "yaml" { try await invocation.print("---\n") }
    }

    // MARK: - Attaching

    /// Waits until the pod runs or has ended, attaches to it, and with `--rm` deletes it.
    private static func attach(_ pod: ResourceInfo, _ invocation: Invocation)
        async throws(KubectlError)
    {
        var failure: KubectlError?
        let container = pod.object["spec"]["containers"].array?.first?["name"].string ?? pod.name
        do throws(KubectlError) {
            try await KubectlAttach.awaiting(container, of: pod, invocation) {
                () async throws(KubectlError) in try await joinStreams(pod, invocation)
            }
        } catch { failure = error }
        if invocation.flags.bool("rm") {
            if let error = failure, case .interrupted = error { throw error }
            let deletion = try Deletion(invocation)
            if invocation.flags.bool("quiet") {
                _ = try await deletion.request(pod)
            } else {
                _ = try await deletion.delete(pod)
            }
            if invocation.flags.bool("wait") {
                try await ObjectWaiter(invocation).waitUntilGone([pod], deletion.timeout)
            }
        }
        if let failure { throw failure }
    }

    private static func joinStreams(_ pod: ResourceInfo, _ invocation: Invocation)
        async throws(KubectlError)
    {
        let limit = invocation.flags.duration("pod-running-timeout") ?? .minutes(1)
        let deadline = invocation.simulation.now.advanced(by: limit)
        try await ObjectWaiter(invocation).wait(for: pod, until: deadline) { object in
            switch object["status"]["phase"].string {
            case "Running":
                let ready = object["status"]["containerStatuses"].array?.contains {
                    $0["state"]["running"] != nil || $0["state"]["terminated"] != nil
                }
                return ready == true ? .done : .notYet
            case _ where Pod(object ?? [:]).isTerminal: return .done
            default:
                return object == nil ? .failed(.message("pod \(pod.name) was deleted")) : .notYet
            }
        }
        try await KubectlAttach.attachOrShowLog(pod, invocation) {
            $0["status"]["phase"] != "Running"
        }
        try await takeExitCode(of: pod, invocation)
    }

    /// Exits with the container's exit code. Does nothing with `--leave-stdin-open` or the restart policy `Always`.
    private static func takeExitCode(
        of pod: ResourceInfo, _ invocation: Invocation
    ) async throws(KubectlError) {
        let flags = invocation.flags
        guard !flags.bool("leave-stdin-open"), try restartPolicy(flags) != "Always" else { return }
        try await ObjectWaiter(invocation).wait(
            for: pod, until: invocation.now.advanced(by: .hours(24 * 7))
        ) { object in
            guard let object else { return .failed(.message("pod \(pod.name) was deleted")) }
            return Pod(object).isTerminal ? .done : .notYet
        }
        let status = try await invocation.get(pod.mapping, pod.name).object["status"]
        guard status["phase"].string == "Failed" else { return }
        let end = status["containerStatuses"].array?.first?["state"]["terminated"]
        let reason = end["reason"].string ?? "Error"
        try await invocation.printError(
            "pod \(pod.namespace)/\(pod.name) terminated (\(reason))\n")
        throw .exit(Int32(truncatingIfNeeded: end["exitCode"].int ?? 1))
    }
}
