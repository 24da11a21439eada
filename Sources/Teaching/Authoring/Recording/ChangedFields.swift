import Labs
import API
import Encoding
import Session
import Simulation

/// The states that commands have brought about, from the objects that they wrote.
///
/// ```
/// kubectl scale deployment api --replicas=4      deployment/api has {.spec.replicas} = 4
/// kubectl create cm a --from-literal=tea=12      configmap/a has {.data.tea} = 12
/// ```
/// Of a new object only the fields count whose value or key the author typed: the others are defaults,
/// which another correct command may choose differently.
enum ChangedFields {
    /// How many fields of one write become goals.
    private static let mostFields = 8
    /// **Unit**: bytes.
    private static let longestValue = 60

    /// `typed` is all that the author has typed so far, in commands and in files.
    static func states(of write: History.Write, typed: [String]) -> [StateCondition] {
        let subject = write.subject
        guard ResourceCatalog.shared.resources.contains(where: { $0.kind == subject.kind })
        else { return [] }
        func state(_ test: StateCondition.Test) -> StateCondition {
            StateCondition(
                kind: subject.kind.lowercased(), name: subject.name,
                namespace: subject.namespace.isEmpty ? "default" : subject.namespace, test: test)
        }
        guard let new = write.new as? Value, new["metadata"]["deletionTimestamp"] == nil else {
            return [state(.isGone)]
        }
        let old = (write.old as? Value).map { Set(fields(of: $0)) }
        let changed = fields(of: new).filter { field in
            guard old == nil else { return old?.contains(field) == false }
            // A Service with another selector reaches no pod; a container's name changes nothing.
            if subject.kind == "Service", field.path.hasPrefix(".spec.selector.") { return true }
            if field.path.contains(/containers\[\d+\]\.name$/) { return false }
            let plain = subject.kind == "Secret" ? Base64.decode(field.value) : nil
            let value = plain.map { String(decoding: $0, as: UTF8.self) } ?? field.value
            return value != subject.name && typed.contains { Fact.shows($0, [value]) }
        }
        return (old == nil ? [state(.exists)] : [])
            + changed.prefix(mostFields).map { field in
                field.path.contains(/^\.spec(\.template\.spec)?\.containers\[\d+\]\.image$/)
                    ? state(.runs(image: field.value))
                    : state(.has(path: "{\(field.path)}", value: field.value))
            }
    }

    struct Field: Hashable {
        let path: String
        let value: String
    }

    /// The single values that a client sets.
    private static func fields(of object: Value) -> [Field] {
        let own = (object.object ?? Object()).filter {
            !["apiVersion", "kind", "metadata", "status"].contains($0.name)
        }
        let parts = ["labels", "annotations"].map { (".metadata.\($0)", object["metadata"][$0]) }
        return (own.map { (".\($0.name)", $0.value) } + parts).flatMap { fields(of: $1, at: $0) }
    }

    /// The single values below `path`.
    static func fields(of value: Value?, at path: String) -> [Field] {
        if let members = value.object {
            // kubectl's own notes differ with the command that made them.
            return members.filter { !$0.name.hasPrefix("kubectl.kubernetes.io/") }.flatMap {
                fields(of: $0.value, at: path + "." + $0.name.replacing(".", with: "\\."))
            }
        }
        if let items = value.array {
            return items.enumerated().flatMap { fields(of: $1, at: "\(path)[\($0)]") }
        }
        guard let text = value.string ?? value.int.map(String.init) ?? value.bool.map(String.init),
            (1...longestValue).contains(text.utf8.count), text == text.trimmed,
            !text.contains(where: { $0.isNewline || $0 == "$" })
        else { return [] }
        return [Field(path: path, value: text)]
    }
}
