import API
import Client
import ContainerRuntime
import Machine
import Simulation
import TestSupport
import Testing

@testable import Kubelet

@Suite("Kubelet: environment and volumes", .contained)
struct VolumeAndEnvironmentTests {
    private let resources: Value = [
        "requests": ["cpu": "15m", "memory": "500Ki"], "limits": ["cpu": "100m", "memory": "8Mi"],
    ]

    private func field(_ name: String, _ path: String) -> Value {
        ["name": .string(name), "valueFrom": ["fieldRef": ["fieldPath": .string(path)]]]
    }

    private func resource(_ name: String, _ path: String, _ divisor: String) -> Value {
        [
            "name": .string(name),
            "valueFrom": [
                "resourceFieldRef": ["resource": .string(path), "divisor": .string(divisor)]
            ],
        ]
    }

    @Test("seven downward API variables have the expected values")
    func downwardEnvironment() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            try await fixture.create(
                "downward",
                [
                    "containers": [
                        [
                            "name": "main", "image": "busybox", "command": ["sleep", "9999"],
                            "resources": resources,
                            "env": [
                                field("POD_NAME", "metadata.name"),
                                field("POD_NAMESPACE", "metadata.namespace"),
                                field("POD_IP", "status.podIP"),
                                field("NODE_NAME", "spec.nodeName"),
                                field("SERVICE_ACCOUNT", "spec.serviceAccountName"),
                                resource("CONTAINER_CPU_REQUEST_MILLICORES", "requests.cpu", "1m"),
                                resource(
                                    "CONTAINER_MEMORY_LIMIT_KIBIBYTES", "limits.memory", "1Ki"),
                            ],
                        ]
                    ]
                ])
            try await fixture.wait(10)
            let text = try await fixture.exec("downward", ["env"])
            let lines = text.split(separator: "\n").map(String.init)
            #expect(
                lines.prefix(9) == [
                    "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                    "HOSTNAME=downward", "POD_NAME=downward", "POD_NAMESPACE=default",
                    "POD_IP=10.244.244.211", "NODE_NAME=server6-node2", "SERVICE_ACCOUNT=default",
                    "CONTAINER_CPU_REQUEST_MILLICORES=15", "CONTAINER_MEMORY_LIMIT_KIBIBYTES=8192",
                ])
            #expect(lines.contains("KUBERNETES_PORT_443_TCP=tcp://10.96.0.1:443"))
            #expect(lines.last == "HOME=/root")
        }
    }

    private func item(_ path: String, field: String) -> Value {
        ["path": .string(path), "fieldRef": ["fieldPath": .string(field)]]
    }

    private func item(_ path: String, resource: String, _ divisor: String) -> Value {
        [
            "path": .string(path),
            "resourceFieldRef": [
                "containerName": "main", "resource": .string(resource), "divisor": .string(divisor),
            ],
        ]
    }

    @Test("the files of a downward API volume have the expected sizes")
    func downwardVolume() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            try await fixture.create(
                "downward",
                metadata: [
                    "labels": ["foo": "bar"],
                    "annotations": ["key1": "value1", "key2": "multi\nline\nvalue\n"],
                ],
                [
                    "containers": [
                        [
                            "name": "main", "image": "busybox", "command": ["sleep", "9999"],
                            "resources": resources,
                            "volumeMounts": [["name": "downward", "mountPath": "/etc/downward"]],
                        ]
                    ],
                    "volumes": [
                        [
                            "name": "downward",
                            "downwardAPI": [
                                "items": [
                                    item("podName", field: "metadata.name"),
                                    item("podNamespace", field: "metadata.namespace"),
                                    item("labels", field: "metadata.labels"),
                                    item("annotations", field: "metadata.annotations"),
                                    item(
                                        "containerCpuRequestMilliCores", resource: "requests.cpu",
                                        "1m"),
                                    item(
                                        "containerMemoryLimitBytes", resource: "limits.memory", "1"),
                                ]
                            ],
                        ]
                    ],
                ])
            try await fixture.wait(10)
            var sizes: [Int] = []
            for name in [
                "annotations", "containerCpuRequestMilliCores", "containerMemoryLimitBytes",
                "labels", "podName", "podNamespace",
            ] {
                sizes.append(
                    try await fixture.exec("downward", ["cat", "/etc/downward/\(name)"]).utf8.count)
            }
            #expect(sizes == [337, 2, 7, 9, 8, 7])
            #expect(
                try await fixture.exec("downward", ["cat", "/etc/downward/labels"]) == "foo=\"bar\""
            )

            _ = try await fixture.client.patch(
                Pod.self, namespace: "default", name: "downward", type: MediaType.mergePatch,
                ["metadata": ["labels": ["foo": "baz"]]])
            try await fixture.wait(2)
            #expect(
                try await fixture.exec("downward", ["cat", "/etc/downward/labels"]) == "foo=\"baz\""
            )
        }
    }

    @Test("a pod waits for a missing ConfigMap, and sees later changes to it")
    func configMap() throws {
        let fixture = try KubeletFixture()
        let path = "/api/v1/namespaces/default/configmaps/settings"
        try fixture.run {
            try await fixture.create(
                "reader",
                [
                    "containers": [
                        [
                            "name": "main", "image": "busybox", "command": ["sleep", "9999"],
                            "volumeMounts": [
                                ["name": "v", "mountPath": "/v"],
                                ["name": "v", "mountPath": "/frozen", "subPath": "a"],
                            ],
                        ]
                    ],
                    "volumes": [["name": "v", "configMap": ["name": "settings"]]],
                ])
            try await fixture.wait(5)
            let status = try #require(fixture.pod("reader")).status
            #expect(status.containerStatuses.first?.state.waiting?.reason == "ContainerCreating")
            #expect(
                fixture.api.events.contains(
                    "FailedMount: MountVolume.SetUp failed for volume \"v\" : configmap \"settings\" "
                        + "not found"))
            let settings: Value = [
                "metadata": ["name": "settings", "namespace": "default"], "data": ["a": "1"],
            ]
            fixture.api.put(settings, at: path, isNew: true)
            try await fixture.wait(130)
            #expect(try await fixture.exec("reader", ["cat", "/v/a"]) == "1")
            var changed = settings
            changed["data"]["a"] = "2"
            fixture.api.put(changed, at: path, isNew: false)
            try await fixture.wait(91)
            #expect(try await fixture.exec("reader", ["cat", "/v/a"]) == "2")
            #expect(try await fixture.exec("reader", ["cat", "/frozen"]) == "1")
        }
    }

    @Test("volumes have the owners, permissions and sizes that a real node gives them")
    func volumeModes() throws {
        let fixture = try KubeletFixture()
        let settings: Value = [
            "metadata": ["name": "settings", "namespace": "default"], "data": ["a": "1"],
        ]
        fixture.api.put(settings, at: "/api/v1/namespaces/default/configmaps/settings", isNew: true)
        try fixture.run {
            try await fixture.create(
                "reader",
                [
                    "securityContext": ["fsGroup": 2000],
                    "containers": [
                        [
                            "name": "main", "image": "busybox", "command": ["sleep", "9999"],
                            "volumeMounts": [
                                ["name": "settings", "mountPath": "/v/settings"],
                                ["name": "labels", "mountPath": "/v/labels"],
                                ["name": "disk", "mountPath": "/v/disk"],
                                ["name": "memory", "mountPath": "/v/memory"],
                            ],
                        ]
                    ],
                    "volumes": [
                        [
                            "name": "settings",
                            "configMap": ["name": "settings", "defaultMode": 0o400],
                        ],
                        [
                            "name": "labels",
                            "downwardAPI": ["items": [item("in/name", field: "metadata.name")]],
                        ],
                        ["name": "disk", "emptyDir": [:]],
                        ["name": "memory", "emptyDir": ["medium": "Memory"]],
                    ],
                ])
            try await fixture.wait(10)
            let listed = try await fixture.exec(
                "reader", ["ls", "-lnL", "/v", "/v/settings", "/v/labels"])
            let lines = listed.split(separator: "\n").map { $0.split(separator: " ") }
            #expect(
                lines.filter { $0.count > 3 }.map { "\($0[0]) \($0[3]) \($0[4]) \($0[8])" } == [
                    "drwxrwsrwx 2000 4096 disk", "drwxrwsrwt 2000 100 labels",
                    "drwxrwsrwt 2000 40 memory", "drwxrwsrwx 2000 4096 settings",
                    "drwxr-sr-x 2000 60 in", "-r--r----- 2000 1 a",
                ])
            // The file modes that `fsGroup` sets do not cause the volume to be rewritten.
            let version = try await fixture.exec("reader", ["ls", "-a", "/v/settings"])
            try await fixture.wait(200)
            #expect(version.contains("..20"))
            #expect(try await fixture.exec("reader", ["ls", "-a", "/v/settings"]) == version)
        }
    }

    @Test("a new subPath gets the volume's permissions; a subPath outside the volume is rejected")
    func subPath() throws {
        let fixture = try KubeletFixture()
        try fixture.host.makeDirectory("/srv", mode: 0o777)
        try fixture.host.link("/srv/out", to: "/etc")
        try fixture.run {
            try await fixture.create(
                "curious",
                [
                    "containers": [
                        [
                            "name": "main", "image": "busybox", "command": ["sleep", "9999"],
                            "volumeMounts": [
                                ["name": "v", "mountPath": "/new", "subPath": "new/one"],
                                ["name": "v", "mountPath": "/out", "subPath": "out"],
                            ],
                        ]
                    ],
                    "volumes": [["name": "v", "hostPath": ["path": "/srv"]]],
                ])
            try await fixture.wait(5)
            let state = try #require(fixture.pod("curious")?.status.containerStatuses.first).state
            #expect(try fixture.host.stat("/srv/new/one").mode & 0o777 == 0o777)
            #expect(state.waiting?.reason == "CreateContainerConfigError")
            // The message omits the cause, which could reveal the host's files.
            #expect(
                state.waiting?.message
                    == "failed to prepare subPath for volumeMount \"v\" of container \"main\"")
        }
    }

    @Test("a projected token is renewed after four fifths of its life")
    func token() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            try await fixture.create(
                "client",
                [
                    "containers": [
                        [
                            "name": "main", "image": "busybox", "command": ["sleep", "99999"],
                            "volumeMounts": [
                                ["name": "access", "mountPath": "/access", "readOnly": true]
                            ],
                        ]
                    ],
                    "volumes": [
                        [
                            "name": "access",
                            "projected": [
                                "sources": [
                                    [
                                        "serviceAccountToken": [
                                            "path": "token", "expirationSeconds": 3607,
                                        ]
                                    ]
                                ]
                            ],
                        ]
                    ],
                ])
            try await fixture.wait(2600)
            #expect(try await fixture.exec("client", ["cat", "/access/token"]) == "token-1")
            try await fixture.wait(500)
            #expect(try await fixture.exec("client", ["cat", "/access/token"]) == "token-2")
        }
    }

    @Test("references in variables and arguments are expanded as upstream does")
    func expansion() {
        let values = ["A": "1", "B": "two"]
        let cases = [
            ("$(A)", "1"), ("x$(A)y$(B)", "x1ytwo"), ("$$(A)", "$(A)"), ("$(C)", "$(C)"),
            ("$A", "$A"),
            ("$(A", "$(A"), ("$", "$"), ("$$", "$"), ("$()", "$()"), ("$$$(A)", "$1"),
        ]
        for (text, expanded) in cases {
            #expect(VariableExpansion.expand(text) { values[$0] } == expanded, "\(text)")
        }
    }

    private func downwardSpec(_ paths: [String]) -> Value {
        let items = paths.map { path -> Value in
            ["path": .string(path), "fieldRef": ["fieldPath": "metadata.name"]]
        }
        let container: Value = [
            "name": "main", "image": "busybox", "command": ["sleep", "9999"],
            "volumeMounts": [["name": "info", "mountPath": "/info"]],
        ]
        return [
            "containers": [container],
            "volumes": [["name": "info", "downwardAPI": ["items": .array(items)]]],
        ]
    }

    @Test("a running pod's volumes, /proc and cgroup are not built until they are first used")
    func unusedFiles() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            try await fixture.create("web", downwardSpec(["name"]))
            try await fixture.wait(300)
            let id = try #require(fixture.runtime.containers(ofPod: nil).first?.id)
            let files = try #require(fixture.runtime.mainProcess(of: id)?.process.machine.files)
            // These two mounts belong to the node, and all of its containers share them.
            #expect(files.mounts.filter { !$0.source.isUnused }.map(\.path) == ["/dev", "/sys"])
            #expect(files.text("/info/name") == "web" && files.text("/etc/hostname") == "web\n")
            #expect(
                try files.stat("/info/name").modified.duration(to: fixture.simulation.now)
                    > .seconds(290))
        }
    }

    @Test(
        "a volume that cannot be written keeps its pod from starting",
        arguments: [["a", "a/b"], ["."], [String(repeating: "a", count: 256)]])
    func unwritableVolume(paths: [String]) throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            try await fixture.create("web", downwardSpec(paths))
            try await fixture.wait(30)
            #expect(fixture.pod("web")?.status.phase == "Pending")
        }
    }
}
