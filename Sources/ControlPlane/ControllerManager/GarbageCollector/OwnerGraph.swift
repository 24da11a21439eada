import API
import Encoding

/// The garbage collector's graph of owners and dependents, by uid.
///
/// **Invariants**
/// 1. `dependents[owner]` holds exactly the nodes whose references name `owner`.
/// 2. A node's references are those of its object as it was last seen.
struct OwnerGraph: Sendable {
    /// One object, of any kind.
    struct Node: Hashable, Sendable {
        var kind: GroupVersionKind
        var name: NamespacedName
        var uid: String
        var owners: [OwnerReference]
        var finalizers: [String]
        var isBeingDeleted: Bool

        init(_ object: Value, kind: GroupVersionKind) {
            let metadata = ObjectMeta(object["metadata"] ?? .object(Object()))
            self.kind = kind
            name = NamespacedName(namespace: metadata.namespace, name: metadata.name)
            uid = metadata.uid
            owners = metadata.ownerReferences
            finalizers = metadata.finalizers
            isBeingDeleted = metadata.isBeingDeleted
        }

        var waitsForDependents: Bool {
            isBeingDeleted && finalizers.contains("foregroundDeletion")
        }
        var orphansDependents: Bool { isBeingDeleted && finalizers.contains("orphan") }
    }

    private(set) var nodes: [String: Node] = [:]
    /// The names of all kinds that have ever been added to the graph.
    private var kindNames = NameTable<Bool>()
    private var dependents: [String: Set<String>] = [:]
    /// For each owner, the number of references to it that set `blockOwnerDeletion`. Owners with none have no entry.
    private var blockers: [String: Int] = [:]

    func node(_ uid: String) -> Node? { nodes[uid] }

    /// The dependents of the owner `uid`, sorted by kind and name.
    func dependents(of uid: String) -> [Node] {
        (dependents[uid] ?? []).compactMap { nodes[$0] }.sorted {
            $0.kind == $1.kind ? $0.name < $1.name : $0.kind.description < $1.kind.description
        }
    }

    /// The nodes of one kind. Takes O(all nodes) time, unless the kind was never added.
    func nodes(of kind: GroupVersionKind) -> [Node] {
        kindNames[kind.kind] == nil ? [] : nodes.values.filter { $0.kind == kind }
    }

    mutating func put(_ node: Node) {
        kindNames[node.kind.kind] = true
        unlink(node.uid)
        nodes[node.uid] = node
        for owner in node.owners {
            dependents[owner.uid, default: []].insert(node.uid)
            if owner.blockOwnerDeletion == true { blockers[owner.uid, default: 0] += 1 }
        }
    }

    mutating func remove(_ uid: String) {
        unlink(uid)
        nodes[uid] = nil
    }

    private mutating func unlink(_ uid: String) {
        for owner in nodes[uid]?.owners ?? [] {
            dependents[owner.uid]?.remove(uid)
            if dependents[owner.uid]?.isEmpty ?? false { dependents[owner.uid] = nil }
            if owner.blockOwnerDeletion == true, let count = blockers[owner.uid] {
                blockers[owner.uid] = count > 1 ? count - 1 : nil
            }
        }
    }

    // MARK: - Decisions

    /// What to do about an object.
    enum Verdict: Equatable, Sendable {
        case nothing
        /// No owner is left.
        case delete(propagation: String)
        /// Some owners are gone, but at least one remains. Remove the references to the missing owners.
        case dropReferences(to: [String])
        /// Clear the object's `blockOwnerDeletion` flags, and then decide again.
        case unblockOwners
        /// The object's blocking dependents are gone, so its foreground deletion can finish.
        case finishForeground
        /// Remove the dependents' references to the object before it is deleted.
        case orphanDependents
        /// The graph does not have these owners, so they must be looked up on the API server.
        case lookUp([OwnerReference])
    }

    /// Decides what to do with an object. `absent` holds the owners that a lookup did not find, and `present` holds the
    /// owners that a lookup found.
    ///
    /// Upstream: kubernetes pkg/controller/garbagecollector attemptToDeleteItem.
    func verdict(on uid: String, absent: Set<String>, present: Set<String>) -> Verdict {
        guard let node = nodes[uid] else { return .nothing }
        if node.orphansDependents { return .orphanDependents }
        if node.waitsForDependents {
            // Only dependents with `blockOwnerDeletion` delay their owner's deletion.
            return blockers[uid] == nil ? .finishForeground : .nothing
        }
        if node.isBeingDeleted || node.owners.isEmpty { return .nothing }
        let unknown = node.owners.filter {
            nodes[$0.uid] == nil && !absent.contains($0.uid) && !present.contains($0.uid)
        }
        if !unknown.isEmpty { return .lookUp(unknown) }
        let dangling = node.owners.filter { absent.contains($0.uid) }
        let waiting = node.owners.filter { nodes[$0.uid]?.waitsForDependents ?? false }
        let solid = node.owners.count - dangling.count - waiting.count
        if solid > 0 {
            if dangling.isEmpty, waiting.isEmpty { return .nothing }
            return .dropReferences(to: (dangling + waiting).map(\.uid))
        }
        if !waiting.isEmpty, !dependents(of: uid).isEmpty {
            // A dependent that waits for its own dependents may be waiting for this node. Such a
            // cycle would never end, so this node stops blocking its owners.
            let mayBeCircle = dependents(of: uid).contains(where: \.waitsForDependents)
            let blocks = node.owners.contains { $0.blockOwnerDeletion == true }
            if mayBeCircle, blocks { return .unblockOwners }
            return .delete(propagation: "Foreground")
        }
        return .delete(propagation: "Background")
    }
}
