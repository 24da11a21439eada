import Session

/// Adapts a lab to a real Kubernetes cluster.
extension Lab {
    /// A feature that a step needs, but that is unavailable in a single namespace of a real cluster.
    package enum Need: String, CaseIterable, Sendable {
        case nodes, etcd
        case clusterWrites = "cluster-writes"
        case masterNetwork = "master-network"
    }

    /// The suffix of the transcript sections that have a real cluster's output, as in `STEP/real`.
    static let realRoute = "real"

    /// Returns the variant of the lab for a real cluster.
    ///
    /// A goal with a `real:` line is replaced as that line says. A step with a `needs:` line cannot
    /// be done there, and is replaced by a sentence that says so. The other steps keep their
    /// points.
    package func onRealCluster(_ texts: Texts) -> Lab {
        var lab = on(route: Self.realRoute)
        lab.isOnRealCluster = true
        var points = pointsOfSteps[...]
        func fitted(_ block: Block, points: () -> Int?) -> Block {
            guard case .step(var step) = block else { return block }
            step.points = points()
            step.scene = nil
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

    /// Checks the lab's settings for real clusters.
    ///
    /// - Throws: If the lab has `real: yes` but needs the simulation. Also throws if a step has a
    ///   `needs:` or `real:` line although the lab lacks `real: yes`.
    func checkForRealClusters() throws(LabError) {
        guard isForRealClusters else {
            guard
                let step = withOptionalSteps.steps.first(where: {
                    $0.need != nil || $0.goals.contains { $0.fallback != nil }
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
            guard let goal = step.goals.first(where: \.needsSimulation)?.rule.text else { continue }
            throw LabError(
                "\(file):\(step.line): a real cluster cannot tell `\(goal)`; add `real: GOAL` or "
                    + "`real: none` below it, or `needs:` to the step")
        }
    }
}

extension Lab.Step {
    fileprivate var withFallbacks: Lab.Step {
        var step = self
        step.goals = goals.compactMap(\.onRealCluster)
        return step
    }
}

extension StateCondition {
    fileprivate var needsSimulation: Bool {
        switch test {
        case .sets, .selects, .works: true
        default: isRestriction || isTest
        }
    }
}

extension Goal {
    /// The variant of the goal for a real cluster; nil if the goal has `real: none`. A `real:` line
    /// replaces the goal's rule. Without that line, the `from:` lines that need the simulation are
    /// dropped.
    fileprivate var onRealCluster: Goal? {
        var goal = self
        switch (fallback, rule) {
        case (.nothing?, _): return nil
        case (.rule(let other)?, _): goal.rule = other
        case (nil, .fact(var fact)):
            fact.sources.removeAll(where: \.needsSimulation)
            if fact.sources.isEmpty { fact.lineMarks = [] }
            goal.rule = .fact(fact)
        case (nil, _): break
        }
        return goal
    }

    fileprivate var needsSimulation: Bool {
        switch rule {
        case .state(let state): state.needsSimulation
        case .fact(let fact):
            fact.signs.allSatisfy {
                if case .did(let pattern) = $0 { pattern.needsSimulation } else { false }
            }
        case .watch(.never(let pattern)): pattern.needsSimulation
        case .watch(.unchanged): false
        }
    }
}
