package import API
import Cluster
import Diagnosis
import Encoding
import Machine
import Phrases
import Simulation

/// Checks the states that describe an object's behaviour: `works`, `selects` and `rolls out`.
extension ConditionChecker {
    /// How long a container must have run before its workload is in the state `works`. By then, a
    /// failing liveness probe with typical settings would have restarted the container.
    private static let provenUptime = Duration.seconds(90)

    private var reader: ClusterReader { ClusterReader(cluster) }

    /// Returns why the workload or Service `item` does not work; nil if it does.
    func fault(of item: Item) -> Phrase? {
        if item.kind == .service { return Examiner(reader).whyUnanswered(item) }
        let wanted =
            item.kind == .daemonSet
            ? item.count("desiredNumberScheduled") : item.spec["replicas"].int ?? 1
        let pods = pods(of: item).filter { Pod($0.value).isActive }
        let steady = pods.count(where: isSteady)
        let updated = item.kind == .daemonSet ? "updatedNumberScheduled" : "updatedReplicas"
        let isUpdated =
            [.pod, .replicaSet, .replicationController].contains(item.kind)
            || item.spec["updateStrategy"]["type"] == "OnDelete" || item.count(updated) == wanted
        if steady == wanted, pods.count == wanted, isUpdated { return nil }
        return cause(about: item)
            ?? Phrase(
                "\(steady) of \(max(wanted, pods.count)) pods stay ready.",
                "\(max(wanted, pods.count)) 个 Pod 中有 \(steady) 个保持就绪。")
    }

    /// The cause that `why` names for `item`.
    func cause(about item: Item) -> Phrase? {
        let conclusion = Examiner(reader).conclusion(about: item.subject)
        return conclusion.namesCause ? conclusion.cause : nil
    }

    private func pods(of item: Item) -> [Item] {
        if item.kind == .pod { return [item] }
        let owners = item.kind == .deployment ? reader.items(.replicaSet, ownedBy: item) : [item]
        return owners.flatMap { reader.items(.pod, ownedBy: $0) }
    }

    private func isSteady(_ pod: Item) -> Bool {
        Pod(pod.value).isReady
            && pod.status.list("containerStatuses").allSatisfy { status in
                guard let text = status["state"]["running"]["startedAt"].string,
                    let start = CivilTime(rfc3339: text)?.instant
                else { return status["state"]["terminated"]["exitCode"] == 0 }
                return start.duration(to: machine.simulation.now) >= Self.provenUptime
            }
    }

    /// Returns why the selector of `object` does not match the pods of the workload; nil if it does.
    func mismatch(of object: Value, withKind kind: String, name: String) -> Phrase? {
        let namespace = object["metadata"]["namespace"].string ?? ""
        let workload = ResourceCatalog.shared.resource(called: kind).flatMap {
            cluster.cachedObject($0, namespace: namespace, name: name)
        }
        guard let workload else {
            return Phrase("there is no \(kind)/\(name)", "\(kind)/\(name) 不存在")
        }
        let labels = (workload["spec"]["template"] ?? workload)["metadata"]["labels"] ?? [:]
        let selector = object["spec"]["selector"] ?? [:]
        if LabelSelector(inSpecOf: object).map({ $0.matches(labels.stringMap ?? [:]) }) == true {
            return nil
        }
        let own = Setting.flowStyle(selector)
        let theirs = Setting.flowStyle(labels)
        return Phrase(
            "its selector is `\(own)`, and these pods have the labels `\(theirs)`",
            "它的选择器是 `\(own)`，而这些 Pod 的标签是 `\(theirs)`")
    }

    /// Returns the peak number of unavailable pods during the last rollout of `deployment`. Pods that were already
    /// unavailable when the rollout began are excluded.
    func mostUnavailable(inLastRolloutOf deployment: Value) -> Int {
        let versions = versions(of: deployment, sinceChangeAt: "{.spec.template}").reversed()
        func available(_ version: Value) -> Int { version["status"]["availableReplicas"].int ?? 0 }
        let rollout = versions.prefix { version in
            version["status"]["observedGeneration"] != version["metadata"]["generation"]
                || version["status"]["updatedReplicas"] != version["status"]["replicas"]
                || available(version) < version["spec"]["replicas"].int ?? 1
        }
        let before = rollout.first.map(available) ?? 0
        return rollout.map { min(before, $0["spec"]["replicas"].int ?? 1) - available($0) }
            .reduce(0, max)
    }
}

extension LabelSelector {
    /// The selector of a Service, a PodDisruptionBudget or a workload; nil if `object` has none.
    package init?(inSpecOf object: Value) {
        guard let selector = object["spec"]["selector"], selector != [:] else { return nil }
        let isNested = selector["matchLabels"] != nil || selector["matchExpressions"] != nil
        self = isNested ? Self(selector) : Self(matchLabels: selector.stringMap ?? [:])
    }
}

extension LearnerSession {
    var checker: ConditionChecker {
        ConditionChecker(cluster: cluster, machine: master, traffic: control.traffic)
    }
}
