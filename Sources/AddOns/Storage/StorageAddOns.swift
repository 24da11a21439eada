package import AddOnSupport
import Machine
import Userland

extension AddOn {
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
        manifest: Embedded.csiHostpath)

    /// The CSI driver, and a default StorageClass.
    package static let defaultStorageClass = AddOn(
        "default-storageclass",
        url:
            "https://raw.githubusercontent.com/kubernetes/minikube/master/deploy/addons/storageclass/storageclass.yaml",
        programs: [:],
        manifest: csiHostPath.manifest() + "\n---\n" + Embedded.defaultStorageclass)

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
        manifest: Embedded.nfsServer)
}
