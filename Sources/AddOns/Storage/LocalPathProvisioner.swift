import Machine
import API
package import AddOnSupport
import Client
import Simulation

/// Gives each claim a directory on the node that the scheduler has chosen for the claim's pod.
///
/// Upstream: rancher/local-path-provisioner.
struct LocalPathProvisioner {
    private static let name = "rancher.io/local-path"
    private static let root = "/opt/local-path-provisioner"
    private static let nodeAnnotation = "local.path.provisioner/selected-node"

    let container: AddOnContainer

    func run() async throws {
        let loops = Operator("local-path-provisioner", in: container)
        let volumes = loops.watch(PersistentVolume.self)
        let classes = loops.watch(StorageClass.self)
        loops.reconcile(loops.watch(PersistentVolumeClaim.self)) { claim in
            guard claim.metadata.annotations[PersistentVolumeClaim.provisioner] == Self.name,
                claim.spec.volumeName.isEmpty,
                let node = claim.metadata.annotations[PersistentVolumeClaim.selectedNode],
                let storage = classes.get(name: claim.storageClassName)
            else { return }
            var volume = PersistentVolume(for: claim, storage, by: Self.name)
            guard volumes.get(name: volume.metadata.name) == nil else { return }
            volume.metadata.annotations[Self.nodeAnnotation] = node
            volume.value["spec"]["hostPath"] = [
                "type": "DirectoryOrCreate",
                "path": .string(
                    "\(Self.root)/\(volume.metadata.name)_\(claim.metadata.namespace)_\(claim.metadata.name)"
                ),
            ]
            volume.value["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"] = [
                [
                    "matchExpressions": [
                        [
                            "key": "kubernetes.io/hostname", "operator": "In",
                            "values": [.string(node)],
                        ]
                    ]
                ]
            ]
            try await help(volume, "create", ["mkdir", "-m", "0777", "-p"])
            try await container.client.create(volume)
        }
        loops.reconcile(volumes) { if $0.awaitsDeletion(by: Self.name) { try await delete($0) } }
        try await loops.run()
    }

    private func delete(_ volume: PersistentVolume) async throws {
        try await help(volume, "delete", ["rm", "-rf"])
        try await container.client.delete(PersistentVolume.self, name: volume.metadata.name)
    }

    /// Runs `command` on the volume's directory, in a helper pod on the volume's node.
    private func help(_ volume: PersistentVolume, _ action: String, _ command: [Value]) async throws
    {
        let client = container.client
        let namespace = "local-path-storage"
        let name = "helper-pod-\(action)-" + volume.metadata.name
        var helper = Pod(namespace: namespace, name: name)
        helper.value["spec"] = [
            "nodeName": .string(volume.metadata.annotations[Self.nodeAnnotation] ?? ""),
            "restartPolicy": "OnFailure",
            "volumes": [
                [
                    "name": "data",
                    "hostPath": ["path": .string(Self.root), "type": "DirectoryOrCreate"],
                ]
            ],
            "containers": [
                [
                    "name": "helper", "image": "busybox",
                    "args": .array(command + [volume.value["spec"]["hostPath"]["path"] ?? ""]),
                    "volumeMounts": [["name": "data", "mountPath": .string(Self.root)]],
                ]
            ],
        ]
        do { try await client.create(helper) } catch { if error.code != 409 { throw error } }
        try await container.simulation.sleep(for: .seconds(5))
        guard try await client.get(Pod.self, namespace: namespace, name: name).isTerminal else {
            throw Status.internalError("\(name) has not finished")
        }
        try await client.delete(Pod.self, namespace: namespace, name: name)
    }
}

extension AddOn {
    /// The StorageClass `local-path`.
    package static let localPath = AddOn(
        "local-path-provisioner",
        url:
            "https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml",
        programs: [
            "local-path-provisioner": { try await LocalPathProvisioner(container: $0).run() }
        ], manifest: Embedded.localPathProvisioner)
}
