import API
import Kinds

/// Converts objects from the stored version to the served version and back.
///
/// Nearly every kind is stored in its served version, or in a version that differs only in name.
/// The exceptions are Events of `events.k8s.io/v1`, autoscalers of `autoscaling/v1`, and custom
/// resources with a conversion webhook. The webhook is called first (`bring`), and `toServed` does
/// the rest.
struct VersionConversion: Sendable {
    private enum Rule: Sendable {
        case same
        case rename(served: GroupVersion, stored: GroupVersion)
        case builtIn(KindConversion)
        case custom(CustomKind, stored: GroupVersion)
    }
    private let rule: Rule
    private let served: GroupVersion
    private let stored: GroupVersion
    private let webhook: ConversionWebhook?

    init(_ resource: ServedResource) {
        let served = resource.resource.groupVersion
        self.served = served
        stored = resource.storageVersion
        webhook = resource.conversionWebhook
        if let custom = resource.custom {
            rule = .custom(custom, stored: resource.storageVersion)
        } else if served == resource.storageVersion {
            rule = .same
        } else if let conversion = KindConversion(serving: resource.resource) {
            rule = .builtIn(conversion)
        } else {
            rule = .rename(served: served, stored: resource.storageVersion)
        }
    }

    func toServed(_ object: Value) -> Value {
        switch rule {
        case .same: return object
        case .rename(let served, _): return KindConversion.renamed(object, to: served)
        case .builtIn(let conversion): return conversion.toServed(object)
        case .custom(let kind, _): return kind.served(object)
        }
    }

    /// Whether a webhook must be asked before `toServed`.
    var needsWebhook: Bool { webhook != nil }

    /// Converts stored objects to the served version with the webhook, if there is one.
    ///
    /// - Throws: 500 if the webhook fails.
    func bring(_ objects: [Value]) async throws(Status) -> [Value] {
        guard let webhook else { return objects }
        return try await webhook.convert(objects, to: served)
    }

    func served(_ object: Value) async throws(Status) -> Value {
        guard webhook != nil else { return toServed(object) }
        return toServed(try await bring([object])[0])
    }

    /// Converts a served object for storage, and back again for the response. The round trip can
    /// change the object: a webhook may edit it, and `autoscaling/v1` moves `v2`-only fields into
    /// annotations.
    func written(_ object: Value) async throws(Status) -> (stored: Value, served: Value) {
        let stored = try await stored(object)
        return (stored, try await served(stored))
    }

    func stored(_ object: Value) async throws(Status) -> Value {
        guard let webhook else { return toStored(object) }
        return try await webhook.convert([object], to: stored)[0]
    }

    /// Whether objects are served as they are stored.
    var isIdentity: Bool { if case .same = rule { true } else { false } }

    private func toStored(_ object: Value) -> Value {
        switch rule {
        case .same: return object
        case .rename(_, let stored), .custom(_, let stored):
            return KindConversion.renamed(object, to: stored)
        case .builtIn(let conversion): return conversion.toStored(object)
        }
    }
}
