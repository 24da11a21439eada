import Encoding
import Labs
import Session
import Simulation

/// Types the teacher's solution on new clusters, to find out at which points each goal holds.
extension LabRecorder {
    /// How long the cluster runs after each step's solution, in simulated time.
    private static let pause = Duration.seconds(30)

    /// Types the solution of `step`, and lets the cluster react.
    private func solve(_ step: LabDraft.Step, on console: SessionConsole) {
        for input in step.typedSolution { _ = console.run(ConsoleCommand(input: input)) }
        console.session.advance(until: { false }, limit: Self.pause)
        for goal in step.goals {
            guard case .wait(let state) = goal.rule else { continue }
            _ = console.wait(until: state, within: .seconds(DraftGoal.waitLimit))
        }
    }

    // MARK: - The tests

    /// Adds tests to each step from its demonstration, and removes the goals that the step's solution does not reach.
    func calibrate(_ draft: inout LabDraft, seed: UInt64) throws(LabError) {
        let console = try console(seed)
        defer { console.session.shutDown() }
        for index in draft.steps.indices {
            var step = draft.steps[index]
            solve(step, on: console)
            for demonstration in step.demonstrations {
                if var test = test(for: demonstration, on: console) {
                    if step.workCount == 0 { test.name = texts.hiddenTestName }
                    step.goals.append(test)
                } else {
                    step.unjudged.append(demonstration.demonstration.input[0])
                }
            }
            func reached(_ goals: [DraftGoal]) -> [DraftGoal] {
                goals.compactMap { ([$0] + $0.fallbacks).first(where: console.holds) }
            }
            step.goals = reached(
                step.goals.map { $0.withCount(from: console.session.cluster) }.withoutRedundant)
            step.substitutes = reached(step.substitutes)
            for place in step.mistakes.indices {
                step.mistakes[place].demands = reached(step.mistakes[place].demands)
            }
            step.mistakes.removeAll { $0.demands.isEmpty }
            draft.steps[index] = step
        }
    }

    /// Runs a demonstration on copies of the cluster, and returns a test that requires only the
    /// words that every run prints. Returns nil if there is nothing to test, or if no run succeeds
    /// or fails in the same way as the teacher's run.
    private func test(for draft: DraftDemonstration, on console: SessionConsole) -> DraftGoal? {
        let original = draft.demonstration
        let blank = StateCondition(test: .gives(original))
        let candidates = draft.preparations.map(blank.asTest)
        var best: (place: Int, words: [String])?
        CheckResult.forEach(candidates.count) { job in
            let outputs = console.session.results(of: original.input, preparedFor: candidates[job])
                .filter { $0.hasFailed == original.fails && !$0.wasInterrupted }
                .map { Demonstration.words(of: $0.output.joined(separator: " ")) }
            let stable = original.shown.flatMap(Demonstration.words).filter { word in
                outputs.allSatisfy { $0.contains(word) }
            }
            // Begin with an empty string, to distinguish a result from a crash report.
            return CheckResult(problems: outputs.isEmpty ? [] : [""] + stable.map(String.init))
        } finished: { job, result in
            let isBetter =
                best.map { (result.problems.count, -job) > ($0.words.count, -$0.place) } ?? true
            if result.problems.first == "", isBetter { best = (job, result.problems) }
        }
        guard let best else { return nil }
        var demonstration = original
        demonstration.shown = original.shown.map { text in
            text.hasPrefix("${")
                ? text
                : text.replacing(/[\p{L}\p{N}]+/) { best.words.contains(String($0.0)) ? $0.0 : "*" }
        }.filter { !Demonstration.words(of: $0).isEmpty }
        var test = candidates[best.place]
        test.test = .gives(demonstration)
        guard draft.testsWithoutOutput || !demonstration.shown.isEmpty else { return nil }
        return DraftGoal(rule: .state(test), name: texts.name(of: demonstration))
    }

    // MARK: - The mistakes

