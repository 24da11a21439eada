import API
import AddOnSupport
import Encoding
import Userland

/// The charts that a site serves with `hasEarlierCharts`. Some stored work keeps its points only if its replay gets these.
enum EarlierCharts {
    /// The images' tags in the versions 2.0.0 and 1.0.0 of Bitnami's charts.
    private static let tags = [
        "nginx": ["1.29.3", "1.28.0"], "apache": ["2.4.65", "2.4.62"], "redis": ["8.2.1", "7.4.2"],
        "mysql": ["9.4.0", "8.4.5"], "postgresql": ["17.6", "16.4"],
        "mongodb": ["8.0.13", "7.0.14"],
    ]

    /// The index or an archive at `HOST/REPOSITORY/FILE`; nil if there was none.
    static func file(at parts: [String], addOns: [AddOn]) -> [UInt8]? {
        guard parts.count == 3 else { return nil }
        let charts: [(name: String, version: String, app: String, files: [String: String])] =
            parts[1] == "bitnami"
            ? tags.sorted { $0.key < $1.key }.flatMap { name, tags in
                zip(["2.0.0", "1.0.0"], tags).map { (name, $0, $1, application(name)) }
            }
            : addOns.filter { parts[0].hasSuffix(".github.io") && $0.name == parts[1] }.map {
                ($0.name, "1.0.0", "1.0.0", wrapping($0))
            }
        var index: Value = ["apiVersion": "v1"]
        for (name, version, app, files) in charts {
            var entry = Value(stringMap: [
                "apiVersion": "v2", "name": name, "description": "Runs " + name,
                "type": "application",
                "version": version, "appVersion": app,
            ])
            let file = "\(name)-\(version).tgz"
            if parts[2] == file {
                return FileBundle(files.merging(["Chart.yaml": YAMLWriter.write(entry)]) { $1 })
                    .packed(as: name)
            }
            entry["urls"] = [.string(file)]
            index["entries"][name] = .array((index["entries"][name].array ?? []) + [entry])
        }
        return parts[2] == "index.yaml" && !charts.isEmpty ? YAMLWriter.write(index).bytes : nil
    }

    /// Today's chart, which also refuses the values that it lacks at the top and below `auth`.
    private static func application(_ name: String) -> [String: String] {
        var files = Charts.application(name)
        let values = (try? Manifest.documents(files["values.yaml"] ?? "").first) ?? [:]
        let checks = [
            (".Values", values.overlaid(with: ["global": 0, "enabled": 0])),
            (".Values.auth", values["auth"]),
        ]
        files["templates/values-check.yaml"] = checks.compactMap { path, known in
            known.object.map { members in
                """
                {{- range $name, $value := omit \(path) \(members.map { "\"\($0.name)\"" }.joined(separator: " ")) }}
                {{- fail (printf "the value %s is not supported by Kubarium's chart; see helm show values" $name) }}
                {{- end }}

                """
            }
        }.joined()
        return files
    }

    /// An add-on's manifest as a chart. Its namespace goes into `crds`, which no release owns.
    private static func wrapping(_ addOn: AddOn) -> [String: String] {
        var files: [String: String] = [:]
        for document in addOn.manifest().split(separator: "---\n") {
            let path =
                document.contains("kind: Namespace\n")
                ? "crds/namespace.yaml" : "templates/all.yaml"
            files[path, default: ""] += "---\n" + document
        }
        return files
    }
}
