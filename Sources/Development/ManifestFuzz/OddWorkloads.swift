import API

/// Generates workloads: the kinds that create pods.
extension OddValues {
    private static let labels: Value = ["app": "odd"]

    private mutating func template(restarts: [String] = ["Always"]) -> Value {
        ["metadata": ["labels": Self.labels], "spec": podSpec(restarts: restarts)]
    }

    private mutating func workload() -> Value {
        var spec: Value = [
            "replicas": replicas(), "selector": ["matchLabels": Self.labels],
            "template": template(),
        ]
        sometimes(5, &spec, "minReadySeconds") { $0.seconds() }
        return spec
    }

    mutating func replicationController() -> Value {
        var spec = workload()
        spec["selector"] = Self.labels
        return spec
    }

    mutating func replicaSet() -> Value { workload() }

    mutating func deployment() -> Value {
        var spec = workload()
        sometimes(4, &spec, "revisionHistoryLimit") { $0.count() }
        sometimes(8, &spec, "paused") { _ in true }
        // `progressDeadlineSeconds` must exceed `minReadySeconds`, so set it only if `minReadySeconds` is unset.
        if spec["minReadySeconds"] == nil {
            sometimes(4, &spec, "progressDeadlineSeconds") { $0.seconds(from: 1) }
        }
        sometimes(3, &spec, "strategy") { values in
            if values.once(in: 3) { return ["type": "Recreate"] }
            return ["rollingUpdate": ["maxSurge": values.share(), "maxUnavailable": 1]]
        }
        return spec
    }

    mutating func statefulSet() -> Value {
        var spec = workload()
        spec["serviceName"] = "odd"
        sometimes(2, &spec, "podManagementPolicy") { _ in "Parallel" }
        sometimes(4, &spec, "ordinals") { ["start": $0.count()] }
        sometimes(4, &spec, "revisionHistoryLimit") { $0.count() }
        sometimes(4, &spec, "updateStrategy") { ["rollingUpdate": ["partition": $0.count()]] }
        sometimes(6, &spec, "volumeClaimTemplates") { values in
            [["metadata": ["name": "data"], "spec": values.claim()]]
        }
        sometimes(6, &spec, "persistentVolumeClaimRetentionPolicy") { _ in
            ["whenDeleted": "Delete", "whenScaled": "Delete"]
        }
        return spec
    }

    mutating func daemonSet() -> Value {
        var spec = workload()
        spec["replicas"] = nil
        sometimes(3, &spec, "updateStrategy") { values in
            let most = values.pick([1, 2, .int(Self.largest), "1%", "100%"] as [Value])
            return values.pick([
                ["type": "OnDelete"], ["rollingUpdate": ["maxUnavailable": most]],
                ["rollingUpdate": ["maxSurge": most, "maxUnavailable": 0]],
            ])
        }
        return spec
    }

    mutating func job() -> Value {
        var spec: Value = ["template": template(restarts: ["Never", "OnFailure"])]
        sometimes(2, &spec, "parallelism") { $0.replicas() }
        sometimes(2, &spec, "completions") { $0.pick([0, 1, 3, 100, .int(Self.largest)]) }
        sometimes(3, &spec, "backoffLimit") { $0.count() }
        sometimes(5, &spec, "activeDeadlineSeconds") { $0.seconds(from: 1) }
        sometimes(4, &spec, "ttlSecondsAfterFinished") { $0.seconds() }
        sometimes(10, &spec, "suspend") { _ in true }
        sometimes(10, &spec, "podReplacementPolicy") { _ in "Failed" }
        if once(in: 4) {
            spec["completionMode"] = "Indexed"
            spec["completions"] = pick([1, 5, 1000])
            spec["parallelism"] = pick([0, 1, 3, 100])
            spec["template"]["spec"]["restartPolicy"] = "Never"
            sometimes(2, &spec, "backoffLimitPerIndex") { $0.count() }
        }
        return spec
    }

    mutating func cronJob() -> Value {
        var spec: Value = [
            "schedule": schedule(), "jobTemplate": ["spec": job()],
            "concurrencyPolicy": pick(["Allow", "Forbid", "Replace"]),
        ]
        sometimes(3, &spec, "startingDeadlineSeconds") { $0.seconds() }
        sometimes(3, &spec, "successfulJobsHistoryLimit") { $0.count() }
        sometimes(3, &spec, "failedJobsHistoryLimit") { $0.count() }
        sometimes(3, &spec, "timeZone") {
            $0.pick(["Asia/Shanghai", "Pacific/Kiritimati", "America/St_Johns", "Europe/Berlin"])
        }
        return spec
    }
}
