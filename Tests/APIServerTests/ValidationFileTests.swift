import API
import TestSupport
import Testing

@testable import APIServer

/// Checks the invalid objects and the expected messages in `testdata/*.txt`.
///
/// Each case is a verb followed by YAML. The verb names a valid object in `objects` or `parts`, and the YAML is merged
/// into that object. `A => B` creates an object from A and then updates it with B. `A ~> B` creates it from A and then
/// writes B as its status.
@Suite("Validation, from data files", .contained)
struct ValidationFileTests {
    /// Whole objects.
    private static let objects: [String: Value] = [
        "Pod": [
            "apiVersion": "v1", "kind": "Pod", "metadata": ["name": "p"],
            "spec": ["containers": [["name": "c", "image": "i"]]],
        ],
        "Service": [
            "apiVersion": "v1", "kind": "Service", "metadata": ["name": "s"],
            "spec": ["ports": [["port": 80]]],
        ],
        "PersistentVolumeClaim": [
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": ["name": "c"],
            "spec": [
                "accessModes": ["ReadWriteOnce"], "resources": ["requests": ["storage": "1Gi"]],
            ],
        ],
        "PersistentVolume": [
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": ["name": "v"],
            "spec": [
                "accessModes": ["ReadWriteOnce"], "capacity": ["storage": "1Gi"],
                "hostPath": ["path": "/data"],
            ],
        ],
        "Deployment": workload("Deployment"), "DaemonSet": workload("DaemonSet"),
        "StatefulSet": workload("StatefulSet"), "ReplicaSet": workload("ReplicaSet"),
        "Job": [
            "apiVersion": "batch/v1", "kind": "Job", "metadata": ["name": "j"],
            "spec": [
                "template": [
                    "spec": [
                        "restartPolicy": "Never", "containers": [["name": "c", "image": "i"]],
                    ]
                ]
            ],
        ],
        "HorizontalPodAutoscaler": [
            "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
            "metadata": ["name": "h"],
            "spec": [
                "maxReplicas": 3,
                "scaleTargetRef": ["apiVersion": "apps/v1", "kind": "Deployment", "name": "d"],
            ],
        ],
        "CustomResourceDefinition": definition(["type": "object"]),
    ]

    private static func definition(_ schema: Value) -> Value {
        [
            "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": ["name": "sites.example.com"],
            "spec": [
                "group": "example.com", "scope": "Namespaced",
                "names": ["plural": "sites", "kind": "Site"],
                "versions": [
                    [
                        "name": "v1", "served": true, "storage": true,
                        "schema": ["openAPIV3Schema": schema],
                    ]
                ],
            ],
        ]
    }

    /// The API version of each kind that test cases write out in full.
    private static let versions: [String: String] = [
        "Ingress": "networking.k8s.io/v1", "IngressClass": "networking.k8s.io/v1",
        "NetworkPolicy": "networking.k8s.io/v1", "ServiceCIDR": "networking.k8s.io/v1",
        "IPAddress": "networking.k8s.io/v1", "EndpointSlice": "discovery.k8s.io/v1",
        "Endpoints": "v1", "ResourceClaim": "resource.k8s.io/v1", "Node": "v1",
        "ResourceClaimTemplate": "resource.k8s.io/v1", "DeviceClass": "resource.k8s.io/v1",
        "ResourceSlice": "resource.k8s.io/v1", "PodDisruptionBudget": "policy/v1",
        "StorageClass": "storage.k8s.io/v1", "CSINode": "storage.k8s.io/v1",
        "VolumeAttachment": "storage.k8s.io/v1", "LimitRange": "v1",
        "CronJob": "batch/v1", "ControllerRevision": "apps/v1",
        "CSIDriver": "storage.k8s.io/v1", "FlowSchema": "flowcontrol.apiserver.k8s.io/v1",
        "ValidatingAdmissionPolicy": "admissionregistration.k8s.io/v1",
        "ValidatingWebhookConfiguration": "admissionregistration.k8s.io/v1",
        "Event": "events.k8s.io/v1",
    ]

    private static func workload(_ kind: String) -> Value {
        [
            "apiVersion": "apps/v1", "kind": .string(kind), "metadata": ["name": "w"],
            "spec": [
                "selector": ["matchLabels": ["a": "b"]],
                "template": [
                    "metadata": ["labels": ["a": "b"]],
                    "spec": ["containers": [["name": "c", "image": "i"]]],
                ],
            ],
        ]
    }

    private static func object(_ verb: String, _ change: Value) throws -> Value {
        switch verb {
        case "container":
            var pod = try #require(objects["Pod"])
            pod["spec"]["containers"] = [laid(change, over: ["name": "c", "image": "i"])]
            return pod
        case "volume":
            var pod = try #require(objects["Pod"])
            pod["spec"]["volumes"] = [laid(change, over: ["name": "v"])]
            return pod
        case "schema": return definition(laid(change, over: ["type": "object"]))
        case "field": return definition(["type": "object", "properties": ["f": change]])
        default:
            let version = versions[verb] ?? ""
            let base =
                objects[verb] ?? [
                    "apiVersion": .string(version), "kind": .string(verb),
                    "metadata": ["name": "x"],
                ]
            return laid(change, over: base)
        }
    }

    /// Merges `change` over `base`. Fields replace those of the same name, and `null` removes a field.
    private static func laid(_ change: Value, over base: Value) -> Value {
        guard let members = change.object, var result = base.object else { return change }
        for member in members {
            result[member.name] =
                member.value == .null
                ? nil : result[member.name].map { laid(member.value, over: $0) } ?? member.value
        }
        return .object(result)
    }

    private static func answer(_ line: String) throws -> String {
        let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
        let isReport = parts[1].contains(" ~> ")
        let sides = parts[1].split(separator: isReport ? " ~> " : " => ").map(String.init)
        let changes = try sides.map { try YAMLParser.parse($0) }
        let draft = try Draft(object(parts[0], changes[0]))
        var found = draft.errors.map(\.description)
        if changes.count > 1 {
            try #require(found.isEmpty, "\(line)")
            let change: Value = isReport ? ["status": changes[1]] : changes[1]
            found = try draft.problems(subresource: isReport ? "status" : "") {
                $0 = laid(change, over: $0)
            }
        }
        return found.isEmpty
            ? "ok"
            : found.map { $0.hasSuffix("\n") ? String($0.dropLast()) : $0 }.joined(separator: "\n")
    }

    @Test(
        "invalid objects are rejected with upstream's wording",
        arguments: [
            "containers", "pods", "volumes", "services", "networking", "workloads", "storage",
            "devices", "cluster", "definitions",
        ])
    func file(name: String) throws { try DataFile("\(name).txt").check(Self.answer) }

    @Test("settings that are probably mistakes are accepted with a warning")
    func warnings() throws {
        try DataFile("warnings.txt").check { line in
            let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
            let draft = try Draft(Self.object(parts[0], try YAMLParser.parse(parts[1])))
            try #require(draft.errors.isEmpty, "\(line)")
            return draft.warnings.joined(separator: "\n")
        }
    }
}
