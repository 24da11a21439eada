import API
import Encoding
import PublicFiles
import Template
import Userland

/// A chart with its enabled subcharts, each under its alias, and the values of all of them.
///
/// Upstream: helm pkg/chart/v2/util dependencies.go, pkg/chart/common/util coalesce.go.
struct ChartTree {
    let chart: Chart
    /// The folder that messages show for the chart's files, such as `web/charts/db`.
    let folder: String
    /// The values. A subchart's values are under the subchart's name.
    private(set) var values: Value
    private(set) var children: [ChartTree] = []

    /// All charts of the tree, each subchart before its parent.
    var all: [ChartTree] { children.flatMap(\.all) + [self] }

    /// The files in the `crds` folders of all charts.
    var definitions: [(path: String, bytes: [UInt8])] {
        all.reversed().flatMap { tree in
            tree.chart.bundle.below("crds").sorted.map {
                ("\(tree.folder)/crds/\($0.path)", $0.bytes)
            }
        }
    }

    init(_ chart: Chart, values given: Value) throws {
        try self.init(
            chart, in: "", given: given, tags: chart.defaults.overlaid(with: given)["tags"])
    }

    private init(_ chart: Chart, in parent: String, given: Value, tags: Value?) throws {
        self.chart = chart
        folder = parent + chart.name
        values = ChartValues.coalesced(given, over: chart.defaults)
        let entries = chart.metadata.list("dependencies")
        let unlisted = chart.subcharts.filter { subchart in
            !entries.contains { $0.text("name") == subchart.name }
        }
        for entry in entries + unlisted.map({ ["name": .string($0.name)] }) {
            guard var subchart = chart.subcharts.first(where: { $0.name == entry.text("name") })
            else { continue }
            subchart.metadata["name"] = entry["alias"] ?? entry["name"]
            // Keep a null, so that it removes the subchart's default.
            let own = (chart.defaults[subchart.name] ?? [:]).overlaid(
                with: given[subchart.name] ?? [:])
            guard own.object != nil || own.isNull else {
                throw HelmError("type mismatch on \(subchart.name): its values must be a map")
            }
            let child = try ChartTree(
                subchart, in: folder + "/charts/",
                given: own.overlaid(with: ["global": values["global"] ?? [:]]), tags: tags)
            var withChild = values
            withChild[subchart.name] = child.values
            guard Self.isEnabled(entry, by: withChild, tags: tags) else { continue }
            children.append(child)
            values = entry.list("import-values").reduce(withChild) {
                ChartValues.coalesced($0, over: Self.imported($1, from: child.values))
            }
        }
    }

    private static func isEnabled(_ entry: Value, by values: Value, tags: Value?) -> Bool {
        let conditions = entry.text("condition").split(separator: ",").compactMap {
            member($0.trimmed, of: values).bool
        }
        let tagged = entry.texts("tags").compactMap { tags[$0].bool }
        return conditions.first ?? (tagged.isEmpty || tagged.contains(true))
    }

    /// Returns the values that one `import-values` entry adds to the parent chart's values.
    private static func imported(_ item: Value, from child: Value) -> Value {
        guard
            let value = member(
                item.string.map { "exports." + $0 } ?? item.text("child"), of: child),
            value.object != nil
        else { return [:] }
        return item.text("parent").split(separator: ".").reversed().reduce(value) {
            .object(Object([(String($1), $0)]))
        }
    }

    private static func member(_ path: String, of values: Value) -> Value? {
        path.split(separator: ".").reduce(values as Value?) { $0[String($1)] }
    }

    /// The value maps that accept any key; nil unless this is Kubarium's stand-in for a published chart.
    var openValues: [String]? {
        chart.metadata["annotations"][PublishedChart.annotation].string?.parts(
            between: " ", omittingEmpty: true)
    }

    /// The given values that have no effect in a stand-in chart.
    var unsimulatedValues: [String] {
        let open = openValues ?? []
        func unknown(_ value: Value, _ defaults: Value?, at path: [String]) -> [String] {
            let name = path.joined(separator: ".")
            guard let defaults else {
                return value.object?.flatMap { unknown($0.value, nil, at: path + [$0.name]) } ?? [
                    name
                ]
            }
            // An empty map accepts any key.
            guard let members = value.object, defaults != [:] else { return [] }
            // In a map that accepts any key, a new entry may have the same fields as the default entries.
            let fields =
                open.contains(name)
                ? defaults.object?.reduce([:] as Value) { $0.overlaid(with: $1.value) } : nil
            return members.flatMap {
                unknown($0.value, defaults[$0.name] ?? fields, at: path + [$0.name])
            }
        }
        var own = values
        // A parent chart sets `global` and `enabled` for its own purposes, so do not report them.
        if folder != chart.name {
            own["global"] = nil
            own["enabled"] = nil
        }
        return unknown(own, chart.defaults, at: [])
    }

    /// - Throws: If the values break the `values.schema.json` of a chart.
    func checkSchemas() throws {
        let lines = try all.reversed().flatMap { tree in
            let problems = try tree.schemaProblems()
            return problems.isEmpty ? [] : [tree.chart.name + ":"] + problems
        }
        guard lines.isEmpty else {
            throw HelmError(
                "values don't meet the specifications of the schema(s) in the following chart(s):\n"
                    + lines.map { $0 + "\n" }.joined())
        }
    }

    func schemaProblems() throws -> [String] {
        try chart.bundle.files["values.schema.json"].map {
            try ValuesSchema($0).problems(of: values)
        } ?? []
    }
}
