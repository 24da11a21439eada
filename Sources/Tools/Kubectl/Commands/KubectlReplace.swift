import API
import Simulation

/// `kubectl replace`: replaces objects on the server with those from files.
enum KubectlReplace {
    static let spec = CommandSpec(
        "replace", summary: "Replace a resource by file name or stdin",
        flags: Invocation.fileFlags + Invocation.changeFlags + [
            Invocation.validateFlag, Invocation.saveConfigFlag, Invocation.recordFlag,
            .bool("force"), .int("grace-period"), .bool("wait"), .duration("timeout"),
            .optional("cascade", "background"), .string("raw"), .string("subresource"),
        ], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        if let path = invocation.flags.string("raw") {
            return try await KubectlRaw.send("PUT", path, invocation)
        }
        let files = invocation.flags.manifests
        guard !files.isEmpty else {
            throw invocation.usage("must specify --filename to replace")
        }
        let selection = try await ManifestReader(invocation).read(files, toSend: true)
        if selection.infos.isEmpty, selection.errors.isEmpty {
            throw .message("no objects passed to replace")
        }
        if invocation.flags.bool("force") { return try await force(selection, invocation) }
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            var object = invocation.recorded(invocation.remembered(info.object))
            if try invocation.dryRun() != .client {
                let path = invocation.flags.string("subresource").map { info.path($0) } ?? info.path
                do throws(KubectlError) {
                    object = try await invocation.client().replace(
                        object, at: path,
                        query: try invocation.changeQuery(
                            manager: "kubectl-replace", validates: true))
                } catch { throw error.prefixed("error when replacing \"\(info.source ?? "")\": ") }
            }
            try await report.done(info.mapping, object, "replaced")
        }
    }

    /// Deletes the objects, waits, and creates them again.
    private static func force(
        _ selection: ResourceSelection, _ invocation: Invocation
    ) async throws(KubectlError) {
        var report = try Report(invocation)
        let deletion = try Deletion(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            let client = try await invocation.client()
            var old = info
            do throws(KubectlError) {
                old.object = try await client.value("GET", info.path)
                _ = try await deletion.request(old)
                let place = info.mapping.isNamespaced ? " from \(info.namespace) namespace" : ""
                try await invocation.print(
                    "\(info.mapping.kindName) \(info.quotedName) deleted\(place)\n")
                try await ObjectWaiter(invocation).waitUntilGone([old], deletion.timeout)
            } catch {
                guard error.isNotFound else { throw error }
            }
            var new = info
            new.object = invocation.recorded(invocation.remembered(info.object))
            let object = try await client.create(
                new, query: try invocation.changeQuery(manager: "kubectl-replace", validates: true))
            try await report.done(info.mapping, object, "replaced")
        }
    }
}
