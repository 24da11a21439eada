apiVersion: v1
kind: Namespace
metadata: {name: csi}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: volumesnapshots.snapshot.storage.k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: snapshot.storage.k8s.io
  scope: Namespaced
  names: {kind: VolumeSnapshot, plural: volumesnapshots, shortNames: []}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            description: The volume to take a snapshot of, and the class of the snapshot.
            required: [source]
            properties:
              volumeSnapshotClassName: {type: string, minLength: 1, description: The VolumeSnapshotClass that chooses the driver.}
              source:
                type: object
                description: Where the snapshot's data comes from.
                x-kubernetes-validations:
                - {rule: '!has(self.volumeSnapshotContentName)', message: volumeSnapshotContentName is not supported by Kubarium}
                - {rule: has(self.volumeSnapshotContentName) || has(self.persistentVolumeClaimName), message: exactly one of volumeSnapshotContentName and persistentVolumeClaimName must be set}
                properties:
                  persistentVolumeClaimName:
                    type: string
                    description: The claim to take a snapshot of, in the snapshot's namespace.
                    maxLength: 253
                    x-kubernetes-validations: [{rule: self == oldSelf, message: persistentVolumeClaimName is immutable}]
                  volumeSnapshotContentName: {type: string}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
    additionalPrinterColumns:
    - {name: ReadyToUse, type: string, jsonPath: .status.readyToUse}
    - {name: SourcePVC, type: string, jsonPath: .spec.source.persistentVolumeClaimName}
    - {name: RestoreSize, type: string, jsonPath: .status.restoreSize}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: volumesnapshotcontents.snapshot.storage.k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: snapshot.storage.k8s.io
  scope: Cluster
  names: {kind: VolumeSnapshotContent, plural: volumesnapshotcontents, shortNames: []}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [deletionPolicy, driver, source, volumeSnapshotRef]
            properties:
              deletionPolicy: {type: string, enum: [Delete, Retain]}
              driver: {type: string}
              source:
                type: object
                x-kubernetes-validations:
                - {rule: '!has(self.snapshotHandle)', message: snapshotHandle is not supported by Kubarium}
                properties:
                  snapshotHandle: {type: string}
                  volumeHandle: {type: string}
              sourceVolumeMode: {type: string}
              volumeSnapshotClassName: {type: string}
              volumeSnapshotRef: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
    additionalPrinterColumns:
    - {name: ReadyToUse, type: string, jsonPath: .status.readyToUse}
    - {name: VolumeSnapshot, type: string, jsonPath: .spec.volumeSnapshotRef.name}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: volumesnapshotclasses.snapshot.storage.k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: snapshot.storage.k8s.io
  scope: Cluster
  names: {kind: VolumeSnapshotClass, plural: volumesnapshotclasses, shortNames: []}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [deletionPolicy, driver]
        properties:
          deletionPolicy: {type: string, enum: [Delete, Retain], description: Whether deleting a VolumeSnapshot also deletes its data.}
          driver: {type: string, description: The CSI driver that takes the snapshots of this class.}
          parameters: {type: object, additionalProperties: {type: string}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
    additionalPrinterColumns:
    - {name: Driver, type: string, jsonPath: .driver}
    - {name: DeletionPolicy, type: string, jsonPath: .deletionPolicy}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-hostpath, namespace: csi}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-hostpath}
rules:
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [persistentvolumeclaims/status]
  verbs: [patch]
- apiGroups: ["storage.k8s.io"]
  resources: [storageclasses]
  verbs: [list, watch]
- apiGroups: ["storage.k8s.io"]
  resources: [volumeattachments, volumeattachments/status]
  verbs: [list, watch, update, patch]
- apiGroups: ["snapshot.storage.k8s.io"]
  resources: ['*']
  verbs: ['*']
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-hostpath}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-hostpath}
subjects:
- {kind: ServiceAccount, name: csi-hostpath, namespace: csi}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: hostpath.csi.k8s.io}
spec: {attachRequired: true, fsGroupPolicy: File}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: csi-hostpath-sc}
provisioner: hostpath.csi.k8s.io
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: v1
kind: Service
metadata: {name: csi-controller, namespace: csi}
spec:
  selector: {app: csi-controller}
  ports:
  - {name: nfs, port: 2049}
---
# The driver creates volumes. Each sidecar watches one kind of object and calls it.
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-controller, namespace: csi}
spec:
  selector:
    matchLabels: {app: csi-controller}
  template:
    metadata:
      labels: {app: csi-controller}
    spec:
      serviceAccountName: csi-hostpath
      # The data are on this machine's disk.
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
      - name: driver
        image: registry.k8s.io/sig-storage/hostpathplugin:v1.17.0
        args: [--controller, "--address=$(CSI_CONTROLLER_SERVICE_HOST)"]
        volumeMounts: [{name: data, mountPath: /csi-data-dir}]
      - name: provisioner
        image: registry.k8s.io/sig-storage/csi-provisioner:v5.3.0
      - name: attacher
        image: registry.k8s.io/sig-storage/csi-attacher:v4.9.0
      - name: resizer
        image: registry.k8s.io/sig-storage/csi-resizer:v1.14.0
      - name: snapshotter
        image: registry.k8s.io/sig-storage/csi-snapshotter:v8.3.0
      volumes:
      - name: data
        hostPath: {path: /var/lib/csi-hostpath-data, type: DirectoryOrCreate}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: snapshot-controller, namespace: csi}
spec:
  selector:
    matchLabels: {app: snapshot-controller}
  template:
    metadata:
      labels: {app: snapshot-controller, app.kubernetes.io/name: snapshot-controller}
    spec:
      serviceAccountName: csi-hostpath
      containers:
      - name: controller
        image: registry.k8s.io/sig-storage/snapshot-controller:v8.3.0
---
# On each node, the kubelet calls the driver to mount a volume for a pod.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: csi-node, namespace: csi}
spec:
  selector:
    matchLabels: {app: csi-node}
  template:
    metadata:
      labels: {app: csi-node}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      containers:
      - name: driver
        image: registry.k8s.io/sig-storage/hostpathplugin:v1.17.0
        securityContext: {privileged: true}
        volumeMounts:
        - name: plugins
          mountPath: /var/lib/kubelet/plugins
          mountPropagation: Bidirectional
      - name: registrar
        image: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.14.0
        volumeMounts: [{name: registry, mountPath: /registration}]
      volumes:
      - name: plugins
        hostPath: {path: /var/lib/kubelet/plugins, type: DirectoryOrCreate}
      - name: registry
        hostPath: {path: /var/lib/kubelet/plugins_registry, type: DirectoryOrCreate}
