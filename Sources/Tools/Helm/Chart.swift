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
    let metadata: Value
    let defaults: Value
    let subcharts: [Chart]

    var name: String { metadata.text("name") }
    var archiveName: String { "\(name)-\(metadata.text("version")).tgz" }

    init(_ bundle: FileBundle, depth: Int = 0) throws {
        guard let file = bundle.files["Chart.yaml"], depth < 5 else {
            throw HelmError("Chart.yaml file is missing")
        }
        self.bundle = bundle
        metadata = try ChartValues.parse(file, name: "Chart.yaml")
        defaults = try ChartValues.parse(bundle.files["values.yaml"] ?? [], name: "values.yaml")
        let inner = bundle.below("charts")
        subcharts = try Set(inner.files.keys.map { String($0.prefix { $0 != "/" }) }).sorted()
            .filter { !$0.hasPrefix(".") }.map {
                try Chart(
                    inner.files[$0].flatMap(FileBundle.init(packed:)) ?? inner.below($0),
                    depth: depth + 1)
            }
        for field in ["name", "version"] where metadata.text(field).isEmpty {
            throw HelmError("validation: chart.metadata.\(field) is required")
        }
    }

    /// The chart in a directory or an archive.
    init(at path: String, _ files: FileSystem) throws {
        var bundle = (try? files.read(path)).flatMap(FileBundle.init(packed:)) ?? FileBundle()
        for name in files.exists(path + "/Chart.yaml") ? files.descendants(of: path) : [] {
            bundle.files[name] = try? files.read(Path.join(path, name))
        }
        try self.init(bundle)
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
            "metadata": metadata, "templates": entries(inTemplates: true), "values": defaults,
            "files": entries(inTemplates: false),
        ]
    }
}
