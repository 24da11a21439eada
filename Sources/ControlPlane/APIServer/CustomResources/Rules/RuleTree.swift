import API
import CEL

/// The compiled CEL rules of a schema, in a tree that mirrors the schema. Branches without rules are omitted.
struct RuleTree: Sendable {
    let schema: StructuralSchema
    /// The type of `self` at this node; nil if no rule can be placed here.
    let type: CELType?
    let rules: [ValidationRule]
    private let members: [String: RuleTree]
    /// The subtree for `additionalProperties` or for list items. The array has at most one element.
    private let others: [RuleTree]

    /// Nil if neither `schema` nor its nested schemas have a rule.
    init?(_ schema: StructuralSchema, name: String = "object", isRoot: Bool = true) {
        self.schema = schema
        let type = SchemaTypes.type(of: schema, name: name, isRoot: isRoot)
        self.type = type
        rules =
            type.map { type in Self.sources(of: schema).map { ValidationRule($0, type: type) } }
            ?? []
        var members: [String: RuleTree] = [:]
        for (member, property) in schema.properties {
            members[member] = RuleTree(property, name: "\(name).\(member)", isRoot: false)
        }
        self.members = members
        var below = schema.items
        if case .only(let additional) = schema.additional { below = additional }
        others =
            below.flatMap { RuleTree($0, name: name + ".@item", isRoot: false) }.map { [$0] } ?? []
        if rules.isEmpty, members.isEmpty, others.isEmpty { return nil }
    }

    static func sources(of schema: StructuralSchema) -> [Value] {
        schema.source["x-kubernetes-validations"].array ?? []
    }

    func member(_ name: String) -> RuleTree? {
        members[name] ?? (schema.property(name) == nil ? others.first : nil)
    }

    var items: RuleTree? { others.first }
}
