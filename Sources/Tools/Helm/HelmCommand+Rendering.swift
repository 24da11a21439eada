import Simulation
import API
import Encoding
import Machine
import Template
import Userland

/// Renders a chart into a revision of a release. Also implements `helm template` and `helm lint`.
extension HelmCommand {
    /// Renders a release. With a `store`, templates can look up the cluster's objects.
    func release(
        _ name: String, of tree: ChartTree, values: Value, revision: Int = 1,
        in store: ReleaseStore? = nil
    ) async throws -> Release {
        let chart = tree.chart
        guard name.count <= 53, Names.dns1123Subdomain(name).isEmpty else {
            throw HelmError(
                "invalid release name \"\(name)\": use at most 53 small letters, digits and dashes")
        }
        guard chart.metadata["type"] != "library" else {
            throw HelmError("library charts are not installable")
        }
        guard chart.missingDependencies.isEmpty else {
            throw HelmError(
                "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: "
                    + chart.missingDependencies.joined(separator: ", "))
        }
        let rendered = try await rendering(tree, name: name, revision: revision, in: store)
        return Release(
            name: name, namespace: store?.namespace ?? options["namespace"] ?? "default",
            revision: revision, chart: chart, values: values, rendering: rendered,
            at: call.simulation.now)
    }

    private func rendering(
        _ tree: ChartTree, name: String, revision: Int = 1, in store: ReleaseStore? = nil
    ) async throws -> Rendering {
        if !options.has("skip-schema-validation") { try tree.checkSchemas() }
        for part in tree.all where part.openValues != nil {
            call.simulation.gaps.note(
                .standIn(
                    "the chart \(part.chart.name), with fewer or other objects than the real one"))
            for value in part.unsimulatedValues {
                call.simulation.gaps.note(
                    .setting(value, owner: "the values of the chart " + part.chart.name))
            }
        }
        let kubeVersion =
            options["kube-version"].map { "v" + $0.trimmingPrefix("v") } ?? Schema.kubernetesVersion
        guard let version = SemanticVersion(kubeVersion) else {
            throw HelmError("invalid kube version '\(kubeVersion.dropFirst())'")
        }
        if let constraint = tree.chart.metadata["kubeVersion"].string,
            version.satisfies(constraint) != true
        {
            throw TemplateError(
                "chart requires kubeVersion: \(constraint) which is incompatible with Kubernetes \(kubeVersion)"
            )
        }
        let isUpgrade = revision > 1 || options.has("is-upgrade")
        // Without a cluster, Helm knows only the kinds built into client-go. APIService is not one of them.
        let kinds = ResourceCatalog.shared.kinds.filter {
            store != nil || !$0.apiVersion.hasPrefix("apiregistration.")
        }
        let builtIn = kinds.flatMap {
            [$0.apiVersion, "\($0.apiVersion)/\($0.kind)"]
        }
        let added =
            try await store?.customAPIVersions()
            ?? options.all("api-versions").flatMap { $0.split(separator: ",").map(String.init) }
        var lookUp: ((Engine.Query) async throws -> Value)?
        if let store, try dryRun != .client { lookUp = { try await store.lookUp($0) } }
        let engine = Engine(
            release: [
                "Name": .string(name),
                "Namespace": .string(store?.namespace ?? options["namespace"] ?? "default"),
                "Revision": Value(count: revision),
                "IsInstall": .bool(!isUpgrade), "IsUpgrade": .bool(isUpgrade), "Service": "Helm",
            ], kubeVersion: kubeVersion, apiVersions: builtIn + added, simulation: call.simulation,
            lookUp: lookUp)
        return try await Rendering(engine.outputs(of: tree), chart: tree.chart.name)
    }

