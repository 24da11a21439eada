import API
import Client

/// Removes the finalizer of a deleted VolumeAttributesClass once no claim or volume refers to it.
///
/// Upstream: kubernetes pkg/controller/volume/vacprotection.
struct AttributesClassProtection: Reconciler {
    let informers: Informers
    let client: KubeClient

    private static let finalizer = "kubernetes.io/vac-protection"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "volumeattributesclass-protection-controller", of: VolumeAttributesClass.kind,
            simulation: client.simulation,
            reconciler: Self(informers: informers, client: client))
        let queue = controller.queue
        @Sendable func add<Kind: APIObject>(classesOf change: Informer<Kind>.Change) {
            var names = Self.classes(of: change.object.value)
            if case .updated(let old, _) = change { names.formUnion(Self.classes(of: old.value)) }
            for name in names.sorted() { queue.add(NamespacedName(namespace: "", name: name)) }
        }
        informers.attributesClasses.onChange { queue.add($0.object.namespacedName) }
        informers.claims.onChange { add(classesOf: $0) }
        informers.volumes.onChange { add(classesOf: $0) }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let item = informers.attributesClasses.get(name), item.metadata.isBeingDeleted,
            item.metadata.finalizers.contains(Self.finalizer)
        else { return .done }
        let users = informers.claims.list().map(\.value) + informers.volumes.list().map(\.value)
        guard !users.contains(where: { Self.classes(of: $0).contains(name.name) }) else {
            return .done
        }
        try await ProtectionFinalizer.remove(Self.finalizer, from: item, client)
        return .done
    }

    /// The current, requested and in-progress target classes of a claim or a volume.
    private static func classes(of object: Value) -> Set<String> {
        let status = object["status"]
        return Set(
            [
                object["spec"]["volumeAttributesClassName"],
                status["currentVolumeAttributesClassName"],
                status["modifyVolumeStatus"]["targetVolumeAttributesClassName"],
            ].compactMap(\.string))
    }
}
