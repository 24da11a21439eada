import Synchronization

/// One type of a `Schema`, parsed on first use.
///
/// A cluster needs only some of the types, and a command such as `kubectl version` almost none.
final class SchemaEntry: Sendable {
    /// `core/v1.Pod`.
    let name: String
    private let read: @Sendable () -> TypeSchema
    private let form = AtomicLazyReference<CanonicalForm>()

    init(_ name: String, _ read: @escaping @Sendable () -> TypeSchema) {
        self.name = name
        self.read = read
    }

    var schema: TypeSchema { canonicalForm.schema }

    /// The compact form of the type that `CanonicalCheck` uses.
    var canonicalForm: CanonicalForm { form.load() ?? form.storeIfNil(CanonicalForm(of: read())) }
}
