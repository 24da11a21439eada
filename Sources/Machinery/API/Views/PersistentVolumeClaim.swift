/// A request for storage.
package struct PersistentVolumeClaim: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "persistentvolumeclaims")
    package static let kind = "PersistentVolumeClaim"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The amount and kind of storage that a claim requests.
package struct PersistentVolumeClaimSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Whether a claim is bound.
package struct PersistentVolumeClaimStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
