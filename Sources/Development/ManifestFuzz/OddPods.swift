import API

/// Pods, and the templates of workloads.
extension OddValues {
    /// The spec of a pod that may or may not be schedulable.
    mutating func podSpec(restarts: [String] = ["Always"]) -> Value {
        var spec: Value = ["restartPolicy": .string(pick(restarts))]
        spec["containers"] = .array((0..<(1 + int(2))).map { container("c\($0)") })
        sometimes(8, &spec, "initContainers") { values in
            var container = values.container("init")
            for member in ["lifecycle", "livenessProbe", "readinessProbe", "startupProbe"] {
                container[member] = nil
            }
            return [container]
        }
        placement(&spec)
        sometimes(4, &spec, "terminationGracePeriodSeconds") { $0.seconds() }
        sometimes(12, &spec, "activeDeadlineSeconds") { $0.seconds(from: 1) }
        sometimes(15, &spec, "hostNetwork") { _ in true }
        sometimes(20, &spec, "schedulingGates") { _ in [["name": "example.com/never"]] }
        sometimes(20, &spec, "priorityClassName") { _ in "system-cluster-critical" }
        sometimes(8, &spec, "volumes") { [$0.volume()] }
        return spec
    }

    private mutating func container(_ name: String) -> Value {
        var container: Value = ["name": .string(name), "image": image()]
        if let command = command() { container["command"] = command }
        sometimes(3, &container, "resources") { values in
            let amounts: Value = ["cpu": values.cpu(), "memory": values.bytes()]
            return values.once(in: 2) ? ["requests": amounts] : ["limits": amounts]
        }
        sometimes(4, &container, "ports") { values in
            var port: Value = ["containerPort": .int(values.pick([1, 80, 8080, 65_535]))]
            values.sometimes(2, &port, "hostPort") { .int($0.pick([1, 80, 8080, 65_535])) }
            if port["hostPort"] != nil { port["containerPort"] = port["hostPort"] }
            return [port]
        }
        for probe in ["livenessProbe", "readinessProbe", "startupProbe"] {
            sometimes(6, &container, probe) { $0.probe(needsOne: probe != "readinessProbe") }
        }
        sometimes(12, &container, "lifecycle") { values in
            let hook: Value = values.pick([
                ["exec": ["command": ["false"]]], ["exec": ["command": ["sleep", "100000"]]],
                ["httpGet": ["port": 65_535]], ["sleep": ["seconds": 1]],
            ])
            return values.once(in: 2) ? ["postStart": hook] : ["preStop": hook]
        }
        return container
    }

    private mutating func probe(needsOne: Bool) -> Value {
        var probe: Value = pick([
            ["exec": ["command": ["true"]]], ["exec": ["command": ["false"]]],
            ["exec": ["command": ["sleep", "100000"]]], ["httpGet": ["port": 80]],
            ["tcpSocket": ["port": 65_535]], ["grpc": ["port": 1]],
        ])
        sometimes(2, &probe, "initialDelaySeconds") { $0.seconds() }
        sometimes(2, &probe, "periodSeconds") { $0.seconds(from: 1) }
        sometimes(2, &probe, "timeoutSeconds") { $0.seconds(from: 1) }
        sometimes(2, &probe, "failureThreshold") { $0.count(from: 1) }
        if !needsOne { sometimes(2, &probe, "successThreshold") { $0.count(from: 1) } }
        return probe
    }

    // MARK: - Where to

    private mutating func placement(_ spec: inout Value) {
        sometimes(5, &spec, "nodeName") { $0.node() }
        sometimes(10, &spec, "nodeSelector") { values in
            values.pick([["no": "such-label"], ["kubernetes.io/hostname": values.node()]])
        }
        sometimes(6, &spec, "tolerations") { values in
            var toleration: Value = ["operator": "Exists", "effect": "NoExecute"]
            toleration["tolerationSeconds"] = .int(
                values.pick([-1, 0, 1, .max, .min, Self.largest]))
            return values.pick([[["operator": "Exists"]], [toleration]])
        }
        sometimes(8, &spec, "affinity") { $0.affinity() }
        sometimes(10, &spec, "topologySpreadConstraints") { values in
            [
                [
                    "maxSkew": values.count(from: 1), "topologyKey": "kubernetes.io/hostname",
                    "whenUnsatisfiable": values.pick(["DoNotSchedule", "ScheduleAnyway"]),
                    "labelSelector": ["matchLabels": ["app": "odd"]],
                ]
            ]
        }
    }

    /// Generates affinity terms, which often contradict each other.
    private mutating func affinity() -> Value {
        let term: Value = [
            "topologyKey": "kubernetes.io/hostname",
            "labelSelector": ["matchLabels": ["app": "odd"]],
        ]
        let required = "requiredDuringSchedulingIgnoredDuringExecution"
        let preferred = "preferredDuringSchedulingIgnoredDuringExecution"
        func terms(_ operation: String, _ values: Value) -> Value {
            let expression: Value = [
                "key": "kubernetes.io/hostname", "operator": .string(operation), "values": values,
            ]
            return ["matchExpressions": [expression]]
        }
        return pick([
            ["podAffinity": [required: [term]], "podAntiAffinity": [required: [term]]],
            ["podAntiAffinity": [required: [term]]],
            ["podAffinity": [preferred: [["weight": 100, "podAffinityTerm": term]]]],
            [
                "nodeAffinity": [
                    required: ["nodeSelectorTerms": [terms("Gt", ["9223372036854775807"])]],
                    preferred: [["weight": 100, "preference": terms("In", [node()])]],
                ]
            ],
        ])
    }

    private mutating func volume() -> Value {
        pick([
            ["name": "v", "emptyDir": ["sizeLimit": bytes()]],
            ["name": "v", "emptyDir": ["medium": "Memory", "sizeLimit": "1"]],
            ["name": "v", "configMap": ["name": "missing"]],
            ["name": "v", "configMap": ["name": "missing", "optional": true]],
            ["name": "v", "persistentVolumeClaim": ["claimName": "odd-0"]],
            ["name": "v", "hostPath": ["path": "/no/such/path", "type": "Directory"]],
        ])
    }
}
