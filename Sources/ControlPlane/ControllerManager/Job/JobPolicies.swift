import API

/// Applies the pod failure policy to a failed pod.
///
/// Upstream: kubernetes pkg/controller/job/pod_failure_policy.go.
extension PodFailurePolicy {
    struct Verdict: Sendable {
        /// `FailJob`, `FailIndex`, `Ignore` or `Count`.
        var action: String
        /// The message for the Job's condition.
        var message: String
    }

    /// The verdict of the first matching rule; nil if no rule matches and the failure counts as usual.
    func verdict(on pod: Pod) -> Verdict? {
        guard pod.status.phase == "Failed" else { return nil }
        for (index, rule) in rules.enumerated() {
            guard let cause = rule.onExitCodes?.cause(in: pod) ?? rule.condition(of: pod) else {
                continue
            }
            return Verdict(
                action: rule.action,
                message: "\(cause) matching \(rule.action) rule at index \(index)")
        }
        return nil
    }
}

extension PodFailurePolicyExitCodes {
    /// A message about the first container whose exit code matches this rule. Exit code 0 never matches.
    fileprivate func cause(in pod: Pod) -> String? {
        let statuses = pod.status.containerStatuses + pod.status.initContainerStatuses
        for container in statuses where containerName.map({ $0 == container.name }) ?? true {
            guard let code = container.state.terminated?.exitCode, code != 0 else { continue }
            if values.contains(code) == (self.operator == "In") {
                return "Container \(container.name) for pod \(pod.namespacedName) failed with "
                    + "exit code \(code)"
            }
        }
        return nil
    }
}

extension PodFailurePolicyRule {
    fileprivate func condition(of pod: Pod) -> String? {
        for pattern in onPodConditions {
            let wanted = pattern.status.isEmpty ? "True" : pattern.status
            if pod.status[condition: pattern.type]?.status == wanted {
                return "Pod \(pod.namespacedName) has condition \(pattern.type)"
            }
        }
        return nil
    }
}

extension SuccessPolicy {
    /// Explains why the succeeded indexes satisfy the success policy; nil if they do not.
    ///
    /// Upstream: kubernetes pkg/controller/job/success_policy.go.
    func satisfaction(by succeeded: Set<Int>) -> String? {
        let index = rules.firstIndex { rule in
            guard let text = rule.succeededIndexes else {
                return succeeded.count >= rule.succeededCount ?? .max
            }
            let wanted = Set(JobIndexes.numbers(text))
            return wanted.intersection(succeeded).count >= rule.succeededCount ?? wanted.count
        }
        return index.map { "Matched rules at index \($0)" }
    }
}
