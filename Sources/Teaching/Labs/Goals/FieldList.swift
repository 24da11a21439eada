import API
import Encoding
import Simulation

/// Flattens an object or a request body into `PATH=VALUE` lines, such as
/// `metadata.labels.tier=demo`. A goal can then match a field regardless of how the learner has set
/// it.
enum FieldList {
    /// Returns the fields that `write` has changed. A removed field has an empty value, as in
    /// `data.price=`.
    static func set(by write: History.Write) -> [String] {
        guard let new = write.new as? Value else { return [] }
        // Leave out `resourceVersion`, because the API server changes it with every write.
        return fields(from: write.old as? Value, to: new, at: [])
            .filter { !$0.hasPrefix("metadata.resourceVersion=") }
    }

    /// Returns the fields in a request's `body`, which may be JSON, YAML or a JSON patch.
    static func sent(in body: String) -> [String] {
        let value = (try? JSONParser.parse(Array(body.utf8))) ?? (try? YAMLParser.parse(body))
        if case .object? = value { return fields(from: nil, to: value, at: []) }
        let operations = value?.array ?? []
        if operations.allSatisfy({ $0["op"].string == "test" }) { return [] }
        return operations.flatMap { operation -> [String] in
            guard let path = operation["path"].string.flatMap({ JSONPointer($0) }) else {
                return []
            }
            return fields(from: nil, to: operation["value"] ?? .null, at: path.tokens)
        }
    }

    private static func fields(from old: Value?, to new: Value?, at path: [String]) -> [String] {
        if old == new || path == ["metadata", "managedFields"] { return [] }
        // Skip a top-level key with a dot, such as "metadata.labels". That key is not a path, and
        // the API server ignores it.
        if path.count == 1, path[0].contains(".") { return [] }
        let before = parts(of: old)
        let after = parts(of: new)
        guard !before.names.isEmpty || !after.names.isEmpty else {
            let value = new == .null ? "" : new.map(JSONPath.text) ?? ""
            return [path.joined(separator: ".") + "=" + value.replacing("\n", with: "\\n")]
        }
        return (after.names + before.names.filter { after.values[$0] == nil }).flatMap {
            fields(from: before.values[$0], to: after.values[$0], at: path + [$0])
        }
    }

    /// Returns the members of an object by name, or the items of a list by index.
    private static func parts(of value: Value?) -> (names: [String], values: [String: Value]) {
        let parts: [(String, Value)] =
            switch value {
            case .object(let members)?: members.map { ($0.0, $0.1) }
            case .array(let items)?: items.enumerated().map { (String($0.offset), $0.element) }
            default: []
            }
        return (parts.map(\.0), Dictionary(parts) { $1 })
    }
}
