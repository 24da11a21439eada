/// A scope for names.
package struct Namespace: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "namespaces")
    package static let kind = "Namespace"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The finalizers that must finish before the namespace is removed.
package struct NamespaceSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Whether the namespace is active or terminating.
package struct NamespaceStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Why the deletion of a namespace has not finished.
package struct NamespaceCondition: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
