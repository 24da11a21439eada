import API
import Cluster
import Labs
import Session
import Simulation

/// Finds out how recorded steps affect each other, so that a mistake in one step does not cost points in other steps.
extension LabDraft {
    /// Returns the numbers of the earlier steps that supply objects to the step at `index`, directly or indirectly.
    func dependencies(ofStepAt index: Int) -> [Int] {
        var used = Set(stepsUsed(byStepAt: index))
        for earlier in (0..<index).reversed() where used.contains(earlier) {
            used.formUnion(stepsUsed(byStepAt: earlier))
        }
        return used.sorted().map { steps[$0].number }
    }

    private func stepsUsed(byStepAt index: Int) -> [Int] {
        let step = steps[index]
        let words = Wording(step.commands.flatMap(\.typed) + step.goals.flatMap(\.lines))
        let isShown = step.goals.contains { $0.demonstration != nil }
        func uses(_ subject: History.Subject) -> Bool {
            // A step that changes the Deployment `web` does not depend on the Service that is also called `web`.
            let isNamesake = step.subjects.contains {
                $0.hasPods && $0.name == subject.name && $0 != subject
            }
            return subject.kind != "Namespace"
                && (words.has(subject.name) || words.has(subject.name + "-0"))
                && (isShown || !isNamesake || subject.kind != "Service")
        }
        return (0..<index).filter {
            steps[$0].subjects.contains(where: uses) || isShown && steps[$0].survey != nil
        }
    }

    /// Returns the numbers of the steps whose mistakes could break `goal`. `index` is the index of the goal's step.
    func steps(excusing goal: DraftGoal, ofStepAt index: Int) -> [Int] {
        guard let state = goal.state, state.test != .exists else { return [] }
        let later = steps[(index + 1)...].filter { step in
            if state.isTest { return true }
            if goal.isAboutConnections { return step.survey != nil }
            if state.kind.isEmpty || state.isRestriction {
                return step.subjects.contains {
                    $0.kind.hasSuffix("Role") || $0.kind.hasSuffix("Binding")
                }
            }
            let isAboutReplicas =
                if case .sets(let setting) = state.test { setting.label == "replicas" } else {
                    false
                }
            return step.subjects.contains {
                $0.kind.lowercased() == state.kind && [$0.name, "*"].contains(state.name)
                    || isAboutReplicas && $0.kind == "HorizontalPodAutoscaler"
            }
        }
        return (state.dependsOnEarlierWork ? dependencies(ofStepAt: index) : [])
            + later.map(\.number)
    }

    /// Whether `subject` must keep its name, because a test uses the name, or because the lab has
    /// another object of the same kind in that namespace.
    func needsName(_ subject: History.Subject) -> Bool {
        let subjects = steps.flatMap(\.subjects).filter { $0 != subject }
        let commands =
            steps.flatMap(\.goals).filter { $0.demonstration != nil }.flatMap(\.lines)
            + steps.flatMap(\.deeds).flatMap(\.lines).filter { !$0.hasPrefix("goal: did change") }
        // Ignore workload names, such as `web` in `kubectl exec deploy/web`.
        let text = Wording(
            commands.filter { !$0.hasPrefix("name:") }.map {
                $0.replacing(/\b(?:deploy|deployment|statefulset|sts|pod|job)[\/ ][\w-]+/, with: "")
            })
        let isShared = subjects.contains { $0.name == subject.name }
        return subjects.contains { $0.kind == subject.kind && $0.namespace == subject.namespace }
            || text.has(subject.name) && (!isShared || subject.kind == "Service")
            || text.hasPart("${\(subject.kind)/\(subject.name) ")
    }

    /// Lets the learner choose the name of `subject`.
    mutating func acceptAnyName(for subject: History.Subject, _ texts: Texts) {
        for index in steps.indices {
            for list in [\Step.goals, \.deeds, \.substitutes] {
                steps[index][keyPath: list] = steps[index][keyPath: list].map {
                    $0.acceptingAnyName(for: subject, texts)
                }
            }
        }
    }
}

extension LabDraft.Step {
    /// Loosens this step's goals, so that they still hold after the step `later` is done.
    ///
    /// For example, a learner may grant the permissions of both steps at once. This step must not
    /// reject the extra permissions.
    ///
    /// - Parameter cluster: The teacher's cluster after `later`.
    mutating func tolerate(_ later: Self, in cluster: Cluster, _ texts: Texts) {
        goals = goals.map { $0.permitting(rightsOf: later.goals) }
        let rewritesPolicy = later.subjects.contains {
            $0.kind == "NetworkPolicy" && subjects.contains($0)
        }
        guard later.survey != nil, !rewritesPolicy,
            let first = goals.firstIndex(where: \.isAboutConnections)
        else { return }
        survey?.forgetChanges(foundBy: ConnectionProbe(cluster))
        goals.removeAll(where: \.isAboutConnections)
        goals.insert(contentsOf: survey?.goals(texts) ?? [], at: first)
    }
}

extension DraftGoal {
    fileprivate var isAboutConnections: Bool {
        if case .connections? = state?.test { true } else { false }
    }

    /// If this goal limits a user's permissions, returns a copy that also allows whatever the goals
    /// in `others` allow for that user. Any other goal is returned unchanged.
    fileprivate func permitting(rightsOf others: [DraftGoal]) -> DraftGoal {
        guard let state, case .mayOnly(var permissions) = state.test else { return self }
        for other in others.compactMap(\.state)
        where other.kind == state.kind && other.name == state.name {
            if case .mayOnly(let more) = other.test { permissions += more }
        }
        var goal = self
        goal.state?.test = .mayOnly(permissions.distinct)
        return goal
    }
}
