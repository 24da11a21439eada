package import API
import Encoding

/// Selects the objects that a list or a watch returns.
///
/// The selectors are parsed once per request, so matching an object reads only a few fields.
package struct ListSelection: Sendable {
    /// The key prefix of the resource, or of one namespace within it.
    package var keyPrefix: String
    package var labels: Selector
    package var fields: FieldSelector
    /// The only key that can match, if the selection names one object.
    var onlyKey: String?
    /// Empty for all namespaces.
    var namespace = ""
    private let readers: [FieldReader]

    package init(
        keyPrefix: String, labels: Selector = .everything, fields: FieldSelector = FieldSelector()
    ) {
        self.keyPrefix = keyPrefix
        self.labels = labels
        self.fields = fields
        readers = fields.requirements.map { FieldReader($0) }
    }

    /// The entries that may match. `entries` must be sorted by key.
    func candidates(
        in entries: ArraySlice<CachedObjects.Entry>
    ) -> ArraySlice<CachedObjects.Entry> {
        guard let onlyKey else { return entries }
        return entries[entries.partitioningIndex { !$0.key.precedesByBytes(onlyKey) }...].prefix(1)
    }

    /// A field that must have exactly one value, such as `spec.nodeName` in a kubelet's watch.
    var exactField: (path: [String], value: String)? {
        readers.lazy.filter(\.requirement.isEqual).compactMap { reader in
            reader.path.map { ($0, reader.requirement.value) }
        }.first
    }

    /// Like `exactField`, but for a label.
    var exactLabel: (path: [String], value: String)? {
        labels.requiredLabels.first.map { (["metadata", "labels", $0.0], $0.1) }
    }

    package var selectsAll: Bool { labels.isEmpty && readers.isEmpty }

    /// Whether `object`, whose key begins with `keyPrefix`, is selected.
    package func matches(_ object: Value) -> Bool {
        for reader in readers where !reader.matches(object) { return false }
        guard !labels.isEmpty else { return true }
        let present = object["metadata"]["labels"].object ?? Object()
        return labels.requirements.allSatisfy { $0.accepts(present[$0.key].string) }
    }
}

/// One requirement of a field selector, with the field's path already parsed.
private struct FieldReader: Sendable {
    let requirement: FieldSelector.Requirement
    /// The field's path, if the field is a plain string in the object.
    let path: [String]?

    private static let simple: Set<String> = [
        "metadata.name", "metadata.namespace", "spec.nodeName", "status.phase",
        "spec.schedulerName", "involvedObject.name", "involvedObject.uid",
    ]

    init(_ requirement: FieldSelector.Requirement) {
        self.requirement = requirement
        path =
            Self.simple.contains(requirement.field)
            ? requirement.field.split(separator: ".").map(String.init) : nil
    }

    func matches(_ object: Value) -> Bool {
        (text(in: object) == requirement.value) == requirement.isEqual
    }

    private func text(in object: Value) -> String {
        guard let path else { return SelectableFields.text(of: requirement.field, in: object) }
        var value: Value? = object
        for name in path { value = value[name] }
        return value.string ?? ""
    }
}
