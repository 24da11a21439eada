import API
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

/// Tests the decisions for Jobs that have failure or success policies.
@Suite("Jobs with policies", .contained)
struct JobPolicyTests {
    private let now = SimulatedInstant(secondsSinceEpoch: 10_000)

    private func job(_ spec: Value) -> Job {
        var job = Job(namespace: "default", name: "work")
        job.value["spec"] = ["parallelism": 2, "completions": 4, "backoffLimit": 6]
        for (name, value) in spec.object ?? Object() { job.value["spec"][name] = value }
        return job
    }

    /// A pod that finished a minute ago, or a running pod if the outcome is nil.
    private func pod(
        _ name: String, exit code: Int?, index: Int? = nil, failures: Int? = nil
    ) -> Pod {
        var pod = Pod(namespace: "default", name: name)
        pod.metadata.uid = name
        pod.metadata.finalizers = [JobTracking.finalizer]
        if let index { pod.metadata.annotations[Pod.jobIndexName] = "\(index)" }
        if let failures {
            pod.metadata.annotations["batch.kubernetes.io/job-index-failure-count"] = "\(failures)"
        }
        pod.status.phase = code.map { $0 == 0 ? "Succeeded" : "Failed" } ?? "Running"
        if let code {
            let end = CivilTime(now.advanced(by: .seconds(-60))).rfc3339
            pod.value["status"]["containerStatuses"] = [
                [
                    "name": "main",
                    "state": [
                        "terminated": ["exitCode": .int(Int64(code)), "finishedAt": .string(end)]
                    ],
                ]
            ]
        }
        return pod
    }

    private func outcome(_ job: Job, _ pods: [Pod]) -> [String] {
        JobPlan(job: job, pods: pods, now: now).status().conditions.map {
            "\($0.type) \($0.reason ?? ""): \($0.message ?? "")"
        }
    }

    private func rule(_ action: String, _ codes: Value) -> Value {
        [
            "podFailurePolicy": [
                "rules": [
                    [
                        "action": .string(action),
                        "onExitCodes": ["operator": "In", "values": codes],
                    ]
                ]
            ]
        ]
    }

    @Test("a policy can fail the Job at once on an exit code, or ignore the failure")
    func podFailurePolicy() {
        let failed = [pod("a", exit: 42)]
        #expect(
            outcome(job(rule("FailJob", [42])), failed) == [
                "FailureTarget PodFailurePolicy: Container main for pod default/a failed with exit "
                    + "code 42 matching FailJob rule at index 0"
            ])
        #expect(outcome(job(rule("FailJob", [1])), failed) == [])
        let ignoring = JobPlan(job: job(rule("Ignore", [42])), pods: failed, now: now)
        #expect(ignoring.status(isReleased: true).failed == 0)
        #expect(ignoring.ended.count == 1, "it may vanish all the same")
    }

    @Test("each index has its own failure count, which is passed to its next pod")
    func backoffLimitPerIndex() {
        let indexed = job(["completionMode": "Indexed", "backoffLimitPerIndex": 1])
        let pods = [
            pod("a", exit: 1, index: 0, failures: 0), pod("b", exit: 1, index: 1, failures: 1),
            pod("c", exit: 0, index: 2),
        ]
        var plan = JobPlan(job: indexed, pods: pods, now: now)
        let made = plan.work().creations
        #expect(made.map(\.jobIndex) == [0, 3])
        #expect(
            made.map { $0.metadata.annotations["batch.kubernetes.io/job-index-failure-count"] }
                == ["1", "0"])
        #expect(plan.status().failedIndexes == "1")
        #expect(
            plan.ended.map(\.metadata.name) == ["c", "b"], "a is needed until it has a successor")

        var strict = indexed
        strict.value["spec"]["maxFailedIndexes"] = 0
        #expect(
            outcome(strict, pods) == [
                "FailureTarget MaxFailedIndexesExceeded: Job has exceeded the specified maximal "
                    + "number of failed indexes"
            ])
    }

    @Test("a success policy completes the Job before all indexes have finished")
    func successPolicy() {
        let leader = job([
            "completionMode": "Indexed",
            "successPolicy": ["rules": [["succeededIndexes": "0,2-3", "succeededCount": 1]]],
        ])
        let running = pod("b", exit: nil, index: 1)
        #expect(outcome(leader, [pod("a", exit: 0, index: 1), running]) == [])
        #expect(
            outcome(leader, [pod("a", exit: 0, index: 2), running]) == [
                "SuccessCriteriaMet SuccessPolicy: Matched rules at index 0"
            ])
    }

    @Test("with podReplacementPolicy Failed, a terminating pod is not replaced yet")
    func podReplacementPolicy() {
        var leaving = pod("a", exit: nil)
        leaving.metadata.deletionTimestamp = CivilTime(now).rfc3339
        var eager = JobPlan(job: job([:]), pods: [leaving], now: now)
        #expect(eager.work().creations.count == 2)
        var patient = JobPlan(
            job: job(["podReplacementPolicy": "Failed"]), pods: [leaving], now: now)
        #expect(patient.work().creations.count == 1)
    }

    @Test("a replacement pod waits for the back-off even if the failed pod was deleted")
    func vanishedFailure() {
        let end = now.advanced(by: .seconds(-4))
        var plan = JobPlan(job: job([:]), pods: [], now: now, earlierFailures: [end])
        let early = plan.work()
        #expect(early.creations.isEmpty)
        #expect(plan.nextLook == .seconds(6))
        var later = JobPlan(
            job: job([:]), pods: [], now: now.advanced(by: .seconds(6)), earlierFailures: [end])
        let work = later.work()
        #expect(work.creations.count == 2)
    }
}
