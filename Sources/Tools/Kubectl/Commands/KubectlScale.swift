import API
import Simulation

/// `kubectl scale`: sets the number of replicas.
enum KubectlScale {
    static let spec = CommandSpec(
        "scale", summary: "Set a new size for a deployment, replica set, or replication controller",
        flags: Invocation.fileFlags + Invocation.printFlags + [
            .optional("dry-run", "unchanged"), Invocation.recordFlag, .int("replicas"),
            .int("current-replicas"), .string("resource-version"),
            .string("selector", "l"), .bool("all"), .duration("timeout"),
        ], required: ["replicas"], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        let count = flags.int("replicas") ?? -1
        guard count >= 0 else {
            throw .message(
                "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0"
            )
        }
        let selection = try await invocation.select()
        if selection.infos.isEmpty, selection.errors.isEmpty {
            throw .message("no objects passed to scale")
        }
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            if let expected = flags.int("current-replicas"), expected >= 0 {
                let current = info.object["spec"]["replicas"].int ?? 0
                guard current == expected else {
                    throw .message("Expected replicas to be \(expected), was \(current)")
                }
            }
            var patch: Value = ["spec": ["replicas": .int(Int64(count))]]
            if let version = flags.string("resource-version") {
                let current = info.object["metadata"]["resourceVersion"].string ?? ""
                guard current == version else {
                    throw .message("Expected resource version to be \(version), was \(current)")
                }
                patch["metadata"]["resourceVersion"] = .string(version)
            }
            if try invocation.dryRun() != .client {
                _ = try await invocation.client().value(
                    "PATCH", info.path("scale"),
                    query: try invocation.changeQuery(manager: "kubectl"),
                    body: patch, contentType: MediaType.mergePatch)
            }
            try await invocation.record(info)
            try await report.done(info.mapping, info.object, "scaled")
            try await wait(for: info, count, invocation)
        }
    }

    /// With `--timeout`, waits until the workload has the requested number of pods.
    private static func wait(
        for info: ResourceInfo, _ count: Int, _ invocation: Invocation
    ) async throws(KubectlError) {
        guard let limit = invocation.flags.duration("timeout"), limit > .zero,
            try invocation.dryRun() == .none
        else { return }
        let deadline = invocation.now.advanced(by: limit)
        try await ObjectWaiter(invocation).wait(for: info, until: deadline) { object in
            (object["status"]["replicas"].int ?? 0) == count ? .done : .notYet
        }
    }
}
