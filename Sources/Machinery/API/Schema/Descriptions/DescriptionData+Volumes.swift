extension DescriptionData {
    static let volumes = """
        Volume A named volume of a pod, with one source that provides its content.
         name The name by which volumeMounts refer to it.
         emptyDir A directory that starts empty and is deleted with the pod.
         hostPath A file or directory of the node.
         configMap The entries of a ConfigMap as files.
         secret The entries of a Secret as files.
         downwardAPI Fields of the pod as files.
         projected Several sources in one directory.
         persistentVolumeClaim A PersistentVolumeClaim of the namespace.
         nfs A directory of an NFS server.
         csi A volume of a CSI driver that lives as long as the pod.
         ephemeral A PersistentVolumeClaim that is created for the pod and deleted with it.
         image The content of an image.
        VolumeMount Where a volume appears in a container.
         name The name of one of the pod's volumes.
         mountPath The directory in the container; it must not contain a colon.
         subPath A path inside the volume to mount instead of the whole volume.
         subPathExpr Like subPath, but $(NAME) is replaced by that environment variable's value.
         mountPropagation Whether new mounts are shared between the host and the container.
         recursiveReadOnly Whether mounts nested inside a read-only mount are read-only too.
        EmptyDirVolumeSource A directory that starts empty and is deleted with the pod.
         medium Set to Memory to keep the files in RAM (tmpfs); by default the node's disk is used.
         sizeLimit The maximum size of the volume.
        HostPathVolumeSource A file or directory of the node.
         path Its path on the node.
         type What the path must be, such as Directory, DirectoryOrCreate, File or Socket.
        ConfigMapVolumeSource The entries of a ConfigMap as files.
         name The ConfigMap.
         items Which entries become which files; all of them if not set.
        SecretVolumeSource The entries of a Secret as files.
         secretName The Secret.
         items Which entries become which files; all of them if not set.
        KeyToPath Maps the key of an entry to a file in the volume.
         key The key of the entry.
         path The path of the file, relative to the mount point.
         mode The file's permission bits.
        DownwardAPIVolumeSource Fields of the pod as files.
         items The files.
        DownwardAPIVolumeFile A file with a field of the pod.
         path The path of the file, relative to the mount point.
         fieldRef A field of the pod: its labels, annotations, name, namespace or uid.
         resourceFieldRef The requests or limits of a container.
         mode The file's permission bits.
        ProjectedVolumeSource Several sources in one directory.
         sources The sources.
        VolumeProjection One source of a projected volume.
         serviceAccountToken A token of the pod's ServiceAccount, renewed before it expires.
         configMap Entries of a ConfigMap.
         secret Entries of a Secret.
         downwardAPI Fields of the pod.
        ServiceAccountTokenProjection A token of the pod's ServiceAccount as a file.
         audience The service that is meant to accept the token; the API server if not set.
         expirationSeconds How long the token is valid; the kubelet renews it before it expires.
         path The path of the file, relative to the mount point.
        PersistentVolumeClaimVolumeSource A PersistentVolumeClaim of the pod's namespace.
         claimName The claim.
        NFSVolumeSource A directory of an NFS server.
         server The server's name or address.
         path The directory that the server exports.
        PersistentVolume A piece of storage of the cluster, which a claim can be bound to.
        PersistentVolumeSpec The size and source of the volume, and the claim that it is bound to.
         capacity The size of the volume.
         accessModes How the volume can be mounted, such as ReadWriteOnce or ReadWriteMany.
         claimRef The claim that it is bound to.
         persistentVolumeReclaimPolicy Retain or Delete the volume after its claim is deleted.
         storageClassName The volume's StorageClass. Only claims of the same class can bind to it.
         mountOptions Options for mounting it.
         volumeMode Filesystem or Block.
         nodeAffinity The nodes from which it can be reached.
         hostPath A directory of a node, for tests on one node.
         local A disk or directory of a node.
         nfs A directory of an NFS server.
        PersistentVolumeStatus The current state of the volume, such as Available or Bound.
         phase Pending, Available, Bound, Released or Failed.
         lastPhaseTransitionTime When the phase last changed.
        PersistentVolumeClaim A request for storage.
        PersistentVolumeClaimSpec The size, access modes and class of the requested storage.
         accessModes The required access modes, such as ReadWriteOnce or ReadWriteMany.
         resources The amount of storage that is requested.
         storageClassName The StorageClass; not set means the default one, empty means none.
         volumeName The PersistentVolume that the claim is bound to; usually set by the controller.
         volumeMode Filesystem or Block.
         dataSource What the volume is filled with: a snapshot or another claim.
         dataSourceRef Like dataSource, but it also accepts other kinds of objects.
        PersistentVolumeClaimStatus The current state of the claim and of its volume.
         phase Pending, Bound or Lost.
         capacity The actual size of the bound volume.
         accessModes The access modes of the bound volume.
        """
    static let storage = """
        StorageClass A type of storage, and the provisioner that creates volumes of this type.
         provisioner The driver that creates the volumes.
         parameters Settings that are passed to the provisioner.
         reclaimPolicy What happens to a volume after its claim is deleted: Delete or Retain.
         volumeBindingMode Immediate, or WaitForFirstConsumer: bind only when a pod uses the claim.
         allowVolumeExpansion Whether a claim can be edited later to make its volume larger.
         mountOptions Options for mounting the volumes.
         allowedTopologies The zones or nodes where volumes may be made.
        CSIDriver Describes a CSI storage driver and the features that it supports.
        CSINode The storage drivers of a node.
        VolumeAttachment A request to attach a volume to a node, and its result.
         attacher The name of the driver that attaches the volume.
        CSIStorageCapacity How much storage a driver has available in one zone or group of nodes.
        """
}
