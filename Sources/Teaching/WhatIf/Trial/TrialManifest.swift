import API
import Diagnosis
import Simulation

/// The user's objects, rewritten so that they run without the user's images and cluster.
///
/// Every container runs a dummy server, called a stand-in, and pods may run on any worker. The
/// fields that decide whether an event causes an outage are kept: replicas, strategies, probes,
/// grace periods, affinity between pods, disruption budgets and quotas.
struct TrialManifest {
    static let standInImage = "stand-in:1"
    static let workerLabel = "node-role.kubernetes.io/worker"
    /// The annotation that links a pod to its workload. Its value is a name such as
    /// `deployment/web`.
    static let workloadAnnotation = "kubarium.io/workload"

    /// For local storage and for network disks, the add-on to install and the name of its
    /// provisioner.
    private static let provisioners: [(storage: Storage, addOn: String, name: Value)] = [
        (.local, "local-path-provisioner", "rancher.io/local-path"),
        (.disk, "csi-hostpath", "hostpath.csi.k8s.io"),
    ]

    /// The objects, with Namespaces first and workloads last, so that everything a pod refers to already exists.
    private(set) var items: [Item] = []
    private(set) var addOns: [String] = []
    /// Placeholders for the objects that the manifests refer to but do not define, such as Secrets.
    let madeUp: [Item]

    private let application: Application
    private let workers: [String]

    init(_ application: Application, workers: [String]) {
        self.application = application
        self.workers = workers
        madeUp = Surroundings(of: application).objects
        let workloads = Set(application.workloads.map(\.item.subject))
        let others = madeUp + application.items.filter { !workloads.contains($0.subject) }
        let storages = application.workloads.flatMap(\.data.volumes).map(\.storage)
        let needed = Self.provisioners.filter { storages.contains($0.storage) }
        addOns = needed.map(\.addOn)
        items = others.filter { $0.kind == .namespace }.map(rewritten)
        items += needed.map { Self.storageClass(for: $0.storage, provisioner: $0.name) }
        items += others.filter { $0.kind != .namespace }.map(rewritten)
        items += application.workloads.map(rewritten)
    }

    /// The node labels, other than the host name, that the manifests use to spread or group pods.
    /// Each worker gets these labels, with a value such as `zone-1`.
    var topologyKeys: [String] {
        let keys = application.workloads.flatMap { workload in
            let affinity = workload.podSpec["affinity"]
            let terms = [affinity["podAffinity"], affinity["podAntiAffinity"]].flatMap {
                $0?.list("requiredDuringSchedulingIgnoredDuringExecution") ?? []
            }
            return (terms + workload.podSpec.list("topologySpreadConstraints")).compactMap {
                $0["topologyKey"].string
            }
        }
        return Set(keys + ["topology.kubernetes.io/zone"]).subtracting(["kubernetes.io/hostname"])
            .sorted()
    }

    // MARK: - Objects without pods

    /// Returns `item` without `status` and server-set metadata, which a manifest has if it was
    /// exported from a cluster.
    private static func fresh(_ item: Item) -> Value {
        var value = item.value
        value.remove("status")
        value.edit(["metadata"]) {
            $0.remove("resourceVersion", "uid", "managedFields", "ownerReferences")
        }
        return value
    }

