import API

/// `kubectl create -f`: creates objects from files. The subcommands of `create` build objects from flags.
enum KubectlCreate {
    static let spec = CommandSpec(
        "create", summary: "Create a resource from a file or from stdin",
        flags: Invocation.fileFlags + Invocation.changeFlags + [
            Invocation.validateFlag, Invocation.saveConfigFlag, Invocation.recordFlag,
            .string("raw"), .string("selector", "l"),
            .bool("edit"), Invocation.lineEndingsFlag,
        ],
        subcommands: CreateGenerators.specs, body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let files = invocation.flags.manifests
        if let word = invocation.arguments.first {
            throw invocation.usage("Unexpected args: [\(word)]")
        }
        guard !files.isEmpty else {
            throw .message("must specify one of -f and -k")
        }
        if let path = invocation.flags.string("raw") {
            return try await KubectlRaw.send("POST", path, invocation)
        }
        let selection = try await ManifestReader(invocation).read(files, toSend: true)
        if selection.infos.isEmpty, selection.errors.isEmpty {
            throw .message("no objects passed to create")
        }
        if invocation.flags.bool("edit") {
            return try await KubectlEdit.create(selection, invocation)
        }
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            var info = info
            info.object = invocation.recorded(invocation.remembered(info.object))
            do throws(KubectlError) { try await create(info, &report, invocation) } catch {
                throw error.prefixed("error when creating \"\(info.source ?? "")\": ")
            }
        }
    }

    /// Creates an object on the server, unless this is a client-side dry run, and reports it.
    static func create(
        _ info: ResourceInfo, _ report: inout Report, _ invocation: Invocation
    ) async throws(KubectlError) {
        var object = info.object
        if try invocation.dryRun() != .client {
            object = try await invocation.client().create(
                info, query: invocation.changeQuery(manager: "kubectl-create", validates: true))
        }
        try await report.done(info.mapping, object, "created")
    }
}

/// The annotation in which `apply` stores the last applied configuration.
enum LastApplied {
    static let annotation = "kubectl.kubernetes.io/last-applied-configuration"

    /// The annotation's value for `object`: the object without this annotation, on one line.
    static func configuration(of object: Value) -> String {
        var bare = object
        var annotations = bare["metadata"]["annotations"] ?? .object(Object())
        annotations[annotation] = nil
        bare["metadata"]["annotations"] = annotations
        return JSONWriter.text(bare, sortedKeys: true) + "\n"
    }

    static func added(to object: Value) -> Value {
        var object = object
        object["metadata"]["annotations"][annotation] = .string(configuration(of: object))
        return object
    }
}
