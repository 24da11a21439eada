/// A lease, used for heartbeats and leader election.
package struct Lease: APIObject {
    package static let resource = GroupVersionResource(
        group: "coordination.k8s.io", version: "v1", resource: "leases")
    package static let kind = "Lease"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The holder of a lease, and when it was acquired and renewed.
package struct LeaseSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
