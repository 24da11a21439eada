package import Phrases
package import Session
package import Simulation

/// Judges a step by running a test: the step's trial, a Killercoda-style verify script, or a hunt
/// for a bug in the learner's program.
///
/// A trial is a hidden script that tests the learner's solution, for example by rebooting the
/// nodes. The step's goals must hold before and after the trial. These scripts change the cluster
/// and advance its clock, so they run only when the learner types `check`.
package struct OutcomeCheck {
    private let step: Lab.Step
    private let texts: Texts
    private let hunt: HuntVerdict?

    /// The seconds to wait between checks of the goals. The sum exceeds the kubelet's longest
    /// back-off, so a repair counts even if the repaired pod has not restarted yet.
    private static let pauses = [10, 20, 60, 120, 150]
    /// The pauses for a step with `live: yes`. They are shorter, because they may take real time.
    private static let livePauses = [1, 2, 3, 4]

    /// - Parameter hunt: The result of the step's `requiredHunts`. If nil, a step that has hunts is not done.
    package init(_ step: Lab.Step, _ texts: Texts, hunt: HuntVerdict? = nil) {
        self.hunt = hunt
        self.step = step
        self.texts = texts
    }

    /// The maximum number of output lines of a verify script that the learner sees.
    private static let mostReasons = 20
    /// The maximum number of unsupported features that are listed after a verify script has failed.
    private static let mostGaps = 5

    /// Why the step is not done, according to the script that judges the step.
    struct Failure {
        /// The explanation for a learner.
        let lines: [String]
        /// The explanation for a lab's author, which includes the rules of the goals.
        let rules: [String]
    }

    /// Runs the script that judges the step. Returns why the step is not done, or nil if the step
    /// is done.
    func verdict(in view: any ClusterView) -> Failure? {
        guard step.checker != nil else { return failureOfTrial(in: view) }
        return reasons(in: view).map { Failure(lines: $0, rules: $0) }
    }

    /// Returns the lines that say why the step is not done; nil if the step is done. If `isPatient`
    /// is true, a failed verify script is run again after a pause, up to three times.
    ///
    /// If `namesGaps` is true, the lines also name the features that Kubarium does not simulate,
    /// and tell the learner how to continue.
    package func reasons(in view: any ClusterView, isPatient: Bool = false, namesGaps: Bool = true)
        -> [String]?
    {
        guard let checker = step.checker else { return failureOfTrial(in: view)?.lines }
        guard case .script(let script) = checker else { return nil }
        var reasons = reasons(of: script, in: view, namesGaps: namesGaps)
        for pause in Self.pauses.prefix(isPatient ? 3 : 0) where reasons != nil {
            _ = view.runHidden("sleep \(pause)")
            reasons = self.reasons(of: script, in: view, namesGaps: namesGaps)
        }
        return reasons
    }

    private func reasons(of script: HostScript, in view: any ClusterView, namesGaps: Bool)
        -> [String]?
    {
        guard let outcome = view.run(checker: script) else { return [texts.needsProof] }
        if outcome.status == 0 { return nil }
        let printed = Array(outcome.output.filter { !$0.isEmpty }.suffix(Self.mostReasons))
        let said =
            printed.isEmpty || outcome.status == nil
            ? printed + outcome.failures.suffix(1).map(texts.sentence) : printed
        guard namesGaps else { return said }
        let refusals = step.refusalsOfChecker(among: outcome.newGaps)
        if !refusals.isEmpty {
            return [texts.cannotBeJudged] + refusals.prefix(Self.mostGaps).map(texts.gap)
                + said.map { Phrase("the checker says: ", "检查脚本的输出：")[texts.language] + $0 } + [
                    texts.howToMoveOn
                ]
        }
        guard !outcome.gaps.isEmpty else { return said }
        return said + [texts.gapMayBeCause] + outcome.gaps.suffix(Self.mostGaps).map(texts.gap)
            + [texts.howToMoveOn]
    }

    /// Runs the step's `trial:` script. Returns a sentence with the rule of the first unmet goal,
    /// or nil if the step is done.
    package func failure(in view: any ClusterView) -> String? {
        failureOfTrial(in: view)?.rules.first
    }

    private func failureOfTrial(in view: any ClusterView) -> Failure? {
        if let unmet = unmetStateAfterWaiting(in: view) { return unmet }
        if !step.hunts.isEmpty, hunt?.isPassed != true {
            let lines = hunt?.lines.map { $0.text(in: texts.language) } ?? [texts.typeCheck]
            return Failure(lines: lines, rules: [lines.joined(separator: " ")])
        }
        if step.trial.isEmpty { return nil }
        let problem = run(step.trial.joined(separator: "\n"), in: view)
        guard let unmet = firstUnmetState(in: view) else {
            return problem.map { texts.failedCheck(of: step, $0) }.map {
                Failure(lines: [texts.notYet($0)], rules: [$0])
            }
        }
        return Failure(
            lines: unmet.lines + [texts.failedInTrial(of: step)],
            rules: unmet.rules.map { texts.failedCheck(of: step, $0) })
    }

    /// Returns a sentence with the rule of the first cluster condition that does not hold now; nil
    /// if all conditions hold.
    package func unmetState(in view: any ClusterView) -> String? {
        firstUnmetState(in: view)?.rules.first
    }

    private func firstUnmetState(in view: any ClusterView) -> Failure? {
        for state in step.states {
            guard case .differs(let reason) = view.holds(state) else { continue }
            return failure(of: state, reason, in: view)
        }
        return nil
    }

    private func run(_ script: String, in view: any ClusterView) -> String? {
        step.isLive ? view.runHiddenWithClients(script) : view.runHidden(script)
    }

    private func unmetStateAfterWaiting(in view: any ClusterView) -> Failure? {
        var unmet = firstUnmetState(in: view)
        for pause in step.isLive ? Self.livePauses : Self.pauses where unmet != nil {
            _ = run("sleep \(pause)", in: view)
            unmet = firstUnmetState(in: view)
        }
        return unmet
    }

    private func failure(of state: StateCondition, _ reason: Phrase, in view: any ClusterView)
        -> Failure
    {
        let goal = step.goal(with: .state(state))
        let missing = goal.advice(found: state.comparison(reason, in: texts.language).found)
        guard let name = goal.name else {
            let sentence = missing ?? texts.notSo(reason)
            return Failure(lines: [missing.map(texts.notYet) ?? sentence], rules: [sentence])
        }
        let gap = Checklist.Gap(state, of: step, reason: reason, in: view, texts)
        let item = Checklist.Item(goal, gap: gap)
        let rule = [texts.unmet(name, gap), missing].compactMap(\.self)
        return Failure(
            lines: [item.headline(texts)] + item.explanation,
            rules: [rule.joined(separator: Phrase(". ", "。")[texts.language])])
    }

    // MARK: - Partial credit

    /// The result of a step that gives partial credit.
    package struct Marks {
        /// The number of goals that hold both before and after the step's `trial:` script. The
        /// number is 0 if the learner has broken a condition that must keep holding.
        package let reached: Int
        package let count: Int
        package let checklist: Checklist
        /// Further messages, such as the failures of goals without a name.
        package var notes: [String] = []

        package var isComplete: Bool { reached == count }

        /// Returns one sentence about the first goal that is not met.
        package func firstGap(_ texts: Texts) -> String? {
            checklist.items.lazy.compactMap { $0.summary(texts) }.first ?? notes.first
        }

        /// Returns the reply to `check`: the first unmet goal with its advice, and the names of the
        /// other unmet goals. Returns nil if all goals are reached.
        func failure(_ texts: Texts) -> Failure? {
            if isComplete { return nil }
            let first = checklist.firstOpen
            let others = checklist.items.filter {
                !$0.isMet && $0.name != first?.name && first?.isGuard == false
            }
            let lapses = others.compactMap { item in
                item.gap?.lapse.map { item.name + Phrase(": ", "：")[texts.language] + $0 }
            }
            let open = first.map {
                [$0.headline(texts)] + $0.explanation
                    + (others.isEmpty ? [] : [texts.alsoOpen(others.map(\.name))]) + lapses
            }
            return Failure(
                lines: (open ?? []) + notes, rules: rules(texts))
        }

        /// Returns the lines of `check --all`.
        package func rules(_ texts: Texts) -> [String] {
            checklist.rules(texts) + notes
        }

        /// Returns the share of `points` that the reached goals earn, rounded down.
        package func share(of points: Int) -> Int { points * reached / count }
    }

    /// Judges each goal separately, for partial credit. The step's `trial:` script runs only if at
    /// least one goal holds and every guard (a condition that must stay true) is intact.
    package func marks(in view: any ClusterView) -> Marks {
        let goals = step.states.filter { !$0.isGuard }
        var unmet = unmetStateAfterWaiting(in: view) == nil ? [:] : unmetStates(in: view)
        var hasBrokenGuard: Bool { unmet.keys.contains(where: \.isGuard) }
        var lost: Set<StateCondition> = []
        if !hasBrokenGuard, unmet.count < goals.count {
            let problem = run(step.trial.joined(separator: "\n"), in: view)
            let later = unmetStates(in: view).filter { unmet[$0.key] == nil }
            // If the `trial:` script itself has failed, the learner's solution is untested. The
            // solution then earns no points, even though all goals still hold.
            if let problem, unmet.isEmpty, later.isEmpty {
                return Marks(
                    reached: 0, count: goals.count, checklist: Checklist(step),
                    notes: [texts.failedCheck(of: step, problem)])
            }
            lost = Set(later.keys)
            unmet.merge(later) { $1 }
        }
        let checklist = Checklist(step) { goal in
            guard let state = goal.state, let reason = unmet[state] else { return .met }
            var gap = Checklist.Gap(state, of: step, reason: reason, in: view, texts)
            gap.lapse = lost.contains(state) ? texts.lostInTrial(of: step) : nil
            return .open(gap)
        }
        let unnamed = step.goals.filter { $0.name == nil }.compactMap(\.state)
            .compactMap { state in
                unmet[state].flatMap { failure(of: state, $0, in: view).rules.first }
                    .map { lost.contains(state) ? texts.failedCheck(of: step, $0) : $0 }
            }
        return Marks(
            reached: hasBrokenGuard ? 0 : goals.count - unmet.count, count: goals.count,
            checklist: checklist,
            notes: unnamed + (hasBrokenGuard ? [texts.brokenGuardCosts] : []))
    }

    /// The states that do not hold now, each with the reason.
    package func unmetStates(in view: any ClusterView) -> [StateCondition: Phrase] {
        step.states.reduce(into: [:]) { unmet, state in
            if case .differs(let reason) = view.holds(state) { unmet[state] = reason }
        }
    }
}

extension Lab.Step {
    /// Returns the operations in the step's verify script that Kubarium has refused as unsupported.
    /// If there are any, the script may fail although the learner's work is right.
    package func refusalsOfChecker(among gaps: [GapLog.Entry]) -> [GapLog.Entry] {
        guard case .script(let script)? = checker else { return [] }
        return gaps.filter { entry in
            if case .refusal = entry.gap { entry.place?.file == script.file } else { false }
        }
    }
}
