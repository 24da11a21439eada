import API
import Encoding
import Simulation
import Userland

/// The commands that read or change releases.
extension HelmCommand {
    func onReleases(_ command: String) async throws {
        let store = try await ReleaseStore(options, call)
        let deployer = Deployer(store: store, options: options, call: call)
        if command == "list" { return try await list(store) }
        if command == "install" || command == "upgrade" {
            return try await install(isUpgrade: command == "upgrade", deployer)
        }
        let first = try options.operand(command == "get" ? 1 : 0, "the release's name")
        for name in command == "uninstall" ? options.operands : [first] {
            let history = try await store.revisions(of: name)
            if history.isEmpty, options.has("ignore-not-found") {
                try await call.print("release \"\(name)\" uninstalled")
                continue
            }
            guard
                let release = history.last(where: {
                    [nil, String($0.revision)].contains(options["revision"])
                })
            else { throw HelmError("release: not found; see helm list -A") }
            switch command {
            case "status": try await report(release, resources: store.resources(of: release))
            case "get": try await get(release)
            case "history":
                try await print(
                    ["REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION", "DESCRIPTION"],
                    history.suffix(options.number("max") ?? .max).map {
                        [
                            String($0.revision),
                            isTable ? $0.time() : $0.info.text("last_deployed"), $0.status,
                            $0.chart,
                            $0.metadata.text("appVersion"), $0.info.text("description"),
                        ]
                    }, numbers: ["REVISION"])
            case "rollback":
                guard let revision = Int(options.operands.dropFirst().first ?? "0") else {
                    throw HelmError("could not convert revision to a number")
                }
                try await deployer.rollBack(
                    to: revision == 0 ? release.revision - 1 : revision, in: history)
                try await call.print("Rollback was a success! Happy Helming!")
            case "test":
                let names = try await deployer.runHooks("test", of: release)
                try await call.print(
                    names.isEmpty
                        ? ["TEST SUITE: None"]
                        : names.map { "TEST SUITE:     \($0)\nPhase:          Succeeded" })
            default:
                if !options.has("dry-run") { try await deployer.uninstall(history) }
                try await call.print("release \"\(name)\" uninstalled")
            }
        }
    }

    private func install(isUpgrade: Bool, _ deployer: Deployer) async throws {
        let store = deployer.store
        let isNamed = !options.has("generate-name")
        var chart = try await chart(
            options.operand(isNamed ? 1 : 0, "the release's name or the chart"))
        let name =
            isNamed ? options.operands[0] : "\(chart.name)-\(call.simulation.now.secondsSinceEpoch)"
        let history = try await isUpgrade || dryRun == nil ? store.revisions(of: name) : []
        if !isUpgrade, !history.isEmpty {
            throw HelmError("cannot reuse a name that is still in use")
        }
        if history.last?.status.hasPrefix("pending") == true {
            throw HelmError(
                "another operation (install/upgrade/rollback) is in progress; use helm rollback or uninstall"
            )
        }
        let isNew = history.last.map { $0.status == "uninstalled" } ?? true
        if isUpgrade, isNew {
            guard options.has("install") else {
                throw HelmError("\"\(name)\" has no deployed releases")
            }
            try await call.print("Release \"\(name)\" does not exist. Installing it now.")
        }
        var values = try await ChartValues.given(options, call)
        let current = history.last { $0.status == "deployed" }
        if let earlier = current ?? history.last, !isNew, !options.has("reset-values") {
            if options.has("reuse-values") || options.has("reset-then-reuse-values")
                || values == [:]
            {
                values = ChartValues.floats(earlier.value["config"] ?? [:]).overlaid(with: values)
            }
            // This flag also keeps the defaults of the earlier chart.
            if options.has("reuse-values") {
                chart.defaults = ChartValues.floats(earlier.computedValues)
            }
        }
        let tree = try ChartTree(chart, values: values)
        var release = try await self.release(
            name, of: tree, values: values, revision: (history.last?.revision ?? 0) + 1, in: store)
        let computed = options.has("debug") ? ChartValues.plain(tree.values) : nil
        if let first = history.first {
            release.value["info"]["first_deployed"] = first.info["first_deployed"]
        }
        let action = isNew ? "install" : "upgrade"
        if try dryRun != nil {
            return try await report(
                release.marked("pending-" + action, "Dry run complete"),
                details: release.details(computed: computed))
        }
        if isNew { try await prepare(for: tree, store) }
        do {
            release = try await deployer.deploy(
                release, as: action, after: history,
                description: options["description"]
                    ?? (isNew ? "Install complete" : "Upgrade complete"))
        } catch let error as HelmError where deployer.undoesFailure {
            let after = try await store.revisions(of: name)
            if let current {
                try await deployer.rollBack(to: current.revision, in: after)
            } else {
                try await deployer.uninstall(after)
            }
            throw HelmError(
                "release \(name) failed, and has been \(current == nil ? "uninstalled" : "rolled back"): \(error)"
            )
        }
        if !isNew, isTable {
            try await call.print("Release \"\(name)\" has been upgraded. Happy Helming!")
        }
        try await report(
            release, details: computed == nil ? [] : release.details(computed: computed))
    }

