/// The addresses behind a Service, in the legacy API.
package struct Endpoints: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "endpoints")
    package static let kind = "Endpoints"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Addresses that share ports.
package struct EndpointSubset: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One pod (or other backend) behind a service.
package struct EndpointAddress: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One port of the backends, in Endpoints and EndpointSlices alike.
package struct EndpointPort: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Some of the addresses behind a service.
package struct EndpointSlice: APIObject {
    package static let resource = GroupVersionResource(
        group: "discovery.k8s.io", version: "v1", resource: "endpointslices")
    package static let kind = "EndpointSlice"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One backend of a slice.
package struct Endpoint: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var hints: Value? {
        get { value["hints"] }
        set { value["hints"] = newValue }
    }
}

/// Whether a backend may get traffic. An unset condition has upstream's default.
package struct EndpointConditions: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
