import API

/// The type names in OpenAPI documents, and the prefixes for `$ref` references to those types.
///
/// ```
/// core/v1.Pod            io.k8s.api.core.v1.Pod
/// meta/v1.Time           io.k8s.apimachinery.pkg.apis.meta.v1.Time
/// websites.example.com   com.example.v1.Website
/// ```
/// Source: the Go packages of upstream's types.
enum OpenAPINames {
    /// Which of the two versions of OpenAPI a document is written in.
    enum Version: Sendable {
        case v2, v3

        /// The prefix of a reference to a type.
        var root: String { self == .v2 ? "#/definitions/" : "#/components/schemas/" }

        func reference(_ name: String) -> Value { ["$ref": .string(root + name)] }
    }

    /// The OpenAPI name of a built-in type, given its name in `Schema`.
    static func type(_ name: String) -> String { Schema.openAPIName(of: name) }

    /// The name of a custom resource's type, which consists of the reversed group, the version and the kind.
    static func custom(_ version: GroupVersion, kind: String) -> String {
        let group = version.group.split(separator: ".").reversed().joined(separator: ".")
        return "\(group).\(version.version).\(kind)"
    }

    /// The name of a kind's type; nil if it has none.
    static func kind(_ kind: GroupVersionKind) -> String? {
        Schema.shared.type(of: kind).map { type($0.name) }
    }

    /// Upstream's tag for a group. For example, `rbac.authorization.k8s.io` has the tag `rbacAuthorization`, and the
    /// core group has the tag `core`.
    static func tag(_ group: String) -> String {
        guard !group.isEmpty else { return "core" }
        let name = group.hasSuffix(".k8s.io") ? String(group.dropLast(7)) : group
        let words = name.split { $0 == "." || $0 == "-" }.map(String.init)
        return (words.first ?? "") + words.dropFirst().map(capitalized).joined()
    }

    static func capitalized(_ word: String) -> String {
        word.prefix(1).uppercased() + word.dropFirst()
    }
}
