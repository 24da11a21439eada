import API

/// The pods on a node, grouped by the fields that matter for pod affinity and topology spread.
///
/// The replicas of a Deployment form one group, so a cycle needs to match only one replica per node.
struct PodGroups: Sendable {
    struct Group: Sendable {
        /// A representative pod, which may have left the group since. Use it only for its namespace, its labels, its
        /// pod affinity and whether it is being deleted.
        let sample: PodInfo
        fileprivate(set) var count: Int
    }

    private(set) var all: [Group] = []

    mutating func add(_ pod: PodInfo) {
        if let index = position(of: pod) {
            all[index].count += 1
        } else {
            all.append(Group(sample: pod, count: 1))
        }
    }

    mutating func remove(_ pod: PodInfo) {
        guard let index = position(of: pod) else { return }
        all[index].count -= 1
        if all[index].count == 0 { all.remove(at: index) }
    }

    private func position(of pod: PodInfo) -> Int? {
        let metadata = pod.pod.metadata
        let labels = metadata.value["labels"]
        return all.indices.first { index in
            let other = all[index].sample.pod
            return other.metadata.value["labels"] == labels
                && other.metadata.namespace == metadata.namespace
                && other.metadata.isBeingDeleted == metadata.isBeingDeleted
                && other.spec.affinity == pod.pod.spec.affinity
        }
    }
}
