package import Session
import Transcript

/// A lab as it is done on real Kubernetes.
extension Lab {
    /// What one namespace of somebody's cluster does not give.
    package enum Need: String, CaseIterable, Sendable {
        case nodes, etcd
        case clusterWrites = "cluster-writes"
        case masterNetwork = "master-network"
    }

    /// What is asked on a real cluster in place of a goal.
    package enum Fallback: Sendable, Hashable {
        case nothing
        case fact(Fact)
        case state(StateCondition)
    }

    /// The sections `STEP/real` of the transcript hold what only a real cluster shows.
    static let realRoute = "real"

    /// The lab with its fallbacks, and a sentence in place of each step that has a `Need`. The other steps
    /// keep their points.
    package func onRealCluster(_ texts: Texts) -> Lab {
        var lab = on(route: Self.realRoute)
        lab.isOnRealCluster = true
        var points = pointsOfSteps[...]
        func fitted(_ block: Block, points: () -> Int?) -> Block {
            guard case .step(var step) = block else { return block }
            (step.points, step.scene, step.facts) = (points(), nil, facts(of: step))
            return step.need.map { .prose(texts.leftOut(step.task, for: $0)) }
                ?? .step(step.withFallbacks)
        }
        lab.blocks = blocks.map { fitted($0) { points.popFirst() } }
        lab.optionalBlocks = optionalBlocks.map { fitted($0) { nil } }
        lab.points = lab.steps.compactMap(\.points).reduce(0, +)
        lab.questions = questions.filter { step(at: $0.place)?.need == nil }.map { question in
            var question = question
            question.place = steps.prefix(question.place).count { $0.need == nil }
            return question
        }
        return lab
    }

    /// **Throws** if the lab is offered for real clusters and has something that cannot work there, or is not
    /// offered and has lines for them.
    func checkForRealClusters() throws(LabError) {
        guard isForRealClusters else {
            guard
                let step = withOptionalSteps.steps.first(where: {
                    $0.need != nil || !$0.fallbacks.isEmpty
                })
            else { return }
            throw LabError(
                "\(file):\(step.line): `needs:` and `real:` in a step act only with `real: yes` in the lab's head"
            )
        }
        guard profile == nil, etcdMembers == 1 else {
            throw LabError("\(file):1: a lab with `real: yes` cannot shape its cluster")
        }
        for step in withOptionalSteps.steps.map(\.withFallbacks) where step.need == nil {
            let goal =
                step.facts.first(where: \.needsSimulation)?.text
                ?? step.states.first(where: \.isRestriction)?.description
                ?? step.guards.first(where: \.needsSimulation)?.text
            guard let goal else { continue }
            throw LabError(
                "\(file):\(step.line): a real cluster cannot tell `\(goal)`; add `real: GOAL` or "
                    + "`real: none` below it, or `needs:` to the step")
        }
    }
}

extension Lab.Step {
    fileprivate var withFallbacks: Lab.Step {
        var step = self
        step.facts.removeAll { fallbacks[$0.text] != nil }
        step.checks.removeAll { fallbacks[$0.description] != nil }
        step.waits.removeAll { fallbacks[$0.condition.description] != nil }
        step.guards.removeAll { fallbacks[$0.text] != nil }
        for index in step.facts.indices {
            step.facts[index].sources.removeAll(where: \.needsSimulation)
            if step.facts[index].sources.isEmpty { step.facts[index].lineMarks = [] }
        }
        for goal in facts.map(\.text) + checks.map(\.description) + guards.map(\.text) {
            switch fallbacks[goal] {
            case .fact(let fact)?:
                step.facts.append(fact)
                step.rename(goal, to: fact.text)
            case .state(let state)?:
                step.checks.append(state)
                step.rename(goal, to: state.description)
            case .nothing?: step.goalOrder.removeAll { $0 == goal }
            case nil: break
            }
        }
        return step
    }

    private mutating func rename(_ goal: String, to other: String) {
        (missing[other], names[other]) = (missing[goal], names[goal])
        goalOrder = goalOrder.map { $0 == goal ? other : $0 }
    }
}

extension Fact {
    fileprivate var needsSimulation: Bool {
        signs.allSatisfy {
            if case .did(let pattern) = $0 { pattern.needsSimulation } else { false }
        }
    }
}

extension Guard {
    fileprivate var needsSimulation: Bool {
        if case .never(let pattern) = self { pattern.needsSimulation } else { false }
    }
}
