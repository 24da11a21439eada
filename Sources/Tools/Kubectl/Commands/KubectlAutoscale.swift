import API

/// `kubectl autoscale`: makes a HorizontalPodAutoscaler for a workload.
enum KubectlAutoscale {
    static let spec = CommandSpec(
        "autoscale",
        summary: "Auto-scale a deployment, replica set, stateful set, or replication controller",
        flags: Invocation.fileFlags + Invocation.changeFlags + [
            Invocation.saveConfigFlag, Invocation.recordFlag, .int("min"), .int("max"),
            .string("cpu"), .string("memory"), .string("name"),
            Flag(
                .int, "cpu-percent",
                deprecation:
                    "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU)."
            ),
        ], required: ["max"], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        let least = flags.int("min") ?? -1
        let most = flags.int("max") ?? -1
        guard most >= 1 else {
            throw .message("--max=MAXPODS is required and must be at least 1, max: \(most)")
        }
        guard most >= least else {
            throw .message(
                "--max=MAXPODS must be larger or equal to --min=MINPODS, max: \(most), min: \(least)"
            )
        }
        let selection = try await invocation.select()
        let scalers = try await invocation.mapper().resource(named: "horizontalpodautoscalers")
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            try requireScale(of: info.mapping)
            let name = flags.string("name") ?? info.name
            var spec: Value = [
                "maxReplicas": .int(Int64(most)),
                "scaleTargetRef": [
                    "apiVersion": .string(info.mapping.groupVersionKind.apiVersion),
                    "kind": .string(info.mapping.kind), "name": .string(info.name),
                ],
            ]
            if least > 0 { spec["minReplicas"] = .int(Int64(least)) }
            let metrics = try metrics(flags)
            if !metrics.isEmpty { spec["metrics"] = .array(metrics) }
            var object = CreateGenerators.object(
                scalers.groupVersionKind.apiVersion, "HorizontalPodAutoscaler", name)
            object["spec"] = spec
            object["status"] = ["currentMetrics": .null, "desiredReplicas": 0]
            object = try await invocation.create(
                generated: invocation.recorded(object), as: scalers, manager: "kubectl-autoscale")
            let outcome = try invocation.dryRun() == .client ? "created" : "autoscaled"
            try await report.done(scalers, object, outcome)
        }
    }

    private static func requireScale(of mapping: ResourceMapping) throws(KubectlError) {
        guard !mapping.subresources.contains("scale") else { return }
        let resource = mapping.resource
        throw .message(
            "cannot autoscale a \(mapping.kind): could not find scale subresource for "
                + "\(resource.group)/\(resource.version), Resource=\(resource.resource) "
                + "in discovery information")
    }

    /// The target metrics: a share of the request such as `50%`, or an amount such as `200m`.
    ///
    /// A number without a unit means `m` for the CPU, and `Mi` for memory.
    private static func metrics(_ flags: FlagValues) throws(KubectlError) -> [Value] {
        if flags.isSet("cpu-percent"), flags.isSet("cpu") {
            throw .message("--cpu-percent and --cpu are mutually exclusive")
        }
        var metrics: [Value] = []
        for (resource, unit, text) in [
            ("cpu", "m", flags.int("cpu-percent").map { "\($0)%" } ?? flags.string("cpu")),
            ("memory", "Mi", flags.string("memory")),
        ] {
            guard let text else { continue }
            var target: Value
            if text.hasSuffix("%"), let percent = Int64(text.dropLast()) {
                target = ["type": "Utilization", "averageUtilization": .int(percent)]
            } else if let amount = Quantity(Double(text) == nil ? text : text + unit) {
                target = ["type": "AverageValue", "averageValue": .string(amount.description)]
            } else {
                throw .message("invalid resource \(resource) value: \(text)")
            }
            metrics.append([
                "type": "Resource", "resource": ["name": .string(resource), "target": target],
            ])
        }
        return metrics
    }
}