    private func report(_ release: Release, resources: [String] = [], details: [String] = [])
        async throws
    {
        try await isTable
            ? call.print(
                release.summary(
                    resources: resources, details: details, hidesNotes: options.has("hide-notes")))
            : print(release.value)
    }

    /// Creates the objects that the release does not own: its namespace, and the definitions in `crds`.
    private func prepare(for tree: ChartTree, _ store: ReleaseStore) async throws {
        if options.has("create-namespace") {
            try await store.apply([
                [
                    "apiVersion": "v1", "kind": "Namespace",
                    "metadata": ["name": .string(store.namespace)],
                ]
            ])
        }
        let definitions =
            try options.has("skip-crds")
            ? []
            : tree.definitions.flatMap {
                try Manifest.documents($0.bytes)
            }
        try await store.apply(definitions)
        try await store.kubectl(
            ["wait", "--for=condition=Established"],
            on: definitions.filter { $0["kind"] == "CustomResourceDefinition" })
    }

    private func list(_ store: ReleaseStore) async throws {
        if options.has("all") {
            _ = try await call.fail(
                "Warning: the real Helm 4 refuses --all (-a); it lists releases of every status without it"
            )
        }
        let all = try await store.revisions(of: nil, inAllNamespaces: options.has("all-namespaces"))
        let states = ["pending", "failed", "deployed", "uninstalled", "superseded"].filter(
            options.has)
        let pattern = try options["filter"].map { try LinearPattern($0) }
        var seen: Set<[String]> = []
        let latest = all.reversed().filter {
            pattern?.matches($0.name) != false
                && (options.has("superseded") || seen.insert([$0.name, $0.namespace]).inserted)
                && (states.isEmpty || states.contains(where: $0.status.hasPrefix))
        }.reversed()
        if options.has("short") { return try await call.print(latest.map(\.name)) }
        try await print(
            ["NAME", "NAMESPACE", "REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION"],
            latest.map {
                [
                    $0.name, $0.namespace, String($0.revision),
                    $0.time("%Y-%m-%d %H:%M:%S +0000 UTC"), $0.status, $0.chart,
                    $0.metadata.text("appVersion"),
                ]
            })
    }

    private func get(_ release: Release) async throws {
        if options.has("o"), ["all", "manifest", "hooks", "notes"].contains(options.operands[0]) {
            throw HelmError("unknown shorthand flag: 'o' in -o")
        }
        switch options.operands[0] {
        case "all":
            try await call.print(
                release.summary(details: release.details(computed: release.computedValues)))
        case "manifest": try await call.print(release.value.text("manifest"))
        case "hooks": try await call.print(release.hooksYAML)
        case "notes": try await call.print(["NOTES:", release.info.text("notes")])
        case "values":
            let own = release.value["config"] ?? [:]
            if isTable {
                try await call.print(
                    options.has("all") ? "COMPUTED VALUES:" : "USER-SUPPLIED VALUES:")
            }
            try await print(
                options.has("all")
                    ? release.computedValues
                    : own == [:] ? .null : own)
        case let other: throw AppletFailure.unsupported("get " + other)
        }
    }
}
