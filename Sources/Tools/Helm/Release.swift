import API
import Encoding
import Simulation
import Userland

/// One revision of a release.
///
/// Upstream: helm pkg/release/v1, and pkg/storage/driver for the Secret.
struct Release {
    var value: Value

    var name: String { value.text("name") }
    var namespace: String { value.text("namespace") }
    var revision: Int { Int(Int32(clamping: value["version"].int ?? 0)) }
    var info: Value { value["info"] ?? [:] }
    var status: String { info.text("status") }
    var metadata: Value { value["chart"]["metadata"] ?? [:] }
    var chart: String { "\(metadata.text("name"))-\(metadata.text("version"))" }
    var secretName: String { "sh.helm.release.v1.\(name).v\(revision)" }

    init(
        name: String, namespace: String, revision: Int, chart: Chart, values: Value,
        rendering: Rendering, at time: SimulatedInstant
    ) {
        let hooks = rendering.hooks.map { hook -> Value in
            [
                "name": hook.object["metadata"]["name"] ?? "", "kind": hook.object["kind"] ?? "",
                "path": .string(hook.path), "manifest": .string(hook.text),
                "events": Value(texts: hook.annotation("hook")),
                "weight": Value(count: Int(hook.annotation("hook-weight").first ?? "") ?? 0),
                "delete_policies": Value(texts: hook.annotation("hook-delete-policy")),
            ]
        }
        let now = CivilTime(time).rfc3339
        value = [
            "name": .string(name),
            "info": Value(stringMap: [
                "first_deployed": now, "last_deployed": now, "notes": rendering.notes,
            ]), "chart": chart.stored, "config": ChartValues.plain(values),
            "manifest": .string(rendering.manifest), "hooks": .array(hooks),
            "version": Value(count: revision), "namespace": .string(namespace),
            "apply_method": "ssa",
        ]
    }

    /// The Secret's `release` is the base64 of the gzipped JSON.
    init?(secret: Value) {
        guard let inner = secret["data"]["release"].string.flatMap(Base64.decode),
            let packed = Base64.decode(String(decoding: inner, as: UTF8.self)),
            let value = try? JSONParser.parse(Gzip.expand(packed, limit: 20 << 20))
        else { return nil }
        self.value = value
    }

    var secret: Value {
        let labels = ["name": name, "owner": "helm", "status": status, "version": String(revision)]
        return [
            "apiVersion": "v1", "kind": "Secret", "type": "helm.sh/release.v1",
            "metadata": [
                "name": .string(secretName), "namespace": .string(namespace),
                "labels": Value(stringMap: labels),
            ],
            "data": [
                "release": .string(
                    Base64.encode(Base64.encode(Gzip.compress(JSONWriter.compact(value))).bytes))
            ],
        ]
    }

    /// A copy with another status.
    func marked(_ status: String, _ description: String? = nil) -> Release {
        var copy = self
        copy.value["info"]["status"] = .string(status)
        if let description { copy.value["info"]["description"] = .string(description) }
        return copy
    }

    /// The objects of the release or of one of its hooks, with the namespace and Helm's ownership metadata.
    func objects(of hook: Value? = nil) throws -> [Value] {
        try Manifest.documents((hook ?? value).text("manifest") + "\n").filter { !$0.isNull }.map {
            object in
            object.overlaid(with: [
                "metadata": [
                    "namespace": .string(object["metadata"]["namespace"].string ?? namespace),
                    "labels": ["app.kubernetes.io/managed-by": "Helm"],
                    "annotations": Value(stringMap: ownership),
                ]
            ])
        }
    }

    var ownership: [String: String] {
        ["meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": namespace]
    }

    var hooksYAML: String {
        value.list("hooks").map { "---\n# Source: \($0.text("path"))\n\($0.text("manifest"))\n" }
            .joined()
    }

    /// Returns the time at which this revision was deployed. `format` uses the notation of strftime(3).
    func time(_ format: String = "%a %b %e %H:%M:%S %Y") -> String {
        CivilTime(rfc3339: info.text("last_deployed")).map { TimeFormat.render($0.inUTC, format) }
            ?? ""
    }

    /// What `helm get values --all` prints.
    var computedValues: Value {
        ChartValues.coalesced(value["config"] ?? [:], over: value["chart"]["values"] ?? [:])
    }

    /// What `helm status` prints. `resources` comes before the line about tests, and `details` after it.
    func summary(resources: [String] = [], details: [String] = [], hidesNotes: Bool = false)
        -> [String]
    {
        let notes =
            hidesNotes
            ? []
            : TextFile.lines(info.text("notes").withoutEndSpace.drop(while: \.isWhitespace)).map(
                String.init)
        let head = [
            "NAME: \(name)", "LAST DEPLOYED: \(time())", "NAMESPACE: \(namespace)",
            "STATUS: \(status)", "REVISION: \(revision)",
            "DESCRIPTION: \(info.text("description"))",
        ]
        let hasTests = value.list("hooks").contains { $0.texts("events").contains("test") }
        return head + resources + (hasTests ? [] : ["TEST SUITE: None"]) + details
            + (notes.isEmpty ? [] : ["NOTES:"] + notes)
    }

    /// Lists the hooks and the manifest. If `computed` is set, the user-supplied and computed values come first.
    func details(computed: Value?) -> [String] {
        let values = computed.map {
            [
                "USER-SUPPLIED VALUES:", YAMLWriter.write(value["config"] ?? [:]),
                "COMPUTED VALUES:", YAMLWriter.write($0),
            ]
        }
        return (values ?? []) + ["HOOKS:", hooksYAML + "MANIFEST:", value.text("manifest")]
    }
}
