import API

/// Pruning: removes the fields that a schema does not declare before an object is stored.
///
/// ```
/// schema {spec: {replicas}}    {"spec": {"replicas": 1, "foo": 2}}
///                           ─▶ {"spec": {"replicas": 1}}, unknown: ["spec.foo"]
/// ```
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/pruning.
extension StructuralSchema {
    /// Returns the object without its unknown fields, and the paths of those fields in their original order. A resource
    /// keeps its kind and metadata even if the schema omits them.
    func pruned(_ object: Value, isResource: Bool = true) -> (value: Value, unknown: [String]) {
        var pruner = Pruner()
        let value = pruner.prune(object, self, at: "", isResource: isResource)
        return (value, pruner.unknown)
    }
}

private struct Pruner {
    var unknown: [String] = []

    private static let resourceFields: Set<String> = ["apiVersion", "kind", "metadata"]

    /// Removes the unknown fields from `value`. If `schema` is nil, every field is unknown.
    mutating func prune(
        _ value: Value, _ schema: StructuralSchema?, at path: String, isResource: Bool = false
    ) -> Value {
        switch value {
        case .object(let object):
            let isResource = isResource || schema?.isEmbeddedResource == true
            return .object(prune(object, schema, at: path, isResource: isResource))
        case .array(let items):
            let keepsAll = schema?.preservesUnknownFields == true && schema?.items == nil
            if keepsAll { return value }
            return .array(
                items.enumerated().map { prune($1, schema?.items, at: "\(path)[\($0)]") })
        default: return value
        }
    }

    private mutating func prune(
        _ object: Object, _ schema: StructuralSchema?, at path: String, isResource: Bool
    ) -> Object {
        var members: [Object.Member] = []
        for member in object {
            let place = path.isEmpty ? member.name : "\(path).\(member.name)"
            if isResource, Self.resourceFields.contains(member.name) {
                members.append((member.name, pruneResourceField(member, at: place)))
            } else if let known = schema?.member(member.name) {
                members.append((member.name, prune(member.value, known, at: place)))
            } else if schema?.preservesUnknownFields == true {
                members.append(member)
            } else if case .any = schema?.additional {
                members.append((member.name, prune(member.value, nil, at: place)))
            } else {
                unknown.append(place)
            }
        }
        return Object(uniqueMembers: members)
    }

    /// Prunes the metadata of an embedded resource to the standard fields. The top-level metadata
    /// has already been decoded.
    ///
    /// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/objectmeta Coerce.
    private mutating func pruneResourceField(_ member: Object.Member, at path: String) -> Value {
        guard member.name == "metadata", path != "metadata", let metadata = member.value.object,
            let type = Schema.shared.type(named: "meta/v1.ObjectMeta")
        else { return member.value }
        let isKnown = { (member: Object.Member) in type.field(named: member.name) != nil }
        unknown += metadata.filter { !isKnown($0) }.map { "\(path).\($0.name)" }
        return .object(Object(uniqueMembers: metadata.filter(isKnown)))
    }
}