    /// Types each step's solution with each of its mistakes, and records whether the tests detect the mistake.
    func tryMistakes(of draft: inout LabDraft, seed: UInt64, onProgress: () -> Void)
        throws(LabError)
    {
        let console = try console(seed)
        defer { console.session.shutDown() }
        for index in draft.steps.indices {
            let steps = draft.steps
            let places = steps[index].mistakes.indices.filter { steps[index].mistakes[$0].isTried }
            CheckResult.forEach(places.count) { job in
                let mistake = steps[index].mistakes[places[job]]
                let outcome = outcome(of: mistake, in: steps[index...], on: console)
                return CheckResult(problems: [outcome.rawValue])
            } finished: { job, result in
                let outcome = result.problems.first.flatMap(Mistake.Outcome.init)
                draft.steps[index].mistakes[places[job]].outcome = outcome ?? .hasNoEffect
                onProgress()
            }
            solve(steps[index], on: console)
        }
    }

    /// Applies `mistake` to the first of `steps`, and returns the outcome. This changes the cluster of `console`.
    private func outcome(
        of mistake: Mistake, in steps: ArraySlice<LabDraft.Step>, on console: SessionConsole
    ) -> Mistake.Outcome {
        guard let edit = mistake.edit, let step = steps.first, console.runHidden(edit.script) == nil
        else { return .hasNoEffect }
        solve(step, on: console)
        guard edit.hasEffect(in: console) else { return .hasNoEffect }
        guard step.goals.allSatisfy(console.holds) else { return .caught }
        let later = steps.dropFirst()
        guard mistake.mention != .value,
            let last = later.lastIndex(where: { $0.goals.contains { $0.demonstration != nil } })
        else { return .passes }
        let broken = later[...last].count { step in
            solve(step, on: console)
            return !step.goals.filter(\.isTest).allSatisfy(console.holds)
        }
        // A step that has no goals will borrow another step's test, so one failing test can fail two steps.
        let mayCostMore = broken > 1 || later[..<last].contains(where: \.goals.isEmpty)
        return broken == 0 ? .passes : mayCostMore ? .breaksLaterSteps : .caughtLater
    }

    // MARK: - The order of the steps

    /// Decides which goals must still hold at the lab's end. If all goals of a step already hold before the step
    /// begins, adds the step's `deeds`. Removes each goal that holds before its step, except for `sets` goals.
    func settleOrder(of draft: inout LabDraft, seed: UInt64) throws(LabError) {
        let console = try console(seed)
        defer { console.session.shutDown() }
        for index in draft.steps.indices {
            for later in index..<draft.steps.count {
                let goals = draft.steps[later].goals
                guard !goals.isEmpty, goals.allSatisfy({ $0.state != nil && console.holds($0) })
                else { continue }
                draft.steps[later].goals += draft.steps[later].deeds
            }
            // If a step has no goals, as when it only inserts a database row, borrow a later step's test.
            let isUnshown = draft.steps[index].goals.isEmpty
            let laterTests = draft.steps[(index + 1)...].flatMap(\.goals).filter {
                isUnshown && $0.demonstration?.shown.isEmpty == false && !console.holds($0)
            }
            draft.steps[index].goals.removeAll { goal in
                if case .sets? = goal.state?.test { return false }
                return switch goal.rule {
                case .state(let state): !state.isTest && !state.isRestriction && console.holds(goal)
                case .keep: !console.holds(goal)
                case .wait, .fact: false
                }
            }
            solve(draft.steps[index], on: console)
            guard isUnshown else { continue }
            draft.steps[index].goals =
                laterTests.first(where: console.holds).map { [$0] } ?? draft.steps[index].deeds
            if draft.steps[index].goals.contains(where: \.isTest) {
                draft.steps[index].unjudged = []
            }
        }
        for index in draft.steps.indices {
            for (place, goal) in draft.steps[index].goals.enumerated()
            where goal.canLast && console.holds(goal) {
                draft.steps[index].goals[place].excusingSteps = draft.steps(
                    excusing: goal, ofStepAt: index)
            }
        }
    }
}

extension SessionConsole {
    /// Whether the state of `goal` holds now; true for a goal that has no state.
    fileprivate func holds(_ goal: DraftGoal) -> Bool {
        guard var state = goal.state else { return true }
        state.isIndependent = true
        return holds(state) == .holds
    }
}

extension Mistake {
    var isTried: Bool { edit != nil && !isAlwaysAsked }
}

extension DraftGoal {
    /// Whether the goal can be checked again at the lab's end. A rollout test cannot.
    fileprivate var canLast: Bool {
        if case .rollsOut? = state?.test { false } else { state != nil }
    }
}
