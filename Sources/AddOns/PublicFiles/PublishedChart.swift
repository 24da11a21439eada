import Userland
import API
import AddOnSupport
import Encoding

/// A chart of the simulated repositories and registries: one entry of `Embedded/published-charts.yaml`.
///
/// Differs: the charts of the simulated Internet are small ones of our own under the real names and version numbers.
/// A version that the index does not list is served, too. An OCI registry answers like a classic repository.
package struct PublishedChart: Sendable {
    /// A chart with this annotation lists all supported values in its `values.yaml`. The annotation's value holds the
    /// paths of the maps that accept any key.
    package static let annotation = "kubarium.dev/open-values"

    private static let all =
        ((try? Manifest.documents(Embedded.publishedCharts).first)?.array ?? []).map(Self.init)

    private let fields: Value

    private var name: String { fields.text("name") }

    /// The published versions, newest first.
    private var versions: [(chart: String, app: String)] {
        fields.list("versions").compactMap(\.array).map {
            (GoText.plain($0[0]), GoText.plain($0[1]))
        }
    }

    /// The index or an archive at `HOST/PATH`; nil if there is none. `gatewayAPI` returns the
    /// Gateway API's CRDs.
    static func file(at address: String, gatewayAPI: () -> String) -> [UInt8]? {
        let parts = address.parts(between: "/", omittingEmpty: true)
        let place = parts.dropLast().joined(separator: "/")
        let file = parts.last ?? ""
        let charts = all.filter {
            ($0.fields.texts("repositories") + $0.fields.texts("registries")).contains(place)
        }
        guard !charts.isEmpty else { return nil }
        if file == "index.yaml" { return YAMLWriter.write(index(of: charts)).bytes }
        for chart in charts where file.hasPrefix(chart.name + "-") && file.hasSuffix(".tgz") {
            let version = String(file.dropFirst(chart.name.count + 1).dropLast(4))
            if let files = chart.files(of: version, gatewayAPI: gatewayAPI) {
                return FileBundle(files).packed(as: chart.name)
            }
        }
        return nil
    }

    private static func index(of charts: [Self]) -> Value {
        var index: Value = ["apiVersion": "v1"]
        for chart in charts {
            let entries = chart.versions.map { version in
                var entry = chart.metadata(version.chart, app: version.app)
                entry["urls"] = [.string("\(chart.name)-\(version.chart).tgz")]
                return entry
            }
            index["entries"][chart.name] = .array(
                (index["entries"][chart.name].array ?? []) + entries)
        }
        return index
    }

    private func metadata(_ version: String, app: String) -> Value {
        var metadata = Value(stringMap: [
            "apiVersion": "v2", "name": name, "version": version, "appVersion": app,
            "type": "application",
            "description": "Kubarium's small chart for \(name)",
        ])
        metadata["annotations"] = Value(stringMap: [
            Self.annotation: fields.texts("open").joined(separator: " ")
        ])
        return metadata
    }

    /// The chart's files for `version`; nil if the chart never had that major version.
    private func files(of version: String, gatewayAPI: () -> String) -> [String: String]? {
        func numbers(_ version: String) -> [Int] {
            version.parts(between: ".").compactMap { Int($0) }
        }
        let wanted = numbers(version)
        let majors = fields.list("majors").compactMap(\.int)
        guard wanted.count == 3, wanted.map(String.init).joined(separator: ".") == version,
            (majors[0]...majors[1]).contains(wanted[0]),
            let nearest = versions.first(where: {
                !wanted.lexicographicallyPrecedes(numbers($0.chart))
            }) ?? versions.last
        else { return nil }
        let app = nearest.chart == nearest.app ? version : nearest.app
        var files = fields["folder"].string.map(Self.files(in:)) ?? Charts.application(name)
        files["Chart.yaml"] = YAMLWriter.write(metadata(version, app: app))
        if wanted[0] < fields["gatewayAPIBelowMajor"].int ?? 0 {
            files["crds/gateway-api.yaml"] = gatewayAPI()
        }
        return files
    }

    private static func files(in folder: String) -> [String: String] {
        var files = ["templates/_helpers.tpl": Embedded.chartsSharedHelpers]
        for (path, text) in Embedded.charts where path.hasPrefix(folder + "/") {
            files[String(path.dropFirst(folder.count + 1))] = text
        }
        return files
    }
}
