import API
import Encoding
import Simulation

extension History.Write {
    /// `PATH=VALUE` for each field to which it has given a new value, such as `metadata.labels.tier=demo`.
    /// A field that it has removed has no value.
    var setFields: [String] {
        guard let new = new as? Value else { return [] }
        return Self.fields(from: old as? Value, to: new, at: [])
    }

    /// The API server changes these with every write.
    private static let bookkeeping = [
        ["metadata", "managedFields"], ["metadata", "resourceVersion"],
    ]

    private static func fields(from old: Value?, to new: Value?, at path: [String]) -> [String] {
        if old == new || bookkeeping.contains(path) { return [] }
        let (before, after) = (parts(of: old), parts(of: new))
        guard !before.names.isEmpty || !after.names.isEmpty else {
            let value = new.map(JSONPath.text) ?? ""
            return [path.joined(separator: ".") + "=" + value.replacing("\n", with: "\\n")]
        }
        return (after.names + before.names.filter { after.values[$0] == nil }).flatMap {
            fields(from: before.values[$0], to: after.values[$0], at: path + [$0])
        }
    }

    /// The members of an object, or the items of a list by their places.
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
