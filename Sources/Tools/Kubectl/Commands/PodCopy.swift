import API

/// `kubectl debug --copy-to`: a copy of a pod for debugging.
///
/// The copy has no labels, so that no Service or controller selects it, and no probes, so that it is not killed during
/// debugging. With only `--set-image`, the copy keeps its labels and probes, as it does upstream.
struct PodCopy {
    private let options: DebugOptions
    private var flags: FlagValues { options.invocation.flags }
    private var hasDebugger: Bool { flags.isSet("image") || !options.command.isEmpty }

    init(_ options: DebugOptions) { self.options = options }

    func make(from original: ResourceInfo) async throws(KubectlError) -> ResourceInfo {
        var spec = original.object["spec"] ?? [:]
        spec["ephemeralContainers"] = nil
        if !flags.bool("same-node") { spec["nodeName"] = nil }
        var containers = spec["containers"].array ?? []
        var metadata: Value = ["name": .string(flags.string("copy-to") ?? "")]
        if hasDebugger {
            containers = containers.map(Self.withoutProbes)
        } else {
            for name in ["labels", "annotations"] {
                metadata[name] = original.object["metadata"][name]
            }
        }
        if hasDebugger || flags.isSet("share-processes") {
            spec["shareProcessNamespace"] = .bool(flags.bool("share-processes", default: true))
        }
        try setImages(of: &containers)
        try debug(&containers)
        spec["containers"] = .array(containers)
        if flags.bool("replace") {
            _ = try await options.invocation.client().value(
                "DELETE", original.path,
                body: ["kind": "DeleteOptions", "apiVersion": "v1", "gracePeriodSeconds": 0])
        }
        return try await options.create([
            "apiVersion": "v1", "kind": "Pod",
            "metadata": metadata, "spec": spec,
        ])
    }

    private static func withoutProbes(_ container: Value) -> Value {
        var container = container
        for probe in ["livenessProbe", "readinessProbe", "startupProbe"] { container[probe] = nil }
        return container
    }

    /// `--set-image=main=nginx:1.25`, or `*=busybox` for every container.
    private func setImages(of containers: inout [Value]) throws(KubectlError) {
        let images = try Pairs.parse(flags.list("set-image"), "set-image")
        for index in containers.indices {
            let name = containers[index]["name"].string ?? ""
            guard let image = images[name] ?? images["*"] else { continue }
            containers[index]["image"] = .string(image)
        }
    }

    /// Turns the container with the chosen name into the debugging container, or adds one if none has that name.
    private func debug(_ containers: inout [Value]) throws(KubectlError) {
        guard hasDebugger else { return }
        var wanted = try options.newContainer()
        wanted["securityContext"] = options.profile.securityContext
        let own = containers.firstIndex { $0["name"].string == options.container }
        guard let own else {
            guard flags.isSet("image") else {
                throw .message(
                    "you must specify an existing container or a new image when specifying args.")
            }
            return containers.append(wanted)
        }
        if !flags.isSet("image") { wanted["image"] = nil }
        // A new command must not get the old command's arguments.
        if !options.command.isEmpty { containers[own]["args"] = nil }
        for member in wanted.object ?? Object() { containers[own][member.name] = member.value }
    }
}
