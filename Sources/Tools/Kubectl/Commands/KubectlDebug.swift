import API
import Simulation

/// `kubectl debug`: runs a debugging container in a pod, in a copy of a pod, or on a node.
///
/// ```
///   debug web -it --image=busybox               ─▶ an ephemeral container in web
///   debug web -it --image=busybox --copy-to=x   ─▶ a pod x like web, with one container more
///   debug node/n1 -it --image=busybox           ─▶ a pod on n1 that has its files at /host
/// ```
/// Upstream: kubectl pkg/cmd/debug/debug.go.
enum KubectlDebug {
    static let spec = CommandSpec(
        "debug", summary: "Create debugging sessions for troubleshooting workloads and nodes",
        flags: [
            .list("filename", "f"), .string("image"), .string("image-pull-policy"), .array("env"),
            .string("container", "c"), .string("target"), .string("profile"),
            .string("copy-to"), .bool("replace"), .bool("same-node"), .bool("share-processes"),
            .list("set-image"), .bool("arguments-only"),
            .bool("stdin", "i"), .bool("tty", "t"), .bool("attach"), .bool("quiet", "q"),
            .string("custom").refused("use --profile, or edit a copy made with --copy-to"),
        ]
            + ["annotations", "labels", "liveness", "readiness", "startup"].map {
                Flag.bool("keep-" + $0).refused("a copy has no labels, annotations or probes")
            } + [
                .bool("keep-init-containers").refused(
                    "a copy keeps its init containers", unless: "true")
            ], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        let targets = invocation.arguments.prefix(invocation.argumentsBeforeDash ?? .max)
        var options = try DebugOptions(
            invocation, command: Array(invocation.arguments.dropFirst(targets.count)))
        var infos: [ResourceInfo] = []
        if !flags.manifests.isEmpty {
            let selection = try await invocation.select(arguments: [])
            if let error = KubectlError.all(selection.errors) { throw error }
            infos = selection.infos
        }
        if targets.isEmpty, infos.isEmpty {
            throw .message("NAME or TYPE/NAME is required for debug")
        }
        if let other = flags.string("target"), !flags.bool("quiet") {
            try await invocation.print(
                "Targeting container \"\(other)\". If you don't see processes from this container "
                    + "it may be because the container runtime doesn't support this feature.\n")
        }
        for target in targets { infos.append(try await self.target(target, invocation)) }
        for info in infos {
            try await options.chooseContainer(for: info)
            let pod: ResourceInfo
            switch info.mapping.kind {
            case "Pod":
                pod =
                    flags.isSet("copy-to")
                    ? try await PodCopy(options).make(from: info) : try await add(options, to: info)
            case "Node": pod = try await make(options, on: info)
            default:
                throw .message(
                    "\"\(info.mapping.resource.groupVersion), Kind=\(info.mapping.kind)\" not "
                        + "supported by debug")
            }
            if flags.bool("attach", default: flags.bool("stdin")) {
                try await KubectlAttach.awaiting(options.container, of: pod, invocation) {
                    () async throws(KubectlError) in
                    try await join(pod, options.container, invocation)
                }
            }
        }
    }

    /// Finds the object that an argument such as `web`, `pod/web` or `node/n1` names.
    private static func target(
        _ word: String, _ invocation: Invocation
    ) async throws(KubectlError) -> ResourceInfo {
        let mapper = try await invocation.mapper()
        let pods = try mapper.resource(named: "pods")
        guard word.contains("/") else { return try await invocation.get(pods, word) }
        let parsed = try ResourceArguments.parse([word], mapper)
        guard let target = parsed.targets.first, let name = target.name else {
            return try await invocation.get(pods, word)
        }
        return try await invocation.get(target.mapping, name)
    }

    /// Adds an ephemeral container to a running pod. It cannot be removed later.
    private static func add(
        _ options: DebugOptions, to pod: ResourceInfo
    ) async throws(KubectlError) -> ResourceInfo {
        var container = try options.newContainer()
        container["targetContainerName"] = options.invocation.flags.string("target").map(
            Value.string)
        container["terminationMessagePolicy"] = "File"
        container["securityContext"] = options.profile.securityContext
        let order = (pod.object["spec"]["ephemeralContainers"].array ?? []) + [container]
        let spec: Value = [
            "$setElementOrder/ephemeralContainers": .array(
                order.map { ["name": $0["name"] ?? ""] }),
            "ephemeralContainers": [container],
        ]
        var changed = pod
        changed.object = try await options.invocation.client().value(
            "PATCH", pod.path("ephemeralcontainers"),
            body: ["spec": spec],
            contentType: MediaType.strategicMergePatch)
        return changed
    }

