import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

/// Tests how claims and volumes are bound, and what is reported. The expected texts come from the recordings.
@Suite("persistent volumes and claims", .contained)
struct StorageTests {
    static func volume(
        _ name: String, size: String, _ members: Value = [:]
    ) -> PersistentVolume {
        var volume = PersistentVolume(namespace: "", name: name)
        volume.value["spec"] = [
            "capacity": ["storage": .string(size)], "accessModes": ["ReadWriteOnce"],
            "hostPath": ["path": .string("/tmp/" + name)],
        ]
        for (member, value) in members.object ?? Object() { volume.value["spec"][member] = value }
        return volume
    }

    static func claim(
        _ name: String, size: String, _ members: Value = [:]
    ) -> PersistentVolumeClaim {
        var claim = PersistentVolumeClaim(namespace: "default", name: name)
        claim.value["spec"] = [
            "accessModes": ["ReadWriteOnce"], "storageClassName": "",
            "resources": ["requests": ["storage": .string(size)]],
        ]
        for (member, value) in members.object ?? Object() { claim.value["spec"][member] = value }
        return claim
    }

    private static func consumer(_ name: String, of claim: String) -> Pod {
        var pod = Pod(namespace: "default", name: name)
        pod.value["spec"] = [
            "containers": [["name": "main", "image": "busybox"]],
            "volumes": [
                ["name": "data", "persistentVolumeClaim": ["claimName": .string(claim)]]
            ],
        ]
        return pod
    }

    private static func phases(_ cluster: TestCluster) async throws -> [String: String] {
        var phases: [String: String] = [:]
        for volume in try await cluster.admin.list(PersistentVolume.self).items {
            phases[volume.metadata.name] = volume.phase
        }
        for claim in try await cluster.admin.list(PersistentVolumeClaim.self).items {
            phases["claim " + claim.metadata.name] = claim.status.phase
        }
        return phases
    }

    private static func messages(_ cluster: TestCluster, of name: String) async throws -> [String] {
        try await cluster.admin.list(Event.self, namespace: "default").items
            .filter { $0.value["involvedObject"]["name"].string == name }
            .compactMap {
                "\($0.value["reason"].string ?? ""): \($0.value["message"].string ?? "")"
            }
    }

