import API
import Client
import Encoding
import Simulation

/// Keeps one VolumeAttachment for each pair of a CSI volume and a node whose pods use that volume.
///
/// Upstream: kubernetes pkg/controller/volume/attachdetach/reconciler.
/// Differs: nodes list neither `volumesInUse` nor `volumesAttached`. A volume counts as unmounted when its pods are gone
/// and its node is Ready. After a forced deletion, the node must also have renewed its lease.
struct AttachDetach: Reconciler {
    let informers: Informers
    let attachments: Informer<VolumeAttachment>
    let attachmentsByVolume: InformerIndex<VolumeAttachment>
    let client: KubeClient
    let events: EventRecorder
    /// The time at which each attachment began to wait for its node to unmount the volume. Keyed by name.
    let waitingSince: Confined<[String: SimulatedInstant]>
    /// The `renewTime` of the node's Lease at the moment a running pod was force-deleted. Keyed by attachment name.
    let leaseAtForcedDeletion: Confined<[String: String]>

    static func start(_ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>) {
        let attachments = Informer<VolumeAttachment>(client: client)
        let reconciler = Self(
            informers: informers, attachments: attachments,
            attachmentsByVolume: InformerIndex(attachments) { $0.volumeName }, client: client,
            events: EventRecorder(client: client, component: "attachdetach-controller"),
            waitingSince: Confined(client.simulation, [:]),
            leaseAtForcedDeletion: Confined(client.simulation, [:]))
        let controller = Controller(
            "attachdetach-controller", of: PersistentVolume.kind, simulation: client.simulation,
            reconciler: reconciler)
        let firstVolume = Mailbox<Void>(client.simulation)
        let queue: @Sendable (String) -> Void = { name in
            guard let volume = informers.volumes.get(name: name), volume.csi != nil else { return }
            if !reconciler.attachments.hasSynced { firstVolume.send(()) }
            controller.queue.add(volume.namespacedName)
        }
        informers.volumes.onChange { queue($0.object.metadata.name) }
        informers.pods.onChange { change in
            guard informers.volumes.count > 0 else { return }
            for claim in change.object.volumeClaims {
                let volume = informers.claims.get(claim)?.spec.volumeName ?? ""
                if case .deleted = change {
                    reconciler.noteDeletion(of: change.object, using: volume)
                }
                queue(volume)
            }
        }
        reconciler.attachments.onChange { change in
            controller.queue.add(NamespacedName(namespace: "", name: change.object.volumeName))
            if case .updated(let old, let new) = change, new.isAttached, !old.isAttached {
                reconciler.announce(new)
            }
        }
        // A cluster without CSI volumes needs no watch of attachments.
        group.addTask {
            if (try? await firstVolume.next()) != nil { await reconciler.attachments.run() }
        }
        reconciler.events.start(in: &group)
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        do { try await attachments.waitUntilSynced() } catch { return .done }
        let pods = users(of: name.name)
        let existing = attachmentsByVolume[name.name]
        // Manage an attachment only if its volume is a known CSI volume, and the attachment has the
        // name that this controller would give it.
        guard let volume = informers.volumes.get(name), let source = volume.csi else {
            return .done
        }
        var result = ReconcileResult.done
        for attachment in existing
        where attachment.metadata.name == source.attachmentName(on: attachment.nodeName) {
            let isNeeded = pods.contains { $0.spec.nodeName == attachment.nodeName }
            if isNeeded || attachment.metadata.isBeingDeleted {
                stopWaiting(for: attachment)
            } else if mayDetach(attachment) {
                try await client.delete(VolumeAttachment.self, name: attachment.metadata.name)
                stopWaiting(for: attachment)
            } else {
                result = .requeue(after: Defaults.detachRetry)
            }
        }
        var nodes = existing.map(\.nodeName)
        for pod in pods {
            guard let node = pod.spec.nodeName, !nodes.contains(node),
                (try? await client.get(CSIDriver.self, name: source.driver))?.requiresAttachment
                    != false
            else { continue }
            guard nodes.isEmpty || volume.accessModes.contains(where: { $0.hasSuffix("Many") })
            else {
                events.record(
                    pod, .warning, reason: "FailedAttachVolume",
                    message:
                        "Multi-Attach error for volume \(GoText.quoted(name.name)) Volume is already exclusively attached to one node and can't be attached to another"
                )
                continue
            }
            var attachment = VolumeAttachment(name: source.attachmentName(on: node))
            attachment.value["spec"] = [
                "attacher": .string(source.driver), "nodeName": .string(node),
                "source": ["persistentVolumeName": .string(name.name)],
            ]
            try await client.create(attachment)
            nodes.append(node)
        }
        return result
    }

    /// Records the node's last heartbeat if `pod` was deleted by force.
    ///
    /// A kubelet reports that a pod has ended before removing it, so a pod removed while running was force-deleted.
    private func noteDeletion(of pod: Pod, using volume: String) {
        let status: Value = pod.value["status"] ?? [:]
        let runsInitContainer = status.list("initContainerStatuses").contains {
            $0["state"]["running"] != nil
        }
        let phase = status.text("phase")
        guard phase == "Running" || (phase == "Pending" && runsInitContainer),
            let node = pod.spec.nodeName,
            let source = informers.volumes.get(name: volume)?.csi
        else { return }
        leaseAtForcedDeletion.value[source.attachmentName(on: node)] = renewTime(of: node)
    }

    private func renewTime(of node: String) -> String? {
        informers.leases.get(namespace: "kube-node-lease", name: node)?.value["spec"]["renewTime"]
            .string
    }

    /// Whether a pod was deleted by force and the node's kubelet has not renewed its Lease since then.
    private func isSilent(_ attachment: VolumeAttachment) -> Bool {
        guard let last = leaseAtForcedDeletion.value[attachment.metadata.name] else { return false }
        return last == renewTime(of: attachment.nodeName)
    }

    private func stopWaiting(for attachment: VolumeAttachment) {
        waitingSince.value[attachment.metadata.name] = nil
        leaseAtForcedDeletion.value[attachment.metadata.name] = nil
    }

    /// A node that is silent or not Ready may still write to the volume. The volume therefore stays attached for six
    /// minutes, unless an administrator has marked the node as out of service.
    private func mayDetach(_ attachment: VolumeAttachment) -> Bool {
        if let node = informers.nodes.get(name: attachment.nodeName),
            (node.status[condition: "Ready"]?.status == "True" && !isSilent(attachment))
                || node.spec.taints.contains(where: {
                    $0.key == "node.kubernetes.io/out-of-service"
                })
        {
            return true
        }
        let now = client.simulation.now
        let since = waitingSince.value[attachment.metadata.name] ?? now
        waitingSince.value[attachment.metadata.name] = since
        return since.duration(to: now) >= Defaults.maxWaitForUnmount
    }

    private func announce(_ attachment: VolumeAttachment) {
        for pod in users(of: attachment.volumeName) where pod.spec.nodeName == attachment.nodeName {
            events.record(
                pod, .normal, reason: "SuccessfulAttachVolume",
                message:
                    "AttachVolume.Attach succeeded for volume \(GoText.quoted(attachment.volumeName))"
            )
        }
    }

    private func users(of volume: String) -> [Pod] {
        guard let claim = informers.volumes.get(name: volume)?.claim else { return [] }
        return informers.livePodsByClaim[claim.description]
    }
}
