import API
import Client

/// Fills an aggregated ClusterRole with the rules of all roles that its selectors match.
///
/// ```
/// admin   aggregationRule: aggregate-to-admin=true
///   ▲ rules of edit, view-of-my-crd, ... : any role with this label adds its rules to admin
/// ```
/// Upstream: kubernetes pkg/controller/clusterroleaggregation.
struct ClusterRoleAggregation: Reconciler {
    let roles: Informer<ClusterRole>
    let rolesByLabel: LabelIndex<ClusterRole>
    let client: KubeClient

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let roles = informers.clusterRoles
        let controller = Controller(
            "clusterrole-aggregation-controller", of: ClusterRole.kind,
            simulation: client.simulation,
            reconciler: Self(roles: roles, rolesByLabel: LabelIndex(roles), client: client))
        let queue = controller.queue
        let aggregated = InformerIndex(roles) { $0.aggregationRule == nil ? nil : "" }
        roles.onChange { _ in
            // A change of any role may affect any aggregated role.
            for role in aggregated[""] {
                queue.add(role.namespacedName)
            }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard var role = roles.get(name), role.aggregationRule != nil else { return .done }
        let rules = gathered(for: role)
        guard role.value["rules"].array ?? [] != rules else { return .done }
        role.value["rules"] = .array(rules)
        try await client.update(role)
        return .done
    }

    /// The aggregated rules without duplicates, ordered by selector and then by role name.
    private func gathered(for role: ClusterRole) -> [Value] {
        let selectors = role.value["aggregationRule"]["clusterRoleSelectors"].array ?? []
        var rules: [Value] = []
        var known: Set<Value> = []
        for selector in selectors {
            for other in rolesByLabel.selected(by: LabelSelector(selector), in: "")
            where other.metadata.name != role.metadata.name {
                for rule in other.value["rules"].array ?? [] where known.insert(rule).inserted {
                    rules.append(rule)
                }
            }
        }
        return rules
    }
}
