import API
import Encoding
import Machine
import PublicFiles
import Userland

/// The commands that need no cluster.
extension HelmCommand {
    /// Runs a chart command. Returns false if `command` is not one.
    func onCharts(_ command: String) async throws -> Bool {
        switch command {
        case "version":
            try await call.print(
                options.has("short")
                    ? HelmProgram.version : "version.BuildInfo{Version:\"\(HelmProgram.version)\"}")
        case "create":
            let folder = try options.operand(0, "the chart's name")
            guard !call.files.exists(call.process.resolve(folder + "/Chart.yaml")) else {
                throw HelmError("\(folder) already holds a chart")
            }
            try call.save(Charts.starter(Path.name(folder)), in: folder)
            try await call.print("Creating " + folder)
        case "template": try await template()
        case "lint": try await lint()
        case "package", "pull":
            let chart = try await chart(options.operand(0, "the chart"))
            let folder = call.process.resolve(options["destination"] ?? ".")
            let path = Path.join(folder, chart.archiveName)
            try options.has("untar")
                ? call.save(chart.bundle, in: Path.join(folder, chart.name))
                : call.save(chart.bundle.packed(as: chart.name), as: path)
            if command == "package" {
                try await call.print("Successfully packaged chart and saved it to: " + path)
            }
        case "show" where options.operands.first == "crds":
            let tree = try await ChartTree(chart(options.operand(1, "the chart")), values: [:])
            try await call.write(tree.definitions.map(\.bytes).joined(separator: "---\n".bytes))
        case "show":
            let parts = [
                "chart": ["Chart.yaml"], "values": ["values.yaml"], "readme": ["README.md"],
                "all": ["Chart.yaml", "values.yaml", "README.md"],
            ]
            guard let names = parts[try options.operand(0, "what to show")] else {
                throw AppletFailure.unsupported("show " + options.operands[0])
            }
            let files = try await chart(options.operand(1, "the chart")).bundle.files
            try await call.write(names.compactMap { files[$0] }.joined(separator: "---\n".bytes))
        case "dependency": try await fetchDependencies()
        case "repo": try await manageRepositories()
        case "search": try await search()
        default: return false
        }
        return true
    }

    /// Differs: `helm dependency update` writes no `Chart.lock`, and `build` takes the newest versions, too.
    private func fetchDependencies() async throws {
        let action = try options.operand(0, "update or list")
        guard ["update", "up", "build", "list", "ls"].contains(action) else {
            throw AppletFailure.unsupported("dependency " + action)
        }
        let folder = options.operands.dropFirst().first ?? "."
        let parent = try await chart(folder)
        if action.hasPrefix("l") {
            let rows = parent.metadata.list("dependencies").map {
                ["name", "version", "repository"].map($0.text) + [
                    parent.missingDependencies.contains($0.text("name"))
                        ? "missing"
                        : parent.bundle.files["charts/\($0.text("name"))/Chart.yaml"] == nil
                            ? "ok" : "unpacked"
                ]
            }
            try await print(["NAME", "VERSION", "REPOSITORY", "STATUS"], rows)
            return try await call.print("")
        }
        for entry in parent.metadata.list("dependencies") where !entry.text("repository").isEmpty {
            let source = entry.text("repository")
            let found =
                try await source.hasPrefix("file://")
                ? chart(Path.join(folder, String(source.dropFirst(7))))
                : repositories.chart(
                    entry.text("name"), version: entry["version"].string, in: source)
            for old in parent.subcharts where old.name == found.name {
                try? call.files.remove(call.process.resolve("\(folder)/charts/\(old.archiveName)"))
            }
            try call.save(
                found.bundle.packed(as: found.name), as: "\(folder)/charts/\(found.archiveName)")
            try await call.print("Downloading \(found.name) from repo \(source)")
        }
    }

    private func added() throws -> [Value] {
        guard !repositories.all.isEmpty else {
            throw HelmError("no repositories found. You must add one with helm repo add")
        }
        return repositories.all
    }

    private func manageRepositories() async throws {
        switch try options.operand(0, "add, list, update or remove") {
        case "add":
            let name = try options.operand(1, "the name")
            let url = try options.operand(2, "the URL")
            if let known = repositories.all.first(where: { $0.text("name") == name }),
                !options.has("force-update")
            {
                guard known.text("url") == url else {
                    throw HelmError(
                        "repository name (\(name)) already exists, please specify a different name")
                }
                return try await call.print(
                    "\"\(name)\" already exists with the same configuration, skipping")
            }
            try await repositories.set(name, url: url)
            try await call.print("\"\(options.operands[1])\" has been added to your repositories")
        case "remove", "rm":
            try await repositories.set(options.operand(1, "the name"), url: nil)
            try await call.print(
                "\"\(options.operands[1])\" has been removed from your repositories")
        case "list", "ls":
            try await print(["NAME", "URL"], added().map { [$0.text("name"), $0.text("url")] })
        case "update", "up":
            for entry in try added() {
                try await repositories.set(entry.text("name"), url: entry.text("url"))
                try await call.print(
                    "...Successfully got an update from the \"\(entry.text("name"))\" chart repository"
                )
            }
            try await call.print("Update Complete.")
        case let other: throw AppletFailure.unsupported("repo " + other)
        }
    }

    private func search() async throws {
        guard try options.operand(0, "repo") == "repo" else {
            throw HelmError(
                "search \(options.operands[0]) is not supported by Kubarium; use helm search repo")
        }
        var rows: [[String]] = []
        for repository in try added().map({ $0.text("name") }).sorted() {
            for (name, versions) in repositories.entries(repository).sorted {
                rows += (versions.array ?? []).prefix(options.has("versions") ? .max : 1).map {
                    ["\(repository)/\(name)"]
                        + ["version", "appVersion", "description"].map($0.text)
                }
            }
        }
        rows = rows.filter { row in
            options.operands.dropFirst().allSatisfy {
                row.joined(separator: " ").lowercased().contains($0.lowercased())
            }
        }
        try await rows.isEmpty
            ? call.print("No results found")
            : print(["NAME", "CHART VERSION", "APP VERSION", "DESCRIPTION"], rows)
    }
}
