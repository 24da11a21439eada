/// The object that the scheduler posts to assign a pod to a node.
package struct Binding: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "bindings")
    package static let kind = "Binding"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}
