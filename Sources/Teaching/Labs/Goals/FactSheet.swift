import Session
import Simulation
import Transcript

/// Tracks a step's facts, which are the goals to see a value or to cause an effect.
///
/// Each `Entry` checks one fact. The sheet decides in which order the facts may be reached.
struct FactSheet {
    /// Why a goal that was already reached must be reached again.
    enum Lapse {
        case command(String)
        case jobEnded
    }

    private var entries: [Entry]
    private let step: Lab.Step?
    /// If true, a value in an output longer than a screen counts only after the learner types the
    /// value with `answer`.
    private let asksForAnswers: Bool
    /// Whether an expected text appeared in an output only because the learner had typed that text,
    /// as with `echo`. The caller resets this flag.
    var wasTyped = false
    /// The messages that tell the learner where an output has shown an expected value. The caller
    /// removes the messages after printing them.
    var foundValues: [FoundValue] = []

    init(of step: Lab.Step?, asksForAnswers: Bool = false) {
        entries = (step?.facts ?? []).map(Entry.init)
        self.step = step
        self.asksForAnswers = asksForAnswers
    }

    var open: [Fact] { entries.filter(\.isOpen).map(\.fact) }

    // MARK: - Commands

    /// Checks `execution` against the open goals. Returns true if the command has reached a
    /// goal, or has shown a goal's value in a long output.
    mutating func see(_ execution: CommandExecution, typed: TypedText, in view: any ClusterView)
        -> Bool
    {
        if execution.isEmpty { return false }
        for index in entries.indices
        where entries[index].jobs?.isDisjoint(with: execution.record.liveRuns) == true {
            entries[index].reopen(by: .jobEnded)
        }
        let before = entries
        var counts = false
        var rest: Int? = 0
        // An effect that matches an `until:` line reopens a reached goal. The loop then checks the
        // command's remaining effects as if they were a new command.
        while let start = rest {
            let ends = see(execution, from: start, typed, view)
            counts =
                counts
                || zip(before, entries).contains {
                    $0.isOpen && !$1.isOpen || $0.needsCommand && !$1.needsCommand
                }
            rest = nil
            for (index, end) in ends.reversed()
            where index == entries.count - 1 || entries[index...].contains(where: \.needsCommand) {
                entries[index].reopen(by: .command(execution.input.first ?? ""))
                rest = min(rest ?? .max, end + 1)
            }
        }
        return counts
    }

    /// Checks the goals against the effects of `execution`, starting at the effect with the
    /// index `start`.
    ///
    /// - Returns: One pair for each reached goal whose `until:` line matches an effect. `index` is
    ///   the goal's index in `entries`, and `end` is the index of the effect.
    private mutating func see(
        _ execution: CommandExecution, from start: Int, _ typed: TypedText, _ view: any ClusterView
    ) -> [(index: Int, end: Int)] {
        // The range of effects that may reach an ordered goal. The range starts at the effect that
        // reached the earlier goals, and ends at the first effect that reopens one of those goals.
        var due = start..<Int.max
        var ends: [(index: Int, end: Int)] = []
        for (index, fact) in entries.map(\.fact).enumerated() {
            var since = start
            if entries[index].isOpen {
                if fact.isOrdered { entries[index].recall(execution, in: view) }
                guard isDue(fact, holds: { view.holds($0) == .holds }) else { continue }
                let within = fact.isOrdered ? due : start..<Int.max
                let outcome = entries[index].see(
                    execution, within: within, asksForAnswers: asksForAnswers, typed, in: view)
                guard let place = apply(outcome, at: index) else { continue }
                since = place
                due = (place..<Int.max).clamped(to: due)
            }
            let places = fact.ends.flatMap {
                $0.match(execution.record, within: since..<Int.max, in: view).places
            }
            guard let end = places.min() else { continue }
            due = due.clamped(to: 0..<end + 1)
            ends.append((index, end))
        }
        return ends
    }

    /// Applies `outcome` to the entry at `index`. If the goal is reached, returns the index of the
    /// matching effect.
    private mutating func apply(_ outcome: Entry.Outcome, at index: Int) -> Int? {
        func tell(_ foundValue: FoundValue) {
            if !foundValues.contains(foundValue) { foundValues.append(foundValue) }
        }
        switch outcome {
        case .reached(let place, let foundValue):
            entries[index].isOpen = false
            foundValue.map(tell)
            return place
        case .inLongOutput: tell(.inLongOutput)
        case .typed: wasTyped = true
        case .nothing: break
        }
        return nil
    }

