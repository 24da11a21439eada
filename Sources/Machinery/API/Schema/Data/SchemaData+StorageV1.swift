// Written by `make generate`. Do not edit.
extension SchemaData {
    /// The types of storage/v1; `SchemaText` tells the format.
    static let storageV1 = #"""
        CSIDriver
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ObjectMeta zero
         spec 2 CSIDriverSpec zero !
        CSIDriverList
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ListMeta zero
         items 2 []CSIDriver !
        CSIDriverSpec
         attachRequired 1 bool default:true
         podInfoOnMount 2 bool default:false
         volumeLifecycleModes 3 []string set default:["Persistent"]
         storageCapacity 4 bool default:false
         fsGroupPolicy 5 string default:"ReadWriteOnceWithFSType"
         tokenRequests 6 []TokenRequest atomic
         requiresRepublish 7 bool default:false
         seLinuxMount 8 bool default:false
         nodeAllocatableUpdatePeriodSeconds 9 int64
         serviceAccountTokenInSecrets 10 bool
         preventPodSchedulingIfMissing 11 bool
        CSINode
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ObjectMeta zero
         spec 2 CSINodeSpec zero !
        CSINodeDriver
         name 1 string zero !
         nodeID 2 string zero !
         topologyKeys 3 []string zero atomic
         allocatable 4 VolumeNodeResources
        CSINodeList
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ListMeta zero
         items 2 []CSINode !
        CSINodeSpec
         drivers 1 []CSINodeDriver zero ! map:name patch:merge:name
        CSIStorageCapacity
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ObjectMeta zero
         nodeTopology 2 meta/v1.LabelSelector
         storageClassName 3 string zero !
         capacity 4 quantity
         maximumVolumeSize 5 quantity
        CSIStorageCapacityList
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ListMeta zero
         items 2 []CSIStorageCapacity !
        StorageClass
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ObjectMeta zero
         provisioner 2 string zero !
         parameters 3 {}string
         reclaimPolicy 4 string enum:Delete|Recycle|Retain default:"Delete"
         mountOptions 5 []string atomic
         allowVolumeExpansion 6 bool
         volumeBindingMode 7 string enum:Immediate|WaitForFirstConsumer default:"Immediate"
         allowedTopologies 8 []core/v1.TopologySelectorTerm atomic
        StorageClassList
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ListMeta zero
         items 2 []StorageClass !
        TokenRequest
         audience 1 string zero !
         expirationSeconds 2 int64
        VolumeAttachment
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ObjectMeta zero
         spec 2 VolumeAttachmentSpec zero !
         status 3 VolumeAttachmentStatus zero
        VolumeAttachmentList
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ListMeta zero
         items 2 []VolumeAttachment !
        VolumeAttachmentSource
         persistentVolumeName 1 string
         inlineVolumeSpec 2 core/v1.PersistentVolumeSpec
        VolumeAttachmentSpec
         attacher 1 string zero !
         source 2 VolumeAttachmentSource zero !
         nodeName 3 string zero !
        VolumeAttachmentStatus
         attached 1 bool zero !
         attachmentMetadata 2 {}string
         attachError 3 VolumeError
         detachError 4 VolumeError
        VolumeAttributesClass
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ObjectMeta zero
         driverName 2 string zero !
         parameters 3 {}string
        VolumeAttributesClassList
         kind - string omit
         apiVersion - string omit
         metadata 1 meta/v1.ListMeta zero
         items 2 []VolumeAttributesClass !
        VolumeError
         time 1 time zero
         message 2 string omit
         errorCode 3 int32
        VolumeNodeResources
         count 1 int32
        """#
}
