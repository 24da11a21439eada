import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("workload controllers on a real API server", .contained)
struct WorkloadTests {
    @Test("a deployment rolls out, is updated step by step, and its deletion deletes its pods")
    func deploymentLife() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(cluster.deployment("web", replicas: 3))
            #expect(
                try await cluster.eventually {
                    let web: Deployment = try await cluster.admin.get(
                        namespace: "default", name: "web")
                    return web.status.availableReplicas == 3
                        && web.status.conditions.contains { $0.reason == "NewReplicaSetAvailable" }
                })
            var web: Deployment = try await cluster.admin.get(namespace: "default", name: "web")
            #expect(web.metadata.annotations["deployment.kubernetes.io/revision"] == "1")
            #expect(web.status.conditions.map(\.type).sorted() == ["Available", "Progressing"])
            #expect(try await cluster.pods("app=web").count == 3)

            web.value["spec"]["template"] = TestCluster.template("web", image: "nginx:2")
            try await cluster.admin.update(web)
            #expect(
                try await cluster.eventually {
                    let pods = try await cluster.pods("app=web")
                    return pods.count == 3
                        && pods.allSatisfy { $0.spec.containers.first?.image == "nginx:2" }
                })
            let sets: ObjectList<ReplicaSet> = try await cluster.admin.list(namespace: "default")
            #expect(sets.items.map(\.spec.replicas).sorted() == [0, 3])
            #expect(sets.items.map(\.revision).sorted() == [1, 2])
            let names = sets.items.sorted { $0.revision < $1.revision }.map(\.metadata.name)
            let told = try await cluster.events(of: "ScalingReplicaSet")
            #expect(told.first == "Scaled up replica set \(names[0]) from 0 to 3")
            #expect(told.contains("Scaled up replica set \(names[1]) from 0 to 1"))
            #expect(told.contains("Scaled down replica set \(names[0]) from 1 to 0"))
            let again: Deployment = try await cluster.admin.get(namespace: "default", name: "web")
            #expect(again.metadata.annotations["deployment.kubernetes.io/revision"] == "2")

            try await cluster.admin.delete(Deployment.self, namespace: "default", name: "web")
            #expect(
                try await cluster.eventually {
                    let left: ObjectList<ReplicaSet> = try await cluster.admin.list(
                        namespace: "default")
                    return try await cluster.pods("app=web").isEmpty && left.items.isEmpty
                })
        }
        #expect(cluster.refusals == [])
    }

    @Test("a DaemonSet runs a pod on every node, and a new template replaces the pods one by one")
    func daemons() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var set = DaemonSet(namespace: "default", name: "agent")
            set.value["spec"] = [
                "selector": ["matchLabels": ["app": "agent"]],
                "template": TestCluster.template("agent"),
            ]
            try await cluster.admin.create(set)
            #expect(
                try await cluster.eventually {
                    let now: DaemonSet = try await cluster.admin.get(
                        namespace: "default", name: "agent")
                    return now.value["status"]["numberAvailable"].int == 3
                })
            let nodes = try await cluster.pods("app=agent").compactMap(\.spec.nodeName).sorted()
            #expect(nodes == ["node-1", "node-2", "node-3"])

            var changed: DaemonSet = try await cluster.admin.get(
                namespace: "default", name: "agent")
            changed.value["spec"]["template"] = TestCluster.template("agent", image: "nginx:2")
            try await cluster.admin.update(changed)
            #expect(
                try await cluster.eventually {
                    let pods = try await cluster.pods("app=agent")
                    return pods.count == 3
                        && pods.allSatisfy { $0.spec.containers.first?.image == "nginx:2" }
                })
            let revisions: ObjectList<ControllerRevision> = try await cluster.admin.list(
                namespace: "default")
            #expect(revisions.items.map(\.revision).sorted() == [1, 2])

            for revision in revisions.items {
                try await cluster.admin.delete(
                    ControllerRevision.self, namespace: "default", name: revision.metadata.name)
            }
            #expect(
                try await cluster.eventually {
                    let kept: ObjectList<ControllerRevision> = try await cluster.admin.list(
                        namespace: "default")
                    return kept.items.map(\.template.spec.containers.first?.image) == ["nginx:2"]
                }, "who deletes the revision of the present template gets it back")
        }
        #expect(cluster.refusals == [])
    }

    @Test("controllers that may not create pods report that, and still write their status")
    func withoutQuota() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            let admin = cluster.admin
            let selector: Value = ["matchLabels": ["app": "a"]]
            _ = try await admin.value(
                "POST", "/api/v1/namespaces/default/resourcequotas",
                body: ["metadata": ["name": "none"], "spec": ["hard": ["pods": "0"]]])
            try await cluster.simulation.sleep(for: .seconds(5))
            let apps = "/apis/apps/v1/namespaces/default/"
            for kind in ["daemonsets", "statefulsets"] {
                _ = try await admin.value(
                    "POST", apps + kind,
                    body: [
                        "metadata": ["name": "a"],
                        "spec": ["selector": selector, "template": TestCluster.template("a")],
                    ])
            }
            var template = TestCluster.template("b")
            template["spec"]["restartPolicy"] = "Never"
            let jobs = "/apis/batch/v1/namespaces/default/jobs"
            _ = try await admin.value(
                "POST", jobs, body: ["metadata": ["name": "a"], "spec": ["template": template]])
            try await cluster.simulation.sleep(for: .seconds(5))
            let daemons = try await admin.value("GET", apps + "daemonsets/a")["status"]
            #expect(daemons["desiredNumberScheduled"] == 3)
            #expect(daemons["numberUnavailable"] == 3)
            let ordered = try await admin.value("GET", apps + "statefulsets/a")["status"]
            #expect(ordered["observedGeneration"] == 1)
            let job = try await admin.value("GET", jobs + "/a")["status"]
            #expect(job["startTime"] != nil)
            #expect(job["active"] == nil)
            #expect(try await !cluster.events(of: "FailedCreate").isEmpty)
        }
        #expect(cluster.refusals == [])
    }

    @Test("the scheduler reports a pod's events through events.k8s.io")
    func schedulerEvents() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(cluster.deployment("web", replicas: 1))
            #expect(
                try await cluster.eventually {
                    try await !cluster.events(of: "Scheduled").isEmpty
                })
            let events = try await cluster.admin.list(Event.self, namespace: "default").items
            let told = try #require(events.first { $0.reason == "Scheduled" })
            #expect(told.action == "Binding")
            #expect(told.reportingController == "default-scheduler")
            #expect(told.reportingInstance == "default-scheduler-localhost")
            #expect(told.value["source"] == [:])
            #expect(told.eventTime != nil)
            #expect(told.count == nil)
        }
        #expect(cluster.refusals == [])
    }

    @Test("a relabelled pod leaves its ReplicaSet, which creates a replacement")
    func release() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(cluster.deployment("web", replicas: 2))
            #expect(try await cluster.eventually { try await cluster.pods("app=web").count == 2 })
            let pod = try #require(try await cluster.pods("app=web").first)
            try await cluster.admin.patch(
                Pod.self, namespace: "default", name: pod.metadata.name,
                ["metadata": ["labels": ["app": "loose"]]])
            #expect(try await cluster.eventually { try await cluster.pods("app=web").count == 2 })
            let loose = try #require(try await cluster.pods("app=loose").first)
            #expect(loose.metadata.ownerReferences.isEmpty)
        }
        #expect(cluster.refusals == [])
    }

    @Test("a job runs its pods to completion")
    func jobs() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var job = Job(namespace: "default", name: "batch")
            job.value["spec"] = [
                "completions": 3, "parallelism": 2,
                "template": [
                    "metadata": ["annotations": ["fake/ends": "Succeeded"]],
                    "spec": [
                        "restartPolicy": "Never",
                        "containers": [["name": "main", "image": "busybox"]],
                    ],
                ],
            ]
            try await cluster.admin.create(job)
            #expect(
                try await cluster.eventually {
                    let now: Job = try await cluster.admin.get(namespace: "default", name: "batch")
                    return now.status.conditions.contains { $0.type == "Complete" && $0.isTrue }
                })
            let done: Job = try await cluster.admin.get(namespace: "default", name: "batch")
            #expect(done.status.succeeded == 3)
            #expect(done.status.conditions.map(\.type) == ["SuccessCriteriaMet", "Complete"])
            #expect(try await cluster.events(of: "Completed") == ["Job completed"])
            // The pods were counted, and their finalizers removed.
            #expect(done.status.uncountedTerminatedPods == .object(Object()))
            #expect(try await cluster.pods().allSatisfy { $0.metadata.finalizers.isEmpty })
        }
        #expect(cluster.refusals == [])
    }

    @Test("a job's deleted pod is counted before its removal; deleting a job releases its pods")
    func jobTracking() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var job = Job(namespace: "default", name: "batch")
            job.value["spec"] = [
                "template": [
                    "spec": [
                        "restartPolicy": "Never",
                        "containers": [["name": "main", "image": "busybox"]],
                    ]
                ]
            ]
            try await cluster.admin.create(job)
            #expect(try await cluster.eventually { try await cluster.pods().count == 1 })
            let first = try #require(try await cluster.pods().first)
            #expect(first.metadata.finalizers == ["batch.kubernetes.io/job-tracking"])
            try await cluster.admin.delete(
                Pod.self, namespace: "default", name: first.metadata.name)
            #expect(
                try await cluster.eventually {
                    let now: Job = try await cluster.admin.get(namespace: "default", name: "batch")
                    let names = try await cluster.pods().map(\.metadata.name)
                    return now.status.failed == 1 && !names.contains(first.metadata.name)
                        && now.status.uncountedTerminatedPods == .object(Object())
                })
            try await cluster.admin.delete(
                Job.self, namespace: "default", name: "batch",
                options: ["propagationPolicy": "Background"])
            #expect(try await cluster.eventually { try await cluster.pods().isEmpty })
        }
        #expect(cluster.refusals == [])
    }

    @Test("a pod is counted once even if the controller crashes between two writes")
    func jobTrackingIsExact() throws {
        var job = Job(namespace: "default", name: "batch")
        job.value["spec"] = ["completions": 2, "parallelism": 1, "backoffLimit": 6]
        var pod = Pod(["metadata": ["name": "a", "namespace": "default", "uid": "u1"]])
        pod.value["status"] = ["phase": "Succeeded"]
        pod.metadata.finalizers = [JobTracking.finalizer]
        let now = SimulatedInstant(secondsSinceEpoch: 1_000)
        // The first write records the pod as uncounted.
        let noted = JobPlan(job: job, pods: [pod], now: now).status()
        #expect(noted.succeeded == 0)
        #expect(noted.uncountedTerminatedPods == ["succeeded": ["u1"]])
        job.status = noted
        // The controller crashed after it removed the finalizer. The next controller counts the pod once.
        pod.metadata.finalizers = []
        for _ in 0..<2 {
            job.status = JobPlan(job: job, pods: [pod], now: now).status()
            #expect(job.status.succeeded == 1)
            #expect(job.status.uncountedTerminatedPods == .object(Object()))
        }
        // The controller crashed before it removed the finalizer. The pod is not recorded twice.
        job.status = noted
        pod.metadata.finalizers = [JobTracking.finalizer]
        let again = JobPlan(job: job, pods: [pod], now: now)
        #expect(again.status() == noted)
        #expect(again.status(isReleased: true).succeeded == 1)
    }

    @Test("hand-made Endpoints of a service without a selector are mirrored in a slice")
    func mirroring() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var service = Service(namespace: "default", name: "outside")
            service.value["spec"] = ["ports": [["port": 80]]]
            try await cluster.admin.create(service)
            var endpoints = Endpoints(namespace: "default", name: "outside")
            endpoints.value["subsets"] = [
                ["addresses": [["ip": "10.1.2.3"], ["ip": "fd00::1"]], "ports": [["port": 80]]]
            ]
            try await cluster.admin.create(endpoints)
            func mirrored() async throws -> [[String]] {
                let slices: ObjectList<EndpointSlice> = try await cluster.admin.list(
                    namespace: "default", labelSelector: "kubernetes.io/service-name=outside")
                return slices.items.sorted { $0.addressType < $1.addressType }
                    .flatMap(\.endpoints).map(\.addresses)
            }
            // A slice has addresses of one family.
            #expect(
                try await cluster.eventually {
                    try await mirrored() == [["10.1.2.3"], ["fd00::1"]]
                })
            endpoints = try await cluster.admin.get(namespace: "default", name: "outside")
            endpoints.value["subsets"] = [
                ["addresses": [["ip": "10.2.3.4"]], "ports": [["port": 80]]]
            ]
            try await cluster.admin.update(endpoints)
            #expect(try await cluster.eventually { try await mirrored() == [["10.2.3.4"]] })
            try await cluster.admin.delete(Endpoints.self, namespace: "default", name: "outside")
            #expect(try await cluster.eventually { try await mirrored().isEmpty })
        }
        #expect(cluster.refusals == [])
    }

    @Test("a ReplicaSet recognizes its pod by the owner's uid, even if the owner's name differs")
    func ownerByUID() throws {
        try TestCluster().run { cluster in
            try await cluster.admin.create(cluster.deployment("web", replicas: 1))
            try await cluster.simulation.sleep(for: .seconds(10))
            var pod = try #require(try await cluster.pods().first)
            pod.metadata.ownerReferences[0].value["name"] = "other"
            try await cluster.admin.update(pod)
            try await cluster.simulation.sleep(for: .seconds(10))
            #expect(try await cluster.pods().map(\.metadata.name) == [pod.metadata.name])
        }
    }
}
