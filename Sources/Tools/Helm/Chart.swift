import Template
import API
import Encoding
import Machine
import Userland

/// What `helm` prints after `Error: `.
struct HelmError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}

/// A chart with the charts in its `charts` directory.
struct Chart {
    let bundle: FileBundle
    /// `Chart.yaml` and `values.yaml`.
    var metadata: Value
    var defaults: Value
    let subcharts: [Chart]

    var name: String { metadata.text("name") }
    var archiveName: String { "\(name)-\(metadata.text("version")).tgz" }

    init(_ bundle: FileBundle, depth: Int = 0) throws {
        guard let file = bundle.files["Chart.yaml"], depth < 5 else {
            throw HelmError("Chart.yaml file is missing")
        }
        self.bundle = bundle
        metadata = try Self.metadata(file)
        defaults = try ChartValues.floats(
            ChartValues.parse(bundle.files["values.yaml"] ?? [], name: "values.yaml"))
        let inner = bundle.below("charts")
        subcharts = try Set(inner.files.keys.map { String($0.prefix { $0 != "/" }) }).sorted()
            .filter { !$0.hasPrefix(".") && !$0.hasPrefix("_") }.map {
                try Chart(
                    inner.files[$0].flatMap(FileBundle.init(packed:)) ?? inner.below($0),
                    depth: depth + 1)
            }
        guard ["", "v1", "v2"].contains(metadata.text("apiVersion")) else {
            throw HelmError("invalid chart apiVersion")
        }
        for field in ["name", "version"] where metadata.text(field).isEmpty {
            throw HelmError("validation: chart.metadata.\(field) is required")
        }
        guard SemanticVersion(metadata.text("version")) != nil else {
            throw HelmError(
                "validation: chart.metadata.version \(GoText.quoted(metadata.text("version"))) is invalid"
            )
        }
        guard ["", "application", "library"].contains(metadata.text("type")) else {
            throw HelmError("validation: chart.metadata.type must be application or library")
        }
    }

    /// Parses `Chart.yaml`. A version that is written as a number is converted to a string.
    private static func metadata(_ file: [UInt8]) throws -> Value {
        var metadata = try ChartValues.parse(file, name: "Chart.yaml")
        for field in ["version", "appVersion"] where metadata[field]?.real != nil {
            metadata[field] = metadata[field].map { .string(GoText.plain($0)) }
        }
        return metadata
    }

    /// The chart in a directory or an archive.
    init(at path: String, _ files: FileSystem) throws {
        try self.init(Self.bundle(at: path, files))
    }

    /// Reads the files of an archive or a directory. For a directory, omits the files that `.helmignore` excludes.
    static func bundle(at path: String, _ files: FileSystem) throws -> FileBundle {
        var bundle = (try? files.read(path)).flatMap(FileBundle.init(packed:)) ?? FileBundle()
        let ignored = try IgnoredFiles(
            Manifest.text(of: (try? files.read(path + "/.helmignore")) ?? []))
        for name in files.exists(path + "/Chart.yaml") ? files.descendants(of: path) : []
        where !ignored.contains(name) {
            bundle.files[name] = try? files.read(Path.join(path, name))
        }
        return bundle
    }

    /// The names of the dependencies that are missing from the `charts` directory.
    var missingDependencies: [String] {
        metadata.list("dependencies").map { $0.text("name") }.filter { name in
            !subcharts.contains { $0.name == name }
        }
    }

    /// The chart as a release stores it.
    var stored: Value {
        func entries(inTemplates: Bool) -> Value {
            .array(
                bundle.sorted.filter {
                    $0.path.hasPrefix("templates/") == inTemplates
                        && !["Chart.yaml", "values.yaml", "charts/"].contains(
                            where: $0.path.hasPrefix)
                }.map { ["name": .string($0), "data": .string(Base64.encode($1))] })
        }
        return [
            "metadata": metadata, "templates": entries(inTemplates: true),
            "values": ChartValues.plain(defaults),
            "files": entries(inTemplates: false),
        ]
    }
}
