import API

/// Generates objects other than workloads: networking, storage, limits, and records with
/// timestamps.
extension OddValues {
    mutating func service() -> Value {
        var port: Value = ["port": .int(pick([1, 80, 65_535]))]
        sometimes(2, &port, "targetPort") { $0.pick([80, 65_535, "http", "none"]) }
        var spec: Value = ["ports": [port]]
        sometimes(4, &spec, "type") { $0.pick(["NodePort", "LoadBalancer", "ClusterIP"]) }
        sometimes(5, &spec, "clusterIP") { _ in "None" }
        if spec["clusterIP"] != nil { spec["type"] = nil }
        if !once(in: 5) { spec["selector"] = ["app": "odd"] }
        sometimes(5, &spec, "publishNotReadyAddresses") { _ in true }
        if once(in: 5) {
            spec["sessionAffinity"] = "ClientIP"
            spec["sessionAffinityConfig"] = ["clientIP": ["timeoutSeconds": pick([1, 86_400])]]
        }
        return spec
    }

    mutating func claim() -> Value {
        var spec: Value = [
            "accessModes": [pick(["ReadWriteOnce", "ReadWriteMany"])],
            "resources": ["requests": ["storage": storage()]],
        ]
        sometimes(3, &spec, "storageClassName") { $0.pick(["", "missing"]) }
        return spec
    }

    mutating func volumeSpec() -> Value {
        [
            "capacity": ["storage": storage()], "accessModes": ["ReadWriteOnce", "ReadWriteMany"],
            "hostPath": ["path": "/tmp/odd"],
            "persistentVolumeReclaimPolicy": pick(["Retain", "Recycle", "Delete"]),
        ]
    }

    mutating func budget() -> Value {
        [
            "selector": ["matchLabels": ["app": "odd"]],
            pick(["minAvailable", "maxUnavailable"]): share(),
        ]
    }

    mutating func autoscaler(of kind: String, _ name: String) -> Value {
        var spec: Value = [
            "scaleTargetRef": [
                "apiVersion": "apps/v1", "kind": .string(kind), "name": .string(name),
            ],
            "minReplicas": 1, "maxReplicas": pick([1, 3, .int(Self.largest)]),
        ]
        let target: Value = pick([
            ["type": "Utilization", "averageUtilization": count(from: 1)],
            ["type": "AverageValue", "averageValue": pick(["1n", "1m", "100m", "9E"])],
        ])
        spec["metrics"] = [["type": "Resource", "resource": ["name": "cpu", "target": target]]]
        sometimes(3, &spec, "behavior") { values in
            let policy: Value = [
                "type": values.pick(["Pods", "Percent"]), "value": values.count(from: 1),
                "periodSeconds": values.pick([1, 1800]),
            ]
            let window: Value = values.pick([0, 3600])
            return ["scaleUp": ["stabilizationWindowSeconds": window, "policies": [policy]]]
        }
        return spec
    }

    mutating func quota() -> Value {
        [
            "hard": [
                "pods": pick(["0", "3", "1000", "9E"]), "requests.cpu": cpu(),
                "limits.memory": bytes(),
                "count/deployments.apps": pick(["0", "9223372036854775807"]),
            ]
        ]
    }

    mutating func limits() -> Value {
        [
            "limits": [
                [
                    "type": "Container", "defaultRequest": ["cpu": pick(["1m", "100m"])],
                    "default": ["cpu": pick(["100m", "9E"])],
                ]
            ]
        ]
    }

    // MARK: - Times

    mutating func lease() -> Value {
        [
            "holderIdentity": "odd", "leaseDurationSeconds": count(from: 1),
            "leaseTransitions": count(), "renewTime": time(), "acquireTime": time(),
        ]
    }

    /// An Event has no spec, so these are its top-level fields.
    mutating func event(about name: String) -> Value {
        [
            "involvedObject": ["kind": "Pod", "namespace": "default", "name": .string(name)],
            "reason": "Odd", "message": "m", "type": "Normal", "count": count(),
            "firstTimestamp": plain(time()), "lastTimestamp": plain(time()), "eventTime": time(),
            "reportingComponent": "example.com/odd", "reportingInstance": "odd", "action": "Odd",
        ]
    }

    /// `time` without microseconds, for fields that do not accept them.
    private func plain(_ time: Value) -> Value {
        let text = time.string ?? ""
        return .string(String(text.prefix(19)) + "Z")
    }
}