    @Test("an ephemeral volume gets a claim, which the pod owns")
    func ephemeral() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.simulation.sleep(for: .seconds(2))
            var pod = Self.consumer("p", of: "")
            pod.value["spec"]["volumes"] = [
                [
                    "name": "data",
                    "ephemeral": [
                        "volumeClaimTemplate": [
                            "metadata": ["labels": ["a": "b"]],
                            "spec": Self.claim("", size: "1Gi").value["spec"] ?? .null,
                        ]
                    ],
                ]
            ]
            try await cluster.admin.create(pod)
            let isMade = try await cluster.eventually {
                let claims = try await cluster.admin.list(
                    PersistentVolumeClaim.self, namespace: "default"
                ).items
                return claims.first?.metadata.name == "p-data"
                    && claims.first?.metadata.controller?.name == "p"
                    && claims.first?.metadata.labels == ["a": "b"]
            }
            #expect(isMade)
        }
    }

    @Test("a claim is bound to the smallest suitable volume, and both objects show the binding")
    func binding() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            for (name, size) in [("large", "5Gi"), ("b", "2Gi"), ("a", "2Gi"), ("small", "1Gi")] {
                try await cluster.admin.create(Self.volume(name, size: size))
            }
            try await cluster.admin.create(
                Self.volume("other", size: "2Gi", ["storageClassName": "other"]))
            _ = try await cluster.eventually { try await Self.phases(cluster)["a"] == "Available" }
            try await cluster.admin.create(Self.claim("c", size: "1500Mi"))
            let isBound = try await cluster.eventually {
                try await Self.phases(cluster)["claim c"] == "Bound"
            }
            #expect(isBound)
            let claim: PersistentVolumeClaim = try await cluster.admin.get(
                namespace: "default", name: "c")
            #expect(claim.spec.volumeName == "a")
            #expect(
                claim.metadata.annotations == [
                    "pv.kubernetes.io/bind-completed": "yes",
                    "pv.kubernetes.io/bound-by-controller": "yes",
                ])
            #expect(claim.status.value["capacity"] == ["storage": "2Gi"])
            #expect(claim.status.accessModes == ["ReadWriteOnce"])
            let volume: PersistentVolume = try await cluster.admin.get(name: "a")
            #expect(volume.phase == "Bound")
            #expect(volume.value["spec"]["claimRef"]["uid"].string == claim.metadata.uid)
            #expect(
                volume.metadata.annotations == ["pv.kubernetes.io/bound-by-controller": "yes"])
            #expect(volume.value["status"]["lastPhaseTransitionTime"].string != nil)
            // A status message from another component is kept.
            var remark = volume
            remark.value["status"]["message"] = "looked at"
            try await cluster.admin.updateStatus(remark)
            try await cluster.simulation.sleep(for: .seconds(2))
            let later: PersistentVolume = try await cluster.admin.get(name: "a")
            #expect(later.value["status"]["message"] == "looked at")
        }
    }

    @Test("after its claim is deleted, a Retain volume is kept and a Delete volume is removed")
    func reclaiming() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(Self.volume("kept", size: "1Gi"))
            try await cluster.admin.create(Self.claim("c", size: "1Gi"))
            _ = try await cluster.eventually {
                try await Self.phases(cluster)["claim c"] == "Bound"
            }
            try await cluster.admin.delete(
                PersistentVolumeClaim.self, namespace: "default", name: "c")
            let isReleased = try await cluster.eventually {
                try await Self.phases(cluster) == ["kept": "Released"]
            }
            #expect(isReleased)
            for name in ["c", "d"] {
                try await cluster.admin.create(Self.claim(name, size: "1Gi"))
            }
            try await cluster.simulation.sleep(for: .seconds(20))
            try await cluster.admin.delete(
                PersistentVolumeClaim.self, namespace: "default", name: "c")
            try await cluster.simulation.sleep(for: .seconds(2))
            #expect(
                try await Self.phases(cluster) == ["kept": "Released", "claim d": "Pending"])
            // The event is recorded when the claim is created, and again fifteen seconds later.
            let told = try await cluster.admin.list(Event.self, namespace: "default").items
                .filter { $0.value["involvedObject"]["name"] == "d" }
            #expect(told.map { $0.value["count"].int } == [2])
            #expect(
                told.first?.value["message"].string
                    == "no persistent volumes available for this claim and no storage class is set")
            try await cluster.admin.create(
                Self.volume("gone", size: "1Gi", ["persistentVolumeReclaimPolicy": "Delete"]))
            let isBound = try await cluster.eventually {
                try await Self.phases(cluster)["claim d"] == "Bound"
            }
            #expect(isBound)
            try await cluster.admin.delete(
                PersistentVolumeClaim.self, namespace: "default", name: "d")
            let isGone = try await cluster.eventually {
                try await Self.phases(cluster) == ["kept": "Released"]
            }
            #expect(isGone)
        }
    }

    @Test("a claim binds to a named volume only if it fits, and is Lost if the volume is deleted")
    func losses() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(Self.volume("v", size: "1Gi"))
            try await cluster.admin.create(Self.claim("big", size: "2Gi", ["volumeName": "v"]))
            try await cluster.simulation.sleep(for: .seconds(2))
            #expect(
                try await Self.messages(cluster, of: "big")
                    == [
                        "VolumeMismatch: Cannot bind to requested volume \"v\": "
                            + "requested PV is too small"
                    ])
            try await cluster.admin.create(Self.claim("fits", size: "1Gi", ["volumeName": "v"]))
            _ = try await cluster.eventually {
                try await Self.phases(cluster)["claim fits"] == "Bound"
            }
            var volume: PersistentVolume = try await cluster.admin.get(name: "v")
            volume.metadata.finalizers = []
            try await cluster.admin.update(volume)
            try await cluster.admin.delete(PersistentVolume.self, name: "v")
            let isLost = try await cluster.eventually {
                try await Self.phases(cluster)["claim fits"] == "Lost"
            }
            #expect(isLost)
            #expect(
                try await Self.messages(cluster, of: "fits")
                    == [
                        "ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume "
                            + "is lost!"
                    ])
        }
    }

    @Test("a VolumeAttributesClass is removed once no claim refers to it")
    func attributesClass() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var fast = VolumeAttributesClass(namespace: "", name: "fast")
            fast.value["driverName"] = "csi.example.com"
            fast.value["parameters"] = ["iops": "9000"]
            try await cluster.admin.create(fast)
            try await cluster.admin.create(
                Self.claim("data", size: "1Gi", ["volumeAttributesClassName": "fast"]))
            try await cluster.simulation.sleep(for: .seconds(1))
            try await cluster.admin.delete(VolumeAttributesClass.self, name: "fast")
            func isThere() async throws -> Bool {
                try await cluster.simulation.sleep(for: .seconds(1))
                return try await !cluster.admin.list(VolumeAttributesClass.self).items.isEmpty
            }
            #expect(try await isThere())
            try await cluster.admin.delete(
                PersistentVolumeClaim.self, namespace: "default", name: "data")
            #expect(try await !isThere())
        }
        #expect(cluster.refusals == [])
    }

    @Test("a pod waits for its claims, with upstream's messages")
    func waitingPod() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.simulation.sleep(for: .seconds(2))
            try await cluster.admin.create(Self.consumer("web", of: "c"))
            try await cluster.simulation.sleep(for: .seconds(2))
            try await cluster.admin.create(Self.claim("c", size: "1Gi"))
            try await cluster.simulation.sleep(for: .seconds(12))
            #expect(
                try await Self.messages(cluster, of: "web") == [
                    "FailedScheduling: 0/3 nodes are available: persistentvolumeclaim \"c\" not "
                        + "found. not found",
                    "FailedScheduling: 0/3 nodes are available: pod has unbound immediate "
                        + "PersistentVolumeClaims. not found",
                ])
            try await cluster.admin.create(Self.volume("v", size: "1Gi"))
            let isThere = try await cluster.eventually {
                let pod: Pod = try await cluster.admin.get(namespace: "default", name: "web")
                return pod.spec.nodeName != nil
            }
            #expect(isThere)
        }
    }

    @Test("a WaitForFirstConsumer class binds a volume on the pod's node")
    func firstConsumer() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var local = StorageClass(namespace: "", name: "local")
            local.value["provisioner"] = "kubernetes.io/no-provisioner"
            local.value["volumeBindingMode"] = "WaitForFirstConsumer"
            try await cluster.admin.create(local)
            let affinity: Value = [
                "required": [
                    "nodeSelectorTerms": [
                        [
                            "matchFields": [
                                [
                                    "key": "metadata.name", "operator": "In",
                                    "values": ["node-2"],
                                ]
                            ]
                        ]
                    ]
                ]
            ]
            try await cluster.admin.create(
                Self.volume("v", size: "1Gi", ["storageClassName": "local"]))
            var volume: PersistentVolume = try await cluster.admin.get(name: "v")
            volume.value["spec"]["nodeAffinity"] = affinity
            try await cluster.admin.update(volume)
            for name in ["c", "d"] {
                try await cluster.admin.create(
                    Self.claim(name, size: "1Gi", ["storageClassName": "local"]))
            }
            try await cluster.simulation.sleep(for: .seconds(2))
            #expect(
                try await Self.messages(cluster, of: "c")
                    == [
                        "WaitForFirstConsumer: waiting for first consumer to be created before "
                            + "binding"
                    ])
            try await cluster.admin.create(Self.consumer("web", of: "c"))
            let isPlaced = try await cluster.eventually {
                let pod: Pod = try await cluster.admin.get(namespace: "default", name: "web")
                return pod.spec.nodeName == "node-2"
            }
            #expect(isPlaced)
            #expect(try await Self.phases(cluster)["claim c"] == "Bound")
            try await cluster.admin.create(Self.consumer("late", of: "d"))
            try await cluster.simulation.sleep(for: .seconds(2))
            let told = try await Self.messages(cluster, of: "late").first ?? ""
            #expect(
                told.hasPrefix(
                    "FailedScheduling: 0/3 nodes are available: 3 node(s) didn't find available "
                        + "persistent volumes to bind."), "\(told)")
            // Only pods that have a node block the deletion of a claim.
            for name in ["c", "d"] {
                try await cluster.admin.delete(
                    PersistentVolumeClaim.self, namespace: "default", name: name)
            }
            try await cluster.simulation.sleep(for: .seconds(2))
            let phases = try await Self.phases(cluster)
            #expect(phases["claim c"] == "Bound")
            #expect(phases["claim d"] == nil)
        }
    }
}
