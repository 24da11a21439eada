import API

/// Builds the pods of a StatefulSet, each with an ordinal and its own claims.
///
/// Upstream: kubernetes pkg/controller/statefulset/stateful_set_utils.go.
extension StatefulSet {
    private func name(_ ordinal: Int) -> String { "\(metadata.name)-\(ordinal)" }

    func pod(_ ordinal: Int, template: PodTemplateSpec, revision: String) -> Pod {
        var pod = PodControl.pod(from: template, of: self)
        let name = name(ordinal)
        pod.metadata.name = name
        pod.metadata.labels["statefulset.kubernetes.io/pod-name"] = name
        pod.metadata.labels["apps.kubernetes.io/pod-index"] = String(ordinal)
        pod.metadata.labels[StatefulSetPlan.hashLabel] = revision
        pod.spec.hostname = name
        if !serviceName.isEmpty { pod.spec.subdomain = serviceName }
        let own = claimTemplates.map { claim -> Value in
            [
                "name": .string(claim.metadata.name),
                "persistentVolumeClaim": [
                    "claimName": .string("\(claim.metadata.name)-\(name)")
                ],
            ]
        }
        let names = Set(own.compactMap { $0["name"].string })
        let others = (pod.value["spec"]["volumes"].array ?? []).filter {
            !names.contains($0["name"].string ?? "")
        }
        let volumes = own + others
        if !volumes.isEmpty { pod.value["spec"]["volumes"] = .array(volumes) }
        return pod
    }

    /// The claims that the pod with this ordinal mounts.
    func claims(_ ordinal: Int) -> [PersistentVolumeClaim] {
        claimTemplates.map { template in
            var claim = PersistentVolumeClaim(
                namespace: metadata.namespace, name: "\(template.metadata.name)-\(name(ordinal))")
            var labels = template.metadata.labels
            for (key, value) in selector.matchLabels { labels[key] = value }
            claim.metadata.labels = labels
            claim.metadata.annotations = template.metadata.annotations
            claim.spec = template.spec
            if deletesClaims { claim.metadata.ownerReferences = [OwnerReference(controller: self)] }
            return claim
        }
    }

    /// Returns the pod's claim with the owner that the retention policy requires; nil if the owner is already correct.
    ///
    /// ```
    ///   whenDeleted: Delete    owned by the set
    ///   whenScaled: Delete     owned by its pod, once the set does not want the pod any more
    /// ```
    /// A claim that another object controls is left alone.
    func claim(_ claim: PersistentVolumeClaim, ownedAsPolicySays pod: Pod) -> PersistentVolumeClaim?
    {
        let ours = [metadata.uid, pod.metadata.uid]
        let others = claim.metadata.ownerReferences.filter { !ours.contains($0.uid) }
        if others.contains(where: { $0.value["controller"].bool ?? false }) { return nil }
        let isWanted = ordinal(of: pod).map(ordinals.contains) ?? false
        var owned = claim
        if !isWanted, deletesClaimsWhenScaled {
            owned.metadata.ownerReferences = others + [OwnerReference(controller: pod)]
        } else if deletesClaims {
            owned.metadata.ownerReferences = others + [OwnerReference(controller: self)]
        } else {
            owned.metadata.ownerReferences = others
        }
        let old = claim.metadata.ownerReferences
        let new = owned.metadata.ownerReferences
        return old.map(\.uid) == new.map(\.uid) ? nil : owned
    }
}
