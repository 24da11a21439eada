package import API
import Kinds

/// The objects that the API server in a kubeadm cluster creates at startup if they are missing.
///
/// They have no uid, resourceVersion or timestamp yet. The registry creates them in this order,
/// like any new object, and skips those that already exist.
package enum BootstrapPolicy {
    /// All bootstrap objects. Namespaces come first, because other objects are created in them.
    package static let objects: [Value] =
        namespaces + priorityClasses + roles + FlowControlData.objects

    /// The API server component that creates `object`, as named in `managedFields`.
    static func manager(of object: Value) -> String {
        object["apiVersion"].string?.hasPrefix("flowcontrol.") == true
            ? FlowControlData.manager : "kube-apiserver"
    }

    /// The four namespaces that every cluster has, `kube-system` first.
    package static let namespaces: [Value] =
        ["kube-system", "kube-public", "kube-node-lease", "default"].map { name in
            [
                "kind": "Namespace", "apiVersion": "v1",
                "metadata": [
                    "name": .string(name), "labels": ["kubernetes.io/metadata.name": .string(name)],
                ],
                "spec": [:], "status": ["phase": "Active"],
            ]
        }

    /// The RBAC objects: first the API server's defaults, then those that kubeadm adds.
    package static let roles: [Value] =
        BootstrapPolicyParser.parse(BootstrapRBACData.text.description, marksDefaults: true)
        + BootstrapPolicyParser.parse(KubeadmPolicyData.text, marksDefaults: false)

    private static let priorityClasses: [Value] = [
        priorityClass(
            "system-node-critical",
            "Used for system critical pods that must not be moved from their current node."),
        priorityClass(
            "system-cluster-critical",
            "Used for system critical pods that must run in the cluster, but can be moved to "
                + "another node if necessary."),
    ]

    private static func priorityClass(_ name: String, _ text: String) -> Value {
        [
            "kind": "PriorityClass", "apiVersion": "scheduling.k8s.io/v1",
            "metadata": ["name": .string(name), "generation": 1],
            "value": .int(Int64(SystemPriorities.byName[name] ?? 0)), "description": .string(text),
            "preemptionPolicy": "PreemptLowerPriority",
        ]
    }
}
