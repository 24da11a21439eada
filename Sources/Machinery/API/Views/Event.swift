/// Something that happened to an object, in the core group's form.
package struct Event: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "events")
    package static let kind = "Event"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The component that reported an event.
package struct EventSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// How often an event has repeated.
package struct EventSeries: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// An Event in the form that the group `events.k8s.io` serves.
package struct EventsV1Event: APIObject {
    package static let resource = GroupVersionResource(
        group: "events.k8s.io", version: "v1", resource: "events")
    package static let kind = "EventsV1Event"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A reference to another object; only the fields that the writer knew are set.
package struct ObjectReference: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
