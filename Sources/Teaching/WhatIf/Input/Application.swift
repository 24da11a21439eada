import API
import Diagnosis
import Phrases
import Simulation

/// The objects in the user's manifests, divided into those that `what-if` deploys on its simulated
/// cluster and those that it leaves out.
struct Application {
    /// The kinds that are never deployed. The simulation replaces every container with a dummy
    /// server. That server cannot act as a webhook or API server, and an admission policy may
    /// reject its image.
    private static let unsupportedKinds = [
        "APIService", "MutatingAdmissionPolicyBinding", "MutatingWebhookConfiguration",
        "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration",
    ]
    private static let builtInKinds = Set(ResourceCatalog.shared.kinds.map(\.kind))

    /// Where an object comes from.
    struct Origin {
        let file: String
        /// Whether the user's manifest has `metadata.namespace`. If not, a suggested patch omits the field too.
        let namesNamespace: Bool
    }

    /// The objects to deploy, with their namespaces filled in. They are sorted by kind, namespace
    /// and name, so that the order of the files does not matter.
    private(set) var items: [Item] = []
    private(set) var origins: [History.Subject: Origin] = [:]
    /// The objects that only other software can handle, such as custom resources and their
    /// definitions. They are not deployed.
    private(set) var foreignItems: [Item] = []
    /// The objects of built-in kinds that cannot work in the simulation, such as webhook
    /// configurations.
    private(set) var unsupportedItems: [Item] = []
    private(set) var workloads: [Workload] = []
    private(set) var claims = Claims()
    private(set) var services = ServiceSelection()

    private let chosenServices: [String]

    /// - Throws: if two files define one object differently, or if an `apiVersion` or a chosen Service does not exist.
    init(_ documents: [InputReader.Document], _ setup: Setup) throws(InputError) {
        chosenServices = setup.services
        let all = documents.enumerated().map {
            Self.item($1.value, number: $0, in: setup.namespace)
        }
        let uids = Set(all.filter { !Self.isForeign($0) }.map(\.metadata.uid)).subtracting([""])
        var values: [History.Subject: Value] = [:]
        for (item, document) in zip(all, documents) {
            if Self.isMadeByCluster(item, owners: uids) { continue }
            if Self.isForeign(item) {
                foreignItems.append(item)
            } else if Self.unsupportedKinds.contains(item.kindName) {
                unsupportedItems.append(item)
            } else if let first = origins[item.subject] {
                if values[item.subject] == item.value { continue }
                throw InputError(
                    "\(item.argument) is defined twice, in \(first.file) and in \(document.origin); name the files of one version"
                )
            } else {
                items.append(item)
                values[item.subject] = item.value
                origins[item.subject] = Origin(
                    file: document.origin,
                    namesNamespace: document.value["metadata"]["namespace"].string != nil)
            }
        }
        analyze()
        try checkVersions()
        try checkChosenServices()
    }

    /// Returns a copy of the application with `patches` applied. A patch that matches no object is
    /// added as a new object.
    func applying(_ patches: [Item]) -> Application {
        var patched = self
        for patch in patches {
            guard let index = patched.items.firstIndex(where: { $0.subject == patch.subject })
            else {
                patched.items.append(patch)
                continue
            }
            let old = patched.items[index].value
            let merged = try? Patch.strategic(patch.value.object ?? Object()).apply(
                to: old, type: Schema.shared.type(of: Self.kind(of: old)), in: Schema.shared)
            patched.items[index] = Item(merged ?? old, kind: patch.kindName)
        }
        patched.analyze()
        return patched
    }

    /// How many workers are needed to roll out workloads whose pods cannot share a node: one for
    /// each replica, and one more for the new pod.
    var workersForRollouts: Int {
        workloads.filter(\.needsOwnNodes).map { $0.replicas + 1 }.max() ?? 1
    }

