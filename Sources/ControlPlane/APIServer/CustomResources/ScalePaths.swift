import API

/// The paths of an object's replica fields, such as `.spec.replicas`, for the `scale` subresource.
struct ScalePaths: Sendable {
    let specReplicas: [String]
    let statusReplicas: [String]
    /// The path of the label selector string in spec or status; nil if the definition has no such path.
    let selector: [String]?

    /// The paths for built-in kinds.
    static let builtIn = ScalePaths(spec: ["spec", "replicas"], status: ["status", "replicas"])

    private init(spec: [String], status: [String]) {
        specReplicas = spec
        statusReplicas = status
        selector = nil
    }

    /// Reads the paths from a definition's `subresources.scale`.
    init(_ value: Value) {
        func path(_ name: String) -> [String]? {
            value[name].string?.split(separator: ".").map(String.init)
        }
        specReplicas = path("specReplicasPath") ?? []
        statusReplicas = path("statusReplicasPath") ?? []
        selector = path("labelSelectorPath")
    }

    static func find(_ path: [String], in object: Value) -> Value? {
        var value: Value? = object
        for name in path { value = value[name] }
        return value
    }

    /// Returns `object` with `value` at `path`. Missing parent objects are created.
    static func set(_ value: Value, at path: ArraySlice<String>, in object: Value?) -> Value {
        guard let first = path.first else { return value }
        var changed = object ?? .object(Object())
        changed[first] = set(value, at: path.dropFirst(), in: changed[first])
        return changed
    }
}
