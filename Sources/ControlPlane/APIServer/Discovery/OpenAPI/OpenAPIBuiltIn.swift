import Synchronization
import API
import Encoding

/// The OpenAPI documents of built-in groups. All servers in the process share them, and each is built on first use.
///
/// Threads do not wait for each other. If two request the same document at once, both build it and
/// one result is kept.
final class OpenAPIBuiltIn: Sendable {
    static let shared = OpenAPIBuiltIn()

    private final class Slot: Sendable {
        private let made = AtomicLazyReference<Made>()

        func document(_ name: String) -> OpenAPIDocuments.Document {
            (made.load() ?? made.storeIfNil(Made(name))).document
        }
    }

    private final class Made: Sendable {
        let document: OpenAPIDocuments.Document

        init(_ name: String) {
            let value = OpenAPIV3.document(name, catalog: .shared)
            document = OpenAPIDocuments.Document(JSONWriter.compact(value))
        }
    }

    private let slots: [String: Slot]

    private init() {
        let names = OpenAPIV3.names(.shared)
        slots = Dictionary(
            names.map { ($0, Slot()) }, uniquingKeysWith: { first, _ in first })
    }

    /// The named OpenAPI document; nil unless it belongs to a built-in group.
    func document(_ name: String) -> OpenAPIDocuments.Document? { slots[name]?.document(name) }
}
