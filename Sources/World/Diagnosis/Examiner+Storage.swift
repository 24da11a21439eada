import API
import Phrases
import Simulation

/// Claims and volumes: why a claim waits, or why it got its volume.
extension Examiner {
    func examine(claim: Item) -> Conclusion {
        let name = claim.spec.text("volumeName")
        let volume = name.isEmpty ? nil : reader.item(.volume, name)
        let phase = claim.status.text("phase")
        if phase == "Bound", let volume { return Conclusion(fine: choice(of: volume, for: claim)) }
        let state = Phrase("\(claim.title) is \(phase).", "\(claim.title) 处于 \(phase) 状态。")
        if !name.isEmpty, volume == nil {
            return Conclusion(
                Phrase(
                    "\(claim.title) names pv/\(name), which does not exist.",
                    "\(claim.title) 指定的 pv/\(name) 不存在。")
            ).explaining(state)
        }
        return (stoppedController(of: claim) ?? bindingFault(of: claim, named: volume)).explaining(
            state)
    }

    func examine(volume: Item) -> Conclusion {
        let phase = volume.status.text("phase")
        let state = Phrase("\(volume.title) is \(phase).", "\(volume.title) 处于 \(phase) 状态。")
        if let claim = boundClaim(of: volume) {
            return Conclusion(fine: choice(of: volume, for: claim))
        }
        if phase == "Failed" {
            return Conclusion(Phrase(volume.status.text("message"))).explaining(state)
        }
        guard phase == "Released" else { return Conclusion(fine: state) }
        let claim = volume.spec["claimRef"]?.text("name") ?? ""
        let policy = PersistentVolume(volume.value).reclaimPolicy
        return Conclusion(
            Phrase(
                "Its claim \(claim) is gone, and its reclaim policy is \(policy). No claim gets it while its claimRef names the old one.",
                "它的声明 \(claim) 已删除，回收策略是 \(policy)。只要 claimRef 还指向旧声明，别的声明就得不到它。")
        ).explaining(state)
    }

    func boundClaim(of volume: Item) -> Item? {
        guard let reference = volume.spec["claimRef"],
            let claim = reader.item(
                .claim, reference.text("name"), in: reference.text("namespace")),
            claim.metadata.uid == reference.text("uid")
        else { return nil }
        return claim
    }

    private func storageClass(of claim: Item) -> Item? {
        reader.item(.storageClass, PersistentVolumeClaim(claim.value).storageClassName)
    }

    /// Whether the claim gets a volume only when the scheduler has found a node for its pod.
    func waitsForConsumer(_ claim: Item) -> Bool {
        storageClass(of: claim)?.value.text("volumeBindingMode") == "WaitForFirstConsumer"
            && claim.metadata.annotation("volume.kubernetes.io/selected-node") == nil
    }

    private func bindingFault(of claim: Item, named: Item?) -> Conclusion {
        let typed = PersistentVolumeClaim(claim.value)
        let className = typed.storageClassName
        let own = storageClass(of: claim)
        let volumes = (named.map { [$0] } ?? reader.items(.volume)).map {
            PersistentVolume($0.value)
        }
        if waitsForConsumer(claim) {
            return Conclusion(
                Phrase(
                    "The class \(className) has WaitForFirstConsumer: the claim is bound when a pod that mounts it gets a node.",
                    "存储类 \(className) 的模式是 WaitForFirstConsumer：挂载它的 Pod 分到节点后才会绑定。"))
        }
        if typed.choose(from: volumes) != nil { return underWay(claim) }
        if named == nil, let provisioner = own?.value.text("provisioner"),
            provisioner != "kubernetes.io/no-provisioner"
        {
            let failure = reader.event(about: claim, "ProvisioningFailed")?.text("message")
            return Conclusion(
                Phrase(
                    "The provisioner \(provisioner) of the class \(className) has made no volume",
                    "存储类 \(className) 的制备器 \(provisioner) 还没有创建卷")
                    + (failure.map { Phrase(": \($0)", "：\($0)") }
                        ?? Phrase(". Does it run?", "。它在运行吗？")),
                see: "kubectl describe \(claim.argument)")
        }
        if !className.isEmpty, own == nil,
            !volumes.contains(where: { $0.storageClassName == className })
        {
            return Conclusion(
                Phrase(
                    "There is no StorageClass \(className), and no volume has this class.",
                    "存储类 \(className) 不存在，也没有属于它的卷。"), see: "kubectl get storageclass")
        }
        if volumes.isEmpty {
            let addOn =
                reader.items(.storageClass).isEmpty
                ? Phrase(
                    " The add-on default-storageclass brings such a class; type `addons`.",
                    "附加组件 default-storageclass 提供这样的存储类，请输入 `addons`。") : Phrase("")
            return Conclusion(
                Phrase(
                    "There is no PersistentVolume, and no StorageClass makes one for this claim.",
                    "没有任何 PersistentVolume，也没有存储类为这个声明创建卷。") + addOn,
                see: "kubectl get pv,storageclass")
        }
        let reasons = volumes.map { Self.objection(to: $0, by: typed) ?? Phrase($0.metadata.name) }
        return Conclusion(
            Phrase("No volume fits its \(typed.requested): ", "没有卷符合它的 \(typed.requested) 请求：")
                + .list(Phrase.first(4, of: reasons)) + Phrase(".", "。"),
            see: "kubectl get pv")
    }

