import API
import Client
import Encoding
import Machine
import Simulation
import Userland

/// Mounts NFS and CSI volumes on the node, so that containers can mount them like `hostPath` volumes.
///
/// Upstream: kubernetes pkg/volume/nfs, pkg/volume/csi.
/// Differs: the kubelet does not stage CSI volumes, has no inline ones, and does not report
/// `volumesInUse`.
struct RemoteVolumes: Sendable {
    let client: KubeClient
    let configuration: KubeletConfiguration

    /// Each file in this directory is named after a CSI driver and holds the driver's address.
    private static let registry = "/var/lib/kubelet/plugins_registry"
    private static let mounts = "/var/lib/kubelet/plugins/kubernetes.io"
    private var files: FileSystem { configuration.hostFiles }

    /// Mounts the `nfs` source of a volume with its `mountOptions`; returns the directory.
    func mount(nfs source: Value, _ name: String, for pod: Pod, options: [String] = [])
        async throws(VolumeFailure)
        -> String
    {
        let recovery = options.last { ["hard", "soft", "softerr"].contains($0) } ?? "hard"
        let target = "\(Self.mounts)/\(pod.metadata.uid)/\(name)/mount"
        guard let web = configuration.web else {
            throw VolumeFailure(volume: name, message: "the node has no NFS client")
        }
        do {
            try await NFSExport.mount(
                source["server"].string ?? "", source["path"].string ?? "", at: target, of: files,
                isReadOnly: source["readOnly"].bool == true, isSoft: recovery != "hard", client: web
            )
        } catch {
            throw VolumeFailure(
                volume: name, message: "mount failed: exit status 32\nOutput: \(error)")
        }
        return target
    }

    /// Waits until the volume is attached, asks the CSI driver to publish it, and returns the directory.
    func mount(_ source: CSISource, _ name: String, for pod: Pod) async throws(VolumeFailure)
        -> String
    {
        let directory = "\(Self.mounts)/\(pod.metadata.uid)/\(name)"
        do throws(Status) {
            let context = try await waitForAttachment(of: source)
            let driver = try driver(source.driver)
            try? files.put(
                directory + "/vol_data.json",
                JSONWriter.text([
                    "driverName": .string(source.driver), "volumeHandle": .string(source.handle),
                ]))
            try await driver.call(
                "Node/NodePublishVolume",
                [
                    "volume_id": .string(source.handle),
                    "target_path": .string(directory + "/mount"), "publish_context": context,
                ])
        } catch { throw VolumeFailure(volume: name, message: error.message) }
        return directory + "/mount"
    }

    /// Unmounts the volumes of a pod whose containers have ended.
    func unmountAll(of pod: Pod) async {
        let directory = "\(Self.mounts)/\(pod.metadata.uid)"
        guard let names = try? files.list(directory) else { return }
        for name in names {
            let target = "\(directory)/\(name)/mount"
            if let data = try? JSONParser.parse(files.read("\(directory)/\(name)/vol_data.json")) {
                _ = try? await driver(data["driverName"].string ?? "").call(
                    "Node/NodeUnpublishVolume",
                    ["volume_id": data["volumeHandle"] ?? "", "target_path": .string(target)])
            }
            files.unmount(target)
        }
        try? files.removeAll(directory)
    }

    /// Keeps the node's CSINode object in sync with the registered drivers, until the task is cancelled.
    func reportDrivers() async {
        var reported: [String] = []
        await Routine(client.simulation, every: .seconds(10)).run {
            let names = (try? files.list(Self.registry)) ?? []
            guard names != reported else { return .repeats }
            let name = configuration.nodeName
            let known = try? await client.get(CSINode.self, name: name)
            var node = known ?? CSINode(name: name)
            node.value["spec"] = [
                "drivers": .array(names.map { ["name": .string($0), "nodeID": .string(name)] })
            ]
            if (try? await known == nil ? client.create(node) : client.update(node)) != nil {
                reported = names
            }
            return .changed
        }
    }

    private func driver(_ name: String) throws(Status) -> CSIClient {
        guard let address = files.text("\(Self.registry)/\(name)"), let web = configuration.web
        else {
            throw .serviceUnavailable(
                "kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name \(name) not found in the list of registered CSI drivers"
            )
        }
        return CSIClient(address.trimmed, web)
    }

    /// Waits for the VolumeAttachment, and returns the metadata that the driver's controller stored in it.
    private func waitForAttachment(of source: CSISource) async throws(Status) -> Value {
        if (try? await client.get(CSIDriver.self, name: source.driver))?.requiresAttachment == false
        {
            return [:]
        }
        for _ in 0..<10 {
            let attachment = try? await client.get(
                VolumeAttachment.self, name: source.attachmentName(on: configuration.nodeName))
            if let attachment, attachment.isAttached, !attachment.metadata.isBeingDeleted {
                return attachment.value["status"]["attachmentMetadata"] ?? [:]
            }
            try? await client.simulation.sleep(for: .milliseconds(500))
        }
        throw .serviceUnavailable(
            "timed out waiting for external-attacher of \(source.driver) CSI driver to attach volume \(source.handle)"
        )
    }
}
