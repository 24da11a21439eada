/// A kind of storage that claims may ask for by name.
package struct StorageClass: APIObject {
    package static let resource = GroupVersionResource(
        group: "storage.k8s.io", version: "v1", resource: "storageclasses")
    package static let kind = "StorageClass"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var provisioner: String { value["provisioner"].string ?? "" }
    /// Whether binding a claim is delayed until a node is chosen for a pod that uses the claim.
    package var waitsForConsumer: Bool {
        value["volumeBindingMode"].string == "WaitForFirstConsumer"
    }
    /// Whether this is the default class for claims that specify no class.
    package var isDefault: Bool {
        metadata.annotations["storageclass.kubernetes.io/is-default-class"] == "true"
    }
}

/// A named set of volume attributes, such as speed, that a claim can choose and later change.
package struct VolumeAttributesClass: APIObject {
    package static let resource = GroupVersionResource(
        group: "storage.k8s.io", version: "v1", resource: "volumeattributesclasses")
    package static let kind = "VolumeAttributesClass"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }
}
