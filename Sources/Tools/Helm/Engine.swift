import API
import Encoding
import Machine
import Simulation
import Template
import Userland

/// Runs the templates of a chart and its subcharts.
///
/// Upstream: helm pkg/engine.
struct Engine {
    /// The arguments of `lookup`.
    struct Query: Hashable {
        let apiVersion: String
        let kind: String
        let namespace: String
        let name: String
    }

    /// Templates cannot wait for the API server, so a run records their lookups and is then repeated with the answers.
    private typealias Unanswered = Confined<[Query]>

    /// What templates see as `.Release`.
    let release: Value
    let kubeVersion: String
    let apiVersions: [String]
    let simulation: Simulation
    /// Nil if Helm does not contact a cluster. `lookup` then finds nothing.
    let lookUp: ((Query) async throws -> Value)?

    /// The output of each template, sorted by path.
    func outputs(of tree: ChartTree) async throws -> [(path: String, text: String)] {
        var answers: [Query: Value] = [:]
        for _ in 0..<Self.lookupRounds {
            let unanswered = Unanswered(simulation, [])
            let result = Result { try run(tree, answers, unanswered) }
            let queries = unanswered.value
            guard let lookUp, !queries.isEmpty else { return try result.get() }
            for query in queries where answers[query] == nil {
                answers[query] = try await lookUp(query)
            }
        }
        throw HelmError(
            "more than \(Self.lookupRounds) lookups that depend on each other are not supported by Kubarium"
        )
    }

    private static let lookupRounds = 10

    private func run(_ tree: ChartTree, _ answers: [Query: Value], _ unanswered: Unanswered) throws
        -> [(path: String, text: String)]
    {
        var functions = Sprig(simulation).all.merging(CertificateFunctions.all(simulation)) { $1 }
        functions["lookup"] = TemplateFunction(4) {
            let query = try Query(
                apiVersion: $0.text(0), kind: $0.text(1), namespace: $0.text(2), name: $0.text(3))
            if answers[query] == nil { unanswered.value.append(query) }
            return Datum(answers[query] ?? [:])
        }
        var set = TemplateSet(functions: functions, isStrict: true)
        var files = [File]()
        _ = scope(of: tree, values: Datum(tree.values), isRoot: true, files: &files)
        // Parents are read last, so that a parent's `define` overrides a subchart's.
        files.sort {
            ($0.path.count { $0 == "/" }, $0.path) > ($1.path.count { $0 == "/" }, $1.path)
        }
        for file in files { try set.add(file.text, as: file.path) }
        let run = TemplateRun(set)
        return try files.filter { !Path.name($0.path).hasPrefix("_") }.map { file in
            file.scope.map?.members["Template"] = Datum(
                Value(stringMap: ["Name": file.path, "BasePath": file.folder + "/templates"]))
            return (
                file.path, try run.render(file.path, file.scope).replacing("<no value>", with: "")
            )
        }.sorted { $0.path < $1.path }
    }

    private typealias File = (path: String, text: String, folder: String, scope: Datum)

    /// Returns the value that one chart's templates see as `.`, and adds those templates to `files`.
    private func scope(of tree: ChartTree, values: Datum, isRoot: Bool, files: inout [File])
        -> Datum
    {
        let subcharts = tree.children.map {
            (
                $0.chart.name,
                scope(
                    of: $0, values: values.map?.members[$0.chart.name] ?? Datum(members: []),
                    isRoot: false, files: &files)
            )
        }
        let others = tree.chart.bundle.sorted.filter {
            !["templates/", "charts/"].contains(where: $0.path.hasPrefix)
                && !["Chart.yaml", "Chart.lock", "values.yaml", "values.schema.json"].contains(
                    $0.path)
        }
        let facts = Datum(release)
        facts.map?.members["Revision"] = .int(Int(release["Revision"].int ?? 1))
        let dot = Datum(members: [
            ("Values", values), ("Release", facts), ("Capabilities", capabilities),
            ("Files", ChartFiles.object(others)),
            (
                "Chart",
                Datum(
                    Self.fields(of: tree.chart.metadata).overlaid(with: ["IsRoot": .bool(isRoot)]))
            ), ("Subcharts", Datum(members: subcharts)),
        ])
        for (name, bytes) in tree.chart.bundle.below("templates").sorted
        where tree.chart.metadata["type"] != "library" || Path.name(name).hasPrefix("_") {
            files.append(
                (
                    "\(tree.folder)/templates/\(name)",
                    Manifest.text(of: bytes).replacing("\r\n", with: "\n"), tree.folder, dot
                ))
        }
        return dot
    }

    /// `Chart.yaml` with its keys renamed to Go's field names.
    private static func fields(of metadata: Value) -> Value {
        func renamed(_ object: Value) -> Value {
            .object(
                Object(
                    (object.object ?? Object()).map { name, value in
                        (
                            ["apiVersion": "APIVersion", "url": "URL"][name] ?? name.prefix(1)
                                .uppercased() + name.dropFirst(),
                            value.array.map {
                                .array($0.map { $0.object == nil ? $0 : renamed($0) })
                            } ?? value
                        )
                    }))
        }
        let empty: Value = [
            "AppVersion": "", "Description": "", "Home": "", "Icon": "", "KubeVersion": "",
            "Type": "", "Deprecated": false,
            "Dependencies": [], "Keywords": [], "Maintainers": [], "Sources": [],
            "Annotations": [:],
        ]
        return empty.overlaid(with: renamed(metadata))
    }

    private var capabilities: Datum {
        let numbers = kubeVersion.dropFirst().split(separator: ".").map(String.init) + [""]
        let version = TemplateObject("common.KubeVersion", text: kubeVersion)
        version.json = [
            "Version": .string(kubeVersion), "Major": .string(numbers[0]),
            "Minor": .string(numbers[1]),
        ]
        version.fields = [
            "Version": kubeVersion, "GitVersion": kubeVersion, "String": kubeVersion,
            "Major": numbers[0], "Minor": numbers[1],
        ].mapValues(Datum.string)
        let versions = TemplateObject("common.VersionSet", content: Datum(texts: apiVersions))
        versions.methods["Has"] = (1, { .bool(apiVersions.contains(try $0[0].printed())) })
        let helm = TemplateObject("version.BuildInfo", text: "{\(HelmProgram.version)   }")
        helm.fields["Version"] = .string(HelmProgram.version)
        let all = TemplateObject(
            "*common.Capabilities",
            text:
                "{\(kubeVersion) [\(apiVersions.joined(separator: " "))] {\(HelmProgram.version)   }}"
        )
        all.fields = [
            "KubeVersion": .object(version), "APIVersions": .object(versions),
            "HelmVersion": .object(helm),
        ]
        return .object(all)
    }
}

extension TemplateError {
    /// The error message in Helm's wording.
    var helmText: String {
        guard let place, kind == .syntax || kind == .demand else { return description }
        return "\(kind == .syntax ? "parse" : "execution") error at (\(place)): \(reason)"
    }
}
