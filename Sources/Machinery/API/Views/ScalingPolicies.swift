/// How fast a HorizontalPodAutoscaler scales when its `behavior` names no policies.
///
/// Upstream: kubernetes pkg/apis/autoscaling/v2/defaults.go.
package enum ScalingPolicies {
    /// Adds four pods, or doubles the number of pods, every 15 seconds.
    package static let up: [Value] = [["type": "Pods", "value": 4, "periodSeconds": 15]] + down
    /// May remove all pods every 15 seconds.
    package static let down: [Value] = [["type": "Percent", "value": 100, "periodSeconds": 15]]
}
