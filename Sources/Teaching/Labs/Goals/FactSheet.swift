import Session
import Simulation
import Transcript

/// The facts of one step that are still open, and how near the learner has come to each.
struct FactSheet {
    private let facts: [Fact]
    private(set) var open: [Fact]
    /// Whether a command has shown a fact only because the learner had typed it. The caller resets it.
    var wasTyped = false
    private let step: Lab.Step?
    /// The facts whose value the learner has asked for, each with the runs that have had one of its sources.
    private var asked: [Fact: Set<Int>] = [:]
    /// The facts whose value was in what the learner has asked for, even if a filter has kept it off the screen.
    private var received: Set<Fact> = []
    /// The runs of earlier steps that have had a source of the fact. A file or variable may still hold their output.
    private var saved: [Fact: Set<Int>] = [:]
    /// The latest commands whose output a file or variable may hold.
    private var savings: [Turn] = []
    /// For an effect with sources, the runs that have had it.
    private var doers: [Fact: Set<Int>] = [:]
    /// For the effects and sources of open facts, how the latest similar effect differed.
    private var nearMisses: [EffectPattern: EffectPattern.NearMiss] = [:]
    /// For a reached fact with `running=true`, the runs of which one must go on.
    private var jobs: [Fact: Set<Int>] = [:]
    /// For a fact that is open again, what has ended it.
    private var lapses: [Fact: Lapse] = [:]

    enum Lapse {
        case command(String)
        case jobEnded
    }

    init(_ facts: [Fact], of step: Lab.Step?) {
        (self.facts, open, self.step) = (facts, facts, step)
    }

    /// Returns whether `turn` has reached a fact.
    mutating func see(_ turn: Turn, typed: TypedText, in view: any ClusterView) -> Bool {
        if turn.isEmpty { return false }
        for (fact, runs) in jobs where runs.isDisjoint(with: turn.record.liveRuns) {
            reopen(fact, by: .jobEnded)
        }
        let before = open
        var (rest, hasReached): (Int?, Bool) = (0, false)
        // What a command does behind the end of a fact is judged like a command of its own.
        while let start = rest {
            let ends = see(turn, from: start, typed, view)
            hasReached = hasReached || before.contains { !open.contains($0) }
            rest = nil
            for (fact, end) in ends.reversed()
            where fact == facts.last
                || facts.drop(while: { $0 != fact }).contains(where: open.contains)
            {
                reopen(fact, by: .command(turn.input.first ?? ""))
                rest = min(rest ?? .max, end + 1)
            }
        }
        if turn.hasSaved || turn.hasWritten, !savings.contains(where: { $0.record == turn.record })
        {
            savings = (savings + [turn]).suffix(2 * Backlog.mostTurns)
        }
        return hasReached
    }

    private mutating func reopen(_ fact: Fact, by lapse: Lapse) {
        open = facts.filter { $0 == fact || open.contains($0) }
        (lapses[fact], asked[fact], doers[fact]) = (lapse, nil, nil)
        jobs[fact] = nil
        received.remove(fact)
    }

    /// Takes the effects of `turn` from the place `start` on. Returns the reached facts that one of them ends, with its place.
    private mutating func see(
        _ turn: Turn, from start: Int, _ typed: TypedText, _ view: any ClusterView
    ) -> [(fact: Fact, end: Int)] {
        // An ordered effect must come behind those of the goals above it, and not behind their end.
        var due = start..<Int.max
        var ends: [(fact: Fact, end: Int)] = []
        for fact in facts {
            var since = start
            if open.contains(fact) {
                if fact.isOrdered { noteSources(of: fact, in: turn, view) }
                guard isDue(fact, holds: { view.holds($0) == .holds }),
                    let place = place(
                        of: fact, in: turn, within: fact.isOrdered ? due : start..<Int.max, typed,
                        view)
                else { continue }
                (since, due) = (place, (place..<Int.max).clamped(to: due))
                open.removeAll { $0 == fact }
                lapses[fact] = nil
            }
            let places = fact.ends.flatMap {
                $0.match(turn.record, within: since..<Int.max, in: view).places
            }
            guard let end = places.min() else { continue }
            due = due.clamped(to: 0..<end + 1)
            ends.append((fact, end))
        }
        return ends
    }

    /// Takes a command of an earlier step that has saved its output, or has started a job.
    mutating func recall(_ turn: Turn, in view: any ClusterView) {
        for fact in open { noteSources(of: fact, in: turn, view) }
        savings.append(turn)
    }

