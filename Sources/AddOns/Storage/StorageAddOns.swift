package import AddOnSupport
import Machine
import Userland

extension AddOn {
    private static let rights = account(
        "csi-hostpath", in: "csi", "get,list,watch,create,patch,delete persistentvolumes",
        "get,list,watch persistentvolumeclaims", "patch persistentvolumeclaims/status",
        "list,watch storageclasses storage.k8s.io",
        "list,watch,update,patch volumeattachments,volumeattachments/status storage.k8s.io",
        "'*' '*' snapshot.storage.k8s.io", "create,patch events")

    private static let definitions = [
        definition(
            of: VolumeSnapshot.self,
            columns: [
                "ReadyToUse": ".status.readyToUse",
                "SourcePVC": ".spec.source.persistentVolumeClaimName",
                "RestoreSize": ".status.restoreSize",
            ]),
        definition(
            of: VolumeSnapshotContent.self,
            columns: [
                "ReadyToUse": ".status.readyToUse",
                "VolumeSnapshot": ".spec.volumeSnapshotRef.name",
            ]),
        definition(
            of: VolumeSnapshotClass.self,
            columns: ["Driver": ".driver", "DeletionPolicy": ".deletionPolicy"]),
    ].joined(separator: "\n---\n")

    /// A CSI driver with its sidecars, and a StorageClass for it.
    package static let csiHostPath = AddOn(
        "csi-hostpath",
        url:
            "https://raw.githubusercontent.com/kubernetes-csi/csi-driver-host-path/master/deploy/kubernetes-latest/hostpath/csi-hostpath-plugin.yaml",
        programs: [
            "hostpathplugin": { try await HostPathDriver(container: $0).run() },
            "csi-provisioner": { try await Sidecar($0).runProvisioner() },
            "csi-attacher": { try await Sidecar($0).runAttacher() },
            "csi-resizer": { try await Sidecar($0).runResizer() },
            "csi-snapshotter": { try await Sidecar($0).runSnapshotter() },
            "snapshot-controller": { try await SnapshotController($0).run() },
            "csi-node-driver-registrar": { try await Sidecar($0).runRegistrar() },
        ], flags: ["address", "controller", "csi-address", "port"],
        manifest: #"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: csi}
            ---
            \#(definitions)
            ---
            \#(rights)
            ---
            apiVersion: storage.k8s.io/v1
            kind: CSIDriver
            metadata: {name: hostpath.csi.k8s.io}
            spec: {attachRequired: true}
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
                  labels: {app: snapshot-controller} #-
                  labels: {app: snapshot-controller, app.kubernetes.io/name: snapshot-controller} #+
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

            """#)

    /// The CSI driver, and a class for claims that name none.
    package static let defaultStorageClass = AddOn(
        "default-storageclass",
        url:
            "https://raw.githubusercontent.com/kubernetes/minikube/master/deploy/addons/storageclass/storageclass.yaml",
        programs: [:],
        manifest: #"""
            \#(csiHostPath.manifest())
            ---
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata:
              name: standard
              annotations: {storageclass.kubernetes.io/is-default-class: "true"}
            provisioner: hostpath.csi.k8s.io
            allowVolumeExpansion: true

            """#)

    /// An NFS server at 10.96.0.49.
    package static let nfsServer = AddOn(
        "nfs-server",
        url:
            "https://raw.githubusercontent.com/kubernetes-csi/csi-driver-nfs/master/deploy/example/nfs-provisioner/nfs-server.yaml",
        programs: [
            "nfsd": {
                try await NFSExport.serve(
                    $0.process.environment["SHARED_DIRECTORY"] ?? "/exports", $0.process)
            }
        ],
        manifest: #"""
            apiVersion: v1
            kind: Service
            metadata: {name: nfs-server, namespace: default}
            spec:
              # Nodes mount the volumes, and nodes do not use the cluster's DNS.
              clusterIP: 10.96.0.49
              selector: {app: nfs-server}
              ports:
              - {port: 2049}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: nfs-server, namespace: default}
            spec:
              selector:
                matchLabels: {app: nfs-server}
              template:
                metadata:
                  labels: {app: nfs-server}
                spec:
                  # The data are on this machine's disk.
                  nodeSelector: {node-role.kubernetes.io/control-plane: ""}
                  tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
                  containers:
                  - name: nfs-server
                    image: itsthenetwork/nfs-server-alpine
                    env: [{name: SHARED_DIRECTORY, value: /exports}]
                    volumeMounts: [{name: data, mountPath: /exports}]
                  volumes:
                  - name: data
                    hostPath: {path: /srv/nfs, type: DirectoryOrCreate}

            """#)
}
