/// A set of permissions in one namespace.
package struct Role: APIObject {
    package static let resource = GroupVersionResource(
        group: "rbac.authorization.k8s.io", version: "v1", resource: "roles")
    package static let kind = "Role"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A cluster-scoped set of permissions.
package struct ClusterRole: APIObject {
    package static let resource = GroupVersionResource(
        group: "rbac.authorization.k8s.io", version: "v1", resource: "clusterroles")
    package static let kind = "ClusterRole"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Selects, by label, the ClusterRoles whose rules are aggregated into this ClusterRole.
package struct AggregationRule: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Grants a role to subjects in one namespace.
package struct RoleBinding: APIObject {
    package static let resource = GroupVersionResource(
        group: "rbac.authorization.k8s.io", version: "v1", resource: "rolebindings")
    package static let kind = "RoleBinding"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Grants a cluster role to subjects across the whole cluster.
package struct ClusterRoleBinding: APIObject {
    package static let resource = GroupVersionResource(
        group: "rbac.authorization.k8s.io", version: "v1", resource: "clusterrolebindings")
    package static let kind = "ClusterRoleBinding"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The verbs allowed on resources or on non-resource URLs.
package struct PolicyRule: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A user, a group or a service account.
package struct Subject: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The role that a binding grants; it cannot be changed.
package struct RoleRef: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