    private func rewritten(_ item: Item) -> Item {
        var value = Self.fresh(item)
        switch item.kind {
        case .service:
            value.edit(["spec"]) { spec in
                // Give a headless Service a cluster IP, because outages are measured in
                // kube-proxy's rules.
                if item.isHeadless, !spec.list("ports").isEmpty {
                    spec.remove("publishNotReadyAddresses", "clusterIP")
                } else if !item.isHeadless {
                    spec.remove("clusterIP")
                }
                spec.remove("clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort")
                spec.editEach("ports") { $0.remove("nodePort") }
            }
        case .networkPolicy:
            // Test requests represent a client that the NetworkPolicy admits. So remove the
            // policy's limits on sources, and keep its limits on ports.
            value.edit(["spec"]) { $0.editEach("ingress") { $0.remove("from") } }
        case .claim:
            let storage = application.claims.storage(ofClaim: item.name, in: item.namespace)
            value.edit(["spec"]) { Self.provision(&$0, on: storage ?? .shared) }
        case .configMap:
            // Clear large values, which may not fit into the annotation that `kubectl apply` writes.
            for field in ["data", "binaryData"] {
                for member in value[field].object ?? Object()
                where member.value.string?.utf8.count ?? 0 > 1024 {
                    value[field][member.name] = ""
                }
            }
        default: break
        }
        return Item(value, kind: item.kindName)
    }

    private static func className(for storage: Storage) -> Value {
        .string("what-if-" + storage.rawValue)
    }

    private static func storageClass(for storage: Storage, provisioner: Value) -> Item {
        let object: Value = [
            "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass",
            "metadata": ["name": className(for: storage)], "provisioner": provisioner,
            "volumeBindingMode": "WaitForFirstConsumer",
        ]
        return Item(object, kind: "StorageClass")
    }

    private static func provision(_ claimSpec: inout Value, on storage: Storage) {
        claimSpec.remove("volumeName", "selector", "dataSource", "dataSourceRef", "volumeMode")
        claimSpec["storageClassName"] = className(for: storage)
        if !claimSpec.texts("accessModes").contains("ReadWriteOncePod") {
            claimSpec["accessModes"] = ["ReadWriteOnce"]
        }
    }

    // MARK: - Workloads

    private func rewritten(_ workload: Workload) -> Item {
        var value = Self.fresh(workload.item)
        value.edit(["spec"]) { spec in
            spec.remove("paused")
            if workload.autoscaler != nil { spec["replicas"] = Value(count: workload.replicas) }
            // Suspend Jobs and CronJobs, because they take no part in the simulated events.
            if !workload.runsSteadily { spec["suspend"] = true }
            if workload.item.kind == .job, spec["selector"] != nil { spec["manualSelector"] = true }
            spec.editEach("volumeClaimTemplates") { claim in
                let storage = application.claims.storage(ofTemplate: claim)
                claim.edit(["spec"]) { Self.provision(&$0, on: storage) }
            }
        }
        value.edit(Workload.templatePath(of: workload.item.kind)) { template in
            template["metadata"]["annotations"][Self.workloadAnnotation] = .string(
                workload.item.title)
            template.edit(["spec"]) { spec in
                place(&spec, of: workload)
                spec.editEach("volumes") { provide(&$0, for: workload) }
                for list in ["initContainers", "containers"] {
                    spec.editEach(list) { replaceProgram(of: &$0, in: workload) }
                }
            }
        }
        return Item(value, kind: workload.item.kindName)
    }

    /// Replaces the placement rules of the user's pod, so that the pod can run on the simulated
    /// workers. If the pod named hosts, each of them is mapped to a worker, and the pod may run
    /// only on those workers.
    ///
    /// This also drops other fields that need the user's cluster, such as sysctls, gates and
    /// resource claims.
    private func place(_ podSpec: inout Value, of workload: Workload) {
        podSpec.remove(
            "nodeName", "runtimeClassName", "schedulerName", "schedulingGates", "readinessGates",
            "resourceClaims", "os")
        podSpec.edit(["securityContext"]) { $0.remove("sysctls") }
        podSpec["nodeSelector"] = [Self.workerLabel: ""]
        let required = "requiredDuringSchedulingIgnoredDuringExecution"
        podSpec.edit(["affinity", "nodeAffinity"]) { $0.remove(required) }
        guard !workload.nodeNames.isEmpty else { return }
        let allNames = Set(application.workloads.flatMap(\.nodeNames)).sorted()
        let hosts = allNames.indices.filter { workload.nodeNames.contains(allNames[$0]) }.map {
            workers[$0 % workers.count]
        }
        let demand: Value = [
            "key": "kubernetes.io/hostname", "operator": "In", "values": Value(texts: hosts),
        ]
        podSpec["affinity"]["nodeAffinity"][required] = [
            "nodeSelectorTerms": [["matchExpressions": [demand]]]
        ]
    }

