import API
import Foundation
import Simulation
import Testing

@testable import APIServer
@testable import Kinds

/// A manifest after decoding, defaulting and validation, but before admission and storage.
struct Draft {
    var object: Value
    var errors: [FieldError]
    var warnings: [String]

    /// Decodes `manifest`, sets its defaults and validates it, as a create request does.
    init(_ manifest: Value, uid: String = "00000000-0000-0000-0000-000000000001") throws {
        let kind = GroupVersionKind(
            apiVersion: manifest["apiVersion"].string ?? "", kind: manifest["kind"].string ?? "")
        let resource = try #require(ResourceCatalog.shared.resource(of: kind))
        let strategy = ServedResources.strategy(for: resource.groupVersionResource)
        let decoded = try Schema.shared.decode(manifest, as: kind)
        var object = decoded.value
        strategy.setDefaults(&object)
        object["metadata"]["uid"] = .string(uid)
        if strategy.hasStatus { object["status"] = nil }
        var context = Self.context(resource.groupVersionResource)
        context.sent = decoded.value
        strategy.prepareForCreate(&object, context)
        self.object = object
        errors = strategy.validate(object, context)
        warnings = strategy.warnings(for: object, old: nil, context)
    }

    /// The validation errors of an update to this object.
    func problems(
        subresource: String = "", _ change: (inout Value) -> Void
    ) throws -> [String] {
        var object = object
        change(&object)
        let kind = GroupVersionKind(
            apiVersion: object["apiVersion"].string ?? "", kind: object["kind"].string ?? "")
        let resource = try #require(ResourceCatalog.shared.resource(of: kind))
        let strategy = ServedResources.strategy(for: resource.groupVersionResource)
        var context = Self.context(resource.groupVersionResource)
        context.subresource = subresource
        strategy.setDefaults(&object)
        strategy.prepareForUpdate(&object, old: self.object, context)
        return strategy.validateUpdate(object, old: self.object, context).map(\.description)
    }

    private static func context(_ resource: GroupVersionResource) -> StrategyContext {
        let simulation = Simulation(seed: 1)
        return StrategyContext(
            now: simulation.now, user: .anonymous, resource: resource,
            random: simulation.random("test"))
    }
}
