import API
import Simulation

/// Decides when the next Job is due and which old Jobs to delete.
///
/// Upstream: kubernetes pkg/controller/cronjob/utils.go.
enum CronJobPlan {
    /// How many scheduled times may be missed before this is reported.
    static let missedMax = 100

    /// Returns the latest scheduled time that has passed without a run, or nil. `missed` is the number of scheduled
    /// times since the last run, capped at `missedMax` + 1.
    static func due(
        _ job: CronJob, _ schedule: CronSchedule, in zone: TimeZone, now: SimulatedInstant
    ) -> (time: SimulatedInstant?, missed: Int) {
        var start = job.lastScheduleTime ?? instant(job.metadata.creationTimestamp ?? "") ?? now
        if let deadline = job.startingDeadline {
            start = max(start, now.advanced(by: .zero - deadline))
        }
        var found: (time: SimulatedInstant?, missed: Int) = (nil, 0)
        while let next = schedule.next(after: found.time ?? start, in: zone), next <= now {
            found = (next, found.missed + 1)
            if found.missed > missedMax {
                return (latest(schedule, in: zone, from: next, to: now), found.missed)
            }
        }
        return found
    }

    /// Finds the latest scheduled time between `first` and `now`. It does not iterate over all scheduled times, because
    /// they may span years.
    ///
    /// The search starts at an estimate, which assumes that the interval between the first two
    /// times is constant. If it finds no time after the estimate, it tries an earlier start.
    private static func latest(
        _ schedule: CronSchedule, in zone: TimeZone, from first: SimulatedInstant,
        to now: SimulatedInstant
    ) -> SimulatedInstant {
        let step = first.duration(to: schedule.next(after: first, in: zone) ?? now)
        let steps = step > .zero ? Int(first.duration(to: now) / step) : 0
        var back = 1
        while true {
            var cursor = first.advanced(by: step * max(0, steps - back))
            var found: SimulatedInstant?
            while let next = schedule.next(after: cursor, in: zone), next <= now {
                found = next
                cursor = next
            }
            if let found { return found }
            if back >= steps { return first }
            back *= 4
        }
    }

    /// The Job's name includes its scheduled minute, so that no two Jobs are created for the same time.
    static func name(of job: CronJob, at time: SimulatedInstant) -> String {
        "\(job.metadata.name)-\(time.secondsSinceEpoch / 60)"
    }

    static func job(for owner: CronJob, at time: SimulatedInstant) -> Job {
        let template = owner.value["spec"]["jobTemplate"]
        var job = Job(namespace: owner.metadata.namespace, name: name(of: owner, at: time))
        job.metadata.labels = template["metadata"]["labels"].stringMap ?? [:]
        var annotations = template["metadata"]["annotations"].stringMap ?? [:]
        annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"] = CivilTime(time).rfc3339
        job.metadata.annotations = annotations
        job.metadata.ownerReferences = [OwnerReference(controller: owner)]
        job.value["spec"] = template["spec"]
        return job
    }

    /// The Jobs beyond the history limits, oldest first.
    static func excess(_ jobs: [Job], of owner: CronJob) -> [Job] {
        func oldest(_ condition: String, beyond limit: Int?) -> [Job] {
            guard let limit else { return [] }
            let ended = jobs.filter { $0.ended == condition }.sorted {
                ($0.status.startTime ?? "", $0.metadata.name)
                    < ($1.status.startTime ?? "", $1.metadata.name)
            }
            return Array(ended.dropLast(limit))
        }
        return oldest("Complete", beyond: owner.successfulJobsHistoryLimit)
            + oldest("Failed", beyond: owner.failedJobsHistoryLimit)
    }
}

extension Job {
    /// `Complete` or `Failed`; nil while the Job is running.
    var ended: String? {
        status.conditions.first { ($0.type == "Complete" || $0.type == "Failed") && $0.isTrue }?
            .type
    }
}