    /// Creates a pod that is bound to a node, bypassing the scheduler and all taints.
    private static func make(
        _ options: DebugOptions, on node: ResourceInfo
    ) async throws(KubectlError) -> ResourceInfo {
        let invocation = options.invocation
        let suffix = invocation.simulation.random("kubectl debug").nameSuffix()
        let name = "node-debugger-\(node.name)-\(suffix)"
        try await invocation.print(
            "Creating debugging pod \(name) with container \(options.container) on node "
                + "\(node.name).\n")
        var container = try options.newContainer()
        container["securityContext"] = options.profile.securityContextOnNode
        var spec: Value = [
            "nodeName": .string(node.name), "restartPolicy": "Never",
            "tolerations": [["operator": "Exists"]],
        ]
        if options.profile.usesHost {
            for share in ["hostNetwork", "hostPID", "hostIPC"] { spec[share] = true }
        }
        if options.profile.mountsHost {
            container["volumeMounts"] = [["name": "host-root", "mountPath": "/host"]]
            spec["volumes"] = [["name": "host-root", "hostPath": ["path": "/"]]]
        }
        spec["containers"] = [container]
        return try await options.create([
            "apiVersion": "v1", "kind": "Pod",
            "metadata": [
                "name": .string(name), "labels": ["app.kubernetes.io/managed-by": "kubectl-debug"],
            ],
            "spec": spec,
        ])
    }

    /// Waits for the new container and attaches to it, or shows its log if it has ended.
    private static func join(
        _ pod: ResourceInfo, _ container: String, _ invocation: Invocation
    ) async throws(KubectlError) {
        @Sendable func state(_ object: Value?) -> Value? {
            let lists = ["containerStatuses", "ephemeralContainerStatuses"]
            let all = lists.flatMap { object["status"][$0].array ?? [] }
            return all.first { $0["name"].string == container }?["state"]
        }
        try await ObjectWaiter(invocation).wait(
            for: pod, until: invocation.now.advanced(by: .hours(24 * 7))
        ) { object in
            guard let object else { return .failed(.message("pod \(pod.name) was deleted")) }
            let now = state(object)
            return now["running"] != nil || now["terminated"] != nil ? .done : .notYet
        }
        try await KubectlAttach.attachOrShowLog(pod, container: container, invocation) {
            state($0)["terminated"] != nil
        }
    }
}

/// What the flags of `kubectl debug` ask for.
struct DebugOptions {
    let invocation: Invocation
    let profile: DebugProfile
    /// The debugging container's name.
    private(set) var container = ""
    /// The words after `--`.
    let command: [String]

    /// - Throws: If the flags conflict.
    init(_ invocation: Invocation, command: [String]) throws(KubectlError) {
        let flags = invocation.flags
        self.invocation = invocation
        self.command = command
        if flags.isSet("copy-to") {
            if !flags.isSet("image"), !flags.isSet("set-image"), command.isEmpty {
                throw .message("you must specify --image, --set-image or command arguments.")
            }
        } else {
            for name in ["set-image", "replace", "same-node"] where flags.isSet(name) {
                throw .message("--\(name) may only be used with --copy-to.")
            }
            if !flags.isSet("image") {
                throw .message("you must specify --image when not using --copy-to.")
            }
        }
        profile = try DebugProfile.named(flags.string("profile") ?? "general")
    }

    /// Chooses the container's name: the given one, or a generated one for a new container.
    mutating func chooseContainer(for target: ResourceInfo) async throws(KubectlError) {
        let flags = invocation.flags
        if let given = flags.string("container") {
            container = given
        } else if target.mapping.kind == "Node" {
            container = "debugger"
        } else if flags.isSet("image") {
            container = "debugger-" + invocation.simulation.random("kubectl debug").nameSuffix()
            guard !flags.bool("quiet") else { return }
            try await invocation.print("Defaulting debug container name to \(container).\n")
        } else {
            container = target.object["spec"]["containers"].array?.first?["name"].string ?? ""
        }
    }

    /// The new debugging container, as the flags describe it.
    func newContainer() throws(KubectlError) -> Value {
        let flags = invocation.flags
        var container: Value = [
            "name": .string(container), "image": .string(flags.string("image") ?? ""),
        ]
        if let policy = flags.string("image-pull-policy") {
            container["imagePullPolicy"] = .string(policy)
        }
        if !command.isEmpty { container[commandMember] = .array(command.map(Value.string)) }
        let environment = try Pairs.parse(flags.list("env"), "env")
        if !environment.isEmpty {
            container["env"] = .array(
                environment.sorted { $0.key < $1.key }.map {
                    ["name": .string($0.key), "value": .string($0.value)]
                })
        }
        if flags.bool("stdin") { container["stdin"] = true }
        if flags.bool("tty") { container["tty"] = true }
        return container
    }

    /// The field that the words after `--` replace: `command` or `args`.
    var commandMember: String { invocation.flags.bool("arguments-only") ? "args" : "command" }

    func create(_ pod: Value) async throws(KubectlError) -> ResourceInfo {
        let pods = try await invocation.mapper().resource(named: "pods")
        let namespace = try invocation.namespace()
        let object = try await invocation.client().value(
            "POST", pods.path(namespace: namespace), body: pod)
        return ResourceInfo(
            mapping: pods, namespace: namespace, name: pod["metadata"]["name"].string ?? "",
            object: object)
    }
}
