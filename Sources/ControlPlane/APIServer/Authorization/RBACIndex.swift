import API
import Encoding
import Simulation

/// An index of bindings by subject and of roles by name. The watch cache keeps the index up to date.
///
/// The index is built at the first authorization check. After that, when a role or a binding
/// changes, only that object's entries are updated.
final class RBACIndex: Sendable {
    /// One subject of a binding.
    final class Binding: Sendable {
        /// The binding's key in etcd. A subject's bindings are sorted by this key.
        fileprivate let key: String
        /// The keys of the subject and of the role in the index's tables.
        fileprivate let holder: String
        fileprivate let role: String
        /// Empty for a ClusterRoleBinding.
        let namespace: String
        /// The reason that is reported when this binding allows a request.
        let reason: String
        /// The message that is reported if the binding's role does not exist.
        let missingText: String

        fileprivate init(_ binding: Value, key: String, _ subject: Subject) {
            let namespace = binding["metadata"]["namespace"].string ?? ""
            let name = binding["metadata"]["name"].string ?? ""
            let kind = binding["roleRef"]["kind"].string ?? ""
            let role = binding["roleRef"]["name"].string ?? ""
            self.key = key
            self.role = roleKey(kind, role, in: namespace)
            self.namespace = namespace
            var shown = subject.name
            if subject.kind == "ServiceAccount" {
                let home = subject.namespace.isEmpty ? namespace : subject.namespace
                holder = tableKey(
                    "User", "system:serviceaccount:\(home):\(subject.name)", in: namespace)
                shown += "/" + home
            } else {
                holder = tableKey(subject.kind, subject.name, in: namespace)
            }
            let what =
                namespace.isEmpty
                ? "ClusterRoleBinding \"\(name)\"" : "RoleBinding \"\(name)/\(namespace)\""
            reason =
                "RBAC: allowed by \(what) of \(kind) \"\(role)\" to \(subject.kind) \"\(shown)\""
            missingText = "\(kind.lowercased()).\(group) \"\(role)\" not found"
        }
    }

    /// A binding and its role's rules. The rules are nil if the role does not exist.
    typealias Grant = (binding: Binding, rules: [AccessRule]?)

    private struct Tables: Sendable {
        /// The bindings, keyed by their subject and their namespace.
        var bindings = NameTable<[Binding]>()
        var roles = NameTable<[AccessRule]>()

        /// `object` is a role or a binding.
        mutating func add(_ object: Value, key: String) {
            if object["roleRef"] == nil {
                roles[Self.key(ofRole: object)] =
                    object["rules"].array?.map { AccessRule($0) } ?? []
            }
            for subject in object["subjects"].array ?? [] {
                let binding = Binding(object, key: key, Subject(subject))
                var all = bindings[binding.holder].take() ?? []
                all.insert(binding, at: all.partitioningIndex { key.precedesByBytes($0.key) })
                bindings[binding.holder] = all
            }
        }

        mutating func remove(_ object: Value, key: String) {
            if object["roleRef"] == nil { roles[Self.key(ofRole: object)] = nil }
            for subject in object["subjects"].array ?? [] {
                let holder = Binding(object, key: key, Subject(subject)).holder
                bindings[holder]?.removeAll { $0.key.hasSameBytes(as: key) }
                if bindings[holder]?.isEmpty == true { bindings[holder] = nil }
            }
        }

        private static func key(ofRole role: Value) -> String {
            let name = Role(role).namespacedName
            return tableKey(
                name.namespace.isEmpty ? "ClusterRole" : "Role", name.name, in: name.namespace)
        }
    }

    private let registry: Registry
    private let tables: Confined<Tables?>

    static let group = "rbac.authorization.k8s.io"
    private static let resources = ["roles", "rolebindings", "clusterroles", "clusterrolebindings"]
    private static func resource(_ name: String) -> GroupVersionResource {
        GroupVersionResource(group: group, version: "v1", resource: name)
    }

    init(_ registry: Registry) {
        self.registry = registry
        tables = Confined(registry.simulation, nil)
    }

    /// Subscribes the index to the caches. Call it after the resources are registered.
    func follow() {
        for name in Self.resources {
            registry.store(Self.resource(name))?.cache.onChange { [tables] change in
                guard let change else { return tables.value = nil }
                if let old = change.previous { tables.value?.remove(old, key: change.key) }
                if !change.isDeletion { tables.value?.add(change.object, key: change.key) }
            }
        }
    }

    /// The grants of `user`, both cluster-wide and in `namespace`.
    func grants(of user: UserInfo, namespace: String) -> [Grant] {
        var grants: [Grant] = []
        _ = firstGrant(of: user, namespace: namespace) {
            grants.append($0)
            return false
        }
        return grants
    }

    /// The first grant for which `fits` is true. The bindings of the user's remaining groups are not read.
    func firstGrant(of user: UserInfo, namespace: String, where fits: (Grant) -> Bool) -> Grant? {
        let tables = current()
        func first(_ kind: String, _ name: String, in namespace: String) -> Grant? {
            for binding in tables.bindings[tableKey(kind, name, in: namespace)] ?? [] {
                registry.simulation.examined += 1
                let grant = (binding, tables.roles[binding.role])
                if fits(grant) { return grant }
            }
            return nil
        }
        func first(_ kind: String, _ name: String) -> Grant? {
            first(kind, name, in: "")
                ?? (namespace.isEmpty ? nil : first(kind, name, in: namespace))
        }
        if let grant = first("User", user.username) { return grant }
        for group in user.groups {
            if let grant = first("Group", group) { return grant }
        }
        return nil
    }

    /// The rules of a role; nil if there is none.
    func rules(kind: String, name: String, namespace: String) -> [AccessRule]? {
        current().roles[roleKey(kind, name, in: namespace)]
    }

    private func current() -> Tables {
        if let tables = tables.value { return tables }
        var built = Tables()
        for name in Self.resources {
            for entry in registry.store(Self.resource(name))?.cache.entries(prefix: "") ?? [] {
                built.add(entry.object, key: entry.key)
            }
        }
        tables.value = built
        return built
    }
}

/// Builds a key such as `7/default/User/alice`. The key starts with the length of the namespace, because the namespace
/// in an access review may contain slashes.
private func tableKey(_ kind: String, _ name: String, in namespace: String) -> String {
    String(joining: [String(namespace.utf8.count), "/", namespace, "/", kind, "/", name])
}

private func roleKey(_ kind: String, _ name: String, in namespace: String) -> String {
    kind == "Role" ? tableKey(kind, name, in: namespace) : tableKey("ClusterRole", name, in: "")
}
