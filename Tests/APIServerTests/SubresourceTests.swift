import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Subresources", .contained)
struct SubresourceTests {
    private static let pods = "/api/v1/namespaces/default/pods"

    private func pod(_ name: String, requests: Value = ["cpu": "1"]) -> Value {
        [
            "metadata": ["name": .string(name), "labels": ["app": .string(name)]],
            "spec": [
                "containers": [
                    ["name": "c", "image": "i", "resources": ["requests": requests]]
                ]
            ],
        ]
    }

    @Test("an ephemeral container cannot be removed, and its subresource changes nothing else")
    func ephemeral() throws {
        try TestServer().run { server in
            try await server.create(Self.pods, pod("p"))
            let path = Self.pods + "/p/ephemeralcontainers"
            let debugger: Value = ["name": "debug", "image": "busybox"]
            let added = try await server.value(
                "PATCH", path,
                [
                    "metadata": ["labels": ["app": "other"]],
                    "spec": ["ephemeralContainers": [debugger]],
                ], contentType: MediaType.strategicMergePatch)
            #expect(added["kind"].string == "Pod")
            let item = added["spec"]["ephemeralContainers"].array?.first
            #expect(item["imagePullPolicy"].string == "Always")
            #expect(added["metadata"]["labels"]["app"].string == "p")
            #expect(added["metadata"]["generation"].int == 2)
            #expect(try await server.get(path) == added)
            let taken = try await server.failure(
                "PATCH", path, ["spec": ["ephemeralContainers": .null]],
                contentType: MediaType.mergePatch)
            #expect(
                taken?.message
                    == "Pod \"p\" is invalid: spec.ephemeralContainers: Forbidden: existing "
                    + "ephemeral containers \"debug\" may not be removed\n")
            let twice = try await server.failure(
                "PATCH", path,
                [
                    "spec": [
                        "ephemeralContainers": [
                            ["name": "c", "image": "i", "targetContainerName": "x"]
                        ]
                    ]
                ], contentType: MediaType.strategicMergePatch)
            let problems = twice?.details?.causes.map { "\($0.field ?? ""): \($0.message)" }
            #expect(
                problems == [
                    "spec.ephemeralContainers[0].name: Duplicate value: \"c\"",
                    "spec.ephemeralContainers[0].targetContainerName: Not found: \"x\"",
                ])
            var early = pod("early")
            early["spec"]["ephemeralContainers"] = [debugger]
            let refused = try await server.failure("POST", Self.pods, early)
            #expect(
                refused?.message
                    == "Pod \"early\" is invalid: spec.ephemeralContainers: Forbidden: cannot be "
                    + "set on create")
        }
    }

    @Test("resize changes CPU and memory, but not the pod's QoS class or its image")
    func resize() throws {
        try TestServer().run { server in
            try await server.create(Self.pods, pod("p"))
            let path = Self.pods + "/p/resize"
            func patch(_ container: Value) -> Value {
                ["spec": ["containers": [container]]]
            }
            let strategic = MediaType.strategicMergePatch
            let grown = try await server.value(
                "PATCH", path,
                patch(["name": "c", "image": "other", "resources": ["requests": ["cpu": "2"]]]),
                contentType: strategic)
            let container = grown["spec"]["containers"].array?.first
            #expect(container["resources"]["requests"]["cpu"].string == "2")
            #expect(container["image"].string == "i")
            let guaranteed = try await server.failure(
                "PATCH", path,
                patch([
                    "name": "c",
                    "resources": [
                        "requests": ["cpu": "1", "memory": "1Gi"],
                        "limits": ["cpu": "1", "memory": "1Gi"],
                    ],
                ]), contentType: strategic)
            #expect(
                guaranteed?.details?.causes.map(\.message) == [
                    "Invalid value: \"Burstable\": Pod QOS Class may not change as a result of "
                        + "resizing"
                ])
            let direct = try await server.failure(
                "PATCH", Self.pods + "/p",
                patch(["name": "c", "resources": ["requests": ["cpu": "3"]]]),
                contentType: strategic)
            #expect(direct?.code == 422)
        }
    }

    @Test("component statuses are listed with a warning")
    func components() throws {
        try TestServer().run { server in
            let answer = await server.curl("GET", "/api/v1/componentstatuses?pretty=false")
            #expect(answer.headers["Warning"]?.contains("v1 ComponentStatus is deprecated") == true)
            let list = try JSONParser.parse(answer.text)
            #expect(
                list["items"].array?.compactMap { $0["metadata"]["name"].string }
                    == ["etcd-0", "scheduler", "controller-manager"])
            let one = try await server.get("/api/v1/componentstatuses/scheduler")
            // No scheduler runs beside this server.
            #expect(one["conditions"].array?.first?["status"].string == "False")
            #expect(
                try await server.failure("GET", "/api/v1/componentstatuses/x")?.message
                    == "componentstatuses \"x\" not found")
        }
    }

    @Test("autoscaling/v1 and autoscaling/v2 serve the same autoscaler object")
    func autoscaler() throws {
        try TestServer().run { server in
            let path = "/namespaces/default/horizontalpodautoscalers"
            let target: Value = ["kind": "Deployment", "name": "d", "apiVersion": "apps/v1"]
            let old = try await server.create(
                "/apis/autoscaling/v1" + path,
                [
                    "metadata": ["name": "a"],
                    "spec": [
                        "scaleTargetRef": target, "maxReplicas": 3,
                        "targetCPUUtilizationPercentage": 50,
                    ],
                ])
            #expect(old["spec"]["targetCPUUtilizationPercentage"].int == 50)
            let new = try await server.get("/apis/autoscaling/v2" + path + "/a")
            let metric = new["spec"]["metrics"].array?.first
            #expect(metric["resource"]["target"]["averageUtilization"].int == 50)
            let memory: Value = [
                "type": "Resource",
                "resource": [
                    "name": "memory", "target": ["type": "AverageValue", "averageValue": "1Gi"],
                ],
            ]
            _ = try await server.value(
                "PATCH", "/apis/autoscaling/v2" + path + "/a",
                ["spec": ["metrics": [metric ?? .null, memory]]],
                contentType: MediaType.mergePatch)
            let both = try await server.get("/apis/autoscaling/v1" + path + "/a")
            #expect(
                both["metadata"]["annotations"]["autoscaling.alpha.kubernetes.io/metrics"].string
                    == #"[{"type":"Resource","resource":{"name":"memory","targetAverageValue":"1Gi"}}]"#
            )
            // The response to a write is converted back from the other version's fields.
            var seen = both
            seen["metadata"]["annotations"] = [
                "autoscaling.alpha.kubernetes.io/behavior":
                    #"{"ScaleUp":{"SelectPolicy":"Max","Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":15}]}}"#
            ]
            seen = try await server.value(
                "PUT", "/apis/autoscaling/v1" + path + "/a?dryRun=All", seen)
            #expect(
                seen["metadata"]["annotations"]["autoscaling.alpha.kubernetes.io/behavior"].string?
                    .hasPrefix(#"{"ScaleUp":{"StabilizationWindowSeconds":0,"SelectPolicy":"Max","#)
                    == true)
            _ = try await server.value("PUT", "/apis/autoscaling/v1" + path + "/a", both)
            let again = try await server.get("/apis/autoscaling/v2" + path + "/a")
            #expect(again["spec"]["metrics"].array == [metric ?? .null, memory])
            #expect(again["metadata"]["annotations"] == nil)
        }
    }

    @Test("a LocalSubjectAccessReview can only ask about its own namespace")
    func localReview() throws {
        try TestServer().run { server in
            let failure = try await server.failure(
                "POST",
                "/apis/authorization.k8s.io/v1/namespaces/default/localsubjectaccessreviews",
                [
                    "spec": [
                        "user": "u",
                        "resourceAttributes": [
                            "verb": "get", "resource": "pods", "namespace": "other",
                        ],
                    ]
                ])
            #expect(
                failure?.details?.causes.map(\.message) == [
                    "Invalid value: \"other\": must match metadata.namespace"
                ])
        }
    }

    @Test(
        "a review must name exactly one action, and a user or group",
        arguments: [
            ([:], ["spec.resourceAttributes", "spec.user"]),
            (["user": "a"], ["spec.resourceAttributes"]),
            (
                ["groups": ["a"], "resourceAttributes": [:], "nonResourceAttributes": [:]],
                ["spec.nonResourceAttributes"]
            ),
            (
                ["user": "a", "resourceAttributes": ["fieldSelector": [:]]],
                ["spec.resourceAttributes.fieldSelector.requirements"]
            ),
        ] as [(Value, [String])])
    func reviewProblems(spec: Value, fields: [String]) throws {
        try TestServer().run { server in
            let failure = try await server.failure(
                "POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", ["spec": spec])
            #expect(failure?.code == 422)
            #expect(failure?.details?.causes.compactMap(\.field) == fields)
        }
    }

    @Test("a SelfSubjectRulesReview must name a namespace")
    func rulesWithoutNamespace() throws {
        try TestServer().run { server in
            let failure = try await server.failure(
                "POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", ["spec": [:]])
            #expect(failure?.code == 400)
            #expect(failure?.message == "no namespace on request")
        }
    }

    @Test("`continue` with a resourceVersion is rejected; metadata-only list items have a kind")
    func lists() throws {
        try TestServer().run { server in
            for name in ["a", "b"] { try await server.create(configMaps, configMap(name)) }
            let page = try await server.get(configMaps + "?limit=1")
            let token = page["metadata"]["continue"].string ?? ""
            #expect(
                try await server.failure(
                    "GET", configMaps + "?continue=\(token)&resourceVersion=5")?.message
                    == "specifying resource version is not allowed when using continue")
            let answer = await server.curl(
                "GET", configMaps,
                headers: [
                    (
                        "Accept",
                        "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
                    )
                ])
            let list = try JSONParser.parse(answer.text)
            #expect(
                list["items"].array?.allSatisfy { $0["kind"].string == "PartialObjectMetadata" }
                    == true)
        }
    }

    @Test("each served API group has an APIService, and a custom one only while its CRD exists")
    func apiServices() throws {
        try TestServer().run { server in
            let path = "/apis/apiregistration.k8s.io/v1/apiservices"
            let names = try await server.get(path)["items"].array?
                .compactMap { $0["metadata"]["name"].string }
            #expect(names?.count == 21)
            let core = try await server.get(path + "/v1.")
            #expect(core["status"]["conditions"].array?.first?["reason"].string == "Local")
            let definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
            try await server.create(
                definitions,
                [
                    "metadata": ["name": "foos.example.com"],
                    "spec": [
                        "group": "example.com", "scope": "Namespaced",
                        "names": ["plural": "foos", "kind": "Foo"],
                        "versions": [
                            [
                                "name": "v1", "served": true, "storage": true,
                                "schema": ["openAPIV3Schema": ["type": "object"]],
                            ]
                        ],
                    ],
                ])
            try await server.simulation.sleep(for: .seconds(2))
            let custom = try await server.get(path + "/v1.example.com")
            #expect(custom["spec"]["groupPriorityMinimum"].int == 1000)
            _ = try await server.value("DELETE", definitions + "/foos.example.com")
            try await server.simulation.sleep(for: .seconds(20))
            #expect(try await server.failure("GET", path + "/v1.example.com")?.code == 404)
            let range = try await server.get("/apis/networking.k8s.io/v1/servicecidrs/kubernetes")
            #expect(range["status"]["conditions"].array?.first?["type"].string == "Ready")
        }
    }

    /// Maps each kind that has a status to its URL path and a sample object.
    private static let objects: [String: (path: String, object: Value)] = [
        "Service": (
            "/api/v1/namespaces/default/services",
            ["metadata": ["name": "x"], "spec": ["ports": [["port": 80]]]]
        ),
        "Namespace": ("/api/v1/namespaces", ["metadata": ["name": "x"]]),
        "Node": ("/api/v1/nodes", ["metadata": ["name": "x"]]),
        "ResourceQuota": (
            "/api/v1/namespaces/default/resourcequotas", ["metadata": ["name": "x"]]
        ),
        "PersistentVolumeClaim": (
            "/api/v1/namespaces/default/persistentvolumeclaims",
            [
                "metadata": ["name": "x"],
                "spec": [
                    "accessModes": ["ReadWriteOnce"], "resources": ["requests": ["storage": "1Gi"]],
                ],
            ]
        ),
        "Deployment": (
            "/apis/apps/v1/namespaces/default/deployments",
            [
                "metadata": ["name": "x"],
                "spec": [
                    "selector": ["matchLabels": ["a": "b"]],
                    "template": [
                        "metadata": ["labels": ["a": "b"]],
                        "spec": ["containers": [["name": "c", "image": "i"]]],
                    ],
                ],
            ]
        ),
        "VolumeAttachment": (
            "/apis/storage.k8s.io/v1/volumeattachments",
            [
                "metadata": ["name": "x"],
                "spec": [
                    "attacher": "a.b", "nodeName": "n", "source": ["persistentVolumeName": "v"],
                ],
            ]
        ),
    ]

    @Test(
        "for most kinds, a status update can also change the metadata that clients set",
        arguments: [
            ("Service", ["annotations", "labels"]), ("Deployment", ["annotations"]),
            ("VolumeAttachment", []),
        ])
    func metadataWithStatus(kind: String, changed: [String]) throws {
        let (path, object) = try #require(Self.objects[kind])
        try TestServer().run { server in
            try await server.create(path, object)
            let patched = try await server.value(
                "PATCH", path + "/x/status",
                ["metadata": ["annotations": ["a": "b"], "labels": ["a": "b"]]],
                contentType: MediaType.mergePatch)
            #expect(
                ["annotations", "labels"].filter { patched["metadata"][$0] != nil } == changed)
        }
    }

    @Test(
        "an invalid status update is rejected",
        arguments: [
            (
                "Service", ["loadBalancer": ["ingress": [["ip": "10.1.1.1"]]]],
                "status.loadBalancer.ingress: Forbidden: may only be used when `spec.type` is "
                    + "'LoadBalancer'"
            ),
            (
                "Namespace", ["phase": "Terminating"],
                "status.Phase: Invalid value: \"Terminating\": may only be 'Active' if "
                    + "`deletionTimestamp` is empty"
            ),
            (
                "Node",
                [
                    "addresses": [
                        ["type": "Hostname", "address": "a"], ["type": "Hostname", "address": "a"],
                    ]
                ],
                "status.addresses[1]: Duplicate value: {\"Type\":\"Hostname\",\"Address\":\"a\"}"
            ),
            (
                "ResourceQuota", ["used": ["pods": "500m"]],
                "status.used[pods]: Invalid value: \"500m\": must be an integer"
            ),
            (
                "PersistentVolumeClaim", ["allocatedResources": ["cpu": "1"]],
                "status.allocatedResources: Unsupported value: \"cpu\": supported values: \"storage\""
            ),
        ] as [(String, Value, String)])
    func wrongStatus(kind: String, status: Value, problem: String) throws {
        let (path, object) = try #require(Self.objects[kind])
        try TestServer().run { server in
            try await server.create(path, object)
            let failure = try await server.failure(
                "PATCH", path + "/x/status", ["status": status], contentType: MediaType.mergePatch)
            #expect(failure?.message.hasSuffix("is invalid: " + problem) == true)
        }
    }
}