    /// Whether `fact` can be reached now. If `fact` is ordered, all earlier goals of the step must
    /// be reached first. For an earlier goal that asks for a value, it is enough that a program has
    /// returned the value.
    private func isDue(_ fact: Fact, holds: (StateCondition) -> Bool) -> Bool {
        guard fact.isOrdered, let step else { return true }
        return step.goals.prefix { $0.fact != fact }.allSatisfy { goal in
            switch goal.rule {
            case .fact(let above): entry(of: above).map { !$0.isOpen || $0.isReceived } ?? true
            case .state(let state): state.isGuard || holds(state)
            case .watch: true
            }
        }
    }

    private func entry(of fact: Fact) -> Entry? { entries.first { $0.fact == fact } }

    /// Remembers a command from an earlier step. The learner can still use the command's output,
    /// because the command saved that output or started a background job.
    mutating func recall(_ execution: CommandExecution, in view: any ClusterView) {
        for index in entries.indices { entries[index].recall(execution, in: view) }
    }

    // MARK: - Answers

    /// Marks an open goal as reached if the learner's `answer` has its expected value. Returns
    /// whether any goal was reached.
    mutating func observe(answer: String, in view: any ClusterView) -> Bool {
        // One answer may give several values, as in `100 and 500`. Every one of those values must
        // be right.
        let lists = [answer.split(separator: /\sand\s|[,，、和]/), answer.split(separator: " ")]
        for parts in lists.map({ $0.map(String.init) }).filter({ $0.count > 1 }) + [[answer]] {
            let stated = parts.compactMap { part in
                entries.firstIndex { $0.isAnswerable && Self.states(part, $0.fact.values, view) }
            }
            guard stated.count == parts.count else { continue }
            for index in stated { entries[index].isOpen = false }
            return true
        }
        return false
    }

    /// Whether `answer` equals the expected text of an open goal, even if no command has returned
    /// that text yet.
    func isOpenValue(_ answer: String, in view: any ClusterView) -> Bool {
        open.contains { Self.states(answer, $0.signs.compactMap(\.shown), view) }
    }

    private static func states(_ answer: String, _ values: [String], _ view: any ClusterView)
        -> Bool
    {
        values.compactMap { Fact.words(of: $0, in: view)?.joined(separator: " ") }.contains {
            $0 == answer || TypedAnswer(answer).states($0)
        }
    }

    /// Whether the learner can now reach a fact by typing the right value with `answer`.
    var offersAnswer: Bool { entries.contains(where: \.isAnswerable) }

    /// The expected values that have appeared only in a long output, and that the learner must
    /// still type with `answer`.
    func valuesInLongOutput(in view: any ClusterView) -> [String] {
        entries.filter(\.isOpen).compactMap(\.valueInLongOutput).compactMap {
            Fact.words(of: $0, in: view)?.joined(separator: " ")
        }
    }

    // MARK: - Why a fact is open

    /// Returns why the learner has not reached `fact`. `held` lists the step's cluster conditions
    /// that hold now.
    func shortfall(of fact: Fact, held: [StateCondition], in view: any ClusterView) -> Shortfall {
        let entry = entry(of: fact) ?? Entry(fact)
        var shortfall = Shortfall(fact: fact, cause: cause(of: entry, held: held, in: view))
        shortfall.nearEffect = entry.nearEffect
        shortfall.nearSource = entry.nearSource
        return shortfall
    }

    private func cause(of entry: Entry, held: [StateCondition], in view: any ClusterView)
        -> Shortfall.Cause
    {
        let fact = entry.fact
        if let field = fact.references.first(where: { view.value(of: $0) == nil }) {
            return .noValue(field)
        }
        if !isDue(fact, holds: held.contains) { return .notDue }
        if entry.isAnswerable { return .notShown(isAnswerable: true) }
        if let lapse = entry.lapse { return .lapsed(lapse) }
        if entry.causingRuns != nil { return .otherSource }
        if fact.isEffect || !fact.sources.isEmpty && entry.askedRuns == nil { return .notDone }
        return .notShown(isAnswerable: false)
    }

    /// Discards the feedback about commands from an earlier step, such as the note that a command
    /// almost matched a goal.
    mutating func forgetRemarks() {
        wasTyped = false
        foundValues.removeAll { $0 == .inLongOutput }
        for index in entries.indices {
            entries[index].hasAskedForAnswer = false
            entries[index].nearEffect = nil
            entries[index].nearSource = nil
        }
    }

    /// Whether one of the learner's commands almost matched `fact`, for example with only the wrong
    /// namespace.
    func hasNearMiss(of fact: Fact) -> Bool {
        entry(of: fact).map { $0.nearEffect != nil || $0.nearSource != nil } ?? false
    }
}

extension FactSheet.Entry {
    /// Whether the learner must still run a command for this goal. False if the goal is reached, or
    /// if the learner only has to type the value with `answer`.
    fileprivate var needsCommand: Bool { isOpen && valueInLongOutput == nil }
}
