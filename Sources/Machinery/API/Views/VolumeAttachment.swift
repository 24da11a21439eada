import Encoding

/// The request to attach a CSI volume to a node, and its result.
package struct VolumeAttachment: APIObject {
    package static let resource = GroupVersionResource(
        group: "storage.k8s.io", version: "v1", resource: "volumeattachments")
    package static let kind = "VolumeAttachment"
    package static let isNamespaced = false
    package var value: Value

    package init(_ value: Value) { self.value = value }

    /// The node that needs the volume.
    package var nodeName: String { value["spec"]["nodeName"].string ?? "" }
    /// The PersistentVolume.
    package var volumeName: String { value["spec"]["source"]["persistentVolumeName"].string ?? "" }
    /// Whether the driver's attacher has attached the volume.
    package var isAttached: Bool { value["status"]["attached"].bool == true }
}

/// What Kubernetes must know about a CSI driver.
package struct CSIDriver: APIObject {
    package static let resource = GroupVersionResource(
        group: "storage.k8s.io", version: "v1", resource: "csidrivers")
    package static let kind = "CSIDriver"
    package static let isNamespaced = false
    package var value: Value

    package init(_ value: Value) { self.value = value }

    /// Whether volumes need a VolumeAttachment before they are mounted.
    package var requiresAttachment: Bool { value["spec"]["attachRequired"].bool != false }
}

/// The CSI drivers that have registered with a kubelet.
package struct CSINode: APIObject {
    package static let resource = GroupVersionResource(
        group: "storage.k8s.io", version: "v1", resource: "csinodes")
    package static let kind = "CSINode"
    package static let isNamespaced = false
    package var value: Value

    package init(_ value: Value) { self.value = value }
}

/// The `csi` source of a PersistentVolume.
package struct CSISource: Sendable {
    /// The driver's name.
    package let driver: String
    /// The driver's own id of the volume.
    package let handle: String
}

extension PersistentVolume {
    /// The CSI source; nil for a volume with another source.
    package var csi: CSISource? {
        value["spec"]["csi"].map {
            CSISource(driver: $0["driver"].string ?? "", handle: $0["volumeHandle"].string ?? "")
        }
    }
}

extension PersistentVolumeClaim {
    /// The annotation in which the scheduler names the node of the claim's first pod.
    package static let selectedNode = "volume.kubernetes.io/selected-node"
    /// The annotation in which the binder names the provisioner that should create the volume.
    package static let provisioner = "volume.kubernetes.io/storage-provisioner"
}
