/// Looks up types; the part of the schema that patches need.
package protocol SchemaLookup: Sendable {
    /// Looks up a type by its unique name: `core/v1.PodSpec`.
    func type(named name: String) -> TypeSchema?
    /// The type of a served kind; nil for custom resources.
    func type(of kind: GroupVersionKind) -> TypeSchema?
}
