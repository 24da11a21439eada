import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("stateful sets, cron jobs and replication controllers", .contained)
struct OrderedWorkloadTests {
    private static func set(_ name: String, _ members: Value) -> StatefulSet {
        var set = StatefulSet(namespace: "default", name: name)
        var spec: Value = [
            "serviceName": .string(name), "selector": ["matchLabels": ["app": .string(name)]],
            "template": TestCluster.template(name),
        ]
        for (member, value) in members.object ?? Object() { spec[member] = value }
        set.value["spec"] = spec
        return set
    }

    /// Returns the sorted pod names, as `kubectl get po` would list them now.
    private static func names(_ cluster: TestCluster) async throws -> [String] {
        try await cluster.pods("app=kubia").map(\.metadata.name).sorted()
    }

    @Test("a StatefulSet creates and deletes pods in order, each with its name, labels and claims")
    func statefulSet() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            for name in ["pv-a", "pv-b", "pv-c"] {
                try await cluster.admin.create(StorageTests.volume(name, size: "1Mi"))
            }
            let claim: Value = [
                "metadata": ["name": "data"],
                "spec": [
                    "accessModes": ["ReadWriteOnce"],
                    "resources": ["requests": ["storage": "1Mi"]],
                ],
            ]
            try await cluster.admin.create(
                Self.set("kubia", ["replicas": 2, "volumeClaimTemplates": [claim]]))
            var isOrdered = true
            let isUp = try await cluster.eventually {
                let pods = try await cluster.pods("app=kubia")
                if pods.count == 2 {
                    isOrdered =
                        isOrdered
                        && pods.contains { $0.metadata.name == "kubia-0" && $0.isReady }
                }
                let set: StatefulSet = try await cluster.admin.get(
                    namespace: "default", name: "kubia")
                return set.value["status"]["availableReplicas"].int == 2
            }
            #expect(isUp && isOrdered)
            let first = try #require(try await cluster.pods("app=kubia").first)
            let revision = try #require(
                first.metadata.labels[StatefulSetPlan.hashLabel])
            #expect(revision.hasPrefix("kubia-"))
            #expect(first.metadata.labels["apps.kubernetes.io/pod-index"] == "0")
            #expect(first.spec.hostname == "kubia-0" && first.spec.subdomain == "kubia")
            #expect(
                first.value["spec"]["volumes"].array?.first?["persistentVolumeClaim"]["claimName"]
                    == "data-kubia-0")
            var set: StatefulSet = try await cluster.admin.get(namespace: "default", name: "kubia")
            #expect(set.value["status"]["currentRevision"].string == revision)
            #expect(set.value["status"]["currentReplicas"] == 2)
            #expect(
                try await cluster.events(of: "SuccessfulCreate") == [
                    "Create Claim data-kubia-0 Pod kubia-0 in StatefulSet kubia success",
                    "Create Pod kubia-0 in StatefulSet kubia successful",
                    "Create Claim data-kubia-1 Pod kubia-1 in StatefulSet kubia success",
                    "Create Pod kubia-1 in StatefulSet kubia successful",
                ])

            set.value["spec"]["replicas"] = 4
            try await cluster.admin.update(set)
            #expect(
                try await cluster.eventually { try await Self.names(cluster).count == 4 })
            set = try await cluster.admin.get(namespace: "default", name: "kubia")
            set.value["spec"]["replicas"] = 1
            try await cluster.admin.update(set)
            #expect(
                try await cluster.eventually { try await Self.names(cluster) == ["kubia-0"] })
            let told = try await cluster.events(of: "SuccessfulDelete")
            #expect(
                told
                    == ["3", "2", "1"].map {
                        "Delete Pod kubia-\($0) in StatefulSet kubia successful"
                    })
            let claims: ObjectList<PersistentVolumeClaim> = try await cluster.admin.list(
                namespace: "default")
            #expect(claims.items.count == 4)

            // A pod that is deleted comes back under its name.
            try await cluster.admin.delete(Pod.self, namespace: "default", name: "kubia-0")
            #expect(
                try await cluster.eventually {
                    let pods = try await cluster.pods("app=kubia")
                    return pods.map(\.metadata.name) == ["kubia-0"]
                        && pods.first?.metadata.uid != first.metadata.uid
                })
        }
        #expect(cluster.refusals == [])
    }

    @Test("a rolling update goes from the highest ordinal down to the partition")
    func rollout() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(
                Self.set("kubia", ["replicas": 3, "podManagementPolicy": "Parallel"]))
            func images() async throws -> [String] {
                try await cluster.pods("app=kubia").sorted { $0.metadata.name < $1.metadata.name }
                    .map { $0.spec.containers.first?.image ?? "" }
            }
            func status() async throws -> Value? {
                let set: StatefulSet = try await cluster.admin.get(
                    namespace: "default", name: "kubia")
                return set.value["status"]
            }
            #expect(
                try await cluster.eventually { try await status()["readyReplicas"] == 3 })
            var set: StatefulSet = try await cluster.admin.get(namespace: "default", name: "kubia")
            set.value["spec"]["template"] = TestCluster.template("kubia", image: "nginx:2")
            set.value["spec"]["updateStrategy"]["rollingUpdate"] = ["partition": 2]
            try await cluster.admin.update(set)
            #expect(
                try await cluster.eventually { try await status()["updatedReplicas"] == 1 })
            try await cluster.simulation.sleep(for: .seconds(30))
            #expect(try await images() == ["nginx:1", "nginx:1", "nginx:2"])
            let between = try await status()
            #expect(between["currentRevision"] != between["updateRevision"])
            #expect(between["currentReplicas"] == 2)
            // A pod below the partition is recreated with the old template.
            try await cluster.admin.delete(Pod.self, namespace: "default", name: "kubia-0")
            #expect(
                try await cluster.eventually {
                    let ready = try await status()["readyReplicas"]
                    return try await images().count == 3 && ready == 3
                })
            #expect(try await images() == ["nginx:1", "nginx:1", "nginx:2"])

            set = try await cluster.admin.get(namespace: "default", name: "kubia")
            set.value["spec"]["updateStrategy"]["rollingUpdate"] = ["partition": 0]
            try await cluster.admin.update(set)
            #expect(
                try await cluster.eventually {
                    let now = try await status()
                    return now["currentRevision"] == now["updateRevision"]
                })
            #expect(try await images() == ["nginx:2", "nginx:2", "nginx:2"])
            let revisions: ObjectList<ControllerRevision> = try await cluster.admin.list(
                namespace: "default")
            #expect(revisions.items.map(\.revision).sorted() == [1, 2])
        }
        #expect(cluster.refusals == [])
    }

    private static func cronJob(_ name: String, _ members: Value = [:]) -> CronJob {
        var job = CronJob(namespace: "default", name: name)
        var template = TestCluster.template(name)
        template["spec"]["restartPolicy"] = "Never"
        template["metadata"]["annotations"] = ["fake/ends": "Succeeded"]
        var spec: Value = [
            "schedule": "* * * * *", "jobTemplate": ["spec": ["template": template]],
        ]
        for (member, value) in members.object ?? Object() { spec[member] = value }
        job.value["spec"] = spec
        return job
    }

    @Test("a CronJob creates a Job each minute, and keeps three of them")
    func cron() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(
                Self.cronJob("tick", ["successfulJobsHistoryLimit": 2]))
            func jobs() async throws -> [Job] {
                let list: ObjectList<Job> = try await cluster.admin.list(namespace: "default")
                return list.items
            }
            #expect(
                try await cluster.eventually(within: .seconds(70)) {
                    try await jobs().first?.ended == "Complete"
                })
            let first = try #require(try await jobs().first)
            let due = try #require(
                first.metadata.annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"]
                    .flatMap { CivilTime(rfc3339: $0)?.instant })
            #expect(due.secondsSinceEpoch % 60 == 0)
            #expect(first.metadata.name == "tick-\(due.secondsSinceEpoch / 60)")
            #expect(
                try await cluster.events(of: "SuccessfulCreate").contains(
                    "Created job \(first.metadata.name)"))
            #expect(
                try await cluster.eventually {
                    try await cluster.events(of: "SawCompletedJob")
                        == ["Saw completed job: \(first.metadata.name), condition: Complete"]
                })
            try await cluster.simulation.sleep(for: .minutes(5))
            let later = try await jobs()
            #expect(later.count { $0.ended == "Complete" } == 2)
            #expect(!later.contains { $0.metadata.name == first.metadata.name })
            let tick: CronJob = try await cluster.admin.get(namespace: "default", name: "tick")
            #expect(tick.active.isEmpty)
            let last = try #require(tick.value["status"]["lastSuccessfulTime"].string)
            #expect(last > (first.status.completionTime ?? ""))
            #expect(try await cluster.events(of: "UnexpectedJob").isEmpty)
            #expect(try await cluster.events(of: "MissingJob").isEmpty)
        }
        #expect(cluster.refusals == [])
    }

    @Test(
        "a CronJob that has missed years of runs finds its latest scheduled time at once",
        arguments: [
            ("* * * * *", "2026-12-18T05:19:00Z"), ("0 9 * * 1-5", "2026-12-17T09:00:00Z"),
            ("0,1 0 1 1 *", "2026-01-01T00:01:00Z"), ("*/5 8 1 3 *", "2026-03-01T08:55:00Z"),
        ])
    func missedYears(schedule: String, due: String) throws {
        let now = try #require(CivilTime(rfc3339: "2026-12-18T05:19:30Z")).instant
        var job = Self.cronJob("tick")
        job.value["status"] = ["lastScheduleTime": "1990-01-01T00:00:00Z"]
        let zone = try #require(TimeZone(named: "UTC"))
        let plan = CronJobPlan.due(job, try CronSchedule.parse(schedule).get(), in: zone, now: now)
        #expect(plan.time == CivilTime(rfc3339: due)?.instant)
    }

    @Test("a schedule that never fires is reported in an event")
    func impossibleDay() throws {
        try TestCluster().run { cluster in
            try await cluster.admin.create(Self.cronJob("never", ["schedule": "0 12 30 2 *"]))
            try await cluster.simulation.sleep(for: .seconds(1))
            #expect(
                try await cluster.events(of: "InvalidSchedule") == [
                    "invalid schedule schedule: 0 12 30 2 * : time difference between two schedules "
                        + "is less than 1 second"
                ])
        }
    }

    @Test("a CronJob waits for or replaces a running Job, and creates no Jobs while suspended")
    func concurrency() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            func job(_ name: String, _ policy: String, suspended: Bool = false) -> CronJob {
                var job = Self.cronJob(
                    name,
                    ["concurrencyPolicy": .string(policy), "suspend": .bool(suspended)])
                // Without the annotations, the Job's pods keep running.
                job.value["spec"]["jobTemplate"]["spec"]["template"]["metadata"]["annotations"] =
                    nil
                return job
            }
            try await cluster.admin.create(job("waits", "Forbid"))
            try await cluster.admin.create(job("hurries", "Replace"))
            try await cluster.admin.create(job("rests", "Allow", suspended: true))
            try await cluster.simulation.sleep(for: .seconds(190))
            let list: ObjectList<Job> = try await cluster.admin.list(namespace: "default")
            let owners = list.items.compactMap(\.metadata.controller?.name).sorted()
            #expect(owners == ["hurries", "waits"])
            let waits: CronJob = try await cluster.admin.get(namespace: "default", name: "waits")
            let hurries: CronJob = try await cluster.admin.get(
                namespace: "default", name: "hurries")
            #expect(waits.active.count == 1 && hurries.active.count == 1)
            let old = try #require(waits.lastScheduleTime)
            let new = try #require(hurries.lastScheduleTime)
            #expect(old < new)
            #expect(
                try await cluster.events(of: "JobAlreadyActive").first
                    == "Not starting job because prior execution is running and concurrency "
                    + "policy is Forbid")
        }
        #expect(cluster.refusals == [])
    }

    @Test("a replication controller maintains its pods, and releases a pod that is relabelled")
    func replicationController() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var controller = ReplicationController(namespace: "default", name: "kubia")
            controller.value["spec"] = [
                "replicas": 2, "selector": ["app": "kubia"],
                "template": TestCluster.template("kubia"),
            ]
            try await cluster.admin.create(controller)
            func status() async throws -> ReplicaSetStatus {
                try await cluster.admin.get(
                    ReplicationController.self, namespace: "default", name: "kubia"
                ).status
            }
            #expect(try await cluster.eventually { try await status().availableReplicas == 2 })
            #expect(try await status().terminatingReplicas == nil)
            var pod = try #require(try await cluster.pods("app=kubia").first)
            pod.metadata.labels["app"] = "other"
            try await cluster.admin.update(pod)
            #expect(
                try await cluster.eventually { try await cluster.pods("app=kubia").count == 2 })
            let freed = try #require(try await cluster.pods("app=other").first)
            #expect(freed.metadata.ownerReferences.isEmpty)
            #expect(
                try await cluster.events(of: "SuccessfulCreate").allSatisfy {
                    $0.hasPrefix("Created pod: kubia-")
                })
        }
        #expect(cluster.refusals == [])
    }
}
