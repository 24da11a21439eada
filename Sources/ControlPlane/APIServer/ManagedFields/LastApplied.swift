import API

/// Migrates from client-side to server-side apply, using kubectl's last-applied annotation.
///
/// Upstream: kubernetes apimachinery/pkg/util/managedfields/internal/lastappliedmanager.go and
/// lastappliedupdater.go.
enum LastApplied {
    static let annotation = "kubectl.kubernetes.io/last-applied-configuration"
    /// kubectl's default manager name. Only this manager can take over fields from client-side apply.
    static let manager = "kubectl"

    /// The fields that still have the value recorded in the annotation. kubectl may change them
    /// without a conflict.
    static func fields(of live: Value, _ shape: MergeShape) -> FieldSet {
        guard let text = live["metadata"]["annotations"][annotation].string,
            let applied = try? JSONParser.parse(text), applied["apiVersion"] == live["apiVersion"]
        else { return FieldSet() }
        var fields = ServerSideApply.fields(of: applied, shape)
        let comparison = FieldComparison(from: applied, to: live, shape: shape)
        fields.subtract(comparison.changed)
        fields.subtractWhole(comparison.removed)
        return fields
    }

    /// Keeps the annotation up to date, so that kubectl can return to client-side apply.
    static func update(_ object: inout Value, with config: Value) {
        guard object["metadata"]["annotations"][annotation] != nil else { return }
        var config = config
        if var annotations = config["metadata"]["annotations"].object {
            annotations[annotation] = nil
            config["metadata"]["annotations"] = annotations.isEmpty ? nil : .object(annotations)
        }
        config["metadata"]["managedFields"] = nil
        let text = JSONWriter.text(config, sortedKeys: true) + "\n"
        object["metadata"]["annotations"][annotation] = .string(text)
    }
}