    /// Replaces `volume` with an `emptyDir`. Two kinds of volume are kept: volumes that the kubelet
    /// creates itself, such as a ConfigMap volume, and claims that tie the pod to a node.
    private func provide(_ volume: inout Value, for workload: Workload) {
        // Remove `medium`, because the trial's nodes have no huge pages.
        volume.edit(["emptyDir"]) { $0.remove("medium") }
        if KeptData.kubeletKinds.contains(where: { volume[$0] != nil }) { return }
        if let claim = volume["persistentVolumeClaim"]["claimName"].string,
            workload.data.volumes.contains(where: { $0.claim == claim && $0.storage != .shared })
        {
            return
        }
        volume = ["name": volume["name"] ?? .null, "emptyDir": [:]]
    }

    private func replaceProgram(of container: inout Value, in workload: Workload) {
        let original = container
        if container["image"].string != nil { container["image"] = .string(Self.standInImage) }
        container.remove(
            "imagePullPolicy", "stdin", "tty", "workingDir", "volumeDevices", "lifecycle")
        var mountCount = 0
        container.editEach("volumeMounts") { mount in
            mountCount += 1
            mount.remove("subPath", "subPathExpr")
            mount["mountPath"] = .string("/mnt/\(mountCount)")
        }
        container.edit(["resources"]) { resources in
            resources.remove("claims")
            for kind in ["requests", "limits"] {
                resources.edit([kind]) { amounts in
                    amounts = .object(
                        amounts.object?.keeping { $0 == "cpu" || $0 == "memory" } ?? Object())
                }
            }
        }
        for probe in ["startupProbe", "readinessProbe", "livenessProbe"] {
            container.edit([probe, "httpGet"]) { $0.remove("scheme", "host") }
            container.edit([probe, "tcpSocket"]) { $0.remove("host") }
        }
        let grace =
            workload.podSpec["terminationGracePeriodSeconds"].int ?? Defaults.gracePeriodSeconds
        if let seconds = Self.wait(of: PreStopHook(of: original)) {
            container["lifecycle"] = [
                "preStop": ["sleep": ["seconds": Value(count: min(seconds, grace))]]
            ]
        }
        // Declare any missing Service target port, because the dummy server listens only on ports
        // that its container declares or probes.
        let undeclared = application.services.ports(of: workload).filter {
            workload.container(naming: $0) == nil && workload.server(at: $0) == original
        }
        if !undeclared.isEmpty {
            container["ports"] = .array(
                container.list("ports") + undeclared.map { ["containerPort": Value(count: $0)] })
        }
    }

    /// Returns the seconds that `hook` waits. A hook of unknown length is assumed to wait long enough.
    private static func wait(of hook: PreStopHook) -> Int? {
        switch hook {
        case .absent: nil
        case .wait(let seconds): seconds
        case .unknown: Defaults.preStopSeconds
        }
    }
}

extension Value {
    /// Changes the object at `path`, if there is one.
    fileprivate mutating func edit(_ path: [String], _ change: (inout Value) -> Void) {
        guard object != nil else { return }
        guard let name = path.first else { return change(&self) }
        guard var member = self[name] else { return }
        member.edit(Array(path.dropFirst()), change)
        self[name] = member
    }

    /// Changes each object in the list `name`, if there is such a list.
    fileprivate mutating func editEach(_ name: String, _ change: (inout Value) -> Void) {
        guard var elements = self[name].array else { return }
        for index in elements.indices { elements[index].edit([], change) }
        self[name] = .array(elements)
    }

    fileprivate mutating func remove(_ names: String...) {
        for name in names { self[name] = nil }
    }
}
