import API
import Encoding

/// Formats fields for conflict messages: `.spec.containers[name="web"].image`.
///
/// Upstream: sigs.k8s.io/structured-merge-diff fieldpath/element.go PathElement.String.
extension FieldSet {
    /// The path of every member. The members at one level come before their descendants.
    var paths: [String] {
        var result: [String] = []
        if isMember { result.append("") }
        collect(into: &result, prefix: "")
        return result
    }

    private func collect(into result: inout [String], prefix: String) {
        let places = children.map { (path: prefix + Self.text(of: $0.name), set: $0.set) }
        result += places.filter(\.set.isMember).map(\.path)
        for place in places { place.set.collect(into: &result, prefix: place.path) }
    }

    /// Formats one path step: `f:spec` as `.spec`, `k:{"name":"web"}` as `[name="web"]`, and `v:"a"` as `[="a"]`.
    static func text(of name: String) -> String {
        let rest = String(name.dropFirst(2))
        if name.hasPrefix("f:") { return "." + rest }
        if name.hasPrefix("i:") { return "[\(rest)]" }
        guard let value = try? JSONParser.parse(rest) else { return "[\(rest)]" }
        if name.hasPrefix("v:") { return "[=\(text(of: value))]" }
        let keys = (value.object ?? Object()).map { "\($0.name)=\(text(of: $0.value))" }
        return "[\(keys.joined(separator: ","))]"
    }

    private static func text(of value: Value) -> String {
        if case .string(let text) = value { GoText.quoted(text) } else { GoText.plain(value) }
    }
}
