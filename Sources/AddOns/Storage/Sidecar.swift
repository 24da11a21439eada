import Simulation
import API
import AddOnSupport
import Client
import Machine
import PKI
import Userland

/// A container that runs next to a CSI driver, watches objects, and calls the driver for them.
///
/// Upstream: kubernetes-csi external-attacher, external-resizer, node-driver-registrar.
struct Sidecar: Sendable {
    let container: AddOnContainer
    let loops: Operator
    let csi: CSIClient
    let driver: String
    private let address: String

    var client: KubeClient { container.client }

    /// Waits until the driver at `--csi-address` answers.
    init(_ container: AddOnContainer) async throws {
        self.container = container
        loops = Operator(Path.name(container.process.arguments[0]), in: container)
        address = container.process.flag("csi-address").last ?? "127.0.0.1:10000"
        csi = CSIClient(address, container.web)
        while (try? await csi.call("Identity/GetPluginInfo")) == nil {
            await container.log("Still connecting", ["address": address])
            try await container.simulation.sleep(for: .seconds(10))
        }
        driver = try await csi.call("Identity/GetPluginInfo")["name"].string ?? ""
    }

    /// The volume's CSI handle; nil if the volume does not belong to this driver.
    func handle(of volume: PersistentVolume?) -> Value? {
        volume?.csi.flatMap { $0.driver == driver ? .string($0.handle) : nil }
    }

    /// Tells the node's kubelet where the driver listens.
    func runRegistrar() async throws {
        try container.process.files.put("/registration/" + driver, address + "\n")
        await container.log("Registered", ["driver": driver])
        await container.simulation.waitUntilCancelled()
        try container.process.files.remove("/registration/" + driver)
    }

    /// Attaches and detaches volumes according to the VolumeAttachment objects.
    func runAttacher() async throws {
        let volumes = loops.watch(PersistentVolume.self)
        let finalizer = "external-attacher/" + driver.replacing(".", with: "-")
        loops.reconcile(loops.watch(VolumeAttachment.self)) { attachment in
            guard attachment.value["spec"]["attacher"].string == driver else { return }
            let request: Value = [
                "volume_id": handle(of: volumes.get(name: attachment.volumeName)) ?? "",
                "node_id": .string(attachment.nodeName),
            ]
            if attachment.metadata.isBeingDeleted {
                try await csi.call("Controller/ControllerUnpublishVolume", request)
                try await client.setFinalizer(finalizer, false, on: attachment)
            } else if !attachment.metadata.finalizers.contains(finalizer) {
                try await client.setFinalizer(finalizer, true, on: attachment)
            } else {
                let context = try await csi.call("Controller/ControllerPublishVolume", request)[
                    "publish_context"]
                if attachment.isAttached { return }
                try await client.mergeStatus(
                    of: attachment, ["attached": true, "attachmentMetadata": context ?? .null])
            }
        }
        try await loops.run()
    }

    /// Expands a claim's volume when the claim requests more storage than the volume has.
    func runResizer() async throws {
        let volumes = loops.watch(PersistentVolume.self)
        loops.reconcile(loops.watch(PersistentVolumeClaim.self)) { claim in
            guard let present = claim.capacity, claim.request > present,
                let id = handle(of: volumes.get(name: claim.spec.volumeName))
            else { return }
            loops.events.record(
                claim, .normal, reason: "Resizing",
                message: "External resizer is resizing volume \(claim.spec.volumeName)")
            try await csi.call(
                "Controller/ControllerExpandVolume",
                ["volume_id": id, "required_bytes": .int(Int64(claim.request.value))])
            let capacity: Value = ["capacity": ["storage": .string(claim.request.description)]]
            try await client.patch(
                PersistentVolume.self, name: claim.spec.volumeName, ["spec": capacity])
            try await client.mergeStatus(of: claim, capacity)
            loops.events.record(
                claim, .normal, reason: "VolumeResizeSuccessful", message: "Resize volume succeeded"
            )
        }
        try await loops.run()
    }
}

extension PersistentVolumeClaim {
    var request: Quantity {
        value["spec"]["resources"]["requests"]["storage"].flatMap { Quantity($0) } ?? .zero
    }
    var capacity: Quantity? { value["status"]["capacity"]["storage"].flatMap { Quantity($0) } }
}
