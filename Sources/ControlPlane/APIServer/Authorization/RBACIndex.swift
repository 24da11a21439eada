import API
import Encoding
import Simulation

/// Bindings by subject and roles by name, kept up to date by the watch cache.
///
/// Built for the first question. After that, a change of a role or a binding updates only its own
/// entries, and drops the remembered decisions.
final class RBACIndex: Sendable {
    /// What one binding gives.
    struct Grant: Sendable {
        /// Empty for a ClusterRoleBinding.
        var namespace: String
        var binding: String
        var roleKind: String
        var role: String
        var subject: String
        /// The binding's key in etcd, by which a subject's grants are sorted.
        fileprivate var key: String
        /// Nil if the role does not exist.
        var rules: [AccessRule]?

        /// For the reason of an allowed request.
        var origin: String {
            let what =
                namespace.isEmpty
                ? "ClusterRoleBinding \"\(binding)\"" : "RoleBinding \"\(binding)/\(namespace)\""
            return "\(what) of \(roleKind) \"\(role)\" to \(subject)"
        }
        var missingText: String {
            let resource = roleKind == "Role" ? "role" : "clusterrole"
            return "\(resource).rbac.authorization.k8s.io \"\(role)\" not found"
        }
    }
    private struct Tables: Sendable {
        /// **Shape**: `User alice`, `Group system:masters` to that subject's grants.
        var grants: [String: [Grant]] = [:]
        /// The rules of each role; cluster roles have no namespace.
        var roles: [NamespacedName: [AccessRule]] = [:]
        /// Components ask the same few things again and again.
        var decisions: [AccessRequest: AccessDecision] = [:]

        /// `object` is a role or a binding.
        mutating func add(_ object: Value, key: String) {
            if object["roleRef"] == nil {
                roles[Role(object).namespacedName] =
                    object["rules"].array?.map { AccessRule($0) } ?? []
            }
            for (subject, grant) in RBACIndex.grants(of: object, key: key) {
                let place = grants[subject]?.partitioningIndex { key.precedesByBytes($0.key) }
                grants[subject, default: []].insert(grant, at: place ?? 0)
            }
        }

        mutating func remove(_ object: Value, key: String) {
            if object["roleRef"] == nil { roles[Role(object).namespacedName] = nil }
            for (subject, _) in RBACIndex.grants(of: object, key: key) {
                grants[subject]?.removeAll { $0.key.hasSameBytes(as: key) }
                if grants[subject]?.isEmpty == true { grants[subject] = nil }
            }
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

    /// Has the index follow the caches; call it once the resources are registered.
    func follow() {
        for name in Self.resources {
            registry.store(Self.resource(name))?.cache.onChange { [tables] change in
                guard let change else { return tables.value = nil }
                tables.value?.decisions = [:]
                if let old = change.previous { tables.value?.remove(old, key: change.key) }
                if !change.isDeletion { tables.value?.add(change.object, key: change.key) }
            }
        }
    }

    /// What `user` has been given cluster-wide and in `namespace`.
    func grants(of user: UserInfo, namespace: String) -> [Grant] {
        let tables = current()
        var grants = tables.grants["User \(user.username)"] ?? []
        for group in user.groups { grants += tables.grants["Group \(group)"] ?? [] }
        grants.removeAll { !$0.namespace.isEmpty && $0.namespace != namespace }
        return grants.map { grant in
            var grant = grant
            grant.rules = rules(kind: grant.roleKind, name: grant.role, namespace: grant.namespace)
            return grant
        }
    }

    /// The rules of a role; nil if there is none.
    func rules(kind: String, name: String, namespace: String) -> [AccessRule]? {
        if kind == "Role", namespace.isEmpty { return nil }
        return current().roles[
            NamespacedName(namespace: kind == "Role" ? namespace : "", name: name)]
    }

    /// What was answered to the same question since the last change of a role or binding.
    func knownDecision(_ request: AccessRequest) -> AccessDecision? {
        tables.value?.decisions[request]
    }

    func remember(_ decision: AccessDecision, for request: AccessRequest) {
        if tables.value?.decisions.count ?? 0 >= 4096 { tables.value?.decisions.removeAll() }
        tables.value?.decisions[request] = decision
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

    /// What a binding gives to each of its subjects, without the rules.
    private static func grants(of binding: Value, key: String) -> [(subject: String, Grant)] {
        let namespace = binding["metadata"]["namespace"].string ?? ""
        let kind = binding["roleRef"]["kind"].string ?? ""
        let role = binding["roleRef"]["name"].string ?? ""
        return (binding["subjects"].array ?? []).map { subject in
            let subject = Subject(subject)
            let holder: String
            let shown: String
            if subject.kind == "ServiceAccount" {
                let home = subject.namespace.isEmpty ? namespace : subject.namespace
                holder = "User system:serviceaccount:\(home):\(subject.name)"
                shown = "ServiceAccount \"\(subject.name)/\(home)\""
            } else {
                holder = "\(subject.kind) \(subject.name)"
                shown = "\(subject.kind) \"\(subject.name)\""
            }
            let grant = Grant(
                namespace: namespace, binding: binding["metadata"]["name"].string ?? "",
                roleKind: kind, role: role, subject: shown, key: key)
            return (holder, grant)
        }
    }
}
