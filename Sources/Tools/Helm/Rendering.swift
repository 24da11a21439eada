import API
import Encoding
import Machine
import Simulation
import Template
import Userland

/// The manifests, hooks and notes that a chart gives for some values.
struct Rendering {
    /// One YAML document.
    struct Document {
        var path: String
        var text: String
        var object: Value

        /// The words of the annotation `helm.sh/NAME`.
        func annotation(_ name: String) -> [String] {
            (object["metadata"]["annotations"]?.text("helm.sh/" + name) ?? "").split(separator: ",")
                .map(\.trimmed)
        }

        var yaml: String { "---\n# Source: \(path)\n\(text)\n" }
    }

    /// Kinds in the order of installation; others follow.
    private static let order =
        "PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget ServiceAccount Secret ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleBinding Role RoleBinding Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService"
        .split(separator: " ")

    private(set) var documents: [Document] = []
    private(set) var notes = ""
    private var set: TemplateSet
    /// Each template that gives output, with what it sees as `.`.
    private var inputs: [(path: String, data: Value)] = []

    var hooks: [Document] { documents.filter { !$0.annotation("hook").isEmpty } }
    var manifest: String { documents.filter { $0.annotation("hook").isEmpty }.map(\.yaml).joined() }

    /// `release` is what templates see as `.Release`.
    init(_ chart: Chart, values: Value, release: Value, _ simulation: Simulation) throws {
        var functions = Sprig(simulation).all.merging(ChartFiles.methods) { $1 }
        functions[".Has"] = TemplateFunction(2) { .bool($0[0].array?.contains($0[1]) == true) }
        set = TemplateSet(functions: functions, isStrict: true)
        try load(
            chart, at: chart.name, values: values,
            common: ["Release": release, "Capabilities": Self.capabilities])
        for (path, data) in inputs {
            let text = try set.render(path, data).replacing("<no value>", with: "")
            if path == chart.name + "/templates/NOTES.txt" { notes = text }
            if !path.hasSuffix("NOTES.txt") { try add(text, from: path) }
        }
        func rank(_ document: Document) -> Int {
            Self.order.firstIndex(of: document.object.text("kind")[...]) ?? .max
        }
        documents.sort { rank($0) < rank($1) }
    }

    private static var capabilities: Value {
        let version = Schema.kubernetesVersion
        let numbers = version.dropFirst().split(separator: ".").map(String.init)
        return [
            "KubeVersion": Value(stringMap: [
                "Version": version, "GitVersion": version, "Major": numbers[0], "Minor": numbers[1],
            ]),
            "APIVersions": Value(
                texts: ResourceCatalog.shared.kinds.flatMap {
                    [$0.apiVersion, "\($0.apiVersion)/\($0.kind)"]
                }),
        ]
    }

    private mutating func load(
        _ chart: Chart, at folder: String, values given: Value, common: Value
    ) throws {
        var values = MergePatch.apply(given, to: chart.defaults)
        let dependencies = chart.metadata.list("dependencies")
        for name in dependencies.map({ $0.text("name") })
        where !chart.subcharts.contains(where: { $0.name == name }) {
            throw HelmError(
                "found in Chart.yaml, but missing in charts/ directory: \(name); run helm dependency update"
            )
        }
        for subchart in chart.subcharts {
            let own = subchart.defaults.overlaid(with: values[subchart.name] ?? [:]).overlaid(
                with: ["global": values["global"] ?? [:]])
            values[subchart.name] = own
            let condition =
                dependencies.first { $0.text("name") == subchart.name }?.text("condition") ?? ""
            if condition.split(separator: ".").reduce(values as Value?, { $0[String($1)] }) == false
            {
                continue
            }
            try load(subchart, at: "\(folder)/charts/\(subchart.name)", values: own, common: common)
        }
        var data = common
        data["Values"] = values
        for (name, value) in chart.metadata.object ?? Object() {
            data["Chart"][name.prefix(1).uppercased() + name.dropFirst()] =
                value.real == nil ? value : .string(GoText.plain(value))
        }
        data["Files"] = Value(
            stringMap: chart.bundle.files.filter {
                !["templates/", "charts/"].contains(where: $0.key.hasPrefix)
            }.mapValues(Manifest.text))
        for (name, bytes) in chart.bundle.below("templates").sorted {
            let path = "\(folder)/templates/\(name)"
            try set.add(
                SavedText.lines(Manifest.text(of: bytes) + "\n").joined(separator: "\n"), as: path)
            data["Template"] = Value(stringMap: ["Name": path, "BasePath": folder + "/templates"])
            if !["_", "."].contains(Path.name(name).first) { inputs.append((path, data)) }
        }
    }

    private mutating func add(_ output: String, from path: String) throws {
        for lines in SavedText.lines(output).split(whereSeparator: { $0.hasPrefix("---") }) {
            let text = lines.drop(while: \.trimmed.isEmpty).reversed().drop(
                while: \.trimmed.isEmpty
            ).reversed().joined(separator: "\n")
            let object: Value
            do { object = try YAMLParser.parse(text + "\n") } catch {
                throw HelmError("YAML parse error on \(path): \(error)")
            }
            if !object.isNull { documents.append(Document(path: path, text: text, object: object)) }
        }
    }
}
