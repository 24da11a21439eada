import API
import Encoding
import Session
import Simulation

/// Drafts goals for a step that changes network policies. The goals check which connections work,
/// not how the policies are written.
extension GoalDrafter {
    /// Tests which connections the step's network policies allow. Nil if the step has changed no
    /// NetworkPolicy.
    var networkSurvey: NetworkSurvey? {
        let policies = histories.filter { $0[0].subject.kind == "NetworkPolicy" }.flatMap {
            writes in
            // Include each policy's old version, to test the connections that the step no longer
            // restricts.
            [writes[writes.count - 1].stored, writes[0].old as? Value].compactMap(\.self)
        }.map { NetworkPolicy($0) }
        if policies.isEmpty { return nil }
        let workloads = labWorkloads
        let neighbours = policies.map(\.metadata.namespace).distinct
            .flatMap { cluster.cachedObjects(called: "networkpolicies", in: $0) }
            .map { NetworkPolicy($0) }
        let selectors = (policies + neighbours).flatMap { policy in
            [policy.podSelector]
                + (policy.ingress + policy.egress).flatMap(\.peers).compactMap(\.podSelector)
        }.filter { !$0.isEmpty }
        let pods = workloads.map { workload, labels, _ in
            let home = Connections.Home.namespace(workload.namespace)
            // If neither the task nor a policy refers to the workload, test a hypothetical pod with
            // its labels. The goal then works even if the learner has not created that workload.
            let isInvolved = task.has(workload.name) || selectors.contains { $0.matches(labels) }
            return PolicyPeers.Pod(
                peer: isInvolved ? .workload(workload) : .newPod(labels: labels, in: home),
                labels: labels, home: home)
        }
        return NetworkSurvey(
            of: policies,
            peers: PolicyPeers(
                for: policies, workloads: pods,
                namespaces: cluster.cachedObjects(called: "namespaces")),
            containerPorts: workloads.flatMap(\.containers).flatMap { $0.list("ports") },
            probe: ConnectionProbe(cluster)
        )
    }

    /// Returns the connection goals in `goals`, with each workload replaced by a hypothetical pod that has
    /// the teacher's labels. A correct policy meets these goals even if the learner's workload lacks a label.
    func connectionSubstitutes(for goals: [DraftGoal]) -> [DraftGoal] {
        func replaced(_ peer: Connections.Peer) -> Connections.Peer {
            guard
                let (workload, labels, _) = labWorkloads.first(where: {
                    [.workload($0.workload), .foreignCopy(of: $0.workload)].contains(peer)
                })
            else { return peer }
            return .newPod(
                labels: labels,
                in: peer == .workload(workload)
                    ? .namespace(workload.namespace) : .newNamespace(labels: [:]))
        }
        return goals.compactMap { goal in
            guard case .connections(let all)? = goal.state?.test else { return nil }
            var goal = goal
            goal.state?.test = .connections(
                Connections(
                    from: all.sources.map(replaced), to: all.targets.map(replaced), on: all.ports,
                    areAllowed: all.areAllowed))
            return goal
        }
    }

    /// The workloads that the teacher has created so far and that still exist, with their pods' labels and containers.
    private var labWorkloads:
        [(workload: Connections.Workload, labels: [String: String], containers: [Value])]
    {
        written.compactMap { subject in
            let kind = subject.kind.lowercased()
            guard Connections.Workload.kinds.contains(kind),
                let object = cluster.cachedObject(subject),
                object["metadata"]["ownerReferences"] == nil,
                object["metadata"]["deletionTimestamp"] == nil
            else { return nil }
            let workload = Connections.Workload(
                kind: kind, name: subject.name, namespace: subject.namespace)
            let pod = object["spec"]["template"] ?? object
            let labels = (pod["metadata"]["labels"].stringMap ?? [:]).filter {
                !$0.key.hasSuffix("controller-uid")
            }
            return (workload, labels, pod["spec"]?.list("containers") ?? [])
        }
    }
}