    private mutating func analyze() {
        items.sort { ($0.kindName, $0.namespace, $0.name) < ($1.kindName, $1.namespace, $1.name) }
        workloads = items.compactMap { Workload($0, among: items) }
        claims = Claims(items, mountedBy: workloads)
        for index in workloads.indices {
            workloads[index].data = KeptData(workloads[index], claims, among: items)
        }
        services = ServiceSelection(of: self, chosen: chosenServices)
    }

    // MARK: - Single objects

    private static func kind(of object: Value) -> GroupVersionKind {
        GroupVersionKind(apiVersion: object.text("apiVersion"), kind: object.text("kind"))
    }

    /// Returns `object` with `namespace` filled in if it has none. If the object has only
    /// `generateName`, its name becomes that prefix followed by `number`.
    private static func item(_ object: Value, number: Int, in namespace: String) -> Item {
        var object = object
        let kind = kind(of: object)
        if let resource = ResourceCatalog.shared.resource(of: kind) {
            let written = object["metadata"]?.text("namespace") ?? ""
            object["metadata"]["namespace"] =
                resource.isNamespaced ? .string(written.isEmpty ? namespace : written) : nil
        }
        if object["metadata"]["name"] == nil, let prefix = object["metadata"]["generateName"].string
        {
            object["metadata"]["name"] = .string("\(prefix)\(number)")
        }
        return Item(object, kind: kind.kind)
    }

    /// Whether `item` was created by a cluster rather than by the user. Such objects, for example a
    /// Deployment's pods, appear in the output of `kubectl get all -o yaml`.
    private static func isMadeByCluster(_ item: Item, owners: Set<String>) -> Bool {
        item.metadata.value.list("ownerReferences").contains { owners.contains($0.text("uid")) }
            || item.kind == .service && item.name == "kubernetes" && item.namespace == "default"
    }

    /// Whether `item` needs software other than Kubernetes, as a custom resource does. A misspelled
    /// kind in a built-in API group is not foreign; the API server rejects it later.
    private static func isForeign(_ item: Item) -> Bool {
        // Also return true for a file that SOPS has encrypted, which cannot be applied without
        // decrypting it first.
        if item.kindName == "CustomResourceDefinition" || item.value["sops"] != nil { return true }
        let group = kind(of: item.value).group
        if group.isEmpty || ResourceCatalog.shared.group(named: group) != nil { return false }
        let looksBuiltIn = !group.contains(".") || group.hasSuffix(".k8s.io")
        return !(looksBuiltIn && builtInKinds.contains(item.kindName))
    }

    // MARK: - Refusals

    /// Throws an error that lists each built-in object whose `apiVersion` is misspelled or no longer served.
    private func checkVersions() throws(InputError) {
        let served = ResourceCatalog.shared.kinds
        let refusals = items.compactMap { item -> String? in
            let versions = served.filter { $0.kind == item.kindName }.map(\.apiVersion)
            let written = item.value.text("apiVersion")
            guard !versions.isEmpty, !versions.contains(written) else { return nil }
            return
                "\(origins[item.subject]?.file ?? ""): \(item.title): Kubernetes does not serve \(item.kindName) as \(written); convert the object to \(versions[0])"
        }
        if !refusals.isEmpty { throw InputError(refusals.joined(separator: "\n")) }
    }

    private func checkChosenServices() throws(InputError) {
        let names = items.filter { $0.kind == .service }.map(\.name)
        if let unknown = chosenServices.first(where: { !names.contains($0) }) {
            throw InputError(
                "there is no Service \(unknown); the Services are: \(names.joined(separator: ", "))"
            )
        }
    }

    /// Throws if the application's pods do not fit on `workers` worker nodes.
    func checkPodCount(workers: Int) throws(InputError) {
        let counts = workloads.filter(\.runsSteadily).map {
            $0.item.kind == .daemonSet ? workers : $0.replicas
        }
        let total = counts.reduce(0, +)
        guard total > workers * Defaults.podsPerNode else { return }
        throw InputError(
            "the manifests ask for \(total) pods, but the \(workers) workers hold \(workers * Defaults.podsPerNode); raise --nodes, or lower the replicas"
        )
    }
}
