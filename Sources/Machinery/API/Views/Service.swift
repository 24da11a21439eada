/// A stable name and address for a changing set of pods.
package struct Service: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "services")
    package static let kind = "Service"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var status: Value? {
        get { value["status"] }
        set { value["status"] = newValue }
    }
}

/// A Service's desired state: its pod selector, ports and addresses.
package struct ServiceSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var sessionAffinityConfig: Value? {
        get { value["sessionAffinityConfig"] }
        set { value["sessionAffinityConfig"] = newValue }
    }

    package var isHeadless: Bool { clusterIP == "None" }
}

/// One port of a service.
package struct ServicePort: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
