import API
import Simulation

/// Generates fuzzing steps from a seed: unusual but mostly valid manifests of all workload kinds.
struct ManifestFuzz {
    enum Step {
        /// Create the object, or send a merge patch to it, or delete it.
        case request(method: String, path: String, body: Value)
        /// Let the cluster run without requests for a while.
        case rest(Duration)

        var description: String {
            switch self {
            case .rest(let duration): "rest \(duration.components.seconds) s"
            case .request(let method, let path, let body):
                "\(method) \(path) \(JSONWriter.text(body))"
            }
        }
    }

    private struct Kind: Sendable {
        var name: String
        var apiVersion: String
        var resource: String
        var isNamespaced = true
        var make: @Sendable (inout OddValues, _ name: String) -> Value
        /// Whether the generated value is the object's `spec`, and not its top-level fields.
        var hasSpec = true

        /// The API path of the kind's collection.
        var path: String {
            let root = apiVersion == "v1" ? "/api/v1" : "/apis/\(apiVersion)"
            return root + (isNamespaced ? "/namespaces/default/" : "/") + resource
        }
    }

    private var values: OddValues
    /// The paths and kinds of the objects that were created.
    private var made: [(path: String, kind: Int)] = []

    init(seed: UInt64) { values = OddValues(seed: seed) }

    private static let kinds: [Kind] = [
        Kind(name: "Pod", apiVersion: "v1", resource: "pods") { values, _ in
            values.podSpec(restarts: ["Always", "OnFailure", "Never"])
        },
        Kind(name: "ReplicationController", apiVersion: "v1", resource: "replicationcontrollers") {
            values, _ in values.replicationController()
        },
        Kind(name: "ReplicaSet", apiVersion: "apps/v1", resource: "replicasets") { values, _ in
            values.replicaSet()
        },
        Kind(name: "Deployment", apiVersion: "apps/v1", resource: "deployments") { values, _ in
            values.deployment()
        },
        Kind(name: "StatefulSet", apiVersion: "apps/v1", resource: "statefulsets") { values, _ in
            values.statefulSet()
        },
        Kind(name: "DaemonSet", apiVersion: "apps/v1", resource: "daemonsets") { values, _ in
            values.daemonSet()
        },
        Kind(name: "Job", apiVersion: "batch/v1", resource: "jobs") { values, _ in values.job() },
        Kind(name: "CronJob", apiVersion: "batch/v1", resource: "cronjobs") { values, _ in
            values.cronJob()
        },
        Kind(name: "Service", apiVersion: "v1", resource: "services") { values, _ in
            values.service()
        },
        Kind(name: "PersistentVolumeClaim", apiVersion: "v1", resource: "persistentvolumeclaims") {
            values, _ in values.claim()
        },
        Kind(
            name: "PersistentVolume", apiVersion: "v1", resource: "persistentvolumes",
            isNamespaced: false
        ) { values, _ in values.volumeSpec() },
        Kind(
            name: "PodDisruptionBudget", apiVersion: "policy/v1", resource: "poddisruptionbudgets"
        ) { values, _ in values.budget() },
        Kind(
            name: "HorizontalPodAutoscaler", apiVersion: "autoscaling/v2",
            resource: "horizontalpodautoscalers"
        ) { values, name in
            values.autoscaler(of: values.pick(["Deployment", "StatefulSet", "ReplicaSet"]), name)
        },
        Kind(name: "ResourceQuota", apiVersion: "v1", resource: "resourcequotas") { values, _ in
            values.quota()
        },
        Kind(name: "LimitRange", apiVersion: "v1", resource: "limitranges") { values, _ in
            values.limits()
        },
        Kind(name: "Lease", apiVersion: "coordination.k8s.io/v1", resource: "leases") {
            values, _ in values.lease()
        },
        Kind(
            name: "Event", apiVersion: "v1", resource: "events",
            make: { values, name in values.event(about: name) }, hasSpec: false),
        Kind(
            name: "ConfigMap", apiVersion: "v1", resource: "configmaps",
            make: { values, _ in ["data": ["key": values.time()]] }, hasSpec: false),
    ]

    /// The indices of kinds to draw from. Kinds that create pods are three times as likely.
    private static let choices = Array(0..<8) + Array(0..<8) + Array(0..<8) + Array(8..<kinds.count)

    mutating func next() -> Step {
        switch values.int(10) {
        case 0...4: create()
        case 5, 6: change()
        case 7: delete()
        default: .rest(.seconds(values.pick([1, 5, 20, 60])))
        }
    }

    private mutating func create() -> Step {
        let index = values.pick(Self.choices)
        let kind = Self.kinds[index]
        let name = "odd-\(values.int(4))"
        var object: Value = [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.name),
            "metadata": metadata(name),
        ]
        let content = kind.make(&values, name)
        if kind.hasSpec {
            object["spec"] = content
        } else {
            for member in content.object ?? Object() { object[member.name] = member.value }
        }
        made.append(("\(kind.path)/\(name)", index))
        return .request(method: "POST", path: kind.path, body: object)
    }

    private mutating func metadata(_ name: String) -> Value {
        var metadata: Value = ["name": .string(name), "labels": ["app": "odd"]]
        values.sometimes(8, &metadata, "annotations") { values in
            let number = values.pick(["9223372036854775807", "-9223372036854775808", "1", "x"])
            let names = [
                "deployment.kubernetes.io/revision", "deployment.kubernetes.io/max-replicas",
                "deployment.kubernetes.io/desired-replicas",
                "controller.kubernetes.io/pod-deletion-cost",
                "deprecated.daemonset.template.generation",
                "batch.kubernetes.io/job-completion-index",
                "batch.kubernetes.io/job-index-failure-count",
            ]
            return [values.pick(names): .string(number)]
        }
        values.sometimes(12, &metadata, "generation") { _ in .int(.max) }
        values.sometimes(12, &metadata, "finalizers") { _ in ["example.com/odd"] }
        return metadata
    }

    private mutating func change() -> Step {
        guard !made.isEmpty else { return create() }
        let target = values.pick(made)
        let fresh = Self.kinds[target.kind].make(&values, "odd-0")
        // Patch one field with the value from a newly generated object of the same kind.
        let members = fresh.object ?? Object()
        guard !members.isEmpty else { return create() }
        let member = members[values.int(members.count)]
        var patch: Value = [member.name: member.value]
        if Self.kinds[target.kind].hasSpec { patch = ["spec": patch] }
        values.sometimes(6, &patch, "metadata") { _ in ["finalizers": .null] }
        return .request(method: "PATCH", path: target.path, body: patch)
    }

    private mutating func delete() -> Step {
        guard !made.isEmpty else { return create() }
        var options: Value = ["apiVersion": "v1", "kind": "DeleteOptions"]
        values.sometimes(2, &options, "gracePeriodSeconds") {
            .int($0.pick([0, 1, -1, .max, .min, OddValues.largest]))
        }
        values.sometimes(2, &options, "propagationPolicy") {
            $0.pick(["Orphan", "Foreground", "Background"])
        }
        return .request(method: "DELETE", path: values.pick(made).path, body: options)
    }
}