    func template() async throws {
        let (chart, values) = try await (
            self.chart(options.operand(max(options.operands.count - 1, 0), "the chart")),
            ChartValues.given(options, call)
        )
        let (tree, made): (ChartTree, Release)
        do {
            tree = try ChartTree(chart, values: values)
            made = try await release(
                options.operands.dropLast().first ?? "release-name", of: tree, values: values,
                in: dryRun == .server ? ReleaseStore(options, call) : nil)
        } catch let error where error is TemplateError || error is Rendering.InvalidYAML {
            guard options.has("debug") else {
                throw HelmError(
                    Self.text(of: error) + "\n\nUse --debug flag to render out invalid YAML")
            }
            if let invalid = error as? Rendering.InvalidYAML {
                try await call.print(invalid.text.withoutEndSpace)
            }
            throw error
        }
        let definitions =
            options.has("include-crds")
            ? tree.definitions.map {
                Rendering.Document(path: $0.path, text: Manifest.text(of: $0.bytes), object: .null)
                    .yaml
            } : []
        var hooks = made
        hooks.value["hooks"] = .array(
            made.value.list("hooks").filter {
                !options.has("no-hooks")
                    && !(options.has("skip-tests") && $0.texts("events").contains("test"))
            })
        let manifest = definitions.joined() + made.value.text("manifest")
        if let folder = options["output-dir"] {
            return try await write(manifest + hooks.hooksYAML, to: folder)
        }
        let text = manifest.withoutEndSpace + "\n" + hooks.hooksYAML
        guard options.has("show-only") else { return try await call.write(text.utf8) }
        for name in options.all("show-only") {
            let pattern = try ChartFiles.pattern("\(chart.name)/\(name)")
            let chosen = Rendering.split(text).filter { pattern.matches(Self.source(of: $0)) }
            guard !chosen.isEmpty else {
                throw HelmError("could not find template \(name) in chart")
            }
            try await call.print(chosen.map { "---\n" + $0 })
        }
    }

    private static func source(of document: some StringProtocol) -> String {
        String(document.prefix { $0 != "\n" }.trimmingPrefix("# Source: "))
    }

    private func write(_ text: String, to folder: String) async throws {
        var written: [String: String] = [:]
        for document in text.split(separator: "---\n# Source: ") {
            let path = Path.join(folder, Self.source(of: document))
            written[path, default: ""] += "---\n# Source: " + document
            try call.save(written[path, default: ""].bytes, as: path)
            try await call.print("wrote " + path)
        }
        try await call.print("")
    }

    /// Differs: `helm lint` checks `Chart.yaml`, the schema, the rendering, names and selectors, but not whether a kind is deprecated.
    func lint() async throws {
        let places = options.operands.isEmpty ? ["."] : options.operands
        var failures = 0
        for place in places {
            let findings = try await self.findings(in: place)
            let hasFailed = findings.contains {
                $0.hasPrefix("[ERROR]") || options.has("strict") && $0.hasPrefix("[WARNING]")
            }
            failures += hasFailed ? 1 : 0
            let shown = findings.filter { !options.has("quiet") || !$0.hasPrefix("[INFO]") }
            if !options.has("quiet") || !shown.isEmpty {
                try await call.print(["==> Linting " + place] + shown + [""])
            }
        }
        let summary = "\(places.count) chart(s) linted, \(failures) chart(s) failed"
        guard failures == 0 else { throw HelmError(summary) }
        if !options.has("quiet") { try await call.print(summary) }
    }

    private func findings(in place: String) async throws -> [String] {
        let path = call.process.resolve(place)
        let values = try await ChartValues.given(options, call)
        let bundle = try Chart.bundle(at: path, call.files)
        guard let file = bundle.files["Chart.yaml"] else {
            return [
                "[ERROR] Chart.yaml: unable to check Chart.yaml file in chart: stat \(place)/Chart.yaml: no such file or directory"
            ]
        }
        var findings: [String] = []
        do {
            findings += LintRules.findings(
                inMetadata: try ChartValues.parse(file, name: "Chart.yaml"))
            if bundle.files["values.yaml"] == nil {
                findings.append("[INFO] values.yaml: file does not exist")
            }
            let tree = try ChartTree(Chart(bundle), values: values)
            if !tree.chart.missingDependencies.isEmpty {
                findings.append(
                    "[WARNING] \(path): chart directory is missing these dependencies: "
                        + tree.chart.missingDependencies.joined(separator: ","))
            }
            let problems = options.has("skip-schema-validation") ? [] : try tree.schemaProblems()
            if !problems.isEmpty {
                findings.append("[ERROR] values.yaml: " + problems.map { $0 + "\n" }.joined())
            }
            findings += try await rendering(tree, name: "test-release").documents.flatMap(
                LintRules.findings(in:))
        } catch let error as Rendering.InvalidYAML {
            findings.append(
                "[ERROR] \(error.path.drop { $0 != "/" }.dropFirst()): unable to parse YAML: \(error.reason)"
            )
        } catch let error as TemplateError where error.kind == .demand {
            // Only a hint: the user supplies a required value at installation.
            findings.append("[INFO] Missing required value: " + error.reason)
        } catch let error where error is HelmError || error is TemplateError {
            findings.append("[ERROR] templates/: " + Self.text(of: error))
        }
        return findings
    }

    static func text(of error: any Error) -> String {
        (error as? TemplateError).map { $0.place == nil ? $0.reason : $0.helmText } ?? "\(error)"
    }
}
