/// Matches a node against a pod's node selector and node affinity.
///
/// Upstream: kubernetes k8s.io/component-helpers/scheduling/corev1/nodeaffinity. The scheduler and the DaemonSet
/// controller share this code, as they do upstream.
extension PodSpec {
    /// Whether the node has what `nodeSelector` and the required node affinity ask for.
    package func wants(_ node: Node) -> Bool {
        for (key, wanted) in value["nodeSelector"].object ?? Object()
        where node.metadata.label(key) != wanted.string {
            return false
        }
        guard let required = affinity?.nodeAffinity?.required else { return true }
        return required.nodeSelectorTerms.contains { $0.matches(node) }
    }
}

extension NodeSelectorTerm {
    /// Whether all requirements hold. An empty term matches no node.
    package func matches(_ node: Node) -> Bool {
        if matchExpressions.isEmpty, matchFields.isEmpty { return false }
        return matchExpressions.allSatisfy { $0.holds(for: node.metadata.label($0.key)) }
            && matchFields.allSatisfy {
                $0.key == "metadata.name" && $0.holds(for: node.metadata.name)
            }
    }
}

extension NodeSelectorRequirement {
    /// Whether the requirement holds for a label's value. Nil means that the label is missing.
    package func holds(for value: String?) -> Bool {
        switch self.operator {
        case "In": return value.map(values.contains) ?? false
        case "NotIn": return value.map { !values.contains($0) } ?? true
        case "Exists": return value != nil
        case "DoesNotExist": return value == nil
        case "Gt", "Lt":
            guard let number = value.flatMap({ Int64($0) }),
                let bound = values.first.flatMap({ Int64($0) })
            else { return false }
            return self.operator == "Gt" ? number > bound : number < bound
        default: return false
        }
    }
}
