import API
import Cluster
import Diagnosis
import Simulation

/// The objects that a map shows, as they are now or as they were at a step of a film.
///
/// A map queries each Service in each frame of its film. The queries therefore use indexes, so that
/// their cost does not depend on the number of other objects.
struct Census {
    /// The pods, oldest first, so that a new pod does not move the others.
    private(set) var pods: [PodMark] = []
    private var podsByName: [NamespacedName: PodMark] = [:]
    /// The objects of each requested kind, sorted by namespace and name.
    private var others: [Item.Kind: [Item]] = [:]
    /// The EndpointSlices of each Service, sorted by name.
    private var slices: [NamespacedName: [Item]] = [:]
    /// The start time of the step that produced this frame; nil if the census shows the present.
    private(set) var instant: SimulatedInstant?

    /// The pods, and the objects of `kinds`.
    init(_ reader: ClusterReader, with kinds: [Item.Kind] = []) {
        pods = reader.lastKnown(.pod).map(PodMark.init).sorted(by: Self.isOlder)
        for pod in pods {
            podsByName[NamespacedName(namespace: pod.subject.namespace, name: pod.name)] = pod
        }
        for kind in kinds { others[kind] = reader.lastKnown(kind) }
        slices = Dictionary(grouping: items(.endpointSlice), by: \.serviceOfSlice)
    }

    /// Returns the objects of `kind`, sorted by namespace and name.
    func items(_ kind: Item.Kind) -> [Item] { others[kind] ?? [] }

    /// The entries of the EndpointSlices of `service`.
    func endpoints(of service: Item) -> [Value] {
        let name = NamespacedName(namespace: service.namespace, name: service.name)
        return (slices[name] ?? []).flatMap { $0.value.list("endpoints") }
    }

    /// Returns the pods to which `service` sends traffic, oldest first.
    func backends(of service: Item) -> [PodMark] {
        let namespace = service.namespace
        let names = Set(
            endpoints(of: service).filter { $0.isReadyEndpoint }.compactMap {
                $0["targetRef"]["name"].string
            })
        return names.compactMap { podsByName[NamespacedName(namespace: namespace, name: $0)] }
            .sorted(by: Self.isOlder)
    }

    /// The objects before the first of `steps`, and after each of them.
    func frames(of steps: [Plot.Step]) -> [Census] {
        var census = self
        var seen = Set<History.Subject>()
        for write in steps.flatMap(\.entries).sorted(by: { $0.id < $1.id }).compactMap(\.write)
        where seen.insert(write.subject).inserted {
            census.set(write.subject, to: write.old as? Value)
        }
        census.instant = steps.first?.entries[0].instant.advanced(by: .seconds(-1))
        return [census]
            + steps.map { step in
                census.instant = step.entries[0].instant
                for write in step.writes { census.set(write.subject, to: write.after) }
                return census
            }
    }

    private static func isOlder(_ left: PodMark, _ right: PodMark) -> Bool {
        (left.created, left.name, left.subject.namespace)
            < (right.created, right.name, right.subject.namespace)
    }

    private mutating func set(_ subject: History.Subject, to value: Value?) {
        guard let kind = Item.Kind(rawValue: subject.kind) else { return }
        let name = NamespacedName(namespace: subject.namespace, name: subject.name)
        let item = value.map { Item($0, kind: subject.kind) }
        if kind == .pod {
            setPod(name, to: item.map(PodMark.init))
        } else if others[kind] != nil {
            let old = others[kind, default: []].set(name, to: item)
            guard kind == .endpointSlice else { return }
            if let old { slices[old.serviceOfSlice, default: []].set(name, to: nil) }
            if let item { slices[item.serviceOfSlice, default: []].set(name, to: item) }
        }
    }

    private mutating func setPod(_ name: NamespacedName, to pod: PodMark?) {
        if let old = exchange(&podsByName[name], with: pod) {
            pods.removeAll { $0.subject == old.subject }
        }
        guard let pod else { return }
        pods.insert(pod, at: pods.firstIndex { Self.isOlder(pod, $0) } ?? pods.count)
    }
}

extension [Item] {
    /// Adds, replaces or removes the item `name` in a list that is ordered by namespace and name.
    ///
    /// - Returns: The item that had this name before.
    @discardableResult
    fileprivate mutating func set(_ name: NamespacedName, to item: Item?) -> Item? {
        let old = firstIndex { $0.name == name.name && $0.namespace == name.namespace }
            .map { remove(at: $0) }
        if let item {
            let next = firstIndex { (name.namespace, name.name) < ($0.namespace, $0.name) }
            insert(item, at: next ?? count)
        }
        return old
    }
}

extension ClusterReader {
    /// Returns the objects of `kind`. If no API server is running, returns their last stored versions.
    func lastKnown(_ kind: Item.Kind) -> [Item] {
        guard cluster.apiServer == nil else { return items(kind) }
        var seen: Set<History.Subject> = []
        return history.entries.reversed().compactMap(\.write)
            .filter { $0.subject.kind == kind.rawValue && seen.insert($0.subject).inserted }
            .compactMap { $0.after.map { Item($0, kind: kind.rawValue) } }
            .sorted { ($0.namespace, $0.name) < ($1.namespace, $1.name) }
    }
}

extension Value {
    /// Whether this entry of an EndpointSlice gets traffic. A missing `ready` condition means ready.
    var isReadyEndpoint: Bool { self["conditions"]["ready"] != false }
}

extension History.Write {
    /// The object after the write; nil if it is gone.
    var after: Value? { verb == .deleted ? nil : new as? Value }
}