    /// A fact that must come after others, or an effect, needs a new look, or one that goes on, as `kubectl logs -f` does.
    private mutating func noteSources(of fact: Fact, in turn: Turn, _ view: any ClusterView) {
        let needsLiveRun = fact.isOrdered || fact.isEffect
        guard !needsLiveRun || !turn.record.liveRuns.isEmpty else { return }
        for source in fact.sources {
            let runs = turn.answers(
                at: source.match(turn.record, in: view).places, to: source,
                isForValue: !fact.isEffect)
            saved[fact, default: []].formUnion(
                runs.filter { !needsLiveRun || turn.record.liveRuns.contains($0) })
        }
    }

    /// Takes what follows the word `answer`. Returns whether it is the value of an open fact.
    mutating func take(answer: String, in view: any ClusterView) -> Bool {
        // `100 and 500` can state two values, but then each part must be right.
        let lists = [answer.split(separator: /\sand\s|[,，、和]/), answer.split(separator: " ")]
        for parts in lists.map({ $0.map(String.init) }).filter({ $0.count > 1 }) + [[answer]] {
            let stated = parts.compactMap {
                open(statedBy: $0, in: view).first(where: isAnswerable)
            }
            guard stated.count == parts.count else { continue }
            open.removeAll(where: stated.contains)
            return true
        }
        return false
    }

    /// The open facts whose value `answer` states, whether the learner has asked for it or not.
    /// With `orSeen`, the text of a `seen` goal counts as a value.
    func open(statedBy answer: String, orSeen: Bool = false, in view: any ClusterView) -> [Fact] {
        let given = AnswerWords(answer)
        return open.filter { fact in
            (orSeen ? fact.signs.compactMap(\.shown) : fact.values).compactMap {
                Fact.words(of: $0, in: view)
            }.contains {
                given.states($0.joined(separator: " "))
            }
        }
    }

    /// Why `fact`, which is open, has not been reached. `held` are the step's states that hold.
    func shortfall(of fact: Fact, held: [StateCondition], in view: any ClusterView) -> Shortfall {
        var shortfall = Shortfall(fact: fact, cause: cause(of: fact, held: held, in: view))
        shortfall.nearEffect = fact.effect.flatMap { nearMisses[$0] }
        shortfall.nearSource = fact.sources.first.flatMap { nearMisses[$0] }
        return shortfall
    }

    private func cause(of fact: Fact, held: [StateCondition], in view: any ClusterView)
        -> Shortfall.Cause
    {
        if let field = fact.references.first(where: { view.value(of: $0) == nil }) {
            return .noValue(field)
        }
        if !isDue(fact, holds: held.contains) { return .notDue }
        if let lapse = lapses[fact] { return .lapsed(lapse) }
        if doers[fact] != nil, !fact.sources.isEmpty { return .otherSource }
        if fact.isEffect || !fact.sources.isEmpty && asked[fact] == nil { return .notDone }
        return .notShown(isAnswerable: isAnswerable(fact))
    }

    /// Whether `answer` with the right value would reach `fact` now.
    func isAnswerable(_ fact: Fact) -> Bool {
        asked[fact] != nil && received.contains(fact)
    }

    /// Forgets how near commands have come, because they were meant for an earlier step.
    mutating func forgetNearMisses() { nearMisses = [:] }

    /// Whether a command came near to `fact`.
    func hasNearMiss(of fact: Fact) -> Bool {
        [fact.effect, fact.sources.first].contains { $0.flatMap { nearMisses[$0] } != nil }
    }

    private func isDue(_ fact: Fact, holds: (StateCondition) -> Bool) -> Bool {
        guard fact.isOrdered, let step else { return true }
        return step.goals.prefix { $0.fact != fact }.allSatisfy { goal in
            switch goal.rule {
            case .fact(let above): !open.contains(above)
            case .state(let state): state.isGuard || holds(state)
            case .watch: true
            }
        }
    }

