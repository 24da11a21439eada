import API
import Simulation
import Userland

/// Brings the cluster from one revision of a release to the next.
///
/// ```
///   pending-ACTION ─▶ pre hooks ─▶ apply ─▶ delete what is left over ─▶ wait ─▶ post hooks ─▶ deployed
/// ```
struct Deployer {
    let store: ReleaseStore
    let options: Options
    let call: Call

    var undoesFailure: Bool { options.has("atomic") || options.has("rollback-on-failure") }
    private var waits: Bool {
        get throws {
            try options.choice(
                "wait",
                [
                    "": true, "true": true, "watcher": true, "legacy": true, "hookOnly": false,
                    "false": false,
                ]) ?? false
        }
    }
    private var deadline: SimulatedInstant {
        call.simulation.now.advanced(
            by: options["timeout"].flatMap(GoDuration.parse) ?? .seconds(300))
    }

    /// `action` is `install`, `upgrade` or `rollback`. A failure is recorded in the revision, and thrown.
    func deploy(
        _ release: Release, as action: String, after history: [Release], description: String
    ) async throws -> Release {
        let objects = try release.objects()
        let existing = try await store.get([], objects)
        for live in existing
        where !options.has("take-ownership")
            && !release.ownership.allSatisfy({ live["metadata"]["annotations"][$0].string == $1 })
        {
            throw HelmError(
                "\(live.text("kind")) \"\(live["metadata"]["name"].string ?? "")\" exists and cannot be imported into the current release: invalid ownership metadata"
            )
        }
        try await store.save(release.marked("pending-" + action))
        do {
            try await runHooks("pre-" + action, of: release)
            try await store.apply(objects, forces: options.has("force-conflicts"))
            try await prune(
                history.filter { $0.status == "deployed" || $0.revision == release.revision - 1 },
                keeping: objects)
            if try waits || undoesFailure { try await waitUntilReady(objects) }
            try await runHooks("post-" + action, of: release)
        } catch let error as HelmError {
            try await store.save(
                release.marked("failed", "Release \"\(release.name)\" failed: \(error)"))
            if options.has("cleanup-on-fail") {
                let kept = existing.map { [$0["kind"], $0["metadata"]["name"]] }
                try await store.delete(
                    objects.filter { !kept.contains([$0["kind"], $0["metadata"]["name"]]) })
            }
            throw error
        }
        let running = history.filter { $0.status == "deployed" }
        for old in running.isEmpty && action != "rollback" ? history.suffix(1) : running {
            try await store.save(old.marked("superseded"))
        }
        let deployed = release.marked("deployed", description)
        try await store.save(deployed)
        let kept = try options.number("history-max") ?? 10
        if kept > 0 { try await store.delete(history.dropLast(kept - 1).map(\.secret)) }
        return deployed
    }

    /// Waits until each object is ready or has failed.
    ///
    /// - Throws: An error that lists the objects that are not ready.
    private func waitUntilReady(_ objects: [Value]) async throws {
        let end = deadline
        var open = objects
        while true {
            let found = try await store.get([], open).compactMap { object in
                Unreadiness.of(
                    object, waitsForJobs: options.has("wait-for-jobs"), now: call.simulation.now
                ).map { (object: object, state: $0) }
            }
            if found.isEmpty { return }
            let allHaveFailed = found.allSatisfy(\.state.hasFailed)
            if allHaveFailed || call.simulation.now >= end {
                let lines = found.map { object, state in
                    let metadata = object["metadata"] ?? [:]
                    return
                        "resource \(object.text("kind"))/\(metadata.text("namespace"))/\(metadata.text("name")) not ready. status: \(state.hasFailed ? "Failed" : "InProgress"), message: \(state.message)"
                }
                throw HelmError(
                    (lines + (allHaveFailed ? [] : ["context deadline exceeded"])).joined(
                        separator: "\n"))
            }
            open = found.map(\.object)
            try await call.sleep(.seconds(1))
        }
    }

    /// Deploys the content of an earlier revision as a new one.
    func rollBack(to revision: Int, in history: [Release]) async throws {
        guard var release = history.first(where: { $0.revision == revision }),
            let last = history.last
        else { throw HelmError("release has no \(revision) version") }
        release.value["version"] = Value(count: last.revision + 1)
        release.value["info"]["last_deployed"] = .string(CivilTime(call.simulation.now).rfc3339)
        _ = try await deploy(
            release, as: "rollback", after: history, description: "Rollback to \(revision)")
    }

    func uninstall(_ history: [Release]) async throws {
        guard let release = history.last else { return }
        if release.status == "uninstalled" {
            guard !options.has("keep-history") else {
                throw HelmError("the release named \"\(release.name)\" is already deleted")
            }
            return try await store.delete(history.map(\.secret))
        }
        try await runHooks("pre-delete", of: release)
        try await prune(
            history.dropLast().filter { $0.status == "deployed" } + [release], keeping: [])
        try await runHooks("post-delete", of: release)
        if options.has("keep-history") {
            try await store.save(release.marked("uninstalled", "Uninstallation complete"))
        } else {
            try await store.delete(history.map(\.secret))
        }
    }

    private func prune(_ releases: [Release], keeping objects: [Value]) async throws {
        func identity(_ object: Value) -> [Value?] {
            [object["kind"], object["metadata"]["namespace"], object["metadata"]["name"]]
        }
        var seen = Set(objects.map(identity))
        try await store.delete(
            releases.flatMap { try $0.objects() }.reversed().filter {
                seen.insert(identity($0)).inserted
                    && $0["metadata"]["annotations"]["helm.sh/resource-policy"] != "keep"
            }, waits: objects.isEmpty && waits)
    }

    /// Runs the hooks of `event` in order of weight, and waits for each Job or Pod. Returns the hooks' names.
    @discardableResult
    func runHooks(_ event: String, of release: Release) async throws -> [String] {
        let hooks = release.value.list("hooks").filter {
            $0.texts("events").contains(event) && !options.has("no-hooks")
        }.sorted { $0["weight"].int ?? 0 < $1["weight"].int ?? 0 }
        for hook in hooks {
            let objects = try release.objects(of: hook)
            try await store.delete(objects, waits: true)
            try await store.apply(objects)
            let hasSucceeded =
                ["Job", "Pod"].contains(hook.text("kind")) ? try await succeeds(objects) : true
            if hook.texts("delete_policies").contains(
                hasSucceeded ? "hook-succeeded" : "hook-failed")
            {
                try await store.delete(objects)
            }
            guard hasSucceeded else {
                throw HelmError(
                    "\(event) hook \(hook.text("kind")) \(hook.text("name")) failed or timed out")
            }
        }
        return hooks.map { $0.text("name") }
    }

    private func succeeds(_ objects: [Value]) async throws -> Bool {
        let end = deadline
        while call.simulation.now < end,
            let status = try await store.get([], objects).first["status"]
        {
            let states = [status.text("phase")] + status.list("conditions").map { $0.text("type") }
            if states.contains(where: ["Succeeded", "Complete", "Failed"].contains) {
                return !states.contains("Failed")
            }
            try await call.sleep(.seconds(2))
        }
        return false
    }
}