    private func choice(of volume: Item, for claim: Item) -> Phrase {
        let typed = PersistentVolumeClaim(claim.value)
        let bound = Phrase(
            "\(claim.title) is bound to \(volume.title)", "\(claim.title) 绑定了 \(volume.title)")
        if let provisioner = volume.metadata.annotation("pv.kubernetes.io/provisioned-by") {
            return bound
                + Phrase(", which \(provisioner) has made for it.", "，它是 \(provisioner) 专门为此创建的。")
        }
        if [claim, volume].contains(where: {
            $0.metadata.annotation(PersistentVolumeClaim.boundByController) == nil
        }) {
            return bound + Phrase(", because one of the two names the other.", "，因为其中一方指定了另一方。")
        }
        let size = PersistentVolume(volume.value).storage
        let others = volumes(beforeBindingOf: volume).map { other in
            let name = other.metadata.name
            return Self.objection(to: other, by: typed)
                ?? (other.storage > size
                    ? Phrase("\(name) (\(other.storage)) is larger", "\(name)（\(other.storage)）更大")
                    : Phrase(
                        "\(name) has more access modes, or comes later by name",
                        "\(name) 的访问模式更多，或名称排在后面"))
        }
        return bound
            + Phrase(
                " (\(size)), the smallest free volume that fits its \(typed.requested).",
                "（\(size)）：在符合 \(typed.requested) 请求的空闲卷中它最小。")
            + (others.isEmpty
                ? ""
                : Phrase(" Of the others then, ", "当时其他的卷：") + .list(Phrase.first(4, of: others))
                    + Phrase(".", "。"))
    }

    /// Returns the other volumes as they were when `volume` was bound. Empty if the history no longer has that data.
    private func volumes(beforeBindingOf volume: Item) -> [PersistentVolume] {
        let writes = reader.history.entries.compactMap(\.write).filter {
            $0.subject.kind == volume.kindName
        }
        func claim(_ version: (any Sendable)?) -> Value? {
            (version as? Value)["spec"]["claimRef"]["uid"]
        }
        guard
            let binding = writes.lastIndex(where: {
                $0.subject == volume.subject && claim($0.old) != claim($0.new)
            })
        else { return [] }
        var volumes = Dictionary(reader.items(.volume).map { ($0.name, $0.value) }) { first, _ in
            first
        }
        for write in writes[binding...].reversed() {
            volumes[write.subject.name] = write.old as? Value
        }
        return volumes.filter { $0.key != volume.name }.sorted { $0.key < $1.key }.map {
            PersistentVolume($0.value)
        }
    }

    /// Why `claim` cannot be bound to `volume`; nil if it can.
    private static func objection(to volume: PersistentVolume, by claim: PersistentVolumeClaim)
        -> Phrase?
    {
        let name = volume.metadata.name
        if claim.choose(from: [volume]) != nil { return nil }
        if volume.storage < claim.requested {
            return Phrase(
                "\(name) (\(volume.storage)) is too small", "\(name)（\(volume.storage)）太小")
        }
        if volume.phase != "Available" || volume.claim != nil {
            let phase = volume.phase == "Available" ? "reserved" : volume.phase
            return Phrase("\(name) is \(phase)", "\(name) 处于 \(phase) 状态")
        }
        return Phrase(name)
            + (claim.objection(to: volume).map { Phrase(": \($0)", "：\($0)") }
                ?? Phrase(" lacks the selector's labels", " 没有选择器要求的标签"))
    }
}