    /// The place of the effect that reaches `fact`, or the first place `within` if the output does; nil if nothing does.
    private mutating func place(
        of fact: Fact, in turn: Turn, within: Range<Int>, _ typed: TypedText,
        _ view: any ClusterView
    ) -> Int? {
        noteQuestions(of: turn, for: fact, within: within, in: view)
        for sign in fact.signs {
            if case .did(let pattern) = sign {
                let places = places(of: pattern, in: turn, within, view)
                guard fact.isEffect, !fact.sources.isEmpty else {
                    guard let place = places.first else { continue }
                    if pattern.demandsRunning {
                        jobs[fact] = Set(
                            places.flatMap { turn.record.runs(with: turn.record.sequence[$0]) })
                    }
                    return place
                }
                for place in places {
                    doers[fact, default: []].formUnion(
                        turn.record.runs(with: turn.record.sequence[place]))
                }
                // A job may write its first lines before it has the effect of the source.
                let runs = answers(to: fact).intersection(doers[fact] ?? [])
                if runs.isEmpty { continue }
                if fact.sources.allSatisfy(\.demandsRunning) {
                    if runs.isDisjoint(with: turn.record.liveRuns) { continue }
                    jobs[fact] = runs
                }
                return places.first ?? within.lowerBound
            } else if let text = sign.shown,
                fact.sources.isEmpty || !answers(to: fact).isEmpty
                    || !turn.record.inventedLines.isEmpty,
                case let read = fact.sources.isEmpty ? turn : turn.asRead,
                !read.output.isEmpty, let words = Fact.words(of: text, in: view),
                isShown(words, of: fact, by: read, typed, view)
                    || turn.hasAwaited(words, in: answers(to: fact))
            {
                return within.lowerBound
            }
        }
        return nil
    }

    private mutating func places(
        of pattern: EffectPattern, in turn: Turn, _ within: Range<Int>, _ view: any ClusterView
    ) -> [Int] {
        let match = pattern.match(turn.record, within: within, in: view)
        if match.places.isEmpty, let nearMiss = match.nearMiss {
            nearMisses[pattern] = nearMiss.after(nearMisses[pattern])
        }
        return match.places
    }

    private mutating func noteQuestions(
        of turn: Turn, for fact: Fact, within: Range<Int>, in view: any ClusterView
    ) {
        if fact.sources.isEmpty, turn.hasLooked { asked[fact] = [] }
        var runs: Set<Int> = []
        if fact.sources.contains(where: \.isPlainRequest) {
            runs.formUnion(turn.insights.flatMap(turn.record.runs(with:)))
        }
        for source in fact.sources {
            runs.formUnion(
                turn.answers(
                    at: places(of: source, in: turn, within, view), to: source,
                    isForValue: !fact.isEffect))
        }
        if !runs.isEmpty { asked[fact, default: []].formUnion(runs) }
        guard asked[fact] != nil, !fact.values.isEmpty, !received.contains(fact) else { return }
        let values = fact.values.compactMap { Fact.words(of: $0, in: view) }
        for value in values
        where turn.mayHaveReceived([value], from: fact.sources.isEmpty ? nil : answers(to: fact))
            && (turn.hasVisit || valueLines(value, of: fact, in: turn, view).mayBeInReply)
        {
            received.insert(fact)
        }
    }

    private func valueLines(
        _ value: [String], of fact: Fact, in turn: Turn, _ view: any ClusterView
    ) -> ValueLines {
        ValueLines(value, of: fact, from: answers(to: fact), in: turn, after: savings, view)
    }

    /// The runs whose output can show `fact`.
    private func answers(to fact: Fact) -> Set<Int> { (asked[fact] ?? []).union(saved[fact] ?? []) }

    /// A fact with sources must be in the answer to one of them. It may have been typed, too, if that answer had it:
    /// the learner could then as well state it with `answer`.
    private mutating func isShown(
        _ words: [String], of fact: Fact, by turn: Turn, _ typed: TypedText, _ view: any ClusterView
    ) -> Bool {
        let isTolerant = step?.hasNamedGoals == true
        func shows(_ lines: [String]) -> Bool {
            isTolerant
                ? Fact.shows(wrapped: lines, words) : lines.contains { Fact.shows($0, words) }
        }
        // If one program prints no line end, the output of the next one joins its last word.
        let parts = isTolerant ? turn.record.parts.filter { !$0.origin.isInvented } : []
        let isInPart = turn.record.parts.count > 1 && parts.contains { shows($0.lines) }
        guard isInPart || shows(turn.output) else { return false }
        guard isInPart || shows(turn.record.observedLines(of: turn.output)),
            !(fact.sources.isEmpty && typed.explains(words, turn.input, turn.record))
        else {
            // A short value may be in such an output by chance, as the 1 of `[1] 20004` is.
            wasTyped = wasTyped || fact.sources.isEmpty || shows(turn.input)
            return false
        }
        if fact.sources.isEmpty { return true }
        guard shows(turn.record.lines(from: answers(to: fact))),
            valueLines(words, of: fact, in: turn, view).isOnScreen
        else { return false }
        let isFound =
            received.contains(fact) || TypedText.runs(given: [words], in: turn).isEmpty
            || turn.mayHaveReceived([words], from: answers(to: fact))
        if !isFound { wasTyped = true }
        return isFound
    }
}
