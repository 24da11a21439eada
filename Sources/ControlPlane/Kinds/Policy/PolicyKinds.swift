import API

/// Strategies for autoscalers, PodDisruptionBudgets, and the kinds that register additional APIs.
enum PolicyKinds {
    static let rules: [String: any Strategy] = [
        "horizontalpodautoscalers.autoscaling": KindRules(
            initialStatus: ["currentMetrics": .null, "desiredReplicas": 0], defaults: autoscaler,
            validation: { AutoscalerValidation.problems($0) },
            statusValidation: WorkloadStatusValidation.autoscaler),
        "poddisruptionbudgets.policy": KindRules(
            initialStatus: [
                "disruptionsAllowed": 0, "currentHealthy": 0, "desiredHealthy": 0,
                "expectedPods": 0,
            ],
            generationMembers: ["spec"], allowsUnconditionalUpdate: false,
            nameRule: { Names.pathSegment($0) }, validation: budget,
            statusValidation: WorkloadStatusValidation.budget),
        "apiservices.apiregistration.k8s.io": APIServiceStrategy(),
        "certificatesigningrequests.certificates.k8s.io": CertificateRequestStrategy(),
    ]

    // MARK: HorizontalPodAutoscaler

    private static let autoscalerSpec = DefaultFields("autoscaling/v2.HorizontalPodAutoscalerSpec")

    private static let oldSpec = DefaultFields(
        "autoscaling/v1.HorizontalPodAutoscalerSpec", only: ["targetCPUUtilizationPercentage": 80])

    /// Without metrics, the target is 80% of the requested CPU.
    @Sendable private static func autoscaler(_ object: inout Object) {
        let isV1 = object["apiVersion"].string == "autoscaling/v1"
        let hasMetrics =
            object["metadata"]["annotations"]["autoscaling.alpha.kubernetes.io/metrics"] != nil
        object.edit("spec") { spec in
            autoscalerSpec.fill(&spec)
            spec.edit("behavior", fillBehavior)
            if isV1, !hasMetrics { oldSpec.fill(&spec) }
            guard !isV1, spec["metrics"].array?.isEmpty ?? true else { return }
            let target: Value = ["type": "Utilization", "averageUtilization": 80]
            autoscalerSpec.set(
                "metrics",
                [["type": "Resource", "resource": ["name": "cpu", "target": target]]], in: &spec)
        }
    }

    private static let scalingRules = DefaultFields("autoscaling/v2.HPAScalingRules")

    /// If `behavior` sets only one scaling direction, the other direction gets the default rules.
    private static func fillBehavior(_ behavior: inout Object) {
        let members = DefaultFields("autoscaling/v2.HorizontalPodAutoscalerBehavior")
        members.fill(&behavior)
        behavior.edit("scaleUp") { rules in
            scalingRules.fill(&rules)
            scalingRules.setDefault("stabilizationWindowSeconds", 0, in: &rules)
            scalingRules.setDefault("policies", .array(ScalingPolicies.up), in: &rules)
        }
        behavior.edit("scaleDown") { rules in
            scalingRules.fill(&rules)
            scalingRules.setDefault("policies", .array(ScalingPolicies.down), in: &rules)
        }
    }

    // MARK: PodDisruptionBudget

    @Findings
    @Sendable private static func budget(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        if spec["minAvailable"].isSet, spec["maxUnavailable"].isSet {
            spec.invalid(
                "minAvailable and maxUnavailable cannot be both set",
                showing: GoStruct.shown(spec.value, as: "policy/v1.PodDisruptionBudgetSpec"))
        }
        for name in ["minAvailable", "maxUnavailable"] {
            spec[name].mustBeNumberOrPercent()
            spec[name].mustNotBeMoreThanAll()
        }
        spec["selector"].mustBeSelector()
        spec["unhealthyPodEvictionPolicy"].mayBeOneOf(
            Allowed.PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy)
    }
}
