package import API

/// Converts a built-in kind whose served and stored versions have different fields.
package struct KindConversion: Sendable {
    /// The version that is kept in etcd.
    package let storageVersion: GroupVersion
    /// Converts a stored object to the served version.
    package let toServed: @Sendable (Value) -> Value
    /// Converts an object of the served version for storage.
    package let toStored: @Sendable (Value) -> Value

    /// Nil if `resource` is stored as it is served.
    ///
    /// Upstream: kubernetes pkg/kubeapiserver/default_storage_factory_builder.go.
    package init?(serving resource: GroupVersionResource) {
        switch (resource.group, resource.version, resource.resource) {
        case ("events.k8s.io", _, "events"):
            let core = GroupVersion(group: "", version: "v1")
            storageVersion = core
            toServed = { Self.mapEvent($0, EventFields.coreToNew, to: resource.groupVersion) }
            toStored = { Self.mapEvent($0, EventFields.newToCore, to: core) }
        case ("autoscaling", "v1", "horizontalpodautoscalers"):
            storageVersion = GroupVersion(group: "autoscaling", version: "v2")
            toServed = { AutoscalerConversion.toV1($0) }
            toStored = {
                var object = AutoscalerConversion.toV2($0)
                // Set the defaults for fields that the annotations do not provide.
                BuiltInKinds.strategy(for: resource).setDefaults(&object)
                return object
            }
        default: return nil
        }
    }

    /// Replaces the object's `apiVersion` if the object has that field.
    package static func renamed(_ object: Value, to version: GroupVersion) -> Value {
        guard object["apiVersion"] != nil else { return object }
        var object = object
        object["apiVersion"] = .string(version.description)
        return object
    }

    /// Converts an Event to the other API group, which serializes a different set of empty fields.
    private static func mapEvent(
        _ event: Value, _ names: [String: String], to version: GroupVersion
    ) -> Value {
        guard let object = event.object else { return event }
        let members = object.map { (name: names[$0.name] ?? $0.name, value: $0.value) }
        let mapped = Value.object(Object(uniqueMembers: members))
        let decoded = try? Schema.shared.decode(
            mapped, as: GroupVersionKind(version, kind: "Event"))
        return renamed(decoded?.value ?? mapped, to: version)
    }
}

/// The names of an Event's fields in the two groups that serve Events.
private enum EventFields {
    static let coreToNew = [
        "involvedObject": "regarding", "message": "note", "source": "deprecatedSource",
        "firstTimestamp": "deprecatedFirstTimestamp", "lastTimestamp": "deprecatedLastTimestamp",
        "count": "deprecatedCount", "reportingComponent": "reportingController",
    ]
    static let newToCore = Dictionary(
        coreToNew.map { ($0.value, $0.key) }, uniquingKeysWith: { first, _ in first })
}
