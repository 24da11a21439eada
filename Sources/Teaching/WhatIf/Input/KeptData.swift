import API
import Diagnosis

/// The signs that a workload's pods store data. It is unsafe to suggest a second replica for such a
/// workload, because the two pods would have different data, or would corrupt shared data.
struct KeptData {
    /// A mounted volume whose content outlives the pod.
    struct Volume {
        /// The volume's name in the report, such as `pvc/data` or `data of deployment/db`.
        let title: String
        let storage: Storage
        /// The claim that all pods of the workload mount; nil for a claim template or another kind of volume.
        var claim: String?
    }

    /// The kinds of volume that the kubelet creates itself for each pod, without a storage driver.
    static let kubeletKinds = ["configMap", "downwardAPI", "emptyDir", "projected", "secret"]
    /// The kinds of volume whose content is lost when the pod ends.
    private static let transientKinds = kubeletKinds + ["ephemeral", "image"]

    /// The persistent volumes that the pods write to. A network disk is included even if the pods
    /// only read from it.
    private(set) var volumes: [Volume] = []
    /// Whether the workload looks like a database or message broker, judging by its images and
    /// ports.
    private(set) var isDatabase = false

    init() {}

    /// `items` are all objects of the application.
    init(_ workload: Workload, _ claims: Claims, among items: [Item]) {
        let servicePorts = items.filter { $0.kind == .service && workload.serves($0) }
            .flatMap { $0.spec.list("ports") }.compactMap(workload.podPort)
        // Look only at the first container's ports. A sidecar with a database's port is usually a
        // proxy.
        let ownPorts = Workload.declaredPorts(of: workload.servers.first ?? [:])
        let ports = (servicePorts + ownPorts).filter {
            !KnownDatabases.isProxy(workload.server(at: $0).text("image"))
        }
        isDatabase =
            ports.contains(where: KnownDatabases.hasPort)
            || workload.servers.contains { KnownDatabases.hasImage($0.text("image")) }
        volumes = workload.podSpec.list("volumes").compactMap {
            Self.persistentVolume($0, of: workload, claims)
        }
        volumes += workload.item.spec.list("volumeClaimTemplates").map {
            Volume(
                title: "\($0["metadata"]?.text("name") ?? "") of \(workload.item.title)",
                storage: claims.storage(ofTemplate: $0))
        }
    }

    private static func persistentVolume(_ volume: Value, of workload: Workload, _ claims: Claims)
        -> Volume?
    {
        guard let source = volume.object?.first(where: { $0.name != "name" }),
            !transientKinds.contains(source.name)
        else { return nil }
        let mounts = workload.containers.flatMap {
            $0.list("volumeMounts") + $0.list("volumeDevices")
        }
        let isWritten =
            source.value["readOnly"] != true
            && mounts.contains { $0["name"] == volume["name"] && $0["readOnly"] != true }
        guard let claim = source.value["claimName"].string else {
            let storage: Storage = source.name == "hostPath" ? .local : .shared
            let title = "\(volume.text("name")) of \(workload.item.title)"
            return isWritten ? Volume(title: title, storage: storage) : nil
        }
        let storage = claims.storage(ofClaim: claim, in: workload.item.namespace) ?? .shared
        return isWritten || storage == .disk
            ? Volume(title: "pvc/" + claim, storage: storage, claim: claim) : nil
    }
}

extension Workload {
    var mayKeepData: Bool { item.kind == .statefulSet || data.isDatabase || !data.volumes.isEmpty }

    /// Whether a rollout starts the new pod while the workload's single old pod is still using the
    /// volume. This happens with every strategy except `Recreate`.
    var overlapsOnVolume: Bool {
        item.kind == .deployment && replicas == 1 && !data.volumes.isEmpty && !hasRecreate
    }

    /// The problem that arises if two pods use the same volume of this workload, together with the
    /// volume's name. Nil if there is no such risk.
    ///
    /// This is derived from the manifests. A simulation could miss it, because it depends on the
    /// node to which the new pod is scheduled.
    var volumeConflict: (problem: Problem, volume: String)? {
        if data.isDatabase, overlapsOnVolume || item.kind == .deployment && replicas > 1 {
            return data.volumes.first.map { (.twoServers, $0.title) }
        }
        guard overlapsOnVolume, !stopsAllPodsFirst else { return nil }
        return data.volumes.first { $0.storage == .disk }.map { (.diskInUse, $0.title) }
    }
}
